package io.starling.router.history;

import io.starling.router.heap.UserTurns;
import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.loop.Timer;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.PageGate;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * A reader of a durable topic, which gets the stored events and then the new ones, in pages. A live
 * event only wakes it, so it misses no event, and none waits for it in memory.
 *
 * <pre>
 *   proceed -> {@link HistoryTail#read} -> begin, take each event, end -> proceed ...
 * </pre>
 *
 * <p>Threads: belongs to one loop.
 */
public abstract class Follower extends Timer {

  public final HistoryTail tail;
  public final MatchPolicy match;
  public final Uri uri;
  private Place place;

  /** Whether it reads only its own topics; otherwise it shares its reads with other topics. */
  boolean hasBacklog = true;

  /**
   * Makes a follower.
   *
   * @param match of its subscription
   * @param uri of its subscription
   * @param place behind which it begins
   */
  public Follower(HistoryTail tail, MatchPolicy match, Uri uri, Place place) {
    this.tail = tail;
    this.match = match;
    this.uri = uri;
    this.place = place;
  }

  /** Returns how far it has read. */
  protected final Place place() {
    return place;
  }

  /** Returns the user in whose turn its pages are read. */
  protected String user() {
    return UserTurns.NODE;
  }

  /** Reads on, now or as soon as it can take more. */
  protected abstract void proceed();

  @Override
  public final void expired(long nowNanos) {
    proceed();
  }

  /** Begins to take a page; false when it has no room for it, and reads it again later. */
  protected abstract boolean begin(EventPage page);

  /** Returns whether a page may be delivered in slices, with other work between them. */
  protected boolean takesSlices() {
    return false;
  }

  /** Begins to take a further slice; false if it cannot, and reads the rest again later. */
  protected boolean beginSlice() {
    return true;
  }

  /** Returns whether a gate admits the follower's events of a page. No gate admits all. */
  protected final boolean isAdmitted(EventPage page, @Nullable PageGate gate) {
    return gate == null
        || gate.admit(
            page.events().stream()
                .filter(it -> isFor(it) && mayReceive(it))
                .mapToLong(it -> it.event().bytes())
                .sum());
  }

  /** Returns whether an event of its topic reaches the receiver. */
  protected boolean mayReceive(PlacedEvent event) {
    return true;
  }

  /** Takes the next event of its topic. */
  protected abstract void take(NextEvent next);

  /** Has taken all events up to a place. */
  final void end(Place next) {
    place = next;
  }

  /** Is told how far the history has come with other topics while it rests. */
  void passed(Place reached) {}

  /**
   * Returns whether it needs neither {@link #proceed} nor {@link #caughtUp} now. It can then rest
   * after a page, while the tail reads for it.
   */
  protected boolean isPassive() {
    return false;
  }

  /** Has taken all events that are stored now. */
  protected void caughtUp() {}

  /** Is told why nothing can be read now. */
  void waits(String reason) {}

  /** The history is gone. */
  protected abstract void ended();

  /** Returns whether an event is one of its topic. */
  final boolean isFor(PlacedEvent event) {
    return TopicMatch.matches(match, uri, event.event().topic());
  }
}
