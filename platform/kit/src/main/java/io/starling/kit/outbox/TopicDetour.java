package io.starling.kit.outbox;

import io.starling.kit.outbox.ForbiddenTopics.Verdict;
import io.starling.kit.outbox.Outbox.Entry;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lets other events overtake those of {@link ForbiddenTopics}, to learn whether the receiver
 * accepts another topic. A round sends the oldest event of each topic, one at a time, and holds the
 * others. The first accepted event ends the round, so no second one overtakes a held event.
 *
 * <p>Forbidden events can fill the outbox before another topic appears. They are then evicted,
 * except for one that pins the position, and are {@linkplain #mustReread read again} later.
 *
 * <p>Threads: one at a time, like the sender of the outbox.
 *
 * @param <M> the events
 */
public final class TopicDetour<M> {

  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** Lets the source fill the outbox again. */
  private static final Duration REFILL = Duration.ofMillis(200);

  // Below the limits at which the owners of outboxes stop reading.
  private static final int CROWDED_EVENTS = 500;
  private static final int CROWDED_BYTES = 128 << 10;

  private final Outbox<M, ?> outbox;
  private final ForbiddenTopics topics;
  private final Function<M, String> topicOf;
  private final Consumer<Entry<M>> release;
  private final NavigableSet<Entry<M>> held =
      new TreeSet<>(Comparator.comparingLong(Entry::number));
  private final Set<String> heldTopics = new HashSet<>();

  /** Whether an event is held permanently, because later ones may have been evicted. */
  private boolean isPinned;

  private boolean wasAcceptedSincePin;

  /** {@code release} removes an event from the outbox, without counting it. */
  public TopicDetour(
      Outbox<M, ?> outbox,
      ForbiddenTopics topics,
      Function<M, String> topicOf,
      Consumer<Entry<M>> release) {
    this.outbox = outbox;
    this.topics = topics;
    this.topicOf = topicOf;
    this.release = release;
  }

  /** Replaces {@link Outbox#next}. */
  public @Nullable Entry<M> next() {
    if (mustReread()) {
      return null;
    }
    if (held.isEmpty()) {
      return outbox.next();
    }
    if (outbox.inFlight() > 0) {
      return null;
    }
    for (Entry<M> next = outbox.next(); next != null; next = outbox.next()) {
      if (!heldTopics.contains(topicOf.apply(next.message()))) {
        return next;
      }
      hold(next);
    }
    endRefusedRound();
    return null;
  }

  /**
   * Handles an event whose topic the receiver forbids. After {@code WAIT}, the owner treats it like
   * any refused event. After {@code PASS_OVER}, the owner drops it. Otherwise it is held.
   */
  public Verdict refused(Entry<M> event, String problem) {
    Verdict verdict = topics.refused(topicOf.apply(event.message()));
    if (held.isEmpty() && verdict != Verdict.TRY_OTHERS) {
      return verdict;
    }
    outbox.retry(event, Duration.ZERO, problem);
    hold(event);
    return Verdict.TRY_OTHERS;
  }

  private void hold(Entry<M> event) {
    outbox.hold(event);
    held.add(event);
    heldTopics.add(topicOf.apply(event.message()));
  }

  /** Notes that the receiver has accepted an event. */
  public void accepted(Entry<M> event) {
    Outbox.Blocker<M> blocker = outbox.blocker();
    topics.accepted(
        topicOf.apply(event.message()),
        blocker != null && blocker.entry().number() < event.number());
    wasAcceptedSincePin |= isPinned;
    requeue(Duration.ZERO);
  }

  private void endRefusedRound() {
    if (heldTopics.size() > 1) {
      topics.refusedAll();
    }
    int before = held.size();
    if (outbox.size() >= CROWDED_EVENTS || outbox.bytes() >= CROWDED_BYTES) {
      makeRoom();
    }
    requeue(held.size() < before ? REFILL : PAUSE);
  }

  /** Keeps only the oldest event of each topic. */
  private void makeRoom() {
    Set<String> seen = new HashSet<>();
    for (var events = held.iterator(); events.hasNext(); ) {
      Entry<M> event = events.next();
      if (!event.isDone() && !seen.add(topicOf.apply(event.message()))) {
        events.remove();
        if (isPinned) {
          release.accept(event);
        }
        isPinned = true;
      }
    }
  }

  private void requeue(Duration pause) {
    for (Entry<M> event = held.pollFirst(); event != null; event = held.pollFirst()) {
      if (!event.isDone()) {
        outbox.retry(event, pause, null);
      }
    }
    heldTopics.clear();
  }

  /** Returns whether the owner must close the outbox, and fill a new one from its position. */
  public boolean mustReread() {
    return isPinned && (wasAcceptedSincePin || outbox.blocker() == null);
  }
}
