package io.starling.administration;

import io.starling.administration.HistoryReader.Remainder;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.Full;
import io.starling.security.directory.Realm;
import io.starling.security.model.Histories;
import io.starling.settings.TextForm;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a change of a realm's durable histories means for its consumers and bridges. */
final class HistoryDependents {

  private static final Duration COUNTING_TIME = Duration.ofSeconds(8);

  /**
   * What a deletion does to one reader.
   *
   * @param successor the history in which the reader continues, if any
   */
  record Effect(HistoryReader reader, @Nullable HistorySettings successor, UnreadEvents lost) {

    private String loss() {
      return lost.describe(reader.eventNoun()) + " of " + reader.label();
    }

    /** Counts the loss, inside the change that deletes the history. */
    void countWithHistory() {
      count(successor == null ? Remainder.NO_HISTORY : Remainder.ANOTHER_HISTORY);
    }

    /** Counts the loss, inside the change that deletes the realm. */
    void countWithRealm() {
      count(Remainder.NO_REALM);
    }

    private void count(Remainder remainder) {
      if (lost.count() > 0) {
        reader.countDeleted(new HistoryReader.Deleted(lost.count(), remainder));
      }
    }

    /** Says how the reader continues, once the history is deleted. */
    void report(AdminCall call) {
      if (successor != null) {
        call.warn(reader.label() + " continues in the history " + name(successor));
      } else if (reader.needsHistory()) {
        call.warn(
            reader.label() + " waits until " + reader.topic() + " has a durable history again");
      } else {
        call.warn(reader.label() + " forwards " + reader.topic() + " as live events from now on");
      }
    }
  }

  private final List<HistorySettings> durable;
  private final List<HistoryReader> readers;

  HistoryDependents(Realm realm, List<HistoryReader> readers) {
    this.durable = readers.isEmpty() ? List.of() : durableIn(realm);
    this.readers = readers;
  }

  /** Returns what deleting a history would do; waits for the disks. */
  List<Effect> ofDeleting(HistorySettings history) {
    return ofKeeping(durable.stream().filter(one -> !name(one).equals(name(history))).toList());
  }

  /**
   * Returns what clearing a history would do; waits for the disks. Its readers stay in it, so no
   * other history can supply their events, and they count the gap themselves.
   */
  List<Effect> ofClearing(HistorySettings history) {
    long deadline = System.nanoTime() + COUNTING_TIME.toNanos();
    List<Effect> effects = new ArrayList<>();
    for (HistoryReader reader : readersOf(history)) {
      effects.add(new Effect(reader, history, UnreadEvents.of(reader, null, deadline)));
    }
    return effects;
  }

  /** Returns the readers whose unread events a history can evict at its limits. */
  List<HistoryReader> exposedTo(HistorySettings limits) {
    return readersOf(limits).stream()
        .filter(reader -> limits.full() != Full.REFUSE || !reader.isAwaited())
        .toList();
  }

  /**
   * Returns what lower limits would do; waits for the disks.
   *
   * @param evicted the position after the events that they evict; null if it is unknown
   */
  List<Effect> ofLimiting(HistorySettings limits, @Nullable Place evicted) {
    if (evicted != null && evicted.numbers().isEmpty()) {
      return List.of();
    }
    long deadline = System.nanoTime() + COUNTING_TIME.toNanos();
    return exposedTo(limits).stream()
        .map(reader -> new Effect(reader, limits, UnreadEvents.upTo(evicted, reader, deadline)))
        .toList();
  }

  private List<HistoryReader> readersOf(HistorySettings history) {
    List<HistoryReader> found = new ArrayList<>();
    for (HistoryReader reader : readers) {
      HistorySettings own = position(reader).historyAmong(durable, reader.match(), reader.topic());
      if (own != null && name(own).equals(name(history))) {
        found.add(reader);
      }
    }
    return found;
  }

  /** Refuses a change after which a reader's events would expire before they are due. */
  void checkDelays(HistorySettings changed) {
    for (HistoryReader reader : readers) {
      if (changed.durable() && beginsToExpireEarly(reader, changed)) {
        throw AdminException.invalid(
            "time: events would expire after "
                + TextForm.format(changed.ageMax())
                + ", before the delay of "
                + reader.label()
                + " ends; set a longer time or 'full: refuse', or shorten the delay");
      }
    }
  }

  private boolean beginsToExpireEarly(HistoryReader reader, HistorySettings changed) {
    if (!changed.expiresWithin(reader.delay())) {
      return false;
    }
    HistorySettings own = position(reader).historyAmong(durable, reader.match(), reader.topic());
    return own == null
        ? covers(changed, reader)
        : name(own).equals(name(changed)) && !own.expiresWithin(reader.delay());
  }

  /**
   * Returns the position up to which the losses of all readers without another history were
   * counted, or an empty string. Each node counts the later events when it deletes them.
   */
  static String counted(List<Effect> effects) {
    return effects.stream()
        .filter(effect -> effect.successor == null)
        .map(effect -> effect.lost.end())
        .filter(Objects::nonNull)
        .reduce(Place::earliest)
        .map(Place::text)
        .orElse("");
  }

  /** Returns the position after the last unread event that was counted, if there is any. */
  static Optional<Place> readUpTo(List<Effect> effects) {
    return effects.stream()
        .filter(effect -> !effect.lost.isNone())
        .map(effect -> effect.lost.end())
        .filter(Objects::nonNull)
        .reduce(Place::merged);
  }

  /** Returns what happens if only these durable histories stay; waits for the disks. */
  List<Effect> ofKeeping(List<HistorySettings> left) {
    Set<String> kept = Histories.byName(left).keySet();
    long deadline = System.nanoTime() + COUNTING_TIME.toNanos();
    List<HistorySettings> removed =
        durable.stream().filter(one -> !kept.contains(name(one))).toList();
    List<Effect> effects = new ArrayList<>();
    for (HistoryReader reader : readers) {
      if (removed.stream().anyMatch(one -> reads(reader, one))) {
        HistorySettings successor = TopicMatch.closest(left, reader.match(), reader.topic());
        // A history that the same edit adds has no events yet.
        HistorySettings existing =
            successor != null && Histories.byName(durable).containsKey(name(successor))
                ? successor
                : null;
        effects.add(new Effect(reader, successor, UnreadEvents.of(reader, existing, deadline)));
      }
    }
    return effects;
  }

  /** Names the unread events that are lost. */
  static List<String> losses(List<Effect> effects) {
    return effects.stream().filter(effect -> !effect.lost.isNone()).map(Effect::loss).toList();
  }

  private static List<HistorySettings> durableIn(Realm realm) {
    return realm.definition().histories().durable();
  }

  /**
   * Warns of the readers for which a history was the only durable one, until it was put in memory.
   */
  void warnOfStranded(AdminCall call, HistorySettings changed) {
    List<HistorySettings> left =
        durable.stream().filter(one -> !name(one).equals(name(changed))).toList();
    for (HistoryReader reader : readers) {
      if (reader.needsHistory()
          && covers(changed, reader)
          && left.stream().noneMatch(one -> covers(one, reader))) {
        call.warn(
            reader.label()
                + " waits until "
                + reader.topic()
                + " has a durable history again; the events that are published until then are"
                + " counted as lost");
      }
    }
  }

  /** Warns of the readers whose dead letters only a deleted history could store. */
  void warnOfDeadLetters(AdminCall call, HistorySettings deleted) {
    for (HistoryReader reader : readers) {
      reader
          .deadLetterTopic()
          .filter(topic -> historiesOf(topic).equals(List.of(name(deleted))))
          .ifPresent(
              topic ->
                  call.warn(
                      reader.label()
                          + " cannot store dead letters until "
                          + topic
                          + " has a durable history again; an event that keeps failing blocks it"));
    }
  }

  private List<String> historiesOf(Uri topic) {
    return durable.stream()
        .filter(one -> TopicMatch.covers(one.match(), one.uri(), MatchPolicy.EXACT, topic))
        .map(HistoryDependents::name)
        .toList();
  }

  /** Warns of the readers that a history with {@code full: refuse} covers but does not protect. */
  void warnOfUnprotected(AdminCall call, HistorySettings history) {
    for (HistoryReader reader : readers) {
      HistorySettings own = position(reader).historyAmong(durable, reader.match(), reader.topic());
      if (own == null || !covers(history, reader)) {
        continue;
      }
      if (!reader.needsHistory()) {
        call.warn(
            "'full: refuse' protects "
                + reader.label()
                + " only if its entry for "
                + reader.topic()
                + " has 'durable: true'");
      } else if (reader.isAwaited()
          && own.full() != Full.REFUSE
          && !name(own).equals(name(history))) {
        call.warn(
            "'full: refuse' does not protect "
                + reader.label()
                + ", which reads the history "
                + name(own)
                + "; set 'full: refuse' there too, or move a consumer with 'starling"
                + " consumer seek'");
      }
    }
  }

  /** A position that names no existing history may be read from any that covers the topic. */
  private boolean reads(HistoryReader reader, HistorySettings history) {
    Place position = position(reader);
    return durable.stream().anyMatch(one -> position.belongsTo(one) && covers(one, reader))
        ? position.belongsTo(history)
        : position.belongsTo(history) || covers(history, reader);
  }

  private static Place position(HistoryReader reader) {
    return reader.start() instanceof Start.After(Place place) ? place : Place.START;
  }

  private static boolean covers(HistorySettings history, HistoryReader reader) {
    return TopicMatch.covers(history.match(), history.uri(), reader.match(), reader.topic());
  }

  private static String name(HistorySettings history) {
    return Histories.name(history.match(), history.uri());
  }
}
