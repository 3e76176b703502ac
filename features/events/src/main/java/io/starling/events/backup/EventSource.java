package io.starling.events.backup;

import io.starling.router.history.api.Place;
import io.starling.store.log.JournalEntry;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.List;

/**
 * The events that a backup copies.
 *
 * <p>Threads: safe for all; waits for disks and other nodes.
 */
public interface EventSource {

  /**
   * What one log has of a sequence after a position.
   *
   * @param from the number of the first event, or of the next one if there is none
   * @param last the number of the log's last event
   */
  record Run(long sequence, long from, long last, List<JournalEntry> events) {}

  /**
   * What the cluster has of a history after a position.
   *
   * @param runs one for each log, on any node
   * @param isWhole whether all members have answered
   */
  record Page(List<Run> runs, boolean isWhole) {}

  /** Takes the retained events of a realm in batches. */
  @FunctionalInterface
  interface RetainedSink {
    /** Takes the next batch. */
    void accept(Chunk.Retained batch) throws IOException;
  }

  /** Returns the durable histories of a realm. */
  List<Chunk.History> histories(Uri realm);

  /** Reads a bounded number of events from each log. */
  Page read(Chunk.History history, Place after) throws IOException;

  /** Returns the number of retained events in a realm. */
  int countRetained(Uri realm);

  /** Reads all retained events of a realm. */
  void readRetained(Uri realm, RetainedSink sink) throws IOException;
}
