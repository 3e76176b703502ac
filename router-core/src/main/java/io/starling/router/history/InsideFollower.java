package io.starling.router.history;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.loop.Loop;
import io.starling.router.port.PageGate;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Feeds a durable topic to a reader inside the node.
 *
 * <p>Threads: belongs to one loop.
 */
public final class InsideFollower extends Follower {

  private static final long DELAY_NANOS_MIN = 10_000_000;
  private static final long DELAY_NANOS_MAX = 16 * DELAY_NANOS_MIN;

  private final Loop loop;
  private final Uri realm;
  private final EventReader reader;
  private final Consumer<Place> whenEnded;
  private List<PlacedEvent> events = new ArrayList<>();
  private long delay = DELAY_NANOS_MIN;
  private boolean isWaiting;
  private boolean hasEnded;

  /**
   * Creates a follower.
   *
   * @param whenEnded gets the read position when the history is removed
   */
  public InsideFollower(
      HistoryTail tail,
      MatchPolicy match,
      Uri uri,
      Place place,
      Loop loop,
      Uri realm,
      EventReader reader,
      Consumer<Place> whenEnded) {
    super(tail, match, uri, place);
    this.loop = loop;
    this.realm = realm;
    this.reader = reader;
    this.whenEnded = whenEnded;
  }

  @Override
  protected void proceed() {
    if (events.isEmpty()) {
      readWhenOpen();
      return;
    }
    List<PlacedEvent> taken = events;
    events = new ArrayList<>();
    Runnable next = () -> Loop.postFromOutside(loop, this::proceed, 0);
    loop.post(loop, () -> handOver(taken, next), 0); // Isolates the reader's exceptions.
  }

  private void handOver(List<PlacedEvent> taken, Runnable next) {
    if (loop.isObserved(realm)) {
      taken.stream()
          .flatMap(placed -> Stream.ofNullable(reader.passage(placed.event())))
          .forEach(loop::tell);
    }
    reader.take(taken, next);
  }

  private void readWhenOpen() {
    PageGate gate = reader.pageGate();
    if (gate == null || gate.isOpen()) {
      delay = DELAY_NANOS_MIN;
      reader.passed(place());
      tail.read(this);
    } else if (!hasEnded) {
      loop.timers().schedule(this, loop.now() + delay);
      delay = Math.min(2 * delay, DELAY_NANOS_MAX);
    }
  }

  @Override
  protected boolean begin(EventPage page) {
    if (!isAdmitted(page, reader.pageGate())) {
      return false;
    }
    if (isWaiting) {
      isWaiting = false;
      reader.begins(place()); // Signals recovery, because no event may follow soon.
    }
    if (page.start().generation() != place().generation()) {
      reader.moved(page.start());
    }
    if (page.missed() > 0) {
      reader.missed(page.missed(), page.start());
    }
    return true;
  }

  @Override
  protected void take(NextEvent next) {
    events.add(next.placed);
  }

  @Override
  void passed(Place reached) {
    reader.passed(reached);
  }

  @Override
  protected void caughtUp() {
    reader.caughtUp();
  }

  @Override
  void waits(String reason) {
    isWaiting = true;
    reader.waits(reason);
  }

  @Override
  protected void ended() {
    hasEnded = true;
    whenEnded.accept(place());
  }
}
