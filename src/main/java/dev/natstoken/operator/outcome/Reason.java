package dev.natstoken.operator.outcome;

import static dev.natstoken.operator.outcome.ConditionState.FORMER_TOKEN;
import static dev.natstoken.operator.outcome.ConditionState.PAUSED;
import static dev.natstoken.operator.outcome.ConditionState.READY_FALSE;
import static dev.natstoken.operator.outcome.ConditionState.READY_TRUE;
import static dev.natstoken.operator.outcome.ConditionState.READY_UNKNOWN;
import static dev.natstoken.operator.outcome.ConditionState.RECONCILING;
import static dev.natstoken.operator.outcome.ConditionState.VERIFIED_FALSE;
import static dev.natstoken.operator.outcome.ConditionState.VERIFIED_TRUE;
import static dev.natstoken.operator.outcome.ConditionState.VERIFIED_UNKNOWN;
import static dev.natstoken.operator.outcome.Meanings.inRotation;
import static dev.natstoken.operator.outcome.Meanings.on;
import static dev.natstoken.operator.outcome.Meanings.stalled;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/**
 * Why a condition stands as it does. Each name is the reason that the condition shows; each
 * sentence is the one of the documentation, whose tables are made from here.
 */
@SuppressWarnings("ImmutableEnumChecker") // Nothing is put into the maps after the constructor.
public enum Reason {
  Serving(
      on(
          READY_TRUE,
          "All servers are ready with the latest configuration and are verified."
              + " Servers that the operator cannot verify also count, unless"
              + " `spec.requireProof` is true; see `Verified`.")),
  RollingOut(
      on(
              READY_FALSE,
              "Some servers are not yet ready with the latest configuration. Ready servers"
                  + " keep serving clients.")
          .and(RECONCILING, "Same as for `Ready`.")),
  Proving(
      on(
              READY_FALSE,
              "All servers are ready, but some are not verified. If this lasts more than a"
                  + " few seconds, see `Verified`.")
          .and(RECONCILING, "Same as for `Ready`.")),
  Joining(
      on(
              READY_FALSE,
              "All servers are ready and accept the token, but some routes are missing, so"
                  + " messages may not reach every subscriber. If this lasts more than a few"
                  + " seconds, check DNS and the NetworkPolicies for port 6222.")
          .and(RECONCILING, "Same as for `Ready`.")
          .and(VERIFIED_UNKNOWN, "Same as for `Ready`.")),
  Prepare(
      inRotation()
          .and(
              RECONCILING,
              "A new token has been selected, or will be selected when the current rollout"
                  + " finishes.")),
  Split(inRotation().and(RECONCILING, "Servers are switching to the new token.")),
  Overlap(
      inRotation()
          .and(
              RECONCILING,
              "Both tokens work, and a spec change is deferred until the rotation ends."
                  + " Without a deferred change, the condition is absent during the overlap.")),
  Finish(inRotation().and(RECONCILING, "Servers are switching to the new token.")),
  ClaimsGrowing(
      on(
          RECONCILING,
          "The PersistentVolumeClaims are being expanded to"
              + " `spec.jetstream.fileStore.pvc.size`. `Ready` is not affected.")),
  Leaving(
      on(
          RECONCILING,
          "Surplus servers, such as the surge server after a rotation, are draining"
              + " their client connections. `Ready` is not affected.")),
  Retrying(
      on(
              READY_UNKNOWN,
              "An error occurred before the first status update. The operator is retrying.")
          .and(
              RECONCILING,
              "The last reconciliation failed with the error in the message. The operator"
                  + " retries indefinitely, at most 1 minute apart. `Ready` and `Verified` keep"
                  + " their values. Problems that are often temporary appear here for 1 minute"
                  + " (Helm value `stalledAfter`) before they become `Stalled`: a missing"
                  + " Secret, StatefulSet, namespace grant or RBAC permission, or a quota whose"
                  + " usage is not yet calculated.")),
  Revoking(
      on(
          FORMER_TOKEN,
          "The pods named in the message still accept a revoked token. The operator"
              + " deletes them, which normally takes seconds. If a pod remains, check"
              + " whether its node is unreachable.")),
  OverlapOver(
      on(
          FORMER_TOKEN,
          "The pods named in the message still accept the previous token 1 minute"
              + " after the overlap ended, or after a token was published without an"
              + " overlap. This clears when they have restarted with the new token. If it"
              + " persists, fix the failing servers that block the rollout.")),
  Proved(
      on(
          VERIFIED_TRUE,
          "Every server accepts the token, rejects a wrong or missing token, and runs"
              + " the expected configuration. The operator verifies this after each restart"
              + " and once per resync interval (default: 5 minutes).")),
  ProofFailed(
      on(
          VERIFIED_FALSE,
          "A server rejects the token, runs an unexpected configuration or presents an"
              + " unexpected certificate. The message gives the pod and the next step.")),
  Pending(on(VERIFIED_UNKNOWN, "Some servers are not yet ready and verified.")),
  Unreachable(
      on(
          VERIFIED_UNKNOWN,
          "The operator cannot reach a server, for example because of a NetworkPolicy"
              + " or a service mesh, and retries with a backoff. Pod readiness determines"
              + " `Ready` unless `spec.requireProof` is true. If the servers were reachable"
              + " before, a rotation does not publish the new token.")),
  Inconclusive(
      on(
          VERIFIED_UNKNOWN,
          "A server responds but cannot be verified: it has reached `max_connections`,"
              + " is shutting down, or presents an untrusted certificate and was not sent"
              + " the token. Pod readiness determines `Ready` unless `spec.requireProof` is true.")),
  Paused(
      on(
              READY_UNKNOWN,
              "The resource was created with `spec.paused: true`, so no objects were created.")
          .and(
              PAUSED,
              "`spec.paused` is true. Reconciliation is suspended, and the rest of the"
                  + " status may be out of date.")),

  Bound(
      on(
          READY_TRUE,
          "The Secret of this [NatsTokenAccess](tasks/cross-namespace-access.md)"
              + " contains the token and server addresses that the NatsTokenAuth publishes.")),
  AwaitingToken(
      on(
              READY_FALSE,
              "This [NatsTokenAccess](tasks/cross-namespace-access.md) is waiting for the"
                  + " NatsTokenAuth to publish a token, or for garbage collection of the Secret"
                  + " of a deleted NatsTokenAccess with the same name.")
          .and(RECONCILING, "Same as for `Ready`.")),

  NameConflict(
      "An object with a name that the operator needs already exists and does not"
          + " belong to this resource. The operator does not modify it.",
      "Rename or delete that object, or give the resource another name.",
      "Find the object's owner references and labels with `kubectl -n shop get"
          + " KIND NAME -o yaml`."),
  ExistingSecretMissing(
      "The Secret or key in `spec.token.existingSecret` does not exist. The"
          + " servers keep the last valid token.",
      "Create the Secret or key, or fix the reference.",
      "Run `kubectl -n shop describe secret NAME`. If a tool such as External"
          + " Secrets creates the Secret, check that tool's status."),
  InvalidToken(
      "The token in your Secret or in `NAME-nats-token` is empty, weak or longer"
          + " than 72 bytes, contains a forbidden character, or looks like a bcrypt"
          + " hash. The servers keep the last valid token.",
      "Set a valid token, for example from `openssl rand -hex 32`. Clearing the"
          + " key in `NAME-nats-token` revokes the token and generates a new one.",
      "The message names the violated rule. A common cause is a trailing line"
          + " break added by `echo`."),
  InvalidTemplate(
      "The rendered keys of `spec.token.secret.template` exceed 256 KiB in total."
          + " The operator keeps updating the Secret but omits these keys.",
      "Shorten the template or use fewer placeholders.",
      "The message gives the rendered size. `{{url}}` and `{{ca}}` have the" + " longest values."),
  TlsSecretMissing(
      "A Secret in `spec.tls` is missing or lacks `tls.crt` or `tls.key`, or the"
          + " Secret in `spec.serverRef.caSecretName` is missing or lacks `ca.crt`. The"
          + " servers keep their current certificate.",
      "Create the Secret, or fix the cert-manager Certificate that issues it.",
      "Run `kubectl -n shop get secret` and `kubectl -n shop describe certificate`."),
  InvalidCertificate(
      "A certificate in `spec.tls` is unreadable or expired, lacks a required name"
          + " or key usage, does not chain to `ca.crt`, or does not match its key. The"
          + " servers keep their current certificate.",
      "Issue a certificate that meets the [TLS requirements](tasks/tls.md).",
      "Check the dates, names and usages with `kubectl -n shop get secret NAME -o"
          + " jsonpath='{.data.tls\\.crt}' | base64 -d | openssl x509 -noout -text`."),
  PodsFailing(
      "A server pod has failed to start for 1 minute: an image cannot be pulled,"
          + " or a container cannot be started or keeps crashing. `Reconciling` reports"
          + " the failure before that.",
      "Fix `spec.version`, `spec.image` or the error in the log. The operator"
          + " replaces failing pods after the spec changes.",
      "Run `kubectl -n shop describe pod POD` for image errors, or `kubectl -n"
          + " shop logs --previous POD` for crashes."),
  PodsRefused(
      "A quota, Pod Security admission or a webhook has rejected new pods for 1"
          + " minute. The message quotes the StatefulSet's Event. `Reconciling` reports"
          + " the error before that.",
      "Increase the quota or fix the admission policy.",
      "Check `kubectl -n shop get resourcequota`, the namespace's Pod Security"
          + " labels and the admission webhooks."),
  PodsUnschedulable(
      "A pod has been unschedulable for 10 minutes. Before that, `RollingOut`"
          + " reports the scheduler's message, because an autoscaler may still add a node.",
      "Add node capacity, or change the pod's resource requests or scheduling" + " constraints.",
      "Run `kubectl -n shop describe pod POD` and `kubectl get nodes`."),
  ClaimsCannotGrow(
      "`spec.jetstream.fileStore.pvc.size` was increased, but the API server"
          + " rejected the expansion or the storage lacks capacity. The servers keep running.",
      "Restore the size given in the message, set `allowVolumeExpansion` on the"
          + " StorageClass, or add storage capacity.",
      "Run `kubectl get storageclass` and `kubectl -n shop describe pvc`. See"
          + " [JetStream](tasks/jetstream.md)."),
  IncompatibleVolume(
      "An existing PersistentVolumeClaim holds JetStream data from an incompatible or unknown"
          + " topology. The operator starts no server on it, because nats-server could delete its"
          + " streams.",
      "Recreate the resource with the topology in the message, or delete the claim if you do not"
          + " need its data. If the topology is unknown, annotate the claim as the message shows.",
      "`kubectl -n shop describe pvc NAME` shows the annotation `natstoken.dev/jetstream-topology`."
          + " See [JetStream](tasks/jetstream.md) for how to reuse volumes and migrate streams."),
  ServersMissing(
      "The StatefulSet in `spec.serverRef` does not exist or has no replicas. The"
          + " token is unchanged.",
      "Create or scale up the StatefulSet, or create a NatsTokenAuth that"
          + " references a different one.",
      "Run `kubectl -n shop get statefulset`. If Helm manages the StatefulSet,"
          + " check that release."),
  ServerConfiguration(
      "The operator cannot enforce the token on the StatefulSet in"
          + " `spec.serverRef` and does not restart it. The pods do not mount the"
          + " ConfigMap `NAME-nats-auth`, nats.conf does not include it, or another"
          + " setting configures authentication. The StatefulSet may also belong to"
          + " another controller or NatsTokenAuth.",
      "Make the change given in the message. [Attach mode](tasks/attach-mode.md)"
          + " lists the values for the official chart.",
      "Check the ConfigMap or option in the message, and the volume mounts in"
          + " `kubectl -n shop get statefulset NAME -o yaml`."),
  ServersNotRolled(
      "The StatefulSet in `spec.serverRef` uses `OnDelete` or a partition, so its"
          + " pods are not replaced automatically. Some servers lack the current token,"
          + " or a rotation is blocked because they would reject the new token.",
      "Set the update strategy to `RollingUpdate` with partition 0. With"
          + " `OnDelete`, you can apply the current token by deleting the pods one at a time.",
      "Run `kubectl -n shop get statefulset NAME -o jsonpath='{.spec.updateStrategy}'`."),
  AccessNotAllowed(
      "A NatsTokenAccess references a NatsTokenAuth that does not exist or does"
          + " not allow its namespace, and gets no Secret. Both cases have the same"
          + " message, so that it does not reveal which resources exist.",
      "Fix `spec.authRef`, or ask the owner of the NatsTokenAuth to add the"
          + " namespace to `spec.allowedNamespaces`.",
      "Compare `kubectl -n shop get nta NAME -o"
          + " jsonpath='{.spec.allowedNamespaces}'` with `kubectl get namespace"
          + " --show-labels`. See [Cross-namespace access](tasks/cross-namespace-access.md)."),
  NamespaceNotWatched(
      "A NatsTokenAccess references a namespace that the operator does not watch,"
          + " and gets no Secret.",
      "Add the namespace to the Helm value `watchNamespaces`.",
      "Run `helm -n nats get values nats-token-operator`. `watchNamespaces` must"
          + " list both namespaces."),
  TokenFromAccess(
      "A NatsTokenAccess references a NatsTokenAuth whose token comes from another"
          + " NatsTokenAccess. Such chains are not allowed because they could form a cycle.",
      "Set `spec.authRef` to the NatsTokenAuth that owns the token.",
      "Check `spec.token.existingSecret` of the NatsTokenAuth and the owner of" + " that Secret."),
  SecretTooLarge(
      "The Secret of a NatsTokenAccess would exceed the Kubernetes limit of 1 MiB."
          + " An existing Secret is no longer updated. The message reports whether its"
          + " token still works.",
      "Shorten the template or `ca.crt`. If a rotation is in progress, do so"
          + " before the overlap ends.",
      "Check the sizes of `spec.template` and of `ca.crt` in the token Secret."),
  WriteRefused(
      "The API server rejected a request from the operator with status 400, 403 or"
          + " 422. A missing permission is retried for 1 minute first.",
      "For 400 or 403, check the operator's roles, quotas, admission policies and"
          + " webhooks. For 422, fix the field named in the message.",
      "Compare `kubectl auth can-i --list --as"
          + " system:serviceaccount:nats:nats-token-operator -n shop` with the [required"
          + " permissions](reference/rbac.md)."),
  AuthenticationDisabled(
      "A server accepts clients without a valid token, or the spec enables leaf nodes on"
          + " nats-server 2.11, which does not authenticate them.",
      "Treat this as a security incident. Delete the pod to restore the generated"
          + " configuration, then investigate the change. In attach mode, remove the"
          + " conflicting authentication setting. For leaf nodes, upgrade nats-server.",
      "Save the output of `kubectl -n shop get pod POD -o yaml` and the pod's log"
          + " before you delete the pod.",
      stalled().and(VERIFIED_FALSE, "A server accepts clients without a valid token."));

  private final Map<ConditionState, String> meanings;
  private final Optional<Advice> advice;

  Reason(Meanings meanings) {
    this.meanings = meanings.byState();
    this.advice = Optional.empty();
  }

  Reason(String meaning, String remedy, String look) {
    this(meaning, remedy, look, stalled());
  }

  Reason(String meaning, String remedy, String look, Meanings meanings) {
    this.meanings = meanings.byState();
    this.advice = Optional.of(new Advice(meaning, remedy, look));
  }

  /** Where it can stand, and what it means there. */
  public Map<ConditionState, String> meanings() {
    return Collections.unmodifiableMap(meanings);
  }

  /** Present if it is a problem: something that only a person can mend. */
  public Optional<Advice> advice() {
    return advice;
  }
}
