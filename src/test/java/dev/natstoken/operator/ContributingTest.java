package dev.natstoken.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ContributingTest {

  /** A lowercase name in the first column of a table. */
  private static final Pattern PACKAGE = Pattern.compile("`([a-z]+)`(?=(, `[a-z]+`)* \\| )");

  @Test
  void listsEveryTopLevelPackage() throws IOException {
    String page = Files.readString(Path.of("CONTRIBUTING.md"));
    List<String> listed = PACKAGE.matcher(page).results().map(match -> match.group(1)).toList();
    assertThat(new File("src/main/java/dev/natstoken/operator").listFiles(File::isDirectory))
        .extracting(File::getName)
        .containsExactlyInAnyOrderElementsOf(listed);
  }
}
