package io.starling.kit.log;

import io.starling.store.disk.Folder;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;

/**
 * Records which sequence a node's own entries were written as, in the name of a marker file.
 *
 * <p>A damaged log opens as another sequence, because other nodes may have the entries that it has
 * lost. Readers know its remaining entries under the old sequence, and must not get them again. So
 * they become a replica of the old sequence, and the node starts a new log.
 *
 * <pre>
 *   log-*, sequence-S  ->  ended-S/  ->  copy-S/
 * </pre>
 *
 * @param folder of the node's own log
 */
record OwnSequence(Folder folder) {

  private static final String MARKER = "sequence-";
  private static final String ENDED = "ended-";

  /**
   * Records the sequence of a log that was just opened.
   *
   * @return false if its entries were written as another one; then close it, and call {@link #end}
   */
  static boolean record(LocalLog log) throws IOException {
    String sequence = HexFormat.of().toHexDigits(log.sequence());
    List<String> recorded = log.markers(MARKER);
    if (recorded.contains(sequence)) {
      return true;
    }
    if (!recorded.isEmpty() && log.size() > 0) {
      return false;
    }
    forget(log);
    log.addMarker(MARKER + sequence);
    return true;
  }

  /** Returns whether a log was recorded as this node's, even if it has {@linkplain #end ended}. */
  static boolean wasOwn(LocalLog log) throws IOException {
    return !log.markers(MARKER).isEmpty();
  }

  /** Lets the entries belong to whatever sequence their log has when it is next opened. */
  static void forget(LocalLog log) throws IOException {
    for (String sequence : log.markers(MARKER)) {
      log.removeMarker(MARKER + sequence);
    }
  }

  /** Makes the entries a replica of the sequence that they were written as. */
  void end() throws IOException {
    folder.subfolder(ENDED + Folder.suffixes(MARKER, folder.list()).getFirst()).create();
    finishEnding();
  }

  /** Finishes an {@link #end} that a crash has interrupted. Call it before the log is opened. */
  void finishEnding() throws IOException {
    for (String sequence : Folder.suffixes(ENDED, folder.list())) {
      String replica = ReplicaName.parse(sequence).folder();
      folder.moveFilesInto(ENDED + sequence);
      folder.subfolder(replica).delete(); // It exists if restored files were damaged again.
      folder.rename(ENDED + sequence, replica);
    }
  }
}
