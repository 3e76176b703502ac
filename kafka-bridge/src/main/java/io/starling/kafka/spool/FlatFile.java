package io.starling.kafka.spool;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * A read-only file {@code NUMBER.spool}, whose entries are prefixed with length and checksum. They
 * precede the journal's entries, so converting the file would mean copying the whole spool, on a
 * disk that may be full.
 *
 * <p>Threads: one at a time, except for {@link #confirm}.
 */
final class FlatFile {

  static final String NAMES = "*.spool";
  private static final int HEADER = 8;

  private final Path file;
  private final FileChannel channel;
  private final long length;
  private long read;
  private final AtomicInteger unconfirmed = new AtomicInteger();

  private FlatFile(Path file) throws IOException {
    this.file = file;
    this.channel = FileChannel.open(file);
    this.length = channel.size();
  }

  /** Opens all files of a folder, in order. */
  static Deque<FlatFile> all(Path directory) throws IOException {
    SortedMap<Long, Path> found = new TreeMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, NAMES)) {
      for (Path file : files) {
        String name = String.valueOf(file.getFileName());
        found.put(Long.parseLong(name.substring(0, name.indexOf('.')), 16), file);
      }
    }
    Deque<FlatFile> all = new ArrayDeque<>();
    for (Path file : found.values()) {
      all.add(new FlatFile(file));
    }
    return all;
  }

  long bytes() {
    return length;
  }

  boolean isRead() {
    return read >= length;
  }

  /** Reads the next entry; null at the end, or at one that was not written completely. */
  byte @Nullable [] next() throws IOException {
    ByteBuffer header = ByteBuffer.allocate(HEADER);
    if (!isRead() && fill(header, read)) {
      int size = header.getInt();
      int checksum = header.getInt();
      byte[] entry = new byte[size > 0 && size <= length - read - HEADER ? size : 0];
      if (entry.length > 0
          && fill(ByteBuffer.wrap(entry), read + HEADER)
          && checksum(entry) == checksum) {
        read += HEADER + size;
        unconfirmed.incrementAndGet();
        return entry;
      }
    }
    read = length;
    return null;
  }

  private static int checksum(byte[] entry) {
    CRC32 checksum = new CRC32();
    checksum.update(entry);
    return (int) checksum.getValue();
  }

  private boolean fill(ByteBuffer into, long from) throws IOException {
    long at = from;
    while (into.hasRemaining()) {
      int count = channel.read(into, at);
      if (count < 0) {
        return false;
      }
      at += count;
    }
    into.flip();
    return true;
  }

  void confirm() {
    unconfirmed.decrementAndGet();
  }

  /** Returns whether all entries are read and confirmed. */
  boolean isDone() {
    return isRead() && unconfirmed.get() == 0;
  }

  void close() throws IOException {
    channel.close();
  }

  void delete() throws IOException {
    channel.close();
    Files.deleteIfExists(file);
  }
}
