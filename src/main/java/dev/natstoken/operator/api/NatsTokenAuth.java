package dev.natstoken.operator.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Nullable;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Optional;

/**
 * A set of NATS servers that lets in the holders of one token and nobody else.
 *
 * <p>The name rule follows from the children: Services need a DNS-1035 label, and the StatefulSet
 * controller puts {@code <name>-nats-<10 characters>} into a label of at most 63 characters.
 */
@Group(NatsTokenAuth.GROUP)
@Version("v1alpha1")
@Kind("NatsTokenAuth")
@Plural("natstokenauths")
@ShortNames("nta")
@ValidationRule(
    value = "self.metadata.name.matches('^[a-z]([-a-z0-9]{0,45}[a-z0-9])?$')",
    fieldPath = ".metadata.name",
    message =
        "metadata.name must start with a letter, contain only lowercase letters, digits"
            + " and '-', and have at most 47 characters: it is used in Service and pod names")
@ValidationRule(
    value =
        "!has(self.spec) || !has(self.spec.rotation) || !has(self.spec.rotation.interval) ||"
            + " !has(self.spec.token) || !has(self.spec.token.existingSecret)",
    fieldPath = ".spec.rotation.interval",
    message =
        "spec.rotation.interval cannot be combined with spec.token.existingSecret."
            + " Remove the interval, and rotate the token by updating your Secret")
@ValidationRule(
    value =
        "!has(self.spec) || !has(self.spec.serverRef) || !has(self.spec.serverRef.name) || !("
            + "has(self.spec.replicas) || has(self.spec.version) || has(self.spec.image) ||"
            + " has(self.spec.limits) || has(self.spec.logging) || has(self.spec.pod) ||"
            + " has(self.spec.service) || has(self.spec.networkPolicy) || has(self.spec.websocket) ||"
            + " has(self.spec.mqtt) || has(self.spec.leafNodes) || has(self.spec.jetstream) || has(self.spec.tls) ||"
            + " has(self.spec.monitoring) ||"
            + " (has(self.spec.rotation) &&"
            + " (has(self.spec.rotation.overlap) || has(self.spec.rotation.surge))))",
    fieldPath = ".spec.serverRef",
    message =
        "spec.serverRef cannot be combined with server settings, rotation.overlap or"
            + " rotation.surge. Remove all other fields except token, rotation.interval,"
            + " rotation.window, authTimeout, commonLabels, clusterDomain, requireProof,"
            + " paused and allowedNamespaces")
@ValidationRule(
    value =
        "(has(self.spec) && has(self.spec.serverRef) && has(self.spec.serverRef.name) ?"
            + " self.spec.serverRef.name : '') == (has(oldSelf.spec) && has(oldSelf.spec.serverRef)"
            + " && has(oldSelf.spec.serverRef.name) ? oldSelf.spec.serverRef.name : '')",
    fieldPath = ".spec.serverRef",
    message =
        "spec.serverRef cannot be added, changed or removed after creation, except for"
            + " caSecretName. Create a new NatsTokenAuth instead")
@ValidationRule(
    value =
        "(has(self.spec) && has(self.spec.jetstream)) =="
            + " (has(oldSelf.spec) && has(oldSelf.spec.jetstream))",
    fieldPath = ".spec.jetstream",
    message =
        "spec.jetstream cannot be added or removed after creation: JetStream would have"
            + " no quorum during the rolling update. Create a NatsTokenAuth with a different"
            + " name and migrate the clients")
@ValidationRule(
    value =
        "!has(self.spec) || !has(self.spec.jetstream) || !has(oldSelf.spec) ||"
            + " !has(oldSelf.spec.jetstream) ||"
            + " has(self.spec.jetstream.fileStore) == has(oldSelf.spec.jetstream.fileStore)",
    fieldPath = ".spec.jetstream.fileStore",
    message =
        "spec.jetstream.fileStore cannot be added or removed after creation: the volume"
            + " claim templates of a StatefulSet are immutable. Create a NatsTokenAuth with a"
            + " different name, so that no PVC is reused, and migrate the streams and clients")
@ValidationRule(
    value =
        "!has(self.spec) || !has(self.spec.jetstream) || !has(oldSelf.spec) ||"
            + " !has(oldSelf.spec.jetstream) ||"
            + " (has(self.spec.replicas) ? self.spec.replicas : 1) >="
            + " (has(oldSelf.spec.replicas) ? oldSelf.spec.replicas : 1)",
    fieldPath = ".spec.replicas",
    message =
        "spec.replicas cannot be decreased with spec.jetstream: streams would lose"
            + " their replicas on the removed servers. Create a NatsTokenAuth with a different"
            + " name, so that no PVC is reused, and migrate the streams and clients")
@ValidationRule(
    value =
        "!has(self.spec) || !has(self.spec.jetstream) || !has(oldSelf.spec) ||"
            + " !has(oldSelf.spec.jetstream) ||"
            + " (has(oldSelf.spec.replicas) && oldSelf.spec.replicas > 1) ||"
            + " !has(self.spec.replicas) || self.spec.replicas == 1",
    fieldPath = ".spec.replicas",
    message =
        "spec.replicas cannot be increased from 1 with spec.jetstream: nats-server"
            + " deletes the streams of a standalone server that joins a cluster. Create a"
            + " NatsTokenAuth with a different name, so that no PVC is reused, and migrate the"
            + " streams and clients")
@ValidationRule(
    value =
        "!has(self.spec) || !has(self.spec.jetstream) || !has(self.spec.jetstream.fileStore) ||"
            + " !has(oldSelf.spec) || !has(oldSelf.spec.jetstream) ||"
            + " !has(oldSelf.spec.jetstream.fileStore) || !has(oldSelf.status) ||"
            + " !has(oldSelf.status.claimSize) ||"
            + " [self.spec.jetstream.fileStore.pvc.size, oldSelf.status.claimSize].exists(s,"
            + " !isQuantity(s)) ||"
            + " self.spec.jetstream.fileStore.pvc.size =="
            + " oldSelf.spec.jetstream.fileStore.pvc.size ||"
            + " quantity(self.spec.jetstream.fileStore.pvc.size).compareTo("
            + "quantity(oldSelf.status.claimSize)) >= 0",
    fieldPath = ".spec.jetstream.fileStore.pvc.size",
    message =
        "spec.jetstream.fileStore.pvc.size cannot be less than status.claimSize: a PVC"
            + " cannot shrink. Set at least that size")
@ValidationRule(
    value =
        "!has(self.spec) || !has(self.spec.jetstream) || !has(self.spec.jetstream.memoryStore) ||"
            + " !has(self.spec.pod) || !has(self.spec.pod.resources) ||"
            + " !has(self.spec.pod.resources.limits) ||"
            + " !('memory' in self.spec.pod.resources.limits) ||"
            + " [string(self.spec.jetstream.memoryStore.maxSize),"
            + " string(self.spec.pod.resources.limits['memory'])].exists(s, !isQuantity(s)) ||"
            + " quantity(self.spec.jetstream.memoryStore.maxSize).compareTo("
            + "quantity(string(self.spec.pod.resources.limits['memory']))) < 0",
    fieldPath = ".spec.jetstream.memoryStore.maxSize",
    message =
        "spec.jetstream.memoryStore.maxSize must be less than the memory limit in"
            + " spec.pod.resources, or the server could be OOM-killed. Decrease maxSize or"
            + " increase the limit")
@ValidationRule(
    value =
        "!has(self.spec) || !has(self.spec.mqtt) || !self.spec.mqtt.enabled ||"
            + " (has(self.spec.jetstream) && has(self.spec.jetstream.fileStore))",
    fieldPath = ".spec.mqtt",
    message =
        "spec.mqtt requires spec.jetstream.fileStore to store sessions and messages."
            + " Set both. If this resource already exists without fileStore, create a"
            + " NatsTokenAuth with a different name")
@ValidationRule(
    value =
        "!has(self.spec) || !has(self.spec.mqtt) || !self.spec.mqtt.enabled ||"
            + " !has(self.spec.mqtt.streamReplicas) || self.spec.mqtt.streamReplicas <="
            + " (has(self.spec.replicas) ? self.spec.replicas : 1)",
    fieldPath = ".spec.mqtt.streamReplicas",
    message =
        "spec.mqtt.streamReplicas must not exceed spec.replicas: MQTT clients would be"
            + " unable to connect. Decrease or remove streamReplicas")
@ValidationRule(
    value =
        "!has(self.spec) || !has(self.spec.service) || !has(self.spec.service.websocketNodePort) ||"
            + " (has(self.spec.websocket) && has(self.spec.websocket.enabled) &&"
            + " self.spec.websocket.enabled)",
    fieldPath = ".spec.service.websocketNodePort",
    message = "spec.service.websocketNodePort requires spec.websocket.enabled: true")
@ValidationRule(
    value =
        "!has(self.spec) || !has(self.spec.service) || !has(self.spec.service.mqttNodePort) ||"
            + " (has(self.spec.mqtt) && self.spec.mqtt.enabled)",
    fieldPath = ".spec.service.mqttNodePort",
    message = "spec.service.mqttNodePort requires spec.mqtt.enabled: true")
@ValidationRule(
    value =
        "!has(self.spec) || !has(self.spec.service) || !has(self.spec.service.leafNodesNodePort) ||"
            + " (has(self.spec.leafNodes) && has(self.spec.leafNodes.enabled) &&"
            + " self.spec.leafNodes.enabled)",
    fieldPath = ".spec.service.leafNodesNodePort",
    message = "spec.service.leafNodesNodePort requires spec.leafNodes.enabled: true")
@AdditionalPrinterColumn(
    name = "Servers",
    getDescription = "Number of ready, up-to-date servers out of the desired number.",
    jsonPath = ".status.servers",
    type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
    name = "Ready",
    getDescription = "Whether the servers are serving clients with the current spec.",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status",
    type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
    name = "Verified",
    getDescription =
        "Whether every server was verified to accept the token and reject a wrong or"
            + " missing one.",
    jsonPath = ".status.conditions[?(@.type==\"Verified\")].status",
    type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
    name = "Phase",
    getDescription = "Reason of the Ready condition: Serving, a rotation phase or a problem.",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason",
    type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
    name = "Token",
    getDescription = "Generation of the published token.",
    jsonPath = ".status.token.generation",
    type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
    name = "Old-Conns",
    getDescription = "Number of connections that use the previous token during an overlap.",
    jsonPath = ".status.rotation.previousTokenConnections",
    type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
    name = "Version",
    getDescription = "The nats-server version of the last completed rollout.",
    jsonPath = ".status.version",
    type = AdditionalPrinterColumn.Type.STRING,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Secret",
    getDescription = "Secret from which clients read the token.",
    jsonPath = ".status.token.secretName",
    type = AdditionalPrinterColumn.Type.STRING,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Next-Rotation",
    getDescription = "Start time of the next scheduled rotation.",
    jsonPath = ".status.token.nextRotationAt",
    type = AdditionalPrinterColumn.Type.STRING,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Paused",
    getDescription = "Whether reconciliation is paused by spec.paused.",
    jsonPath = ".spec.paused",
    type = AdditionalPrinterColumn.Type.BOOLEAN,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Age",
    getDescription = "Time since the resource was created.",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(
    name = "Message",
    getDescription = "Message of the Ready condition.",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].message",
    type = AdditionalPrinterColumn.Type.STRING,
    priority = 1)
public class NatsTokenAuth extends CustomResource<NatsTokenAuthSpec, NatsTokenAuthStatus>
    implements Namespaced {

  public static final String GROUP = "natstoken.dev";

  /** Annotation of the user: any new value asks for a new token. The operator only reads it. */
  public static final String ROTATE = "natstoken.dev/rotate";

  private static final long serialVersionUID = 1L;

  /** The spec with every absent part in place: an empty or missing spec is a valid one. */
  public NatsTokenAuthSpec specOrDefaults() {
    return getSpec() == null ? NatsTokenAuthSpec.EMPTY : getSpec();
  }

  /** Whether its status says anything: the API server gives a new one a generation below zero. */
  public boolean wasReported() {
    Long observed = getStatus() == null ? null : getStatus().observedGeneration();
    return observed != null && observed >= 0;
  }

  /** The value of the annotation that asks for a rotation, if there is one. */
  public Optional<String> rotateRequest() {
    var annotations = getMetadata().getAnnotations();
    return Optional.ofNullable(annotations == null ? null : annotations.get(ROTATE));
  }

  /** Server-side apply leaves null where it takes the last field out of an object. */
  @Override
  @Nullable
  public NatsTokenAuthSpec getSpec() {
    return super.getSpec();
  }

  /**
   * What the operator last reported. The schema default makes a brand-new resource count as "in
   * progress" for kstatus before the operator has seen it.
   */
  @Override
  @Default("{\"observedGeneration\": -1}")
  public NatsTokenAuthStatus getStatus() {
    return super.getStatus();
  }

  @Override
  protected NatsTokenAuthSpec initSpec() {
    return null;
  }

  @Override
  protected NatsTokenAuthStatus initStatus() {
    return null;
  }
}
