package dev.natstoken.operator.apiserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.natstoken.operator.AsUser;
import dev.natstoken.operator.TestAuthority;
import dev.natstoken.operator.TestCertificate;
import dev.natstoken.operator.compatibility.Baseline;
import dev.natstoken.operator.compatibility.Documents;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A namespace with the objects of compatibility/resources.yaml. No pods run in it. */
final class CompatibilityNamespace implements AutoCloseable {

  private static final String API = "natstoken.dev/v1alpha1";

  private final KubernetesClient client = ApiServer.get().client();
  private final String name;
  private final TestCertificate certificate;

  /** The UID of each created object, by kind and name. */
  private final Map<String, String> uids = new HashMap<>();

  CompatibilityNamespace(String name) throws IOException {
    this.name = name;
    client
        .resource(new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build())
        .create();
    List<String> hosts = new ArrayList<>(List.of("nats.example.com"));
    for (JsonNode object :
        Documents.parse(
            Files.readString(Baseline.DIRECTORY.resolve("resources.yaml"))
                .replace("$NAMESPACE", name))) {
      create(object);
      for (String domain : List.of(".svc", ".svc.cluster.local")) {
        String service = object.at("/metadata/name").asText() + "-nats";
        hosts.addAll(
            List.of(service + "." + name + domain, "*." + service + "-headless." + name + domain));
      }
    }
    certificate = new TestAuthority("authority").issue(hosts.toArray(String[]::new));
    AsUser.putSecret(client, name, "certificate", certificate.data());
    new ChartLayout(client, name).install();
  }

  /** Creates the object, with its owner references pointing to the owners in this namespace. */
  void create(JsonNode object) {
    for (JsonNode owner : object.at("/metadata/ownerReferences")) {
      ((ObjectNode) owner)
          .put("uid", uids.get(owner.get("kind").asText() + "/" + owner.get("name").asText()));
    }
    uids.put(
        Documents.name(object),
        client.resource(object.toString()).inNamespace(name).create().getMetadata().getUid());
  }

  void awaitReconciled() {
    TestNamespace.await("reconciliation of " + name)
        .untilAsserted(() -> {
          assertThat(list(API, "NatsTokenAuth"))
              .allMatch(r -> r.path("status").has("configDigest"));
          assertThat(list(API, "NatsTokenAccess"))
              .allMatch(r -> r.path("status").has("tokenGeneration"));
        });
  }

  /** The objects that hold the random inputs of a digest: token, bcrypt salt and route password. */
  List<ObjectNode> storedState() {
    List<ObjectNode> state = new ArrayList<>(managed("v1", "Secret"));
    state.addAll(managed("v1", "ConfigMap"));
    for (ObjectNode object : state) {
      object.withObject("/metadata").retain("name", "labels", "annotations", "ownerReferences");
    }
    return state;
  }

  /** Everything whose change would restart servers or disconnect clients. */
  Map<String, String> servers() throws GeneralSecurityException {
    Map<String, String> entries = new TreeMap<>();
    for (ObjectNode resource : list(API, "NatsTokenAuth")) {
      entries.put(
          Documents.name(resource) + " configDigest", resource.at("/status/configDigest").asText());
    }
    for (ObjectNode set : list("apps/v1", "StatefulSet")) {
      for (String field :
          List.of(
              "template/metadata",
              "template/spec",
              "selector",
              "serviceName",
              "podManagementPolicy",
              "persistentVolumeClaimRetentionPolicy")) {
        entries.put(
            Documents.name(set) + " " + field,
            Documents.text(set.at("/spec/" + field))
                .replace(digest(certificate.tlsCrt()), "<tls.crt>")
                .replace(digest(certificate.tlsCrt() + certificate.caCrt()), "<tls.crt+ca.crt>"));
      }
      for (JsonNode claim : set.at("/spec/volumeClaimTemplates")) {
        entries.put(
            Documents.name(set) + " claim " + claim.at("/metadata/name").asText(),
            Documents.text(claim.get("spec")));
      }
    }
    for (ObjectNode secret : managed("v1", "Secret")) {
      if (secret.path("data").has("token")) {
        entries.put(Documents.name(secret) + " stored token", decode(secret.at("/data/token")));
      }
    }
    return entries;
  }

  /** The names, labels, keys and ports by which other programs use the operator's objects. */
  Map<String, String> objects() {
    Map<String, String> entries = new TreeMap<>();
    Map.of(
            "Secret", "v1",
            "ConfigMap", "v1",
            "Service", "v1",
            "StatefulSet", "apps/v1",
            "PodDisruptionBudget", "policy/v1",
            "NetworkPolicy", "networking.k8s.io/v1",
            "PodMonitor", "monitoring.coreos.com/v1")
        .forEach((kind, api) -> managed(api, kind).forEach(object -> describe(object, entries)));
    entries.replaceAll(
        (_, value) -> value.replace(certificate.caCrt(), "<ca.crt>").replace("\n", "\\n"));
    return entries;
  }

  private static void describe(JsonNode object, Map<String, String> entries) {
    String name = Documents.name(object).replaceAll("-[0-9a-f]{10}$", "-<digest>");
    entries.put(name, object.path("type").asText());
    object
        .at("/metadata/labels")
        .properties()
        .forEach(e -> entries.put(name + " label " + e.getKey(), e.getValue().asText()));
    object
        .at("/metadata/annotations")
        .properties()
        .forEach(e -> entries.put(name + " annotation " + e.getKey(), ""));
    for (JsonNode port : object.at("/spec/ports")) {
      entries.put(name + " port " + port.get("name").asText(), port.get("port").asText());
    }
    JsonNode data = object.path("data");
    for (var key : data.properties()) {
      entries.put(
          name + " key " + key.getKey(),
          data.has("token")
              ? decode(key.getValue()).replace(decode(data.get("token")), "<token>")
              : "");
    }
  }

  private List<ObjectNode> managed(String api, String kind) {
    return list(api, kind).stream()
        .filter(o ->
            o.at("/metadata/labels")
                .path("app.kubernetes.io/managed-by")
                .asText()
                .equals("nats-token-operator"))
        .toList();
  }

  private List<ObjectNode> list(String api, String kind) {
    return client.genericKubernetesResources(api, kind).inNamespace(name).list().getItems().stream()
        .map(object -> Documents.tree(object).put("apiVersion", api).put("kind", kind))
        .map(CompatibilityNamespace::withoutNullTimestamp)
        .toList();
  }

  /** Only older API servers add this field to pod templates. */
  private static ObjectNode withoutNullTimestamp(ObjectNode object) {
    if (object.at("/spec/template/metadata") instanceof ObjectNode metadata) {
      metadata.remove("creationTimestamp");
    }
    return object;
  }

  private static String decode(JsonNode base64) {
    return new String(Base64.getDecoder().decode(base64.asText()), UTF_8);
  }

  /** The released digest of certificates, which are issued again for each run. */
  private static String digest(String pem) throws GeneralSecurityException {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    for (var each :
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(pem.getBytes(UTF_8)))) {
      digest.update(each.getEncoded());
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  @Override
  public void close() {
    client.genericKubernetesResources(API, "NatsTokenAccess").inNamespace(name).delete();
    client.genericKubernetesResources(API, "NatsTokenAuth").inNamespace(name).delete();
  }
}
