package io.starling.events.consumer;

import io.starling.administration.AdminException;
import io.starling.administration.Remedy;
import io.starling.events.EventStorage.Name;
import io.starling.events.consumer.definition.ConsumerDocument;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.running.Consumers;
import io.starling.events.consumer.running.Scan;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.port.HistorySettings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves where the consumers of one operation start. Those that start {@code now} in the same
 * history share one lookup, which asks every node.
 *
 * <p>Threads: one; blocks.
 */
final class StartPositions {

  private static final Logger LOG = LoggerFactory.getLogger(StartPositions.class);
  private static final Duration FIRST_EVENT_TIME = Duration.ofSeconds(10);

  private final Consumers consumers;
  private final SecurityDirectory directory;
  private final Map<Name, Place> ends = new HashMap<>();

  StartPositions(Consumers consumers, SecurityDirectory directory) {
    this.consumers = consumers;
    this.directory = directory;
  }

  /**
   * An empty node that cannot reach its cluster declares the consumers of its file again, and its
   * definition can win when the stores merge. That definition must neither void the saved progress
   * nor start after the backlog. So {@code now} means {@code earliest} while the topic is empty.
   */
  Definition declared(Definition consumer) {
    if (!(consumer.document().firstEvent() instanceof Start.Now)) {
      return consumer.declaredAt(null);
    }
    long now = System.currentTimeMillis();
    Scan.Target topic = Scan.Target.topicOf(consumer, consumers.source());
    Scan.Result first =
        Scan.run(topic, Acknowledged.upTo(Place.START), FIRST_EVENT_TIME, _ -> Scan.Action.STOP);
    return consumer.declaredAt(
        first.progress().open().isEmpty()
            ? first.progress().place()
            : beforeFirstEvent(topic, Place.at(now)));
  }

  /** The position names its history, so a history that is added later cannot hide its events. */
  Place resolve(Uri realm, ConsumerDocument document) {
    HistorySettings history = requireHistory(realm, document.match(), document.topic());
    Scan.Target topic =
        new Scan.Target(consumers.source(), realm, document.match(), document.topic());
    Supplier<Place> lookup =
        () ->
            StartLookup.resolve(
                topic, document.firstEvent(), "start: cannot start at " + document.start());
    Place place =
        document.firstEvent() instanceof Start.Now
            ? ends.computeIfAbsent(
                new Name(realm, history.match(), history.uri()), _ -> lookup.get())
            : lookup.get();
    return place.numbers().isEmpty()
        ? beforeFirstEvent(topic, place.equals(Place.START) ? place.in(history) : place)
        : place;
  }

  /** Refuses a start after an unknown publication. The consumer's history may not exist yet. */
  void check(Definition consumer) {
    ConsumerDocument document = consumer.document();
    if (document.firstEvent() instanceof Start.AfterPublication) {
      var _ = resolve(consumer.realm(), document);
    }
  }

  /** Returns the position after the events that a consumer's dead-letter topic has now. */
  Place endOfLetters(Definition consumer) {
    Uri realm = consumer.realm();
    Uri topic = consumer.document().deadLetter();
    if (topic == null) {
      return Place.START;
    }
    HistorySettings history = requireHistory(realm, MatchPolicy.EXACT, topic);
    return ends.computeIfAbsent(
        new Name(realm, history.match(), history.uri()),
        _ ->
            StartLookup.resolve(
                Scan.Target.deadLettersOf(consumer, consumers.source()),
                new Start.Now(),
                "dead_letter: cannot read " + topic));
  }

  /**
   * Returns where the dead letters of a consumer from a file start; see {@code AbandonedLetters}.
   */
  Place endOfAbandonedLetters(Definition consumer) {
    HistorySettings history = historyOfLetters(consumer);
    return history == null
        ? Place.START
        : consumers.abandonedLetters().end(consumer.realm(), history);
  }

  /**
   * Notes that a consumer is about to give up its dead letters. This changes no existing consumer,
   * so it does no harm if the edit is then refused.
   */
  void abandonLetters(Definition consumer) {
    HistorySettings history = historyOfLetters(consumer);
    if (history == null) {
      return;
    }
    try {
      consumers.abandonedLetters().setEnd(consumer.realm(), history, endOfLetters(consumer));
    } catch (AdminException unreadable) {
      // An unreadable history must not keep a consumer from being deleted.
      LOG.atWarn()
          .addKeyValue("realm", consumer.realm())
          .addKeyValue("consumer", consumer.name())
          .addKeyValue("error", unreadable.getMessage())
          .log(
              "cannot record that the dead letters were discarded; they reappear if a file creates"
                  + " a consumer with this name again");
    }
  }

  private @Nullable HistorySettings historyOfLetters(Definition consumer) {
    Uri topic = consumer.document().deadLetter();
    return topic == null ? null : findHistory(consumer.realm(), MatchPolicy.EXACT, topic);
  }

  private @Nullable HistorySettings findHistory(Uri uri, MatchPolicy match, Uri topic) {
    Realm realm = directory.realm(uri);
    List<HistorySettings> durable =
        realm == null ? List.of() : realm.definition().histories().durable();
    return Place.START.historyAmong(durable, match, topic);
  }

  /** Only a position with event numbers shows how many events expire before the first read. */
  private static Place beforeFirstEvent(Scan.Target topic, Place start) {
    return Scan.run(topic, Acknowledged.upTo(start), Duration.ZERO, _ -> Scan.Action.KEEP)
        .progress()
        .place();
  }

  /** Returns the durable history that a new consumer of a topic reads. */
  HistorySettings requireHistory(Uri uri, MatchPolicy match, Uri topic) {
    HistorySettings history = findHistory(uri, match, topic);
    if (history == null) {
      String reason = topic + " has no durable history";
      Map<String, Object> added =
          Map.of("uri", topic.text(), "match", match.wireName(), "durable", true);
      throw new AdminException(
          "no_such_history",
          reason + "; add one with: starling history set " + uri + " " + topic + " --durable",
          new Remedy(
              reason,
              new Remedy.Step("Add a durable history", "history.set", List.of(uri.text(), added))));
    }
    return history;
  }
}
