package io.starling.node.host;

import io.starling.settings.FileTrouble;
import io.starling.store.disk.DiskTimer;
import io.starling.store.disk.OwnerOnly;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A node's exclusive data directory. Its file {@code lock} stays locked until {@link #close()}, or
 * until the process exits.
 */
public final class DataDirectory implements AutoCloseable {
  private static final String LOCK = "lock";
  private static final int PID_LENGTH_MAX = 20;

  private final Path path;
  private final FileChannel channel;
  private final DiskTimer timer;

  private DataDirectory(Path path, FileChannel channel) {
    this.path = path;
    this.channel = channel;
    this.timer = DiskTimer.watch(path);
  }

  /**
   * Locks the directory. A missing one is created, readable only by its owner.
   *
   * @throws NodeException if another node has locked it, or it is unusable
   */
  public static DataDirectory open(Path directory) {
    Path path = directory.toAbsolutePath().normalize();
    try {
      if (!Files.isDirectory(path)) {
        Files.createDirectories(path, OwnerOnly.folder());
      }
      return lock(path);
    } catch (IOException e) {
      throw unusable(path, e);
    }
  }

  /** Explains the failure, and names the required owner, because volumes often have another. */
  public static NodeException unusable(Path directory, Exception e) {
    Path path = directory.toAbsolutePath().normalize();
    return new NodeException(
        "data directory "
            + path
            + " cannot be used: "
            + FileTrouble.withFile(e)
            + (e instanceof AccessDeniedException
                ? "; it and all of its contents must belong to " + thisUser()
                : ""),
        e);
  }

  private static String thisUser() {
    try {
      return "the user " + Files.getAttribute(Path.of("/proc/self"), "unix:uid");
    } catch (IOException | UnsupportedOperationException _) {
      return "the user of this process";
    }
  }

  private static DataDirectory lock(Path path) throws IOException {
    FileChannel channel =
        FileChannel.open(
            path.resolve(LOCK),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            LinkOption.NOFOLLOW_LINKS);
    try {
      if (tryLock(channel)) {
        byte[] pid = (ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII);
        // Write before truncating: on a full disk, the file may not get its space back.
        channel.write(ByteBuffer.wrap(pid), 0);
        channel.truncate(pid.length);
        return new DataDirectory(path, channel);
      }
      throw NodeException.taken(
          "data directory " + path + " is in use by another node, process " + owner(channel), null);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private static String owner(FileChannel channel) throws IOException {
    ByteBuffer pid = ByteBuffer.allocate(PID_LENGTH_MAX);
    channel.read(pid, 0);
    return new String(pid.array(), 0, pid.position(), StandardCharsets.US_ASCII).strip();
  }

  /** Returns the absolute path. */
  public Path path() {
    return path;
  }

  /** Returns the timer of all writes and syncs in the folder. */
  public DiskTimer timer() {
    return timer;
  }

  /** Releases the lock. */
  @Override
  public void close() {
    timer.close();
    try {
      channel.close();
    } catch (IOException e) {
      throw new NodeException(
          "data directory " + path + " cannot be closed: " + FileTrouble.reason(e), e);
    }
  }

  /** Locks a file until its channel closes. Returns false if it is locked already. */
  static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException _) {
      return false;
    }
  }
}
