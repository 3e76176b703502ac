package io.starling.administration.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.settings.VisibleText;
import io.starling.store.disk.DiskFile;
import io.starling.store.disk.FileDisk;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A hash-chained log in files of JSON lines. Each line has a number and a {@code hash}: the SHA-256
 * of the previous line's hash and its own text without {@code hash}. {@link AuditVerification}
 * detects a removed or changed line, unless all later lines were rewritten. Detecting a truncated
 * end needs a number and hash that were recorded elsewhere.
 *
 * <pre>{@code
 * {"seq":7,"time":"2026-11-20T12:00:00Z","procedure":"user.add",...,"hash":"9f86d0..."}
 * }</pre>
 *
 * <p>A line is synced when {@link #append} returns. A failed write, as on a full disk, is rolled
 * back, and the next line reuses its number. Files are rotated by size, and named for their first
 * line's number. A line torn by a power failure is removed when the log is opened.
 *
 * <p>Files whose last line is past the retention time are deleted on opening and on rotation. A
 * line first records the number and hash of the last deleted line, so that the chain can be
 * verified from there:
 *
 * <pre>{@code
 * {"seq":900,"time":"2027-11-20T12:00:00Z","removed":{"seq":512,"hash":"1f3a..."},"hash":"77b2..."}
 * }</pre>
 *
 * <p>Threads: safe for all; one line is written at a time.
 */
public final class AuditLog implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);

  /** The previous hash for the first line. */
  static final String GENESIS = "0".repeat(64);

  private final Path directory;
  private final long fileBytes;
  private final Duration keep;
  private final InstantSource clock;
  private DiskFile file;
  private boolean isClosed;

  /** The offset after the last synced line. */
  private long position;

  private long lastSeq;
  private String lastHash;
  private boolean hasFailed;

  private AuditLog(
      Path directory,
      long fileBytes,
      Duration keep,
      InstantSource clock,
      DiskFile file,
      long position,
      long lastSeq,
      String lastHash) {
    this.directory = directory;
    this.fileBytes = fileBytes;
    this.keep = keep;
    this.clock = clock;
    this.file = file;
    this.position = position;
    this.lastSeq = lastSeq;
    this.lastHash = lastHash;
  }

  /**
   * Opens the log in a directory, and creates it if needed.
   *
   * @param fileBytes the size at which a new file is started
   * @param keep the minimum time to keep lines; zero to keep them forever
   * @throws IOException if it cannot be written, or its last line is not an audit entry
   */
  public static AuditLog open(Path directory, long fileBytes, Duration keep, InstantSource clock)
      throws IOException {
    Files.createDirectories(directory);
    List<Path> files = AuditFiles.of(directory);
    Path last = files.isEmpty() ? directory.resolve(AuditFiles.name(1)) : files.getLast();
    DiskFile file = FileDisk.openFile(last, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      AuditFiles.End end = AuditFiles.endOf(last);
      file.truncate(end.position());
      file.sync();
      boolean hasJustBegun = end.position() == 0 && files.size() > 1;
      AuditFiles.Line before =
          (hasJustBegun ? AuditFiles.endOf(files.get(files.size() - 2)) : end).line();
      AuditLog log =
          new AuditLog(
              directory, fileBytes, keep, clock, file, end.position(), before.seq(), before.hash());
      log.removeOld();
      return log;
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  /**
   * Appends and syncs a line.
   *
   * @param act its fields, apart from the number, time and hash
   * @throws IOException if the line was not synced; a later append may succeed
   */
  public synchronized void append(Map<String, ? extends @Nullable Object> act) throws IOException {
    Map<String, @Nullable Object> line = new LinkedHashMap<>();
    line.put("seq", lastSeq + 1);
    line.put("time", clock.instant().toString());
    line.putAll(act);
    String hash = AuditFiles.hash(lastHash, line);
    line.put("hash", hash);
    String json = new String(Dicts.write(SerializerFormat.JSON, line), UTF_8);
    byte[] text = VisibleText.line(json).getBytes(UTF_8);
    try {
      if (hasFailed) {
        file.truncate(position);
      }
      boolean isFull = position > 0 && position + text.length + 1 > fileBytes;
      if (isFull) {
        beginFile(lastSeq + 1);
      }
      write(ByteBuffer.allocate(text.length + 1).put(text).put((byte) '\n').flip());
      lastSeq++;
      lastHash = hash;
      hasFailed = false;
      if (isFull) {
        removeOld();
      }
    } catch (IOException e) {
      hasFailed = true;
      takeBack(e);
      throw e;
    }
  }

  private void write(ByteBuffer line) throws IOException {
    long end = position + line.remaining();
    file.write(position, line);
    file.sync();
    position = end;
  }

  /** Truncates a partly written line. If that fails, the next append tries again. */
  private void takeBack(IOException reason) {
    try {
      file.truncate(position);
    } catch (IOException e) {
      reason.addSuppressed(e);
    }
  }

  /** Deletes expired files, the oldest first, so that the rest has no gap. */
  private void removeOld() {
    if (keep.isZero()) {
      return;
    }
    try {
      List<Path> files = AuditFiles.of(directory);
      Instant oldest = clock.instant().minus(keep);
      int old = 0;
      while (old < files.size() - 1
          && Files.getLastModifiedTime(files.get(old)).toInstant().isBefore(oldest)) {
        old++;
      }
      if (old > 0) {
        AuditFiles.Line last = AuditFiles.endOf(files.get(old - 1)).line();
        append(Map.of(AuditFiles.REMOVED, Map.of("seq", last.seq(), "hash", last.hash())));
        for (Path file : files.subList(0, old)) {
          Files.delete(file);
        }
      }
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("old files of the audit log could not be removed");
    }
  }

  private void beginFile(long seq) throws IOException {
    DiskFile next =
        FileDisk.openFile(
            directory.resolve(AuditFiles.name(seq)),
            StandardOpenOption.CREATE, // An attempt that failed may have left it.
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE);
    try {
      FileDisk.sync(directory);
    } catch (IOException e) {
      next.close();
      throw e;
    }
    DiskFile full = file;
    file = next;
    position = 0;
    full.close();
  }

  public synchronized boolean isOpen() {
    return !isClosed;
  }

  /** Returns the number of the last line; 0 before the first. */
  public synchronized long lastSeq() {
    return lastSeq;
  }

  @Override
  public synchronized void close() throws IOException {
    isClosed = true;
    file.close();
  }
}
