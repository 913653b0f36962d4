package dev.natstoken.operator.apiserver;

import static dev.natstoken.operator.apiserver.AccessNamespaces.ACCESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.FullSuite;
import dev.natstoken.operator.faults.ApiCall;
import dev.natstoken.operator.faults.FaultyApiServer;
import dev.natstoken.operator.faults.Injection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An access whose operator sees late what is, or cannot tell whether it has written. */
@Tag("api")
class AccessFaultsIT {

  private static final String TOKEN = "put-in-by-hand-0123456789abcdefghijklmnop";

  @Test
  void noNewTokenGoesWhereConsentWasTakenAwayUnseen() {
    try (FaultyApiServer proxy = new FaultyApiServer(ApiServer.get().config());
        AccessNamespaces both = allowed(proxy)) {
      both.ask();
      both.awaitCopy();
      proxy.hold(call -> call.verb().equals("watch") && call.kind().equals("natstokenauths"));
      both.allow();
      int calls = proxy.calls().size();
      both.edit(TOKEN);
      both.awaitGone(ACCESS);
      assertThat(proxy.callsAfter(calls))
          .noneMatch(call -> call.toString().equals("patch secrets " + ACCESS));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVER_ERROR", "COMMIT_THEN_504"})
  @FullSuite
  void eachWriteThatFailsOnceIsMadeGood(Injection fault) {
    try (FaultyApiServer proxy = new FaultyApiServer(ApiServer.get().config());
        AccessNamespaces both = allowed(proxy)) {
      onceEach(proxy, both, fault);
      both.ask(ACCESS, Map.of("secretName", "former"));
      both.awaitReady(ACCESS);

      onceEach(proxy, both, fault);
      both.ask();
      both.awaitCopy();
      both.awaitGone("former");
      TestNamespace.await("one ConfigMap")
          .untilAsserted(
              () -> assertThat(both.versions()).isSubsetOf(AccessNamespaces.VERSION).hasSize(1));

      onceEach(proxy, both, fault);
      both.edit(TOKEN);
      both.awaitCopy();
      assertThat(both.copiedToken()).isEqualTo(TOKEN);

      onceEach(proxy, both, fault);
      both.allow();
      both.awaitReason(ACCESS, "AccessNotAllowed");
      assertThat(both.copies()).isEmpty();
    }
  }

  private static AccessNamespaces allowed(FaultyApiServer proxy) {
    AccessNamespaces both = new AccessNamespaces();
    both.startOperator(ApiServer.operatorClient(proxy.config()));
    both.allow(both.clients().name());
    both.awaitToken();
    return both;
  }

  /** Each different write to the namespace of the clients meets the fault, and passes later. */
  private static void onceEach(FaultyApiServer proxy, AccessNamespaces both, Injection fault) {
    Set<String> met = ConcurrentHashMap.newKeySet();
    proxy.rule(
        call -> isOfClients(call, both) && met.add(call.toString()) ? fault : Injection.NONE);
  }

  private static boolean isOfClients(ApiCall call, AccessNamespaces both) {
    return call.isWrite()
        && !call.kind().equals("leases")
        && call.namespace().equals(both.clients().name());
  }
}
