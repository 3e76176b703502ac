package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.VersionVector;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The messages that were taken from a queue and are still in it. Messages finish in any order, but
 * leave the queue in the order of their origin, so that a position describes the progress.
 *
 * @param <E> the state of one message
 */
final class Window<E extends Window.Entry> {

  /** A message that was taken. */
  interface Entry {
    StoredMessage message();

    boolean isDone();
  }

  private final Predicate<StoredMessage> isAvailable;
  private final List<E> entries = new ArrayList<>();
  private Set<Long> skipped = Set.of();
  private VersionVector taken = VersionVector.EMPTY;

  /** Creates a window that skips an origin while its next message is not reachable. */
  Window(Predicate<StoredMessage> isReachable) {
    this.isAvailable =
        message ->
            isReachable.test(message) && (skipped.isEmpty() || !skipped.contains(message.origin()));
  }

  /** Returns the next message to take, or null. */
  @Nullable StoredMessage next(Mailbox mailbox) {
    return mailbox.firstAfter(taken, isAvailable);
  }

  /** Starts a pass over the entries, in which no origin has been skipped yet. */
  void beginPass() {
    skipped = Set.of();
  }

  /** Returns whether an entry must wait in this pass, and then also its origin's later messages. */
  boolean skips(E entry) {
    if (isAvailable.test(entry.message())) {
      return false;
    }
    skipped = skipped.isEmpty() ? new HashSet<>() : skipped;
    skipped.add(entry.message().origin());
    return true;
  }

  /** Returns whether this pass has skipped an entry. */
  boolean hasSkipped() {
    return !skipped.isEmpty();
  }

  /** Returns whether any message is left to take, now or when it is reachable again. */
  boolean hasMore(Mailbox mailbox) {
    return mailbox.firstAfter(taken) != null;
  }

  void add(E entry) {
    entries.add(entry);
    taken = taken.with(entry.message().origin(), entry.message().sequence());
  }

  /** Returns whether all messages up to a position were taken. */
  boolean hasTaken(Mailbox mailbox, VersionVector position) {
    return taken.covers(position) || next(mailbox) == null;
  }

  List<E> entries() {
    return entries;
  }

  /** Returns the position up to which messages were taken. */
  VersionVector taken() {
    return taken;
  }

  /** Returns the entries up to a position whose messages are still in the queue. */
  List<E> queuedUpTo(Mailbox mailbox, VersionVector position) {
    return entries.stream()
        .filter(entry -> entry.message().sequence() <= position.get(entry.message().origin()))
        .filter(entry -> mailbox.contains(entry.message()))
        .toList();
  }

  /** Removes the finished messages that no open one precedes, and returns their position. */
  VersionVector removeDone() {
    VersionVector done = VersionVector.EMPTY;
    VersionVector blocked = VersionVector.EMPTY;
    int kept = 0;
    for (int i = 0; i < entries.size(); i++) {
      E entry = entries.get(i);
      long origin = entry.message().origin();
      boolean isBlocked = blocked.get(origin) > 0;
      if (entry.isDone() && !isBlocked) {
        done = done.with(origin, entry.message().sequence());
      } else {
        blocked = isBlocked ? blocked : blocked.with(origin, 1);
        entries.set(kept++, entry);
      }
    }
    entries.subList(kept, entries.size()).clear();
    return done;
  }

  /** Keeps only the last of an origin's consecutive finished messages, which stands for all. */
  void mergeDone() {
    VersionVector nextIsDone = VersionVector.EMPTY;
    int kept = entries.size();
    for (int i = entries.size() - 1; i >= 0; i--) {
      E entry = entries.get(i);
      long origin = entry.message().origin();
      boolean precedesDone = nextIsDone.get(origin) > 0;
      if (entry.isDone() != precedesDone) {
        nextIsDone = nextIsDone.with(origin, entry.isDone() ? 1 : 0);
      }
      if (!entry.isDone() || !precedesDone) {
        entries.set(--kept, entry);
      }
    }
    entries.subList(0, kept).clear();
  }
}
