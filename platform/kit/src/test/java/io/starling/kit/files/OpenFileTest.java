package io.starling.kit.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenFileTest {

  @TempDir private Path temporary;

  @Test
  void aFileIsOpenedBelowItsDirectory() throws IOException {
    Path directory = Files.createDirectories(temporary.toRealPath().resolve("web/sub"));
    Path file = Files.writeString(directory.resolve("a.txt"), "hello");

    try (OpenFile opened = OpenFile.of(temporary.toRealPath(), file)) {
      assertThat(opened.channel().size()).isEqualTo(5);
      assertThat(opened.attributes().size()).isEqualTo(5);
    }
  }

  /** The path was real when it was looked up. */
  @Test
  void aLinkThatHasComeIntoThePathIsNotFollowed() throws IOException {
    Path web = Files.createDirectories(temporary.toRealPath().resolve("web"));
    Path outside = Files.createDirectories(temporary.resolve("outside"));
    Files.writeString(outside.resolve("a.txt"), "secret");
    Files.createSymbolicLink(web.resolve("sub"), outside);
    Files.createSymbolicLink(web.resolve("a.txt"), outside.resolve("a.txt"));

    assertThatThrownBy(() -> OpenFile.of(web, web.resolve("sub/a.txt")))
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() -> OpenFile.of(web, web.resolve("a.txt")))
        .isInstanceOf(IOException.class);
  }
}
