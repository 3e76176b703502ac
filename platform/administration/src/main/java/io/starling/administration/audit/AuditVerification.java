package io.starling.administration.audit;

import io.starling.administration.audit.AuditFiles.Line;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of verifying an audit log's hash chain. If the log has deleted its oldest files, the
 * chain starts after them: see {@link AuditLog}.
 *
 * @param lines the number of valid lines from the start
 * @param lastSeq the number of the last valid line; 0 if there is none
 * @param lastHash its hash
 * @param problem the first error, with file and line; null if there is none
 */
public record AuditVerification(
    long lines, long lastSeq, String lastHash, @Nullable String problem) {

  /**
   * Reads the log of a directory and computes its hashes.
   *
   * @throws IOException when it cannot be read
   */
  public static AuditVerification of(Path directory) throws IOException {
    List<Path> files = AuditFiles.of(directory);
    Line before = beginning(files);
    String hash = before.hash();
    long seq = before.seq();
    for (int i = 0; i < files.size(); i++) {
      Path file = files.get(i);
      if (i + 1 < files.size() && AuditFiles.firstSeq(files.get(i + 1)) <= seq + 1) {
        continue; // It was about to be removed.
      }
      int number = 0;
      for (byte[] text : AuditFiles.lines(file)) {
        number++;
        Line line = Line.read(text);
        String wrong = null;
        if (line == null) {
          wrong = "is not an audit log entry";
        } else if (line.seq() != seq + 1) {
          wrong = "has the sequence number " + line.seq() + " where " + (seq + 1) + " was expected";
        } else if (!line.hash().equals(AuditFiles.hash(hash, line.said()))) {
          wrong = "has a hash that does not match its content and the previous line";
        }
        if (line == null || wrong != null) {
          return new AuditVerification(
              seq - before.seq(), seq, hash, file.getFileName() + ":" + number + ": " + wrong);
        }
        seq = line.seq();
        hash = line.hash();
      }
    }
    return new AuditVerification(seq - before.seq(), seq, hash, null);
  }

  /** Returns the first line's predecessor: the last line recorded as deleted, if any. */
  private static Line beginning(List<Path> files) throws IOException {
    if (!files.isEmpty() && AuditFiles.firstSeq(files.getFirst()) > 1) {
      for (Path file : files.reversed()) {
        for (byte[] text : AuditFiles.lines(file).reversed()) {
          Line line = Line.read(text);
          Line removed = line == null ? null : line.removed();
          if (removed != null) {
            return removed;
          }
        }
      }
    }
    return Line.BEFORE_ALL;
  }
}
