package io.starling.store.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Writes secrets to small files that only their owner can read. A file appears atomically, even
 * after a power cut, because its content is synced before it gets its name.
 */
public final class SmallFile {
  private SmallFile() {}

  /** Writes a file, replacing an existing one. */
  public static void write(Path file, byte[] content) throws IOException {
    Path draft = draft(file, content);
    try {
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
    FileDisk.sync(file.resolveSibling("."));
  }

  /** Creates a file unless it exists. Of several concurrent callers, one wins. */
  public static void make(Path file, byte[] content) throws IOException {
    Path draft = draft(file, content);
    try {
      Files.createLink(file, draft);
    } catch (FileAlreadyExistsException _) {
      // Another caller created it first.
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
    } catch (IOException e) { // For example on a full disk. The draft would never be deleted.
      Files.delete(draft);
      throw e;
    }
    return draft;
  }
}
