package io.starling.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTroubleTest {
  @TempDir private Path folder;

  @Test
  void tellsInWordsWhatJavaTellsByTypes() throws IOException {
    Path missing = folder.resolve("missing");
    Path file = Files.writeString(folder.resolve("file"), "");

    assertThat(withFile(() -> Files.readString(missing))).isEqualTo(missing + ": no such file");
    assertThat(withFile(() -> Files.createDirectories(file)))
        .isEqualTo(file + ": another file with this name exists");
    assertThat(withFile(() -> Files.writeString(file.resolve("below"), "")))
        .isEqualTo(file + "/below: Not a directory");
    assertThat(FileTrouble.reason(new AccessDeniedException("x"))).isEqualTo("permission denied");
  }

  @Test
  void leavesOtherMessagesAsTheyAre() {
    assertThat(FileTrouble.withFile(new IOException("No space left on device")))
        .isEqualTo("No space left on device");
    assertThat(FileTrouble.reason(new FileSystemException("x", null, "Read-only file system")))
        .isEqualTo("Read-only file system");
  }

  private static String withFile(ThrowingCallable use) {
    return FileTrouble.withFile(catchThrowableOfType(IOException.class, use));
  }
}
