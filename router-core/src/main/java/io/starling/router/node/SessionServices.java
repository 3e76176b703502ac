package io.starling.router.node;

import io.starling.router.loop.Loop;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.Principal;
import io.starling.router.port.SessionPeers;
import io.starling.router.session.LocalRealm;
import io.starling.router.session.RouterPeer;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.Publish;
import io.starling.wamp.uri.Uri;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves the {@link SessionPeers} on one loop.
 *
 * <p>Threads: safe for all.
 */
final class SessionServices implements SessionPeers.Services {

  private final Loop loop;
  private final EventFences fences;
  private final Function<Uri, @Nullable LocalRealm> realms;

  SessionServices(Loop loop, EventFences fences, Function<Uri, @Nullable LocalRealm> realms) {
    this.loop = loop;
    this.fences = fences;
    this.realms = realms;
  }

  @Override
  public boolean isClusterComplete() {
    return loop.nodes().isWhole();
  }

  @Override
  public void publishTestament(Uri realm, Principal client, Publish testament, Runnable then) {
    Loop.postFromOutside(
        loop,
        () -> {
          LocalRealm local = realms.apply(ClusterNames.realm(realm));
          if (local != null && local.clusterName().equals(realm)) {
            local.execute(new RouterPeer(Ids.MAX, local, client), testament);
          }
          // The session keeps its will until then, in case of a crash. A client limits its own
          // wait.
          fences.afterDelivery(realm, then);
        },
        0);
  }
}
