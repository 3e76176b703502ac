package io.starling.events.consumer;

import io.starling.administration.HistoryReader;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.Letters;
import io.starling.events.consumer.progress.Missed;
import io.starling.events.consumer.running.Consumers;
import io.starling.events.consumer.running.DurableConsumer;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A consumer as a reader of its history.
 *
 * @param done its progress; null if it has not begun
 */
record ConsumerPosition(Consumers consumers, Definition definition, @Nullable Acknowledged done)
    implements HistoryReader {

  /** Returns the consumers of a realm. */
  static List<HistoryReader> allIn(Uri realm, Consumers consumers) {
    List<HistoryReader> all = new ArrayList<>();
    for (Definition definition : consumers.definitions().in(realm)) {
      all.add(new ConsumerPosition(consumers, definition, consumers.processed(definition)));
      Letters letters = consumers.letters(definition);
      if (letters != null && !letters.dead().open().isEmpty()) {
        all.add(new LetterPosition(consumers, definition, letters));
      }
    }
    return all;
  }

  @Override
  public String name() {
    return "consumer " + definition.name();
  }

  @Override
  public String label() {
    return definition.label();
  }

  @Override
  public MatchPolicy match() {
    return definition.document().match();
  }

  @Override
  public Uri topic() {
    return definition.document().topic();
  }

  @Override
  public Optional<Uri> deadLetterTopic() {
    return Optional.ofNullable(definition.document().deadLetter());
  }

  @Override
  public Start start() {
    return done == null ? definition.start() : new Start.After(done.place());
  }

  @Override
  public boolean hasProcessed(PlacedEvent event) {
    return done != null && done.isDone(event);
  }

  @Override
  public Duration delay() {
    return Objects.requireNonNullElse(definition.document().delay(), Duration.ZERO);
  }

  @Override
  public boolean isAwaited() {
    return true;
  }

  @Override
  public Following follow(Start from, EventReader reader) {
    return consumers.source().follow(definition.realm(), match(), topic(), from, reader);
  }

  @Override
  public void countDeleted(Deleted deleted) {
    consumers.discarded(definition.subject(), Missed.HISTORY_DELETED, deleted.events());
    if (done != null && !done.open().isEmpty() && deleted.remainder() == Remainder.NO_HISTORY) {
      consumers.store().change(this::dropOpenEvents);
    }
  }

  /** The open events can never be read again, and would stay pending and block their keys. */
  private boolean dropOpenEvents(SecretStore.Writing writing) {
    DurableConsumer consumer = consumers.find(definition.realm(), definition.name());
    Definition current = consumer == null ? null : consumer.definition();
    if (done != null && current != null && current.made() == definition.made()) {
      writing.put(current.restartedAt(done.read()).entry());
    }
    return true;
  }
}
