package io.starling.node.host;

import io.starling.settings.FileTrouble;
import io.starling.settings.HomePath;
import io.starling.store.disk.OwnerOnly;
import io.starling.store.disk.SmallFile;
import io.starling.wamp.auth.RandomBytes;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The private folder that one user's local nodes share in development mode.
 *
 * <p>Threads and processes: safe for all.
 */
public final class UserFolder {
  private static final String SECRET = "cluster-secret";
  private static final int SECRET_BYTES = 32;

  private final Path path;

  /** The folder is created on first use. */
  UserFolder(Path path) {
    this.path = path;
  }

  /** Returns the folder {@code .starling} in the home of the user who runs this process. */
  public static UserFolder ofThisUser() {
    return new UserFolder(HomePath.userFolder());
  }

  /**
   * Returns the file with the cluster secret of this user's nodes. The first node creates it, and
   * nodes that start concurrently get the same secret.
   *
   * @throws NodeException if it cannot be written
   */
  public Path clusterSecret() {
    Path file = path.resolve(SECRET);
    try {
      if (!Files.exists(file)) {
        make(file);
      }
      return file;
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  private void make(Path file) throws IOException {
    byte[] secret = RandomBytes.of(SECRET_BYTES);
    open();
    String text = HexFormat.of().formatHex(secret) + '\n';
    SmallFile.make(file, text.getBytes(StandardCharsets.US_ASCII));
  }

  /**
   * Locks a name until the channel is closed or the process exits. Returns null if already locked.
   *
   * @throws NodeException if files cannot be locked here
   */
  @Nullable FileChannel lock(String name) {
    try {
      open();
      FileChannel channel =
          FileChannel.open(
              path.resolve(name),
              StandardOpenOption.CREATE,
              StandardOpenOption.WRITE,
              LinkOption.NOFOLLOW_LINKS);
      if (DataDirectory.tryLock(channel)) {
        return channel;
      }
      channel.close();
      return null;
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  private void open() throws IOException {
    if (!Files.isDirectory(path)) {
      Files.createDirectories(path, OwnerOnly.folder());
    }
  }

  private NodeException unusable(IOException e) {
    return new NodeException("the folder " + path + " cannot be used: " + FileTrouble.reason(e), e);
  }
}
