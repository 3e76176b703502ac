package io.starling.events.consumer;

import io.starling.administration.HistoryReader;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.EventNumber;
import io.starling.events.consumer.progress.EventSet;
import io.starling.events.consumer.progress.Letters;
import io.starling.events.consumer.progress.Missed;
import io.starling.events.consumer.running.Consumers;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;

/** A consumer's dead letters as a reader of their history, so that deleting it needs force. */
record LetterPosition(Consumers consumers, Definition definition, Letters letters)
    implements HistoryReader {

  @Override
  public String name() {
    return "consumer " + definition.name();
  }

  @Override
  public String label() {
    return definition.label();
  }

  @Override
  public String eventNoun() {
    return "dead letter";
  }

  @Override
  public MatchPolicy match() {
    return MatchPolicy.EXACT;
  }

  @Override
  public Uri topic() {
    return letters.topic();
  }

  @Override
  public Start start() {
    return new Start.After(letters.dead().place());
  }

  @Override
  public boolean hasProcessed(PlacedEvent event) {
    return !letters.dead().open().contains(EventNumber.of(event));
  }

  @Override
  public Following follow(Start from, EventReader reader) {
    return consumers.source().follow(definition.realm(), match(), topic(), from, reader);
  }

  @Override
  public void countDeleted(Deleted deleted) {
    consumers.discarded(definition.subject(), Missed.DEAD_LETTER_EXPIRED, deleted.events());
    if (deleted.remainder() == Remainder.NO_HISTORY) {
      Letters closed = letters.ofOperator(Acknowledged.upTo(letters.dead().read()), new EventSet());
      consumers.decide(definition, own -> own.withLetters(closed));
    }
  }
}
