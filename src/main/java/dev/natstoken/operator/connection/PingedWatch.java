package dev.natstoken.operator.connection;

import java.io.IOException;
import java.net.ProtocolException;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Finds out that a WebSocket is half open: its other end is gone, and no packet says so. A watch
 * over one would be silent for minutes, as it is when nothing changes.
 *
 * <ol>
 *   <li>It is pinged from its beginning on, and again after each interval.
 *   <li>One from which nothing came for an interval after a ping, be it the answer or an event,
 *       ends with an error, upon which its watch begins anew where it was.
 *   <li>A server that has never answered a ping knows none: its silence means nothing.
 *   <li>One to which no ping can be sent ends in the same way. The JDK's client does not always
 *       tell of a connection that ends within moments of its beginning, as in an outage. So some
 *       pings follow soon upon the first; nobody waits for their answers, which are late at a busy
 *       start.
 * </ol>
 *
 * So does one of which bytes were lost. The JDK's client loses some where more than its buffer
 * holds comes together with the answer that opens the WebSocket, as after an outage; the answer to
 * the first ping then is within what should be text. It calls that a fault of the server's
 * protocol, for which fabric8 would give up the watch for good, and the operator with it.
 */
final class PingedWatch implements WebSocket.Listener {

  /** The second one has the other end say that it is gone, and the third one hears of it. */
  private static final int FIRST = 3;

  /** The part of the interval that lies between those. */
  private static final int SOON = 20;

  private final WebSocket.Listener watch;
  private final Duration interval;
  private final AtomicBoolean pingsAreAnswered;
  private final AtomicBoolean over = new AtomicBoolean();
  private volatile boolean heard;

  /**
   * To be told of in the place of another.
   *
   * @param pingsAreAnswered whether one ever was by this server, which all of its watches share
   */
  PingedWatch(WebSocket.Listener watch, Duration interval, AtomicBoolean pingsAreAnswered) {
    this.watch = watch;
    this.interval = interval;
    this.pingsAreAnswered = pingsAreAnswered;
  }

  @Override
  public void onOpen(WebSocket socket) {
    watch.onOpen(socket);
    Thread.ofVirtual().name("watch-ping").start(() -> ping(socket));
  }

  private void ping(WebSocket socket) {
    try {
      for (int i = 0; i < FIRST && goesOn(socket); i++) {
        send(socket);
        Thread.sleep(interval.dividedBy(SOON));
      }
      while (goesOn(socket)) {
        heard = false;
        send(socket);
        Thread.sleep(interval);
        if (!heard && pingsAreAnswered.get()) {
          end(socket, new IOException("no response to a ping within " + interval));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean goesOn(WebSocket socket) {
    return !over.get() && !socket.isOutputClosed();
  }

  private void send(WebSocket socket) {
    var _ =
        socket
            .sendPing(ByteBuffer.allocate(0))
            .whenComplete((_, error) -> {
              if (error instanceof IOException || error instanceof CompletionException) {
                end(socket, new IOException("failed to send a ping", error));
              }
            });
  }

  private void end(WebSocket socket, IOException why) {
    if (over.compareAndSet(false, true)) {
      socket.abort();
      watch.onError(socket, why);
    }
  }

  @Override
  public CompletionStage<?> onPong(WebSocket socket, ByteBuffer message) {
    heard = true;
    pingsAreAnswered.set(true);
    return watch.onPong(socket, message);
  }

  @Override
  public CompletionStage<?> onPing(WebSocket socket, ByteBuffer message) {
    heard = true;
    return watch.onPing(socket, message);
  }

  @Override
  public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
    heard = true;
    return watch.onText(socket, data, last);
  }

  @Override
  public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
    heard = true;
    return watch.onBinary(socket, data, last);
  }

  @Override
  public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
    over.set(true);
    return watch.onClose(socket, code, reason);
  }

  @Override
  public void onError(WebSocket socket, Throwable error) {
    if (over.compareAndSet(false, true)) {
      watch.onError(
          socket,
          error instanceof ProtocolException
              ? new IOException("received invalid WebSocket data", error)
              : error);
    }
  }
}
