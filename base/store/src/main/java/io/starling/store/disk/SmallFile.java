package io.starling.store.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Secrets in small files that only their owner can read. They appear as a whole, and stay so when
 * the power fails: what is in them is on the medium before they have their name.
 */
public final class SmallFile {
  private SmallFile() {}

  /** Writes a file, in the place of one that is there. */
  public static void write(Path file, byte[] content) throws IOException {
    Path draft = draft(file, content);
    try {
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
    FileDisk.sync(file.resolveSibling("."));
  }

  /** Makes a file unless it is there; of several who do so at once, one succeeds. */
  public static void make(Path file, byte[] content) throws IOException {
    Path draft = draft(file, content);
    try {
      Files.createLink(file, draft);
    } catch (FileAlreadyExistsException _) {
      // Somebody else was faster.
    } finally {
      Files.delete(draft);
    }
    FileDisk.sync(file.resolveSibling("."));
  }

  private static Path draft(Path file, byte[] content) throws IOException {
    Path draft =
        Files.createTempFile(
            file.getParent(), String.valueOf(file.getFileName()), ".new", OwnerOnly.file());
    try (DiskFile open = FileDisk.openFile(draft, StandardOpenOption.WRITE)) {
      open.write(0, ByteBuffer.wrap(content));
      open.sync();
    } catch (IOException e) { // Such as that of a full disk, where it would stay for ever.
      Files.delete(draft);
      throw e;
    }
    return draft;
  }
}
