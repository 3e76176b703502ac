package io.starling.store.log;

import java.io.IOException;
import java.util.UUID;

/** Receives a log's contents while it is opened. An exception aborts the opening. */
public interface Replay {

  /**
   * Discards everything received so far. Another checkpoint may follow.
   *
   * @param node the log's node
   * @param generation the log's generation
   */
  void begin(UUID node, int generation);

  /** Receives a frame of the checkpoint, in write order. */
  void checkpoint(Frame frame) throws IOException;

  /** Called after a complete checkpoint, or directly after {@code begin} if there is none. */
  void checkpointEnd();

  /** Receives a record that is newer than the checkpoint, in write order. */
  void record(Frame frame) throws IOException;
}
