package io.starling.router.broker;

import io.starling.router.loop.Loop;
import io.starling.router.memory.NamedPublications.Named;
import io.starling.router.port.Outlet;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Outlet.Outgoing;
import io.starling.router.port.Outlet.Source;
import io.starling.router.port.Outlet.Taken;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes one realm's publications to the {@link Outlet}, and delays their acknowledgements until
 * the outlet has confirmed them. A client gets an error and does its own retry. Events from other
 * systems are retried by {@link OutletRetries}.
 *
 * <p>Threads: belongs to one loop.
 */
final class OutletFeed {

  private static final Failure NO_ROOM =
      new Failure(
          WampUris.UNAVAILABLE,
          "a queue that receives this event is full; 'starling alarm list' shows which one");

  private final Loop loop;
  private final Uri realm;
  private final int incarnation;
  private final Outlet outlet;
  private final OutletRetries retries;

  OutletFeed(Loop loop, Uri realm, int incarnation, Outlet outlet) {
    this.loop = loop;
    this.realm = realm;
    this.incarnation = incarnation;
    this.outlet = outlet;
    this.retries = new OutletRetries(loop, outlet);
  }

  boolean wants(Uri topic) {
    return outlet.wants(realm, topic);
  }

  /**
   * Offers a client's publication.
   *
   * @param named its deduplication entry, which gets the outcome unless the offer is refused
   * @param confirmation waits for the outcome
   * @return false if the outlet has no room for it
   */
  boolean offer(
      Publication publication, @Nullable Named named, @Nullable Confirmation confirmation) {
    if (!wants(publication.topic())) {
      if (named != null) {
        named.elsewhere().complete(null);
      }
      return true;
    }
    CompletableFuture<@Nullable Failure> outcome =
        named == null ? new CompletableFuture<>() : named.elsewhere();
    Outgoing event = outgoing(publication, publication.id(), confirmation != null, Source.CLIENT);
    Taken taken = take(event, outcome);
    if (taken == Taken.REFUSED) {
      return false;
    }
    if (confirmation != null && taken == Taken.SOON) {
      Consumer<@Nullable Failure> inOrder = confirmation.awaitInOrder();
      var _ = outcome.thenAccept(it -> Loop.postFromOutside(loop, () -> inOrder.accept(it), 0));
    } else if (confirmation != null) {
      confirmation.await(outcome);
    }
    return true;
  }

  /** Offers a client's duplicate instead of the original, if the outlet failed on the original. */
  void retry(Publication duplicate, Named original, @Nullable Confirmation confirmation) {
    CompletableFuture<@Nullable Failure> outcome = original.beginRetry();
    if (outcome == null) {
      return;
    }
    if (!wants(duplicate.topic())) {
      outcome.complete(null);
    } else if (take(
            outgoing(duplicate, original.id(), confirmation != null, Source.CLIENT), outcome)
        == Taken.REFUSED) {
      outcome.complete(NO_ROOM);
    }
  }

  private Taken take(Outgoing event, CompletableFuture<@Nullable Failure> outcome) {
    Taken taken = outlet.take(event, outcome::complete);
    if (taken == Taken.AT_ONCE) {
      outcome.complete(null);
    }
    return taken;
  }

  /** Returns whether another system's events on a topic must be refused for now. */
  boolean isStalled(Uri topic) {
    return retries.isStalled(topic);
  }

  /**
   * Offers an event from another system. Its batch waits until the outlet has it.
   *
   * @param named its deduplication entry, which gets the outcome
   */
  void relay(Publication publication, IngressBatch batch, @Nullable Named named) {
    if (outlet.wantsRelayed(realm, publication.topic())) {
      batch.begin();
      retries.offer(
          outgoing(publication, publication.id(), true, Source.BRIDGE),
          () -> {
            if (named != null) {
              named.elsewhere().complete(null);
            }
            batch.end();
          });
    } else if (named != null) {
      named.elsewhere().complete(null);
    }
  }

  /** Makes the batch of a duplicate wait until the outlet has the original. */
  void await(Named original, IngressBatch batch) {
    if (!original.elsewhere().isDone()) {
      batch.begin();
      var _ = original.elsewhere().thenRun(() -> Loop.postFromOutside(loop, batch::end, 0));
    }
  }

  /** Called when the realm is deleted. */
  void close() {
    retries.close();
  }

  private Outgoing outgoing(Publication event, long id, boolean isAcknowledged, Source source) {
    return new Outgoing(
        realm,
        event.topic(),
        id,
        event.publisher() == null ? 0 : event.publisher().id(),
        event.payload(),
        event.told(),
        isAcknowledged,
        event.receivers(),
        source,
        event.retained() != null,
        incarnation);
  }
}
