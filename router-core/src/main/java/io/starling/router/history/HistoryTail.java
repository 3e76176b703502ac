package io.starling.router.history;

import io.starling.router.heap.UserTurns;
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
 * The followers of a durable history on one loop. Followers at the same position share a read. That
 * includes all that have caught up, so a new event is read only once.
 *
 * <p>A follower with a backlog reads only its own topics, through the history's index.
 *
 * <p>A follower that has caught up rests until a page has an event for it, even if the history is
 * never quiet. A live event of its topic starts that read. Live events can be dropped from full
 * queues, and a node that returns from a partition sends none for the events that it stored during
 * it. So a sweep reads for all resting followers every five seconds, unless a {@link HistoryWatch}
 * shows that the history is unchanged on all nodes.
 *
 * <p>A read for resting followers needs no disk and no other node if all live events that caused it
 * were {@linkplain PushedEvents pushed}.
 *
 * <p>Threads: belongs to one loop.
 */
public final class HistoryTail extends Timer {

  private static final Logger LOG = LoggerFactory.getLogger(HistoryTail.class);
  private static final long REST_NANOS = Duration.ofSeconds(5).toNanos();

  /** At least this many followers that fall behind together keep sharing their reads. */
  private static final int SHARERS_MIN = 16;

  /** Differs from every value of {@link #unpushed}. */
  private static final long FROM_LOGS = -1;

  private final Loop loop;
  private final HistoryPages pages;
  private final @Nullable AwaitedPushes pushes;
  private final Set<Follower> followers = new LinkedHashSet<>();
  private final Map<Query, Reading> readings = new HashMap<>();
  private final RestingFollowers resting = new RestingFollowers();

  /** The followers whose read has failed. Each must be notified when reading works again. */
  private final Set<Follower> waiting = new LinkedHashSet<>();

  /** How many live events and change notifications have arrived. */
  private long heard;

  /** How often there was a reason to read that the pushed events may not cover. */
  private long unpushed;

  /** Resting followers get their positions once per sweep, not once per event. */
  private boolean isTimeToTell;

  /** Whether it has had passive followers. Others read for themselves when a live event comes. */
  private boolean hasHadPassive;

  private boolean hasSkippedSweep;
  private boolean hasFailed;
  private boolean hasEnded;

  /** The events after a position. A null filter selects all topics. */
  private record Query(Place place, @Nullable TopicFilter topics) {}

  /** One read, shared by all followers with the same query. */
  private final class Reading {

    private final Query query;
    private final Place place;
    private final String user;
    private final List<Follower> readers = new ArrayList<>();
    private long heardBefore;

    /** It can use the pushed events while {@link #unpushed} has this value. */
    private long unpushedBefore;

    /** Whether a follower has asked for it. That follower may have subscribed after it began. */
    private boolean isRequested;

    private boolean isFetching;
    private Runnable withdrawFromMemory = () -> {};

    Reading(Query query, String user, long unpushedBefore) {
      this.unpushedBefore = unpushedBefore;
      this.user = user;
      this.query = query;
      this.place = query.place;
    }

    void begin() {
      isFetching = false;
      if (isNeeded()) {
        withdrawFromMemory = pages.memory().forPage(user, this::fetch, this::failed);
      }
    }

    private boolean isNeeded() {
      return equals(readings.get(query));
    }

    /**
     * Continues at the end of another page that has passed the resting followers. Otherwise each
     * such page would leave a read behind that waits for memory, and then serves no follower.
     */
    private void skipTo(Place end) {
      if (!isFetching && !isRequested) {
        readings.remove(query);
        withdrawFromMemory.run();
        readSoon(RestingFollowers.shared(end), unpushedBefore);
      }
    }

    private void fetch(Reservation memory) {
      if (!isNeeded()) {
        memory.close();
        return;
      }
      isFetching = true;
      EventPage pushed =
          pushes == null || isRequested || unpushedBefore != unpushed
              ? null
              : pushes.pageAfter(place, pages.memory().pageBytes());
      heardBefore = heard;
      unpushedBefore = unpushed;
      if (pushed != null) {
        readPushed(pushed, memory);
        return;
      }
      // If read throws, the failure is reported to the other callback.
      pages.next(
          place,
          query.topics,
          page -> read(page, memory),
          ReadMemory.closing(memory, this::failed));
    }

    private void readPushed(EventPage page, Reservation memory) {
      try {
        read(page, memory);
      } catch (RuntimeException | OutOfMemoryError bug) {
        deliveryFailed(memory);
        throw bug;
      }
    }

    private void read(EventPage page, Reservation memory) {
      hasFailed = false;
      boolean isEnd = page.events().isEmpty() && page.start().equals(place);
      if (isEnd && heard > heardBefore) {
        begin(); // An event has arrived during the read.
        memory.close();
        return;
      }
      readings.remove(query);
      readers.retainAll(followers);
      if (query.topics == null) {
        share(page, memory, isEnd);
      } else if (isEnd) {
        deliver(page, memory, _ -> rest(readers));
      } else { // Resting followers need the events that the filter omitted, so they stay.
        deliver(page, memory, _ -> readOn(page, false));
      }
    }

    private void share(EventPage page, Reservation memory, boolean isEnd) {
      // Every follower must learn of missed events, and find its own start in a new sequence.
      boolean isSeamless = page.start().equals(place);
      List<Place> passed = isSeamless ? resting.passedBy(place, page.events()) : List.of();
      if (!page.events().isEmpty()) {
        skipWaitingReads(passed, PageDelivery.positionAfter(page));
      }
      List<Follower> others = new ArrayList<>();
      for (Follower woken :
          isSeamless ? resting.wakeFor(passed, page.events()) : resting.wakeAll(place)) {
        boolean isReader =
            isSeamless ? woken.place().readsLike(place) : woken.place().equals(place);
        woken.hasBacklog = !isReader && !woken.place().numbers().equals(place.numbers());
        (isReader ? readers : others).add(woken);
      }
      boolean haveMoved = moveResting(passed, page);
      deliver(
          page,
          memory,
          bytes -> {
            if (isEnd) {
              rest(readers);
              return;
            }
            if (!haveMoved
                && readers.size() < SHARERS_MIN
                && bytes >= pages.memory().pageBytes() / 8) {
              readers.forEach(reader -> reader.hasBacklog = true);
            }
            readOn(page, haveMoved);
          });
      others.forEach(Follower::proceed);
    }

    /**
     * Moves resting followers past a page that has no event for them. This precedes the delivery,
     * because between two slices others can come to rest at the same positions.
     *
     * @return whether there were any
     */
    private boolean moveResting(List<Place> groups, EventPage page) {
      if (resting.isEmpty()) {
        return false;
      }
      Place next = PageDelivery.positionAfter(page);
      boolean haveMoved = false;
      for (Place group : groups) {
        haveMoved |= resting.move(group, next);
      }
      return haveMoved;
    }

    /** Lets the passive readers rest after a page, and reads on if more events may follow it. */
    private void readOn(EventPage page, boolean haveRestingMoved) {
      Place end = PageDelivery.positionAfter(page);
      List<Follower> passive = new ArrayList<>();
      List<Follower> active = new ArrayList<>();
      for (Follower reader : readers) {
        boolean isCurrent = (page.isLast() || !reader.hasBacklog) && reader.place().readsLike(end);
        (isCurrent && reader.isPassive() ? passive : active).add(reader);
      }
      if (page.isLast() || !passive.isEmpty()) {
        rest(passive);
      }
      boolean hasMore = !page.isLast() || heard > heardBefore;
      boolean owesResting = haveRestingMoved && (hasHadPassive || active.isEmpty());
      if (passive.isEmpty() ? owesResting && hasMore : hasMore || isRequested) {
        readSoon(
            RestingFollowers.shared(end),
            page.isLast() && !isRequested ? unpushedBefore : FROM_LOGS);
      }
      active.forEach(Follower::proceed);
    }

    /** Delivers a page to the readers, and then passes its size to a callback. */
    private void deliver(EventPage page, Reservation memory, LongConsumer then) {
      LongConsumer delivered =
          bytes -> {
            readers.retainAll(followers);
            then.accept(bytes);
            pages.memory().release(memory, bytes);
          };
      Runnable failed = () -> deliveryFailed(memory);
      new PageDelivery(
              loop, page, page.start().equals(place), followers::contains, delivered, failed)
          .start(readers);
    }

    private void deliveryFailed(Reservation memory) {
      memory.close();
      failed(new Refusal(WampUris.INTERNAL_ERROR, "delivering the history failed"));
    }

    private void failed(Refusal refusal) {
      readings.remove(query, this);
      readers.retainAll(followers);
      readers.addAll(resting.wakeAll(place));
      if (!hasFailed && !readers.isEmpty()) { // A deleted history has no followers.
        hasFailed = true;
        LOG.atError().addKeyValue("error", refusal.text()).log("a history cannot be read");
      }
      readers.forEach(reader -> reader.waits(refusal.text()));
      waiting.addAll(readers);
      lookLater();
    }
  }

  public HistoryTail(Loop loop, HistoryPages pages) {
    this.loop = loop;
    this.pages = pages;
    PushedEvents pushed = pages.history().pushed();
    this.pushes =
        pushed == null ? null : new AwaitedPushes(loop, pages.requests(), pushed, this::wakeAlike);
    // The live event of a new writer can arrive before its announcement.
    pages.involved().onNewWriter(() -> List.copyOf(followers).forEach(this::wake));
  }

  public HistoryPages pages() {
    return pages;
  }

  /** Adds a follower, and starts reading for it. */
  public void add(Follower follower) {
    if (hasEnded) {
      follower.ended();
    } else {
      followers.add(follower);
      resting.meet(follower);
      follower.proceed();
    }
  }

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
      Reading reading = reading(new Query(follower.place(), topics), follower.user());
      reading.isRequested = true;
      reading.readers.add(follower);
    }
  }

  /** Reads for resting followers, once for all live events that the loop is handling now. */
  private void readSoon(Place place, long unpushedBefore) {
    Query query = new Query(place, null);
    Reading present = readings.get(query);
    if (present == null) {
      Reading reading = new Reading(query, UserTurns.NODE, unpushedBefore);
      readings.put(query, reading);
      loop.post(loop, reading::begin, 0);
    } else {
      present.unpushedBefore = Math.min(present.unpushedBefore, unpushedBefore);
    }
  }

  private void skipWaitingReads(List<Place> passedGroups, Place end) {
    for (Place group : passedGroups) {
      Place from = resting.readFromGroupAt(group);
      Reading overtaken = from == null ? null : readings.get(new Query(from, null));
      if (overtaken != null) {
        overtaken.skipTo(end);
      }
    }
  }

  /** Returns the shared read of a query, and starts it if it is new. */
  private Reading reading(Query query, String user) {
    Reading reading = readings.get(query);
    if (reading == null) {
      reading = new Reading(query, user, FROM_LOGS);
      readings.put(query, reading);
      reading.begin();
    }
    return reading;
  }

  private void rest(List<Follower> readers) {
    resting.add(readers);
    for (Follower reader : readers) {
      reader.hasBacklog = false;
      if (!reader.isPassive() && followers.contains(reader)) {
        reader.caughtUp();
      }
      hasHadPassive |= reader.isPassive();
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
      resting.sweep().forEach(place -> readSoon(place, FROM_LOGS));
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
    unpushed++;
    if (hasSkippedSweep && isScheduled()) {
      loop.timers().schedule(this, loop.now());
    }
  }

  /** Wakes a follower for a live event of its topic, now or when the event has been pushed. */
  public void wake(Follower follower, long publication) {
    if (pushes == null
        || !follower.isPassive()
        || waiting.contains(follower)
        || !pushes.delay(follower, publication)) {
      wake(follower);
    }
  }

  private void wakeAlike(Follower example, boolean isPushed) {
    if (!isPushed) {
      resting.alike(example).forEach(this::wake);
      return;
    }
    heard++;
    Place previous = null;
    for (Follower follower : resting.alike(example)) {
      Place shared = resting.readFrom(follower);
      if (shared != null && !shared.equals(previous)) {
        readSoon(shared, unpushed);
        previous = shared;
      }
    }
  }

  /** Makes a follower read the logs, if it is not about to. */
  private void wake(Follower follower) {
    heard++;
    unpushed++;
    Place shared = follower.isPassive() ? resting.readFrom(follower) : null;
    if (shared != null) {
      readSoon(shared, FROM_LOGS);
    } else if (resting.wake(follower) || waiting.remove(follower)) {
      follower.proceed();
    }
  }

  /** Ends all followers, because the history was removed. */
  public void end() {
    hasEnded = true;
    List<Follower> all = List.copyOf(followers);
    all.forEach(this::remove);
    all.forEach(Follower::ended);
  }
}
