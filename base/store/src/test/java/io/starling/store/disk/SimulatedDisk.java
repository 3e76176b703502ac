package io.starling.store.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A disk in memory that keeps apart what was written and what is on the medium, and fails as disks
 * do: it loses power ({@link #losePowerAfter}, {@link #restart}), fails to confirm ({@link
 * #failSyncAfter}), is full ({@link #limit}) and decays ({@link #flipBit}, {@link #zero}).
 *
 * <p>For tests and simulations. Threads: any.
 */
public final class SimulatedDisk implements Disk {

  private static final int SECTOR = 512;
  private static final long NEVER = Long.MAX_VALUE;

  /** The power is gone: thrown by the operation that it hits and by all that follow. */
  public static final class PowerLost extends Error {
    private static final long serialVersionUID = 1;

    private PowerLost() {
      super("the power is gone", null, false, false);
    }
  }

  private sealed interface Change {}

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Written(long position, byte[] bytes) implements Change {}

  private record Truncated(long size) implements Change {}

  /** Bytes that are changed where they are; all behind their length are 0. */
  private static final class Bytes {
    private byte[] array = new byte[0];
    private int length;

    Bytes copy() {
      Bytes copy = new Bytes();
      copy.array = Arrays.copyOf(array, length);
      copy.length = length;
      return copy;
    }

    void extendTo(long end) {
      if (end > array.length) {
        array = Arrays.copyOf(array, Math.toIntExact(end + end / 2));
      }
      length = (int) Math.max(length, end);
    }

    void apply(Change change) {
      switch (change) {
        case Written(long position, byte[] written) -> {
          extendTo(position + written.length);
          System.arraycopy(written, 0, array, (int) position, written.length);
        }
        case Truncated(long size) -> {
          int left = (int) Math.min(size, length);
          Arrays.fill(array, left, length, (byte) 0);
          length = left;
        }
      }
    }
  }

  /** A file without its name. */
  private static final class Content {
    private Bytes bytes = new Bytes();
    private Bytes onMedium = new Bytes();
    private final List<Change> unsynced = new ArrayList<>();

    void apply(Change change) {
      bytes.apply(change);
      unsynced.add(change);
    }

    /** Brings the length to the medium, but no bytes that a sync has failed to bring. */
    void sync() {
      unsynced.forEach(onMedium::apply);
      onMedium.apply(new Truncated(bytes.length));
      onMedium.extendTo(bytes.length);
      unsynced.clear();
    }
  }

  private sealed interface Naming {}

  private record Created(String name, Content content) implements Naming {}

  private record Renamed(String from, String to) implements Naming {}

  private record Deleted(String name) implements Naming {}

  private final Map<String, Content> files = new HashMap<>();
  private final Map<String, Content> filesOnMedium = new HashMap<>();
  private final List<Naming> unsyncedNames = new ArrayList<>();
  private final RandomGenerator random;
  private long operations;
  private long powerLostAfter = NEVER;
  private long syncFailsAfter = NEVER;
  private long limit = Long.MAX_VALUE;
  private @Nullable String undeletable;
  private int writeBytesMax = Integer.MAX_VALUE;

  /**
   * @param random decides what survives
   */
  public SimulatedDisk(RandomGenerator random) {
    this.random = random;
  }

  /** Returns how many operations there were that change something or wait for the medium. */
  public synchronized long operations() {
    return operations;
  }

  /** Has the power go after a number of further operations, in the middle of the next one. */
  public synchronized void losePowerAfter(long count) {
    powerLostAfter = operations + count;
  }

  /** Returns whether the power is gone. */
  public synchronized boolean hasLostPower() {
    return operations > powerLostAfter;
  }

  /**
   * Has the first sync fail that comes after a number of further operations. What it should have
   * brought to the medium is there in part, and will not get there by another sync.
   */
  public synchronized void failSyncAfter(long count) {
    syncFailsAfter = operations + count;
  }

  /** Has the next removal of a file fail. */
  public synchronized void failDelete(String name) {
    undeletable = name;
  }

  /** Sets how many bytes the disk can hold. */
  public synchronized void limit(long bytes) {
    limit = bytes;
  }

  /** Makes each write fail after some bytes, even in place, as on a full copy-on-write disk. */
  public synchronized void limitWrites(int bytes) {
    writeBytesMax = bytes;
  }

  /** Returns how many bytes the disk holds. */
  public synchronized long used() {
    return files.values().stream().mapToLong(content -> content.bytes.length).sum();
  }

  /** Changes one bit on the medium. */
  public synchronized void flipBit(String name, long offset, int bit) throws IOException {
    Content content = content(name);
    content.apply(
        new Written(offset, new byte[] {(byte) (content.bytes.array[(int) offset] ^ (1 << bit))}));
    content.sync();
  }

  /** Overwrites a part of a file with zeros. */
  public synchronized void zero(String name, long from, long to) throws IOException {
    Content content = content(name);
    content.apply(new Written(from, new byte[(int) (to - from)]));
    content.sync();
  }

  /**
   * Returns the disk as it is found when the power is back: with all that was synced, and of what
   * was not some sectors, in no order; new ones with any content. It was not written by anybody
   * yet.
   */
  public synchronized SimulatedDisk restart() {
    SimulatedDisk found = new SimulatedDisk(random);
    int survival = random.nextInt(5); // Of 4: from nothing to all.
    Map<String, Content> names = new HashMap<>(filesOnMedium);
    for (Naming naming : unsyncedNames) {
      if (random.nextInt(4) < survival) {
        rename(names, naming);
      }
    }
    Map<Content, Content> copies = new HashMap<>();
    names.forEach(
        (name, content) ->
            found.files.put(name, copies.computeIfAbsent(content, c -> survivor(c, survival))));
    found.filesOnMedium.putAll(found.files);
    return found;
  }

  private Content survivor(Content content, int survival) {
    Content found = new Content();
    found.onMedium = content.onMedium.copy();
    for (Change change : content.unsynced) {
      if (change instanceof Written written) {
        survive(found.onMedium, written, content.onMedium.length, survival);
      } else if (random.nextInt(4) < survival) {
        found.onMedium.apply(change);
      }
    }
    found.bytes = found.onMedium.copy();
    return found;
  }

  /** A sector that is overwritten has its old or its new content; a new one may have any. */
  private void survive(Bytes bytes, Written written, long oldLength, int survival) {
    int from = 0;
    while (from < written.bytes.length) {
      long sectorEnd = (written.position + from) / SECTOR * SECTOR + SECTOR;
      int to = (int) Math.min(written.bytes.length, sectorEnd - written.position);
      byte[] sector = Arrays.copyOfRange(written.bytes, from, to);
      if (random.nextInt(4) < survival) {
        boolean isNew = written.position + from >= oldLength;
        if (isNew && survival < 4 && random.nextInt(16) == 0) {
          random.nextBytes(sector);
        } else if (survival < 4 && random.nextInt(16) == 0) {
          sector = Arrays.copyOf(sector, random.nextInt(sector.length + 1));
        }
        bytes.apply(new Written(written.position + from, sector));
      } else if (random.nextInt(4) < survival) {
        // The length of the file survives where its content does not.
        bytes.extendTo(written.position + to);
      }
      from = to;
    }
  }

  private static void rename(Map<String, Content> names, Naming naming) {
    switch (naming) {
      case Created(String name, Content content) -> names.put(name, content);
      case Deleted(String name) -> names.remove(name);
      case Renamed(String from, String to) -> {
        @Nullable Content content = names.remove(from);
        if (content != null) {
          names.put(to, content);
        }
      }
    }
  }

  private Content content(String name) throws NoSuchFileException {
    @Nullable Content content = files.get(name);
    if (content == null) {
      throw new NoSuchFileException(name);
    }
    return content;
  }

  /** Counts an operation; after it has begun, {@link #end} must be called. */
  private void begin() {
    if (operations > powerLostAfter) {
      throw new PowerLost();
    }
    operations++;
  }

  private void end() {
    if (operations > powerLostAfter) {
      throw new PowerLost();
    }
  }

  private void name(Naming naming) {
    begin();
    rename(files, naming);
    unsyncedNames.add(naming);
    end();
  }

  @Override
  public synchronized DiskFile create(String name) throws IOException {
    if (files.containsKey(name)) {
      throw new FileAlreadyExistsException(name);
    }
    name(new Created(name, new Content()));
    return new OpenFile(content(name));
  }

  @Override
  public synchronized DiskFile open(String name) throws IOException {
    return new OpenFile(content(name));
  }

  @Override
  public synchronized List<String> list() {
    return List.copyOf(files.keySet());
  }

  @Override
  public synchronized void rename(String from, String to) throws IOException {
    content(from);
    name(new Renamed(from, to));
  }

  @Override
  public synchronized void delete(String name) throws IOException {
    if (name.equals(undeletable)) {
      undeletable = null;
      throw new IOException(name + ": Operation not permitted");
    }
    if (files.containsKey(name)) {
      name(new Deleted(name));
    }
  }

  @Override
  public synchronized void syncDirectory() throws IOException {
    begin();
    end();
    if (operations > syncFailsAfter) {
      syncFailsAfter = NEVER;
      throw new IOException("Input/output error");
    }
    filesOnMedium.clear();
    filesOnMedium.putAll(files);
    unsyncedNames.clear();
  }

  @Override
  public String locate(String name) {
    return name;
  }

  @Override
  public void close() {}

  private final class OpenFile implements DiskFile {

    private final Content content;

    OpenFile(Content content) {
      this.content = content;
    }

    @Override
    public long size() {
      synchronized (SimulatedDisk.this) {
        return content.bytes.length;
      }
    }

    @Override
    public void read(long position, ByteBuffer into) {
      synchronized (SimulatedDisk.this) {
        int length = (int) Math.min(into.remaining(), content.bytes.length - position);
        if (length > 0) {
          into.put(content.bytes.array, (int) position, length);
        }
      }
    }

    @Override
    public void write(long position, ByteBuffer from) throws IOException {
      synchronized (SimulatedDisk.this) {
        begin();
        long grows = Math.max(0, position + from.remaining() - content.bytes.length);
        long room = limit == Long.MAX_VALUE ? limit : Math.max(0, limit - used());
        long fitting = from.remaining() - Math.max(0, grows - room);
        byte[] bytes = new byte[Math.clamp(fitting, 0, writeBytesMax)];
        from.get(bytes);
        content.apply(new Written(position, bytes));
        end();
        if (from.hasRemaining()) {
          throw new IOException("No space left on device");
        }
      }
    }

    @Override
    public void truncate(long size) {
      synchronized (SimulatedDisk.this) {
        begin();
        content.apply(new Truncated(size));
        end();
      }
    }

    @Override
    public void sync() throws IOException {
      synchronized (SimulatedDisk.this) {
        begin();
        end();
        if (operations > syncFailsAfter) {
          syncFailsAfter = NEVER;
          content.onMedium = survivor(content, random.nextInt(5)).onMedium;
          content.unsynced.clear();
          throw new IOException("Input/output error");
        }
        content.sync();
      }
    }

    @Override
    public void close() {}
  }
}
