package io.starling.store.disk;

import java.io.IOException;
import java.util.List;

/**
 * A directory that can have subdirectories, and need not exist yet. Its own files are a {@link
 * Disk}. Except for {@link #delete}, a change is durable when its method returns.
 *
 * <p>Threads: safe for all; waits for the disk.
 */
public interface Folder {

  /** Opens its files, and creates it if needed. */
  Disk open() throws IOException;

  /** Returns a subdirectory, without creating it. */
  Folder subfolder(String name);

  /** Returns whether it has been created. */
  boolean exists();

  /** Creates it, and the directories above it. */
  void create() throws IOException;

  /** Returns the names of its files and subdirectories, in no order; none if it does not exist. */
  List<String> list() throws IOException;

  /** Moves its files, which must not be open, into a subdirectory. A crash can leave some. */
  void moveFilesInto(String subfolder) throws IOException;

  /** Gives a subdirectory an unused name, atomically. */
  void rename(String from, String to) throws IOException;

  /** Deletes it with all its contents. A failure is only logged. */
  void delete();

  /** Returns the rest of each name that starts with a prefix. */
  static List<String> suffixes(String prefix, List<String> names) {
    return names.stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .toList();
  }
}
