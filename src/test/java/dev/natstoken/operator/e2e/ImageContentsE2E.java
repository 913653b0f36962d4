package dev.natstoken.operator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scanners find in the image what it consists of. */
@Tag("e2e")
class ImageContentsE2E {

  /** As dev/image laid it out. */
  private static final Path IMAGE = Path.of("target/image/root");

  @Test
  void eachLibraryOfTheProgramIsListedWithItsChecksum() throws IOException {
    List<String> listed =
        new ObjectMapper()
            .readTree(IMAGE.resolve("operator/nats-token-operator.cdx.json").toFile())
            .findValuesAsText("content");
    assertThat(files("operator/lib"))
        .hasSizeGreaterThan(20)
        .allSatisfy(library -> assertThat(listed).contains(sha256(library)));
  }

  @Test
  void soIsTheVersionOfTheCLibrary() throws IOException {
    assertThat(files("lib64")).isNotEmpty();
    assertThat(IMAGE.resolve("etc/os-release")).content().contains("ID=");
    assertThat(files("var/lib/dpkg/status.d"))
        .anySatisfy(status ->
            assertThat(status)
                .content()
                .contains("Package: libc6\n")
                .containsPattern("\nVersion: "));
  }

  @Test
  void imageAndJarContainTheirLicenses() throws IOException {
    try (var jar = FileSystems.newFileSystem(IMAGE.resolve("operator/nats-token-operator.jar"))) {
      for (String name : List.of("LICENSE", "NOTICE")) {
        assertThat(IMAGE.resolve("operator/" + name)).hasSameBinaryContentAs(Path.of(name));
        assertThat(jar.getPath("META-INF", name)).hasSameBinaryContentAs(Path.of(name));
      }
    }
    assertThat(IMAGE.resolve("java/legal/java.base")).isNotEmptyDirectory();
  }

  private static List<Path> files(String folder) throws IOException {
    try (Stream<Path> files = Files.list(IMAGE.resolve(folder))) {
      return files.toList();
    }
  }

  private static String sha256(Path file) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      return HexFormat.of().formatHex(digest.digest(Files.readAllBytes(file)));
    } catch (IOException | NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
