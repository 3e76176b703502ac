package io.starling.events.consumer.running;

import io.starling.router.Router;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.CompletableFuture;

/** Gives consumers the router's durable histories. */
public record RouterSource(Router router) implements Surroundings.Source {

  @Override
  public Following follow(
      Uri realm, MatchPolicy match, Uri topic, Start start, EventReader reader) {
    return router.client().follow(realm, match, topic, start, reader);
  }

  @Override
  public CompletableFuture<Place> findPosition(
      Uri realm, MatchPolicy match, Uri topic, Start start) {
    return router.client().findPosition(realm, match, topic, start);
  }
}
