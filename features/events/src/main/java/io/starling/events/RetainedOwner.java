package io.starling.events;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.store.disk.FileDisk;
import io.starling.store.disk.FileFolder;
import io.starling.store.disk.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Records which {@link Incarnation} of a realm owns a folder of retained events. A node deletes the
 * folder when the realm is deleted, but it may crash first. The record keeps a later realm of the
 * same name from reading the folder. A folder without a record belongs to the current realm.
 *
 * <p>The record is a file next to the folder, so it outlives a deletion that is interrupted.
 *
 * @param folder of the retained events
 */
record RetainedOwner(Path folder) {

  private Path file() {
    return folder.resolveSibling(folder.getFileName() + ".incarnation");
  }

  private @Nullable String read() throws IOException {
    try {
      return new String(Files.readAllBytes(file()), US_ASCII).strip();
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  /** Deletes the folder if it belongs to another incarnation. */
  void deleteUnlessOf(int incarnation) throws IOException {
    String owner = read();
    if (owner != null && !owner.equals(Integer.toString(incarnation))) {
      FileFolder.delete(folder);
      if (Files.exists(folder)) {
        throw new IOException("the retained events of a deleted realm cannot be deleted");
      }
    }
  }

  /** Records the owner. The parent of the folder has to exist. */
  void set(int incarnation) throws IOException {
    if (!Integer.toString(incarnation).equals(read())) {
      SmallFile.write(file(), (incarnation + "\n").getBytes(US_ASCII));
    }
  }

  /** Gives the folder to whichever incarnation opens it next. */
  void release() throws IOException {
    if (Files.deleteIfExists(file())) {
      FileDisk.sync(file().resolveSibling("."));
    }
  }
}
