package io.starling.presence;

import io.starling.presence.state.Link;
import io.starling.presence.state.PeerMessage;
import io.starling.router.Router;
import io.starling.router.port.NodeChannel;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.uri.Uri;
import java.util.List;

/** Connects the tracker to the trackers of other nodes. */
final class PeerChannel implements NodeChannel.Listener {

  private static final Uri NAME = Uri.of("starling.nodes.presence");

  private record NodeLink(NodeChannel channel, RemoteNode remote) implements Link {

    @Override
    public String node() {
      return remote.name();
    }

    @Override
    public void send(PeerMessage message) {
      channel.send(remote, NodeChannel.NO_REALM, PeerFormat.write(message));
    }
  }

  private final NodeChannel channel;
  private final TrackerHost host;

  private PeerChannel(NodeChannel channel, TrackerHost host) {
    this.channel = channel;
    this.host = host;
  }

  static void open(Router router, TrackerHost host) {
    NodeChannel channel = router.channel(NAME);
    channel.listen(new PeerChannel(channel, host));
  }

  @Override
  public void linked(RemoteNode node) {
    host.update((tracker, _) -> tracker.linked(new NodeLink(channel, node)));
  }

  @Override
  public void received(RemoteNode node, List<?> values) {
    PeerMessage message = PeerFormat.read(values);
    if (message != null) {
      host.update((tracker, now) -> tracker.received(new NodeLink(channel, node), message, now));
    }
  }

  @Override
  public void lost(RemoteNode node) {
    host.update((tracker, now) -> tracker.lost(new NodeLink(channel, node), now));
  }
}
