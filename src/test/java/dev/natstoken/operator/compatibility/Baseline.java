package dev.natstoken.operator.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** What the release exposed, as files of {@code key = value} lines. */
public final class Baseline {

  static final String RELEASE = "633cafdb";

  /** Whether the tests examine the release instead of the working tree, and save the result. */
  public static final boolean RECORDING = Boolean.getBoolean("compatibility.record");

  public static final Path DIRECTORY = Path.of("src/test/resources/compatibility");

  private static final String SEPARATOR = " = ";

  private Baseline() {}

  public static Path file(String name) {
    return DIRECTORY.resolve(RELEASE).resolve(name);
  }

  /** Fails if a released entry is missing or has changed. New entries pass. */
  public static void verify(String section, Map<String, String> current) throws IOException {
    verify(section, current, String::equals);
  }

  static void verify(
      String section, Map<String, String> current, BiPredicate<String, String> compatible)
      throws IOException {
    Path file = file(section + ".txt");
    if (RECORDING) {
      Files.write(
          file,
          new TreeMap<>(current)
              .entrySet().stream()
                  .map(e -> e.getKey() + (e.getValue().isEmpty() ? "" : SEPARATOR + e.getValue()))
                  .toList());
      return;
    }
    Map<String, String> released = read(file);
    assertThat(released).as(file.toString()).isNotEmpty();
    read(DIRECTORY.resolve("accepted-changes.txt")).forEach(released::replace);
    List<String> breaks = new ArrayList<>();
    released.forEach((key, before) -> {
      String now = current.get(key);
      if (now == null) {
        breaks.add("removed: " + key);
      } else if (!compatible.test(before, now)) {
        breaks.add("changed: " + key + SEPARATOR + now + "\n    was: " + before);
      }
    });
    assertThat(breaks)
        .withFailMessage(
            "Incompatible with %s (see %s/README.md):%n%s",
            file, DIRECTORY, String.join("\n", breaks))
        .isEmpty();
  }

  private static Map<String, String> read(Path file) throws IOException {
    Map<String, String> entries = new TreeMap<>();
    for (String line : Files.readAllLines(file)) {
      if (!line.isBlank() && !line.startsWith("#")) {
        String[] parts = line.split(SEPARATOR, 2);
        entries.put(parts[0], parts.length == 2 ? parts[1] : "");
      }
    }
    return entries;
  }
}
