package dev.natstoken.operator.observed;

import static dev.natstoken.operator.observed.TlsObjects.NAMES;
import static dev.natstoken.operator.observed.TlsObjects.live;
import static dev.natstoken.operator.observed.TlsObjects.pod;
import static dev.natstoken.operator.observed.TlsObjects.read;
import static dev.natstoken.operator.observed.TlsObjects.secret;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.natstoken.operator.TestAuthority;
import dev.natstoken.operator.TestAuthority.Request;
import dev.natstoken.operator.api.NatsTokenAuth;
import dev.natstoken.operator.api.NatsTokenAuthSpec;
import dev.natstoken.operator.desired.MountedCertificate;
import dev.natstoken.operator.desired.Owner;
import dev.natstoken.operator.nats.tls.Authorities;
import dev.natstoken.operator.nats.tls.CertificateFiles;
import dev.natstoken.operator.outcome.ProblemException;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.Test;

class CertificatesTest {

  private static final Owner OWNER = new Owner("shop", "orders", "uid", Map.of(), "");
  private static final Authorities FORMER = Authorities.read(new TestAuthority("former").pem());

  @Test
  void theNamesAndUsagesInTheExampleAreEnough() throws IOException {
    String[] example = Files.readString(Path.of("docs/examples/tls.yaml")).split("---\n", 2);
    var certificate = Serialization.unmarshal(example[0], GenericKubernetesResource.class);
    List<String> names = certificate.get("spec", "dnsNames");
    assertThat(certificate.<List<String>>get("spec", "usages"))
        .contains("server auth", "client auth");
    NatsTokenAuthSpec spec =
        Serialization.unmarshal(example[1], NatsTokenAuth.class).specOrDefaults();
    Secret secret = secret(Request.of(names.toArray(String[]::new)));
    String secretName = certificate.get("spec", "secretName");
    Certificates read =
        Certificates.read(
            spec,
            OWNER,
            name -> name.equals(secretName) ? Optional.of(secret) : Optional.empty(),
            Instant.now());
    assertThat(read.mounted())
        .extracting(MountedCertificate::files)
        .containsExactly(CertificateFiles.CLIENTS, CertificateFiles.ROUTES);
  }

  @Test
  void theCertificateForRoutesNeedsTheNamesOfTheServersAlone() {
    String spec = "tls: {secretName: clients, routes: {secretName: routes}}";
    Secret clients = secret(Request.of(NAMES).only(KeyPurposeId.id_kp_serverAuth));
    Secret routes = secret(Request.of(NAMES[1]));
    assertThat(read(spec, n -> n.equals("clients") ? clients : routes).mounted()).hasSize(2);
    assertThatExceptionOfType(ProblemException.class)
        .isThrownBy(() -> read(spec, n -> n.equals("clients") ? routes : clients))
        .withMessageContaining("not valid for orders-nats.shop.svc");
    assertThatExceptionOfType(ProblemException.class)
        .isThrownBy(() -> read(spec, n -> clients))
        .withMessageContaining("spec.tls.routes.secretName")
        .withMessageContaining("does not allow client authentication");
  }

  @Test
  void anExternalNameBelongsToTheNames() {
    String spec = "service: {externalHost: nats.example.com}\ntls: {secretName: clients}";
    assertThatExceptionOfType(ProblemException.class)
        .isThrownBy(() -> read(spec, n -> secret(Request.of(NAMES))))
        .withMessageContaining("not valid for nats.example.com");
  }

  @Test
  void fullNamesBelongToTheNamesBesideThoseThatClientsComplete() {
    String spec = "clusterDomain: cluster.local\ntls: {secretName: clients}";
    String[] full = Stream.of(NAMES).map(n -> n + ".cluster.local").toArray(String[]::new);
    assertThatExceptionOfType(ProblemException.class)
        .isThrownBy(() -> read(spec, n -> secret(Request.of(NAMES))))
        .withMessageContaining("not valid for orders-nats.shop.svc.cluster.local, orders-nats-0.");
    assertThatExceptionOfType(ProblemException.class)
        .isThrownBy(() -> read(spec, n -> secret(Request.of(full))))
        .withMessageContaining("not valid for orders-nats.shop.svc, orders-nats-0.");
    String[] both = Stream.of(NAMES, full).flatMap(Stream::of).toArray(String[]::new);
    assertThat(read(spec, n -> secret(Request.of(both))).clients()).isPresent();
  }

  @Test
  void anEmptyAuthorityIsNone() {
    Secret secret = secret(Request.of(NAMES));
    secret.getData().put("ca.crt", "");
    Certificates read = read("tls: {secretName: clients}", n -> secret);
    assertThat(read.clients().orElseThrow().authorities().text()).isEmpty();
  }

  @Test
  void whetherAServerHasTlsTheStatefulSetSaysAndNotItsPod() {
    Certificates read = read("tls: {secretName: clients}", n -> secret(Request.of(NAMES)));
    assertThat(read.login(pod("old", "any"), OWNER, live("", "new"), Authorities.NONE)).isEmpty();
    assertThat(read.login(pod("new", ""), OWNER, live("any", "new"), Authorities.NONE)).isPresent();
    assertThat(Certificates.NONE.login(pod("new", ""), OWNER, live("any", "new"), FORMER))
        .hasValueSatisfying(login -> assertThat(login.judges()).isTrue());
    assertThat(Certificates.NONE.login(pod("new", ""), OWNER, live("any", "new"), Authorities.NONE))
        .hasValueSatisfying(login -> assertThat(login.judges()).isFalse());
  }

  @Test
  void onlyAServerThatMustHaveTheNewestCertificateIsAtFaultForAnother() {
    Certificates read = read("tls: {secretName: clients}", n -> secret(Request.of(NAMES)));
    String newest = read.mounted().get(0).digest();
    assertThat(read.login(pod("new", ""), OWNER, live(newest, "new"), FORMER))
        .hasValueSatisfying(login -> assertThat(login.certain()).isTrue());
    assertThat(read.login(pod("old", newest), OWNER, live(newest, "new"), FORMER))
        .hasValueSatisfying(login -> assertThat(login.certain()).isFalse());
    assertThat(read.login(pod("new", newest), OWNER, live("former", "new"), FORMER))
        .hasValueSatisfying(login -> assertThat(login.certain()).isFalse());
  }

  @Test
  void aCertificateIsTakenUpWhenEveryServerStartedWithIt() {
    Certificates read = read("tls: {secretName: clients}", n -> secret(Request.of(NAMES)));
    String newest = read.mounted().get(0).digest();
    assertThat(read.areTakenUp(List.of(pod("new", "")), Optional.of(live(newest, "new")))).isTrue();
    assertThat(read.areTakenUp(List.of(pod("old", "")), Optional.of(live(newest, "new"))))
        .isFalse();
    assertThat(read.areTakenUp(List.of(), Optional.of(live("former", "new")))).isFalse();
    assertThat(Certificates.NONE.areTakenUp(List.of(), Optional.of(live("former", "new"))))
        .isFalse();
    assertThat(read.areTakenUp(List.of(), Optional.empty())).isTrue();
  }
}
