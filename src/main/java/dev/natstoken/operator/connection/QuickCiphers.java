package dev.natstoken.operator.connection;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Comparator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/**
 * The order in which the API server is offered ciphers: ChaCha20 first. The operator's JVM compiles
 * with C1 alone, which has no machine code for AES. It decrypts some 10 MB/s of that and 35 of
 * ChaCha20; and most of what an operator does is to read JSON.
 */
final class QuickCiphers {

  private static final String[] ALL = inOrder();

  private QuickCiphers() {}

  /** The same parameters, with these ciphers. */
  static SSLParameters in(SSLParameters parameters) {
    parameters.setCipherSuites(ALL.clone());
    return parameters;
  }

  /** Those of the JVM, none left out: an API server may know AES alone. */
  private static String[] inOrder() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      // To trust nobody spares it the reading of all authorities of the JVM.
      context.init(null, new TrustManager[0], null);
      String[] ciphers = context.getDefaultSSLParameters().getCipherSuites();
      Arrays.sort(ciphers, Comparator.comparing(name -> !name.contains("CHACHA20")));
      return ciphers;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM does not support TLS", e);
    }
  }
}
