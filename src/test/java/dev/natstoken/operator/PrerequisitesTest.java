package dev.natstoken.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests dev/prerequisites.sh. Shell functions replace apt, so the machine is not changed. */
class PrerequisitesTest {

  private static final String SETUP =
      """
      set -euo pipefail
      source dev/lib.sh
      id() { echo 0; }
      step() { echo "ran: ${*:2}"; }
      apt-get() { :; }
      apt-cache() { [ "$2" != packaged-tool ] || echo '  Candidate: 2:1.0-1'; }
      """;

  @Test
  void listsEverythingMissingAndInstallsNothingIfOneToolIsUnavailable() throws Exception {
    assertThat(run("require first-tool bash packaged-tool last-tool; echo continued"))
        .contains("- first-tool\n", "- packaged-tool (this script can install it)", "- last-tool\n")
        .doesNotContain("- bash", "install --yes", "continued");
  }

  @Test
  void installsAvailablePackagesAndPrintsHowToRemoveThem() throws Exception {
    assertThat(run("install_prerequisites packaged-tool"))
        .contains("To undo: apt-get autoremove packaged-tool")
        .containsPattern("ran: .* install --yes .* packaged-tool");
  }

  @Test
  void doesNotCallAptWithoutRoot() throws Exception {
    assertThat(run("id() { echo 1000; }; require root packaged-tool"))
        .contains("use sudo", "- packaged-tool\n")
        .doesNotContain("ran:");
  }

  @ParameterizedTest
  @CsvSource({
    "go version go1.21.0, 1.21, yes",
    "Candidate: 2:1.19~1, 1.21, no",
    "3.9.18, 3.11, no",
    "v20.1.0, 18, yes",
    "Candidate: (none), 0, no"
  })
  void comparesVersionsNumerically(String text, String oldest, String expected) throws Exception {
    assertThat(run("version_at_least %s <<<'%s' && echo yes || echo no".formatted(oldest, text)))
        .isEqualToIgnoringNewLines(expected);
  }

  private static String run(String script) throws Exception {
    Process bash =
        new ProcessBuilder("bash", "-c", SETUP + script).redirectErrorStream(true).start();
    return new String(bash.getInputStream().readAllBytes(), UTF_8);
  }
}
