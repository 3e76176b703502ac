package io.starling.events.backup;

import io.starling.kit.log.LogBackup;
import io.starling.router.history.api.Place;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.List;

/**
 * The events that a backup copies.
 *
 * <p>Threads: safe for all; waits for disks and other nodes.
 */
public interface EventSource {

  /** Takes the retained events of a realm in batches. */
  @FunctionalInterface
  interface RetainedSink {
    /** Takes the next batch. */
    void accept(Chunk.Retained batch) throws IOException;
  }

  /** Returns the durable histories of a realm. */
  List<Chunk.History> histories(Uri realm);

  /** Returns whether a history has been deleted since it was listed, alone or with its realm. */
  boolean isDeleted(Chunk.History history);

  /** Reads a bounded number of events from each log. */
  LogBackup.Page read(Chunk.History history, Place after) throws IOException;

  /** Returns the number of retained events in a realm. */
  int countRetained(Uri realm);

  /** Reads all retained events of a realm. */
  void readRetained(Uri realm, RetainedSink sink) throws IOException;
}
