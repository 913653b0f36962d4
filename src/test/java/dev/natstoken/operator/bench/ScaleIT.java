package dev.natstoken.operator.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.FullSuite;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** What {@code dev/bench scale} measures, small enough for every run. */
@Tag("api")
@Isolated("it needs the machine")
@FullSuite
class ScaleIT {

  private static final int RESOURCES = 300;

  /**
   * So many get their servers in five seconds where nothing else goes on. Seconds alone would judge
   * the machine too, which other tests share.
   */
  private static final int OTHERS = 20;

  /** Of some thirty edits one may meet a pause of the machine. */
  private static final int PERCENT = 95;

  @Test
  void atTheChartsDefaultsThreeHundredResourcesNeitherEndTheOperatorNorKeepOthersWaiting()
      throws IOException {
    PrintStream nowhere =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    try (ScaleGround ground = new ScaleGround(ScaleOptions.of(RESOURCES, 1), nowhere)) {
      OperatorJvm first = ground.operator();
      ground.await("an edit was served", () -> ground.canary().take().isPresent());
      RampRun.createAll(ground);
      assertThat(first.runs()).as("the same process as in the beginning").isTrue();
      Samples others = ground.canary().take(ScaleCanary.Edit::others).orElseThrow();
      assertThat(others.percentile(PERCENT))
          .as("resources that got their server while an edit in a quiet namespace waited")
          .isLessThan(OTHERS);
      assertThat(others.percentile(100)).as("the most").isLessThan(RESOURCES / 3);
    }
  }
}
