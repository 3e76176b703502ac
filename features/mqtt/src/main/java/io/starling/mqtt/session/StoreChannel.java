package io.starling.mqtt.session;

import io.starling.mqtt.persistent.StoreExecutor;
import io.starling.router.Router;
import io.starling.router.port.NodeChannel;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;

/**
 * Connects the session store to the stores of other nodes. Its batches mix realms, so they name
 * none. The store learns of nodes by name from the cluster, and notices lost messages itself.
 *
 * <p>Threads: safe for all.
 */
public final class StoreChannel implements NodeChannel.Listener {

  private final Router router;
  private final NodeChannel channel;
  private final StoreExecutor sessions;

  /** Starts to pass the other nodes' messages to a store. */
  public StoreChannel(Router router, StoreExecutor sessions) {
    this.router = router;
    this.sessions = sessions;
    this.channel = router.channel(Uri.of("starling.nodes.sessions"));
    channel.listen(this);
  }

  /** Sends bytes to a node, if it is linked. */
  public void send(String node, byte[] message) {
    router
        .linkedNode(node)
        .ifPresent(to -> channel.send(to, NodeChannel.NO_REALM, List.of(message)));
  }

  /** See {@link NodeChannel#whenOverdue}. */
  public void whenOverdue(String node, Duration replyTime, Runnable then) {
    router
        .linkedNode(node)
        .ifPresentOrElse(
            to -> channel.whenOverdue(to, NodeChannel.NO_REALM, replyTime, then), then);
  }

  /** See {@link Router#afterArrival}. */
  public void afterEventsOf(String node, String realm, Runnable then) {
    router.afterArrival(Uri.of(realm), router.linkedNode(node).stream().toList(), then);
  }

  @Override
  public void received(RemoteNode node, List<?> values) {
    byte[] message = (byte[]) values.getFirst();
    sessions.execute(store -> store.received(node.name(), message));
  }
}
