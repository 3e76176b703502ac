package io.starling.transport;

import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file of a Unix socket. The kernel creates it, but leaves its removal to the process. */
public final class UnixSocketFile {

  private static final Logger log = LoggerFactory.getLogger(UnixSocketFile.class);

  private final Path path;
  private final Set<PosixFilePermission> mode;

  /**
   * Refers to a file, which need not exist.
   *
   * @param mode the file's permissions; connecting needs write permission
   */
  public UnixSocketFile(Path path, Set<PosixFilePermission> mode) {
    this.path = path;
    this.mode = mode;
  }

  /**
   * Removes the socket file that a dead process has left.
   *
   * @throws IOException if another process listens on it, or the file is not a socket
   */
  public void removeStale() throws IOException {
    if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    if (Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
        .isOther()) {
      if (isServed()) {
        throw new IOException(path + " is in use by another process");
      }
      Files.delete(path);
    } else {
      throw new IOException(path + " exists and is not a socket");
    }
  }

  private boolean isServed() {
    try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      return probe.connect(UnixDomainSocketAddress.of(path));
    } catch (IOException refused) {
      return false;
    }
  }

  /** Sets the file's permissions, after the socket is bound. */
  public void opened() throws IOException {
    try {
      Files.setPosixFilePermissions(path, mode);
    } catch (UnsupportedOperationException noPermissions) {
      log.atWarn()
          .addKeyValue("socket", path)
          .log("this file system has no POSIX permissions, so only the folder protects the socket");
    }
  }

  public void remove() {
    try {
      Files.deleteIfExists(path);
    } catch (IOException failed) {
      log.atWarn()
          .addKeyValue("error", FailureText.of(failed))
          .log("a Unix socket file could not be removed");
    }
  }
}
