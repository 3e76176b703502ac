package io.starling.events.consumer.running;

import io.starling.events.consumer.definition.CreatorRights;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Traffic;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.port.MemoryAccount;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * The services that running consumers need from their node.
 *
 * <p>Threads: safe for all.
 */
public interface Surroundings {

  /** Reads histories. */
  interface Source {

    /** Reads the events of a topic until the result is closed. */
    Following follow(Uri realm, MatchPolicy match, Uri topic, Start start, EventReader reader);

    /** See {@link io.starling.router.InternalClient#findPosition}. */
    CompletableFuture<Place> findPosition(Uri realm, MatchPolicy match, Uri topic, Start start);
  }

  Router router();

  Source source();

  CreatorRights rightsOf(Definition definition);

  /** Returns false as soon as a consumer or its realm is deleted, while it may still be running. */
  boolean exists(Definition definition);

  /** See {@link io.starling.kit.ClusterNodes#isFenced}. */
  boolean isFenced();

  /** Returns false after a seek or a deletion, even if a new consumer has taken the name. */
  boolean hasPositionOf(Definition definition);

  /** Returns whether a full history refuses publications instead of evicting its unread events. */
  boolean keepsUnread(Definition definition);

  /** Returns whether a durable history stores the events of a topic. */
  boolean isDurable(Uri realm, Uri topic);

  /** Returns whether an operator has erased an event since it was read. */
  boolean isErased(Uri realm, PlacedEvent event);

  /** Counts lost events. */
  void lost(Subject consumer, LossCause cause, long events);

  /** Counts an event whose receiver lists exclude a consumer. */
  void skipped(Subject consumer, Uri topic);

  Traffic trafficIn(Uri realm);

  MemoryAccount memoryIn(Uri realm);

  /** Returns the folder for temporary files. */
  Path scratchFolder();

  /** Pauses a consumer at its worker's request, in the background. */
  void pauseForWorker(Definition definition);

  /** Runs a task that must not block, after some nanoseconds. */
  void later(Runnable task, long nanos);
}
