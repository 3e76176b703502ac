package io.starling.router.broker;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.memory.NamedPublications.Named;
import io.starling.router.port.Outlet;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Outlet.Taken;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Passes one realm's publications to the {@link Outlet}, and delays their acknowledgements until
 * the outlet has confirmed them.
 *
 * <p>Threads: belongs to one loop.
 */
final class OutletFeed {

  private final Loop loop;
  private final Uri realm;
  private final Outlet outlet;

  OutletFeed(Loop loop, Uri realm, Outlet outlet) {
    this.loop = loop;
    this.realm = realm;
    this.outlet = outlet;
  }

  boolean wants(Uri topic) {
    return outlet.wants(realm, topic);
  }

  /**
   * Offers a client's publication.
   *
   * @param named its deduplication entry, which gets the outcome
   * @param confirmation waits for the outcome
   * @return false if the outlet has no room for it
   */
  boolean offer(
      Peer publisher,
      Publication publication,
      @Nullable Named named,
      @Nullable Confirmation confirmation) {
    if (!wants(publication.topic())) {
      if (named != null) {
        named.elsewhere().complete(null);
      }
      return true;
    }
    CompletableFuture<@Nullable Failure> elsewhere =
        named == null ? new CompletableFuture<>() : named.elsewhere();
    Outlet.Outgoing event =
        new Outlet.Outgoing(
            realm,
            publication.topic(),
            publication.id(),
            publisher.id(),
            publication.payload(),
            publication.told(),
            confirmation != null,
            publication.receivers(),
            Outlet.Source.CLIENT);
    Taken taken = outlet.take(event, elsewhere::complete);
    if (taken == Taken.AT_ONCE) {
      elsewhere.complete(null);
    }
    if (confirmation != null && taken != Taken.REFUSED) {
      confirmation.await(elsewhere);
    }
    return taken != Taken.REFUSED;
  }

  /** Offers a publication without a publisher on this node. Its batch waits for the outcome. */
  void relay(Publication publication, Outlet.Source source) {
    if (!outlet.wantsRelayed(realm, publication.topic())) {
      return;
    }
    Outlet.Outgoing event =
        new Outlet.Outgoing(
            realm,
            publication.topic(),
            publication.id(),
            0,
            publication.payload(),
            publication.told(),
            false,
            publication.receivers(),
            source);
    IngressBatch batch = publication.intake();
    if (batch == null) {
      outlet.take(event, _ -> {});
    } else if (outlet.take(event, _ -> Loop.postFromOutside(loop, batch::end, 0)) == Taken.LATER) {
      batch.begin();
    }
  }
}
