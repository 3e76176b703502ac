package io.starling.kit.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.READ;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Set;

/** A regular file that is open for reading. */
record OpenFile(FileChannel channel, BasicFileAttributes attributes) implements Closeable {

  /**
   * Opens a file by its real path, one component at a time. A symbolic link that was put into the
   * path since the lookup is not followed.
   *
   * @param directory a real path that contains the file
   * @throws IOException if the file is missing or is not a regular file
   */
  static OpenFile of(Path directory, Path file) throws IOException {
    try (DirectoryStream<Path> folder = Files.newDirectoryStream(directory)) {
      return below(secure(folder), directory.relativize(file));
    }
  }

  private static OpenFile below(SecureDirectoryStream<Path> folder, Path path) throws IOException {
    Path name = path.getName(0);
    if (path.getNameCount() > 1) {
      try (SecureDirectoryStream<Path> next = folder.newDirectoryStream(name, NOFOLLOW_LINKS)) {
        return below(next, path.subpath(1, path.getNameCount()));
      }
    }
    BasicFileAttributes attributes =
        Objects.requireNonNull(
                folder.getFileAttributeView(name, BasicFileAttributeView.class, NOFOLLOW_LINKS))
            .readAttributes();
    if (!attributes.isRegularFile()) {
      throw new NoSuchFileException(name.toString());
    }
    return new OpenFile(
        (FileChannel) folder.newByteChannel(name, Set.of(READ, NOFOLLOW_LINKS)), attributes);
  }

  /** The cast succeeds on all systems with {@code openat}. */
  private static SecureDirectoryStream<Path> secure(DirectoryStream<Path> folder) {
    return (SecureDirectoryStream<Path>) folder;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
