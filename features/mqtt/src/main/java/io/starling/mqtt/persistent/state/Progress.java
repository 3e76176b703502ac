package io.starling.mqtt.persistent.state;

import java.util.List;

/**
 * The unfinished exchanges between a session and its client. The higher epoch and revision win.
 *
 * @param flights the messages to the client that were started and are still in its queue, in order
 */
public record Progress(long epoch, long revision, List<Flight> flights, Receipts receipts) {

  /** The progress of a session that has exchanged nothing. */
  public static final Progress NONE = new Progress(0, 0, List.of(), Receipts.NONE);

  /** What a message to the client waits for. */
  public enum Step {
    PUBACK,
    PUBREC,
    PUBCOMP,
    /** Nothing. It leaves the queue when all earlier messages of its origin are done. */
    DONE
  }

  /** The state of one message to the client. */
  public record Flight(long origin, long sequence, int packetId, Step step) {}

  /** Makes the record compact. */
  public Progress {
    flights = List.copyOf(flights);
  }

  Progress merge(Progress other) {
    boolean isOlder = epoch == other.epoch ? revision < other.revision : epoch < other.epoch;
    Progress winner = isOlder ? other : this;
    Receipts merged = winner.receipts.withStraysOf((isOlder ? this : other).receipts);
    return new Progress(winner.epoch, winner.revision, winner.flights, merged);
  }
}
