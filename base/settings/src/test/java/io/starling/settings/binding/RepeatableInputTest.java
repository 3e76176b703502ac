package io.starling.settings.binding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.settings.FileTrouble;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepeatableInputTest {
  @TempDir private Path folder;

  private static void readTwice(int length, Path temporary) throws IOException {
    byte[] bytes = new byte[length];
    new Random(1).nextBytes(bytes);
    try (RepeatableInput input =
        RepeatableInput.copyOf(new ByteArrayInputStream(bytes), temporary)) {
      assertThat(input.fromStart().readAllBytes()).isEqualTo(bytes);
      assertThat(input.fromStart().readAllBytes()).isEqualTo(bytes);
    }
  }

  @Test
  void aShortStreamNeedsNoWritableFolder() throws IOException {
    readTwice(RepeatableInput.MEMORY_MAX, folder.resolve("missing"));
  }

  @Test
  void aLongStreamLeavesNoFile() throws IOException {
    readTwice(RepeatableInput.MEMORY_MAX + 100, folder);

    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aLongStreamWithoutAWritableFolderIsRefusedWithTheRemedy() {
    Path missing = folder.resolve("missing");

    assertThatThrownBy(() -> readTwice(RepeatableInput.MEMORY_MAX + 1, missing))
        .isInstanceOfSatisfying(
            IOException.class,
            e -> assertThat(FileTrouble.reason(e)).contains(missing.toString(), "a regular file"));
  }
}
