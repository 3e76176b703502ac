package io.starling.router.port;

/**
 * That an event is the retained one of its topic, on all nodes alike.
 *
 * @param stamp tells which of two events is the later one
 * @param millis for how long it is retained from now on; 0 for ever
 * @param publisher the session that does not get it back, 0 for none
 * @param isNews whether it has just been published; else subscribers have had it, and it is only
 *     kept
 * @param incarnation how often the sender has seen the event's realm deleted, or {@link #UNKNOWN}
 */
public record Retained(long stamp, long millis, long publisher, boolean isNews, int incarnation) {

  /** The incarnation of events from nodes with an older protocol, and of events on disk. */
  public static final int UNKNOWN = -1;

  /** Creates one whose incarnation is unknown. */
  public Retained(long stamp, long millis, long publisher, boolean isNews) {
    this(stamp, millis, publisher, isNews, UNKNOWN);
  }

  /** Returns the same with another incarnation. */
  public Retained withIncarnation(int other) {
    return new Retained(stamp, millis, publisher, isNews, other);
  }

  /** Returns false if the event is known to belong to another incarnation of its realm. */
  public boolean mayBelongTo(int other) {
    return incarnation == UNKNOWN || incarnation == other;
  }
}
