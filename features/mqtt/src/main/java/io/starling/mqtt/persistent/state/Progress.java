package io.starling.mqtt.persistent.state;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The unfinished exchanges between a session and its client. The higher epoch and revision win.
 *
 * @param flights the messages to the client that were started and are still in its queue, in order.
 *     A queued message that precedes a flight of its origin, and is not listed, is done
 * @param staleIds QoS 2 packet ids from the other side of a network partition. The client may still
 *     hold them, and would discard the next message with such an id, so they need a PUBREL
 */
public record Progress(
    long epoch, long revision, List<Flight> flights, Set<Integer> staleIds, Receipts receipts) {

  /** The progress of a session that has exchanged nothing. */
  public static final Progress NONE = new Progress(0, 0, List.of(), Set.of(), Receipts.NONE);

  /** The acknowledgement that a sent message waits for. */
  public enum Step {
    PUBACK,
    PUBREC,
    PUBCOMP,
    /** None. It leaves the queue when all earlier messages of its origin are done. */
    DONE
  }

  /** The state of one message to the client. */
  public record Flight(long origin, long sequence, int packetId, Step step) {}

  /** Copies the collections to save memory. */
  public Progress {
    flights = List.copyOf(flights);
    staleIds = Set.copyOf(staleIds);
  }

  /** Returns the position up to which messages were sent. */
  public VersionVector sent() {
    VersionVector sent = VersionVector.EMPTY;
    for (Flight flight : flights) {
      sent = sent.with(flight.origin(), flight.sequence());
    }
    return sent;
  }

  /** Returns whether a QoS 2 exchange in either direction is unfinished. */
  public boolean hasQos2State() {
    return !receipts.unreleased().isEmpty() || !qos2Ids().isEmpty();
  }

  /**
   * Returns the newer of two states, with what it must keep of the older one.
   *
   * @param isLive whether {@code other} was just written, and so continues any older state
   */
  Progress merge(Progress other, boolean isLive) {
    boolean isOlder = epoch == other.epoch ? revision < other.revision : epoch < other.epoch;
    Progress winner = isOlder ? other : this;
    Progress loser = isOlder ? this : other;
    Set<Integer> stale = winner.staleIds;
    if (!isOlder || !isLive) {
      stale = new HashSet<>(stale);
      stale.addAll(loser.staleIds);
      stale.addAll(loser.epoch == winner.epoch ? List.of() : loser.qos2Ids());
    }
    Receipts merged = winner.receipts.withStraysOf(loser.receipts);
    return new Progress(winner.epoch, winner.revision, winner.flights, stale, merged);
  }

  private List<Integer> qos2Ids() {
    return flights.stream()
        .filter(flight -> flight.step() == Step.PUBREC || flight.step() == Step.PUBCOMP)
        .map(Flight::packetId)
        .toList();
  }
}
