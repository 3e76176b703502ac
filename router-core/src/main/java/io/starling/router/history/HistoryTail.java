package io.starling.router.history;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.Place;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.meta.Refusal;
import io.starling.router.port.Reservation;
import io.starling.wamp.message.WampUris;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Those who follow a durable history on a loop. Who is at the same place shares what is read, and
 * that are all who have caught up. So an event is read once, however many follow.
 *
 * <p>A follower with a backlog reads only its own topics, through the history's index.
 *
 * <p>A follower that has caught up rests until a live event of its topic wakes it. Live events can
 * be dropped from full queues, and a node that returns from a partition sends none for the events
 * that it stored during it. So a sweep reads for all resting followers every five seconds, unless a
 * {@link HistoryWatch} shows that the history is unchanged on all nodes.
 *
 * <p>Threads: belongs to one loop.
 */
public final class HistoryTail extends Timer {

  private static final Logger LOG = LoggerFactory.getLogger(HistoryTail.class);
  private static final long REST_NANOS = Duration.ofSeconds(5).toNanos();

  /** Followers that fall behind together keep sharing their reads if they are at least so many. */
  private static final int SHARERS_MIN = 16;

  private final Loop loop;
  private final HistoryPages pages;
  private final Set<Follower> followers = new LinkedHashSet<>();
  private final Map<Query, Reading> readings = new HashMap<>();
  private final RestingFollowers resting = new RestingFollowers();

  /** Those who were told that nothing can be read: each has to hear when it can again. */
  private final Set<Follower> waiting = new LinkedHashSet<>();

  /** How many live events and change notifications have arrived. */
  private long heard;

  /** Those who rest hear how far they are once for each look, not for each event. */
  private boolean isTimeToTell;

  private boolean hasSkippedSweep;
  private boolean hasFailed;
  private boolean hasEnded;

  /** The events after a position; those of all topics without a filter. */
  private record Query(Place place, @Nullable TopicFilter topics) {}

  /** What is read for all with the same query. */
  private final class Reading {

    private final Query query;
    private final Place place;
    private final List<Follower> readers = new ArrayList<>();
    private long heardBefore;

    Reading(Query query) {
      this.query = query;
      this.place = query.place;
    }

    void begin() {
      pages.memory().forPage(this::fetch, this::failed);
    }

    private void fetch(Reservation memory) {
      heardBefore = heard;
      // If read throws, the failure is reported to the other callback.
      pages.next(
          place,
          query.topics,
          page -> read(page, memory),
          ReadMemory.closing(memory, this::failed));
    }

    private void read(EventPage page, Reservation memory) {
      hasFailed = false;
      boolean isEnd = page.events().isEmpty() && page.start().equals(place);
      if (isEnd && heard > heardBefore) {
        begin(); // An event has come meanwhile.
        memory.close();
        return;
      }
      readings.remove(query);
      readers.retainAll(followers);
      if (query.topics == null) {
        share(page, memory, isEnd);
      } else if (isEnd) {
        deliver(page, memory, _ -> rest(readers));
      } else { // Those who rest here need the events that were left out, so they stay.
        deliver(page, memory, _ -> readers.forEach(Follower::proceed));
      }
    }

    private void share(EventPage page, Reservation memory, boolean isEnd) {
      // Each follower has to hear of missed events, and to say where a new sequence begins for it.
      boolean isSeamless = page.start().equals(place);
      List<Place> passed = isSeamless ? resting.passedBy(place, page.events()) : List.of();
      List<Follower> others = new ArrayList<>();
      for (Follower woken :
          isSeamless ? resting.wakeFor(passed, page.events()) : resting.wakeAll(place)) {
        woken.hasBacklog = !woken.place().numbers().equals(place.numbers());
        (woken.place().equals(place) ? readers : others).add(woken);
      }
      Place movedTo = moveResting(passed, page);
      deliver(
          page,
          memory,
          bytes -> {
            if (isEnd) {
              rest(readers);
            } else {
              readOn(movedTo, bytes);
            }
          });
      others.forEach(Follower::proceed);
    }

    /**
     * Moves resting followers past a page that has no event for them. This precedes the delivery,
     * because between two slices others can come to rest at the same positions.
     *
     * @return their new position, or null if there are none
     */
    private @Nullable Place moveResting(List<Place> groups, EventPage page) {
      if (resting.isEmpty()) {
        return null;
      }
      Place next = PageDelivery.positionAfter(page);
      boolean haveMoved = false;
      for (Place group : groups) {
        haveMoved |= resting.move(group, next);
      }
      return haveMoved ? next : null;
    }

    private void readOn(@Nullable Place restingMovedTo, long pageBytes) {
      if (restingMovedTo == null) {
        if (readers.size() < SHARERS_MIN && pageBytes >= pages.memory().pageBytes() / 8) {
          readers.forEach(reader -> reader.hasBacklog = true);
        }
      } else if (readers.isEmpty()) {
        reading(restingMovedTo);
      }
      readers.forEach(Follower::proceed);
    }

    /** Delivers a page to the readers, and then passes its size to a callback. */
    private void deliver(EventPage page, Reservation memory, LongConsumer then) {
      LongConsumer delivered =
          bytes -> {
            readers.retainAll(followers);
            then.accept(bytes);
            pages.memory().release(memory, bytes);
          };
      Runnable failed =
          () -> {
            memory.close();
            failed(new Refusal(WampUris.INTERNAL_ERROR, "delivering the history failed"));
          };
      new PageDelivery(loop, page, followers::contains, delivered, failed).start(readers);
    }

    private void failed(Refusal refusal) {
      readings.remove(query, this);
      readers.retainAll(followers);
      if (!hasFailed) {
        hasFailed = true;
        LOG.atError().addKeyValue("error", refusal.text()).log("a history cannot be read");
      }
      readers.addAll(resting.wakeAll(place));
      readers.forEach(reader -> reader.waits(refusal.text()));
      waiting.addAll(readers);
      lookLater();
    }
  }

  public HistoryTail(Loop loop, HistoryPages pages) {
    this.loop = loop;
    this.pages = pages;
    // The live event of a new writer can arrive before its announcement.
    pages.involved().onNewWriter(() -> List.copyOf(followers).forEach(this::wake));
  }

  public HistoryPages pages() {
    return pages;
  }

  /** Begins to read for a follower. */
  public void add(Follower follower) {
    if (hasEnded) {
      follower.ended();
    } else {
      followers.add(follower);
      resting.meet(follower);
      follower.proceed();
    }
  }

  /** Reads no more for a follower. */
  public void remove(Follower follower) {
    followers.remove(follower);
    resting.forget(follower);
    waiting.remove(follower);
    loop.timers().cancel(follower);
    if (followers.isEmpty()) {
      loop.timers().cancel(this);
    }
  }

  /** Reads the next events for a follower, or lets it rest until there are some. */
  public void read(Follower follower) {
    if (followers.contains(follower)) {
      History history = pages.history();
      boolean isNarrower = follower.match != history.match() || !follower.uri.equals(history.uri());
      TopicFilter topics =
          follower.hasBacklog && isNarrower ? new TopicFilter(follower.match, follower.uri) : null;
      reading(new Query(follower.place(), topics)).readers.add(follower);
    }
  }

  private Reading reading(Place place) {
    return reading(new Query(place, null));
  }

  /** Returns the reading of a query; begins it, unless another follower has. */
  private Reading reading(Query query) {
    Reading reading = readings.get(query);
    if (reading == null) {
      reading = new Reading(query);
      readings.put(query, reading);
      reading.begin();
    }
    return reading;
  }

  private void rest(List<Follower> readers) {
    for (Follower reader : readers) {
      if (followers.contains(reader)) {
        reader.hasBacklog = false;
        resting.add(reader);
        reader.caughtUp();
      }
    }
    if (isTimeToTell) {
      isTimeToTell = false;
      resting.tell();
    }
    lookLater();
  }

  private void lookLater() {
    if (!(resting.isEmpty() && waiting.isEmpty()) && !isScheduled()) {
      loop.timers().schedule(this, loop.now() + REST_NANOS);
    }
  }

  @Override
  public void expired(long nowNanos) {
    hasSkippedSweep = false;
    if (pages.watch().needsSweep(this::changed)) {
      isTimeToTell = true;
      resting.sweep().forEach(this::reading);
    } else {
      hasSkippedSweep = true;
      resting.tell();
    }
    List.copyOf(waiting).forEach(this::wake);
    lookLater();
  }

  /** Returns a number that rises when the history may have changed on any node. */
  public long revision() {
    return pages.watch().revision(this::changed);
  }

  /** Repeats the reads that are in progress, and catches up on a skipped sweep. */
  private void changed() {
    heard++;
    if (hasSkippedSweep && isScheduled()) {
      loop.timers().schedule(this, loop.now());
    }
  }

  /** A live event of a follower's topic has come, and is on a disk. */
  public void wake(Follower follower) {
    heard++;
    if (resting.wake(follower) || waiting.remove(follower)) {
      follower.proceed();
    }
  }

  /** The history is gone. */
  public void end() {
    hasEnded = true;
    List<Follower> all = List.copyOf(followers);
    all.forEach(this::remove);
    all.forEach(Follower::ended);
  }
}
