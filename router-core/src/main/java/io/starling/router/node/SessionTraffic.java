package io.starling.router.node;

import io.starling.router.loop.Loop;
import io.starling.router.meta.NodeRequests;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.Principal;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.SessionPeers;
import io.starling.router.protocol.NodeRequest.SessionMessage;
import io.starling.router.session.LocalRealm;
import io.starling.router.session.RouterPeer;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.Publish;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the {@link SessionPeers} on one loop.
 *
 * <p>Threads: the public methods are safe for all, and the others belong to the loop.
 */
final class SessionTraffic implements SessionPeers.Services {

  private final Loop loop;
  private final NodeRequests requests;
  private final EventFences fences;
  private final Function<Uri, @Nullable LocalRealm> realms;

  SessionTraffic(
      Loop loop,
      NodeRequests requests,
      EventFences fences,
      Function<Uri, @Nullable LocalRealm> realms) {
    this.loop = loop;
    this.requests = requests;
    this.fences = fences;
    this.realms = realms;
  }

  @Override
  public void send(String node, byte[] message) {
    post(() -> requests.tell(named(node).toList(), new SessionMessage(message)));
  }

  @Override
  public void whenOverdue(String node, Duration replyTime, Runnable then) {
    post(
        () ->
            named(node)
                .findFirst()
                .ifPresentOrElse(peer -> requests.whenOverdue(peer, replyTime, then), then));
  }

  private Stream<RemoteNode> named(String node) {
    return loop.nodes().nodes().stream().filter(peer -> peer.name().equals(node));
  }

  @Override
  public boolean isClusterComplete() {
    return loop.nodes().isWhole();
  }

  @Override
  public void publishTestament(Uri realm, Principal client, Publish testament, Runnable then) {
    post(
        () -> {
          LocalRealm local = realms.apply(ClusterNames.realm(realm));
          if (local != null && local.clusterName().equals(realm)) {
            local.execute(new RouterPeer(Ids.MAX, local, client), testament);
          }
          fences.afterDelivery(realm, then);
        });
  }

  private void post(Runnable work) {
    Loop.postFromOutside(loop, work::run, 0);
  }
}
