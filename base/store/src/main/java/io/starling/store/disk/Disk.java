package io.starling.store.disk;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/**
 * A flat directory of files that belongs to one store.
 *
 * <p>It gives only the POSIX guarantees. A file's content is durable after {@link DiskFile#sync()}.
 * Creating, deleting or renaming a file is durable after {@link #syncDirectory()}. After a power
 * cut, any subset of the unsynced changes may be present.
 *
 * <p>Threads: any; one file is used by one thread at a time.
 */
public interface Disk extends Closeable {

  /**
   * Creates an empty file.
   *
   * @throws java.nio.file.FileAlreadyExistsException if it exists
   */
  DiskFile create(String name) throws IOException;

  /**
   * Opens a file for reading and writing.
   *
   * @throws java.nio.file.NoSuchFileException if it does not exist
   */
  DiskFile open(String name) throws IOException;

  /** Returns the names of all files, in no order. */
  List<String> list() throws IOException;

  /** Renames a file atomically, replacing any file with the new name. */
  void rename(String from, String to) throws IOException;

  /** Removes a file, if it is there. */
  void delete(String name) throws IOException;

  /** Blocks until the current file names are durable. */
  void syncDirectory() throws IOException;

  /** Returns a file's path, for messages to the operator. */
  String locate(String name);
}
