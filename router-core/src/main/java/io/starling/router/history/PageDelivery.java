package io.starling.router.history;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlaceCursor;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Delivers a page to its followers in slices, so that a replay does not delay the loop's other
 * sessions. The first slice is delivered at once, and the others are {@linkplain Loop#defer
 * deferred}. A follower's position is up to date after each slice, so it can leave between any two.
 *
 * <p>Threads: belongs to one loop.
 */
final class PageDelivery implements Mail {

  /** About 0.1 ms of work for one follower, and enough for an efficient write. */
  private static final long SLICE_BYTES = 32 << 10;

  /**
   * A position's start time matters only for nodes that have been unreachable since. It is rounded
   * down to this, so that followers that have caught up are at few distinct positions.
   */
  private static final long SINCE_MILLIS = Duration.ofMinutes(1).toMillis();

  private final Loop loop;
  private final EventPage page;
  private final boolean isSeamless;
  private final Predicate<Follower> isFollowing;
  private final LongConsumer onDelivered;
  private final Runnable onFailure;
  private final PlaceCursor reached;
  private final List<Follower> receivers = new ArrayList<>();
  private int nextIndex;
  private long bytes;

  /**
   * Prepares a delivery.
   *
   * @param isSeamless whether the page starts where its followers are, so that each keeps its start
   *     time
   * @param onDelivered gets the size of the page after the last slice
   * @param onFailure runs if a deferred slice throws
   */
  PageDelivery(
      Loop loop,
      EventPage page,
      boolean isSeamless,
      Predicate<Follower> isFollowing,
      LongConsumer onDelivered,
      Runnable onFailure) {
    this.loop = loop;
    this.page = page;
    this.isSeamless = isSeamless;
    this.isFollowing = isFollowing;
    this.onDelivered = onDelivered;
    this.onFailure = onFailure;
    this.reached = new PlaceCursor(page.start());
  }

  /** Offers the page to followers, and delivers its first slice to those that accept it. */
  void start(List<Follower> followers) {
    boolean isSliced = true;
    for (Follower follower : followers) {
      if (follower.begin(page)) {
        receivers.add(follower);
        isSliced &= follower.takesSlices();
      }
    }
    receivers.sort(Comparator.comparingLong(this::since)); // Neighbors share an encoded event.
    deliverSlice(isSliced);
  }

  private long since(Follower follower) {
    return (isSeamless ? follower.place() : page.start()).since();
  }

  @Override
  public void deliver() {
    receivers.removeIf(follower -> !isFollowing.test(follower) || !follower.beginSlice());
    deliverSlice(true);
  }

  @Override
  public void failed() {
    onFailure.run();
  }

  /** Goes event by event, so that an event for several followers is encoded once. */
  private void deliverSlice(boolean isSliced) {
    Map<Uri, List<Follower>> byTopic = new HashMap<>();
    List<Follower> byPattern = new ArrayList<>();
    for (Follower follower : receivers) {
      if (follower.match == MatchPolicy.EXACT) {
        byTopic.computeIfAbsent(follower.uri, _ -> new ArrayList<>()).add(follower);
      } else {
        byPattern.add(follower);
      }
    }
    List<PlacedEvent> events = page.events();
    long end = isSliced && !receivers.isEmpty() ? bytes + SLICE_BYTES : Long.MAX_VALUE;
    while (nextIndex < events.size() && bytes < end) {
      PlacedEvent event = events.get(nextIndex++);
      bytes += event.event().bytes();
      reached.advance(event);
      offer(event, byTopic.getOrDefault(event.event().topic(), List.of()));
      offer(event, byPattern);
    }
    Place position = reached.place();
    for (Follower follower : receivers) {
      position = position.withSince(rounded(since(follower)));
      follower.end(position);
    }
    if (nextIndex < events.size()) {
      loop.defer(this);
    } else {
      onDelivered.accept(bytes);
    }
  }

  private void offer(PlacedEvent event, List<Follower> followers) {
    NextEvent next = new NextEvent(event, reached, page.start().since());
    for (Follower follower : followers) {
      if (follower.isFor(event)) {
        next = next.withSince(since(follower));
        follower.take(next);
      }
    }
  }

  /** Returns the position that a follower has after a whole page. */
  static Place positionAfter(EventPage page) {
    PlaceCursor cursor = new PlaceCursor(page.start());
    page.events().forEach(cursor::advance);
    return rounded(cursor.place());
  }

  static Place rounded(Place position) {
    return position.withSince(rounded(position.since()));
  }

  private static long rounded(long since) {
    return since - Math.floorMod(since, SINCE_MILLIS);
  }
}
