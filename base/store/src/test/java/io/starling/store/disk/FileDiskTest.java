package io.starling.store.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a real directory. */
class FileDiskTest {

  @Test
  void aLargeWriteStoresExactlyTheRemainingBytes(@TempDir Path folder) throws IOException {
    byte[] bytes = new byte[2_500_000];
    new Random(1).nextBytes(bytes);
    ByteBuffer from = ByteBuffer.wrap(bytes, 7, bytes.length - 10);

    try (FileDisk disk = FileDisk.open(folder);
        DiskFile file = disk.create("large")) {
      file.write(0, ByteBuffer.wrap(bytes, 0, 7));
      file.write(7, from);
    }

    assertThat(from.hasRemaining()).isFalse();
    assertThat(Files.readAllBytes(folder.resolve("large")))
        .isEqualTo(Arrays.copyOf(bytes, bytes.length - 3));
  }
}
