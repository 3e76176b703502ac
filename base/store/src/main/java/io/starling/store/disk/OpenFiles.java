package io.starling.store.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets any number of directories below one root share a bounded number of file descriptors. The
 * least recently used file is closed, and is opened again by name when it is next used. One lock
 * file in the root protects all directories.
 *
 * <p>The limit applies to idle files. Each thread can have one more open while it reads or writes.
 * A file that was deleted while it was closed throws {@link java.nio.file.NoSuchFileException}.
 *
 * <p>Threads: safe for all.
 */
public final class OpenFiles implements Closeable {

  private static final Logger LOG = LoggerFactory.getLogger(OpenFiles.class);

  /** Hidden, so that it cannot collide with a directory of the caller. */
  private static final String LOCK_FOLDER = ".lock";

  private final Path root;
  private final int limit;

  /** Open files that no thread is using, least recently used first. Guards all handles. */
  private final SequencedSet<Handle> idle = new LinkedHashSet<>();

  private @Nullable FileDisk rootLock;

  /**
   * Opens nothing yet.
   *
   * @param limit maximum number of idle files that stay open
   */
  public OpenFiles(Path root, int limit) {
    this.root = root;
    this.limit = limit;
  }

  /**
   * Opens a directory below the root, and creates it if needed.
   *
   * @throws InUseException if another process uses the root, or this process uses the directory
   */
  public Disk open(Path directory) throws IOException {
    lockRoot();
    return new SharedDisk(FileDisk.openBelowLock(directory));
  }

  private synchronized void lockRoot() throws IOException {
    if (rootLock == null) {
      rootLock = FileDisk.open(root.resolve(LOCK_FOLDER));
    }
  }

  /** Unlocks the root. Close the directories first. */
  @Override
  public synchronized void close() throws IOException {
    if (rootLock != null) {
      rootLock.close();
      rootLock = null;
    }
  }

  private static void closeQuietly(DiskFile file) {
    try {
      file.close();
    } catch (IOException failure) { // A later sync reports writes that failed.
      LOG.atWarn().addKeyValue("error", failure).log("an idle file cannot be closed");
    }
  }

  private final class SharedDisk implements Disk {

    private final Disk disk;
    private volatile boolean isClosed;

    SharedDisk(Disk disk) {
      this.disk = disk;
    }

    @Override
    public DiskFile create(String name) throws IOException {
      return share(name, disk.create(name));
    }

    @Override
    public DiskFile open(String name) throws IOException {
      return share(name, disk.open(name));
    }

    private DiskFile share(String name, DiskFile file) {
      Handle handle = new Handle(this, name);
      handle.release(file);
      return handle;
    }

    DiskFile reopen(String name) throws IOException {
      if (isClosed) {
        throw new ClosedChannelException(); // The path may belong to a new directory.
      }
      return disk.open(name);
    }

    @Override
    public List<String> list() throws IOException {
      return disk.list();
    }

    @Override
    public void rename(String from, String to) throws IOException {
      disk.rename(from, to);
    }

    @Override
    public void delete(String name) throws IOException {
      disk.delete(name);
    }

    @Override
    public void syncDirectory() throws IOException {
      disk.syncDirectory();
    }

    @Override
    public String locate(String name) {
      return disk.locate(name);
    }

    @Override
    public void close() throws IOException {
      isClosed = true;
      disk.close();
    }
  }

  @FunctionalInterface
  private interface Operation {
    void apply(DiskFile file) throws IOException;
  }

  /** A file that is open for its user, whether or not it has a descriptor. */
  private final class Handle implements DiskFile {

    private final SharedDisk disk;
    private final String name;

    /** Null while the file is in use or has no descriptor. */
    private @Nullable DiskFile idleFile;

    private boolean isClosed;

    Handle(SharedDisk disk, String name) {
      this.disk = disk;
      this.name = name;
    }

    private DiskFile acquire() throws IOException {
      DiskFile file;
      synchronized (idle) {
        if (isClosed) {
          throw new ClosedChannelException();
        }
        file = takeIdle();
      }
      return file == null ? disk.reopen(name) : file;
    }

    private @Nullable DiskFile takeIdle() {
      DiskFile file = idleFile;
      idleFile = null;
      idle.remove(this);
      return file;
    }

    private void release(DiskFile file) {
      DiskFile surplus = file;
      synchronized (idle) {
        if (!isClosed && idle.add(this)) {
          idleFile = file;
          surplus = idle.size() > limit ? idle.getFirst().takeIdle() : null;
        }
      }
      if (surplus != null) {
        closeQuietly(surplus);
      }
    }

    private void use(Operation operation) throws IOException {
      DiskFile file = acquire();
      try {
        operation.apply(file);
      } finally {
        release(file);
      }
    }

    @Override
    public long size() throws IOException {
      DiskFile file = acquire();
      try {
        return file.size();
      } finally {
        release(file);
      }
    }

    @Override
    public void read(long position, ByteBuffer into) throws IOException {
      use(file -> file.read(position, into));
    }

    @Override
    public void write(long position, ByteBuffer from) throws IOException {
      use(file -> file.write(position, from));
    }

    @Override
    public void truncate(long size) throws IOException {
      use(file -> file.truncate(size));
    }

    /** A sync covers the whole file, including writes through an earlier descriptor. */
    @Override
    public void sync() throws IOException {
      use(DiskFile::sync);
    }

    @Override
    public void close() throws IOException {
      DiskFile file;
      synchronized (idle) {
        isClosed = true;
        file = takeIdle();
      }
      if (file != null) {
        file.close();
      }
    }
  }
}
