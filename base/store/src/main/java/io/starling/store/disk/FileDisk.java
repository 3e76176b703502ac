package io.starling.store.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A directory of the file system, locked through its file {@code lock} until closed. The lock is
 * released when the process exits, even if it is killed.
 *
 * <p>A {@link DiskTimer} times every write and sync.
 */
public final class FileDisk implements Disk {

  private static final String LOCK = "lock";

  /**
   * The directories that this process has open. Opening and closing the lock file again would
   * release the lock, because POSIX locks belong to processes and not to channels.
   */
  private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

  private final Path directory;
  private final Path realDirectory;
  private final @Nullable FileChannel lock;
  private final DiskTimer timer;
  private final AtomicBoolean isOpen = new AtomicBoolean(true);

  private FileDisk(Path directory, Path realDirectory, @Nullable FileChannel lock) {
    this.directory = directory;
    this.realDirectory = realDirectory;
    this.lock = lock;
    this.timer = DiskTimer.of(directory);
  }

  /**
   * Opens a directory, and creates it with mode 0700 if needed.
   *
   * @throws InUseException if it is already open
   */
  public static FileDisk open(Path directory) throws IOException {
    Path realDirectory = reserve(directory);
    try {
      return new FileDisk(
          directory, realDirectory, DiskTimer.of(directory).call(() -> lock(directory)));
    } catch (IOException | RuntimeException failure) {
      OPEN.remove(realDirectory);
      throw failure;
    }
  }

  /** Opens a directory without a lock file. The caller has locked a parent directory. */
  static FileDisk openBelowLock(Path directory) throws IOException {
    return new FileDisk(directory, reserve(directory), null);
  }

  /** Creates a directory if needed, reserves it within this process and returns its real path. */
  private static Path reserve(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      make(directory);
    }
    Path realDirectory = directory.toRealPath();
    if (!OPEN.add(realDirectory)) {
      throw new InUseException(directory.toString(), "this process");
    }
    return realDirectory;
  }

  private static FileChannel lock(Path directory) throws IOException {
    FileChannel lock =
        FileChannel.open(
            directory.resolve(LOCK),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    try {
      if (tryLock(lock) == null) {
        throw new InUseException(directory.toString(), owner(lock));
      }
      lock.truncate(0);
      lock.write(ByteBuffer.wrap(bytes("process " + ProcessHandle.current().pid())), 0);
      return lock;
    } catch (IOException | RuntimeException failure) {
      lock.close();
      throw failure;
    }
  }

  /** Creates a directory and its missing parents durably. */
  public static void make(Path directory) throws IOException {
    Path parent = directory.toAbsolutePath().getParent();
    if (parent != null && !Files.isDirectory(parent)) {
      make(parent);
    }
    DiskTimer.of(directory).run(() -> Files.createDirectories(directory, OwnerOnly.folder()));
    if (parent != null) {
      sync(parent);
    }
  }

  private static @Nullable FileLock tryLock(FileChannel lock) throws IOException {
    try {
      return lock.tryLock();
    } catch (OverlappingFileLockException ofAnotherClassLoader) {
      return null;
    }
  }

  private static String owner(FileChannel lock) throws IOException {
    ByteBuffer text = ByteBuffer.allocate(64);
    lock.read(text, 0);
    String owner = new String(text.array(), 0, text.position(), StandardCharsets.UTF_8);
    return owner.isEmpty() ? "another process" : owner;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public DiskFile create(String name) throws IOException {
    return openFile(
        directory.resolve(name),
        StandardOpenOption.CREATE_NEW,
        StandardOpenOption.READ,
        StandardOpenOption.WRITE);
  }

  @Override
  public DiskFile open(String name) throws IOException {
    Path file = directory.resolve(name);
    if (!Files.exists(file)) {
      throw new NoSuchFileException(file.toString());
    }
    return openFile(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  /** Opens a file in any directory. */
  public static DiskFile openFile(Path file, OpenOption... options) throws IOException {
    DiskTimer timer = DiskTimer.of(file);
    return new OpenFile(timer.call(() -> FileChannel.open(file, options)), timer);
  }

  @Override
  public List<String> list() throws IOException {
    List<String> names = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, Files::isRegularFile)) {
      for (Path file : files) {
        names.add(String.valueOf(file.getFileName()));
      }
    }
    names.remove(LOCK);
    return names;
  }

  @Override
  public void rename(String from, String to) throws IOException {
    timer.run(
        () ->
            Files.move(
                directory.resolve(from),
                directory.resolve(to),
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING));
  }

  @Override
  public void delete(String name) throws IOException {
    timer.run(() -> Files.deleteIfExists(directory.resolve(name)));
  }

  @Override
  public void syncDirectory() throws IOException {
    sync(directory);
  }

  /** Syncs any directory, which makes its file names durable. */
  public static void sync(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      DiskTimer.of(directory).run(() -> channel.force(true));
    }
  }

  @Override
  public String locate(String name) {
    return directory.resolve(name).toString();
  }

  /** Unlocks the directory. */
  @Override
  public void close() throws IOException {
    if (isOpen.getAndSet(false)) {
      if (lock != null) {
        lock.close();
      }
      OPEN.remove(realDirectory);
    }
  }

  private record OpenFile(FileChannel channel, DiskTimer timer) implements DiskFile {

    /** The JDK keeps an off-heap buffer per thread, as large as that thread's largest write. */
    private static final int WRITE_BYTES_MAX = 1 << 20;

    @Override
    public long size() throws IOException {
      return channel.size();
    }

    @Override
    public void read(long position, ByteBuffer into) throws IOException {
      long at = position;
      while (into.hasRemaining()) {
        int count = channel.read(into, at);
        if (count < 0) {
          return;
        }
        at += count;
      }
    }

    @Override
    public void write(long position, ByteBuffer from) throws IOException {
      timer.run(
          () -> {
            long at = position;
            while (from.hasRemaining()) {
              int length = Math.min(from.remaining(), WRITE_BYTES_MAX);
              int written = channel.write(from.slice(from.position(), length), at);
              from.position(from.position() + written);
              at += written;
            }
          });
    }

    @Override
    public void truncate(long size) throws IOException {
      timer.run(() -> channel.truncate(size));
    }

    @Override
    public void sync() throws IOException {
      timer.run(() -> channel.force(false));
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
