package dev.natstoken.operator.jetstream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.jetstream.VolumeRules.Volume;
import dev.natstoken.operator.outcome.Problem;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which volumes a topology may start on. */
public class VolumeRulesTest {

  /** Claims are listed by ordinal: "-" is absent, "?" has no annotation, "3" is "replicas=3". */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                    | desired    | running | claims      | problem
          first installation        | 3          |   | - - -             |
          same standalone server    | 1,domain=a |   | 1,domain=a        |
          same cluster              | 3          |   | 3 3 3             |
          one volume lost           | 3          |   | - 3 3             |
          standalone to cluster     | 3          |   | 1 - -             | 0 holds JetStream data written with replicas=1,
          cluster to standalone     | 1          |   | 3                 | 0 holds JetStream data written with replicas=3,
          recreated smaller         | 3          |   | 5 5 5             | 0 holds JetStream data written with replicas=5,
          recreated larger          | 5          |   | 3 3 3 - -         | 0 holds JetStream data written with replicas=3,
          mixed volumes             | 3          |   | 3 1 3             | 1 holds JetStream data written with replicas=1,
          domain added              | 1,domain=a |   | 1                 | 0 holds JetStream data written with replicas=1,
          domain changed in growth  | 3,domain=a | 2 | 2 2 -             | 0 holds JetStream data written with replicas=2,
          scale-out                 | 5          | 3 | 3 3 3 - -         |
          crash while recording     | 5          | 3 | 5 3 3 - -         |
          recreated after the crash | 5          |   | 5 3 3 - -         |
          scale-out onto old claim  | 5          | 3 | 3 3 3 - 5         | 4 holds JetStream data of an earlier
          scale-out onto unknown    | 5          | 3 | ? ? ? ? -         | 3 has no valid record
          StatefulSet scaled down   | 3          | 2 | 3 3 3             |
          unrecorded and running    | 3          | 3 | ? ? ?             |
          unrecorded and retained   | 1          |   | ?                 | 0 has no valid record
          malformed record          | 1          |   | 99999999999       | 0 has no valid record
          adopted standalone server | 3          | 1 | ? - -             | 0 holds JetStream data written with replicas=1,
          adopted larger cluster    | 3          | 5 | ? ? ?             | 0 holds JetStream data written with replicas=5,
          declared empty            | 3          |   | empty empty empty |
          declared empty but in use | 3          | 1 | empty - -         | 0 holds JetStream data written with replicas=1,
          """)
  void checksVolumes(String name, String desired, String running, String claims, String expected) {
    Optional<String> message = check(desired, running, claims).map(Problem::message);
    if (expected == null) {
      assertThat(message).as(name).isEmpty();
    } else {
      assertThat(message.orElse("accepted"))
          .as(name)
          .startsWith("PersistentVolumeClaim data-" + expected);
    }
  }

  /** One problem of each kind. */
  public static Stream<Problem> problems() {
    return Stream.of(
        check("3", null, "1").orElseThrow(),
        check("1", null, "?").orElseThrow(),
        check("3", "2", "2 2 3").orElseThrow(),
        VolumeRules.fileStoreRemoved("data-0"));
  }

  private static Optional<Problem> check(String desired, String running, String claims) {
    String[] records = claims.split(" ", -1);
    Optional<Topology> live = Optional.ofNullable(running).map(VolumeRulesTest::topology);
    return VolumeRules.check(
        topology(desired),
        IntStream.range(0, records.length)
            .filter(i -> !records[i].equals("-"))
            .mapToObj(i ->
                new Volume(
                    "data-" + i, i, annotation(records[i]), live.filter(t -> i < t.replicas())))
            .toList());
  }

  private static Optional<String> annotation(String cell) {
    return switch (cell) {
      case "?" -> Optional.empty();
      case "empty" -> Optional.of(cell);
      default -> Optional.of("replicas=" + cell);
    };
  }

  private static Topology topology(String cell) {
    return Topology.parse("replicas=" + cell).orElseThrow();
  }
}
