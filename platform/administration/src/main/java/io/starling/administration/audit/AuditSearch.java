package io.starling.administration.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.settings.VisibleText;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Searches an audit log backwards from its end. Time and memory are bounded, however long the log
 * is.
 *
 * @param text an entry must contain this string, ignoring case
 * @param before an entry must be older than this
 * @param limit the maximum number of entries
 */
public record AuditSearch(String text, Instant before, int limit) {

  /** A search examines this much of the log's end. */
  public static final int SCAN_BYTES = 16 << 20;

  private static final int BLOCK_BYTES = 64 << 10;

  /** A longer entry is returned without its arguments, and the object's old and new state. */
  private static final int ENTRY_BYTES_MAX = 4 << 10;

  /**
   * The result of a search.
   *
   * @param entries newest first
   * @param isCut whether the search stopped at {@link #SCAN_BYTES}
   */
  public record Found(List<Map<String, @Nullable Object>> entries, boolean isCut) {}

  /** Searches the log in a directory. It can run while the log is written. */
  public Found in(Path directory) throws IOException {
    List<Map<String, @Nullable Object>> entries = new ArrayList<>();
    long budget = SCAN_BYTES;
    for (Path path : AuditFiles.of(directory).reversed()) {
      try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
        long end = file.length();
        int size = BLOCK_BYTES;
        while (end > 0 && entries.size() < limit) {
          byte[] block = new byte[(int) Math.min(end, size)];
          budget -= block.length;
          if (budget < 0) {
            return new Found(entries, true);
          }
          file.seek(end - block.length);
          file.readFully(block);
          int consumed = collect(block, block.length == end, entries);
          end -= consumed;
          size = consumed == 0 ? 2 * size : BLOCK_BYTES;
        }
      }
      if (entries.size() == limit) {
        break;
      }
    }
    return new Found(entries, false);
  }

  /** Examines the lines that start in a block, last first, and returns their total length. */
  private int collect(
      byte[] block, boolean startsFile, List<Map<String, @Nullable Object>> entries) {
    int end = block.length;
    for (int start = end - 1; start >= 0 && entries.size() < limit; start--) {
      if (start == 0 ? startsFile : block[start - 1] == '\n') {
        Map<String, @Nullable Object> entry = matching(Arrays.copyOfRange(block, start, end));
        if (entry != null) {
          entries.add(entry);
        }
        end = start;
      }
    }
    return block.length - end;
  }

  /** A control character matches its escape. */
  private static String searchable(String text) {
    return VisibleText.lines(text).toLowerCase(Locale.ROOT);
  }

  private @Nullable Map<String, @Nullable Object> matching(byte[] bytes) {
    if (!searchable(new String(bytes, UTF_8)).contains(searchable(text))) {
      return null;
    }
    AuditFiles.Line line = AuditFiles.Line.read(bytes);
    if (line == null
        || !(line.said().get("time") instanceof String time)
        || !Instant.parse(time).isBefore(before)) {
      return null;
    }
    Map<String, @Nullable Object> entry = line.said();
    if (bytes.length > ENTRY_BYTES_MAX) {
      entry.remove("arguments");
      entry.remove("before");
      entry.remove("after");
      entry.computeIfPresent("object", (_, name) -> shortened(name.toString()));
      entry.put(
          "omitted",
          "the entry is too large to show (" + bytes.length + " bytes); see the audit log file");
    }
    return entry;
  }

  static String shortened(String name) {
    return name.codePoints()
        .limit(256)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }
}
