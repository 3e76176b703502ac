package io.starling.events.reading;

import io.starling.events.consumer.deadletter.DeadLetter;
import io.starling.events.reading.Scan.Topic;
import io.starling.router.Router;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.security.directory.Realm;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.function.Consumer;

/** Reads the dead letters of consumers from their history. It waits for other nodes. */
public final class StoredLetters {

  private StoredLetters() {}

  /** Passes each dead letter of a topic to a reader, oldest first. */
  public static void read(Router router, Realm realm, Uri topic, Consumer<DeadLetter> reader) {
    if (!Scan.isDurable(realm, MatchPolicy.EXACT, topic)) {
      return;
    }
    Topic letters = new Topic(realm.uri(), MatchPolicy.EXACT, topic);
    try (Scan scan = new Scan(router, letters, new Start.After(Place.START))) {
      PlacedEvent event;
      while ((event = scan.peek(Duration.ZERO)) != null) {
        DeadLetter letter = DeadLetter.read(event);
        if (letter != null) {
          reader.accept(letter);
        }
        scan.advance();
      }
    }
  }
}
