package io.starling.administration.audit;

import io.starling.wamp.auth.Hashes;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files of an audit log and their lines. */
final class AuditFiles {

  /** The key of an entry that records the deletion of old files, and names their last line. */
  static final String REMOVED = "removed";

  private static final int BLOCK = 64 << 10;
  private static final String PREFIX = "audit-";
  private static final String SUFFIX = ".jsonl";

  private AuditFiles() {}

  /**
   * The end of a file's valid content.
   *
   * @param position the offset after its last complete line; 0 if it has none
   * @param line that line
   */
  record End(long position, Line line) {}

  /** A parsed line: its fields without {@code hash}, and the hash. */
  record Line(Map<String, @Nullable Object> said, String hash) {

    /** The virtual predecessor of the first line. */
    static final Line BEFORE_ALL = new Line(Map.of("seq", 0L), AuditLog.GENESIS);

    /** Parses a line; null if it is not an audit entry. */
    static @Nullable Line read(byte[] text) {
      try {
        Map<String, @Nullable Object> said =
            new LinkedHashMap<>(Dicts.read(SerializerFormat.JSON, text));
        return said.remove("hash") instanceof String hash && said.get("seq") instanceof Long
            ? new Line(said, hash)
            : null;
      } catch (ProtocolViolation e) {
        return null;
      }
    }

    long seq() {
      return said.get("seq") instanceof Long seq ? seq : 0;
    }

    /** Returns the last deleted line if this entry records a deletion of files, otherwise null. */
    @Nullable Line removed() {
      return said.get(REMOVED) instanceof Map<?, ?> last
              && last.get("seq") instanceof Long seq
              && last.get("hash") instanceof String hash
          ? new Line(Map.of("seq", seq), hash)
          : null;
    }
  }

  static String name(long firstSeq) {
    return String.format(Locale.ROOT, "%s%012d%s", PREFIX, firstSeq, SUFFIX);
  }

  /** Returns the number of the first line of a file, by its name. */
  static long firstSeq(Path file) {
    String name = file.getFileName().toString();
    String digits = name.substring(PREFIX.length(), name.length() - SUFFIX.length());
    try {
      return Long.parseLong(digits);
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /** Returns the files of a directory, in their order. */
  static List<Path> of(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(
              path -> {
                String name = path.getFileName().toString();
                return name.startsWith(PREFIX) && name.endsWith(SUFFIX);
              })
          .sorted()
          .toList();
    }
  }

  /** Returns the lines of a file. The last one may be incomplete. */
  static List<byte[]> lines(Path file) throws IOException {
    byte[] all = Files.readAllBytes(file);
    List<byte[]> lines = new ArrayList<>();
    int start = 0;
    for (int i = 0; i < all.length; i++) {
      if (all[i] == '\n') {
        lines.add(Arrays.copyOfRange(all, start, i));
        start = i + 1;
      }
    }
    if (start < all.length) {
      lines.add(Arrays.copyOfRange(all, start, all.length));
    }
    return lines;
  }

  /**
   * Finds the last complete line of a file, reading backwards.
   *
   * @throws IOException if that line is not an audit entry
   */
  static End endOf(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      long size = channel.size();
      for (long length = Math.min(size, BLOCK); ; length = Math.min(size, 2 * length)) {
        byte[] tail = new byte[Math.toIntExact(length)];
        ByteBuffer into = ByteBuffer.wrap(tail);
        while (into.hasRemaining() && channel.read(into, size - into.remaining()) >= 0) {}
        int end = behindLast(tail, tail.length);
        int start = behindLast(tail, end - 1);
        if (end > 0 && (start > 0 || length == size)) {
          Line line = Line.read(Arrays.copyOfRange(tail, start, end - 1));
          if (line == null) {
            throw new IOException(file + ": the last line is not an audit log entry");
          }
          return new End(size - length + end, line);
        }
        if (length == size) {
          return new End(0, Line.BEFORE_ALL);
        }
      }
    }
  }

  /** Returns the index after the last newline before an index; 0 if there is none. */
  private static int behindLast(byte[] text, int before) {
    int end = Math.max(0, before);
    while (end > 0 && text[end - 1] != '\n') {
      end--;
    }
    return end;
  }

  /** Computes a line's hash from the previous line's hash and its own fields. */
  static String hash(String before, Map<String, ? extends @Nullable Object> said) {
    MessageDigest sha256 = Hashes.sha256();
    sha256.update(before.getBytes(StandardCharsets.US_ASCII));
    return HexFormat.of().formatHex(sha256.digest(Dicts.write(SerializerFormat.JSON, said)));
  }
}
