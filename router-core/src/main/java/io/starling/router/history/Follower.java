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
 * event only wakes it, so it misses no event, and none is queued for it in memory.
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
   * Creates a follower.
   *
   * @param match its subscription's match policy
   * @param uri its subscription's topic or pattern
   * @param place the position after which it starts
   */
  public Follower(HistoryTail tail, MatchPolicy match, Uri uri, Place place) {
    this.tail = tail;
    this.match = match;
    this.uri = uri;
    this.place = place;
  }

  /** Returns its read position. */
  protected final Place place() {
    return place;
  }

  /** Returns the user in whose turn its pages are read. */
  protected String user() {
    return UserTurns.NODE;
  }

  /** Continues reading, now or as soon as it has room. */
  protected abstract void proceed();

  @Override
  public final void expired(long nowNanos) {
    proceed();
  }

  /** Starts a page. Returns false if it has no room, and will read the page again later. */
  protected abstract boolean begin(EventPage page);

  /** Returns whether a page may be delivered in slices, with other work between them. */
  protected boolean takesSlices() {
    return false;
  }

  /** Starts another slice. Returns false if it cannot, and will read the rest again later. */
  protected boolean beginSlice() {
    return true;
  }

  /** Returns whether a gate admits the follower's events of a page. A null gate admits all. */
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

  /** Receives the next event that matches its subscription. */
  protected abstract void take(NextEvent next);

  /** Sets the position up to which it has received all events. */
  final void end(Place next) {
    place = next;
  }

  /** Called while it rests, with its position after other topics' events. */
  void passed(Place reached) {}

  /**
   * Returns whether it needs neither {@link #proceed} nor {@link #caughtUp} now. It can then rest
   * after a page, while the tail reads for it.
   */
  protected boolean isPassive() {
    return false;
  }

  /** Called when it has received all stored events. */
  protected void caughtUp() {}

  /** Called with the reason when a read fails. */
  void waits(String reason) {}

  /** Called when the history is removed. */
  protected abstract void ended();

  /** Returns whether an event matches its subscription. */
  final boolean isFor(PlacedEvent event) {
    return TopicMatch.matches(match, uri, event.event().topic());
  }
}
