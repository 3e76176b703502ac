package io.starling.router.node;

import io.starling.router.loop.Loop;
import io.starling.router.meta.NodeRequests;
import io.starling.router.port.NodeChannel;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.WhenFull;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serves the {@link NodeChannel}s on one loop. A message is sent as a request whose reply is
 * ignored, so a node of any version tolerates it.
 *
 * <p>Threads: {@link #open} and {@link #offer} are safe for all, and the others belong to the loop.
 */
final class NodeChannels {

  private final Loop loop;
  private final NodeRequests requests;
  private final Map<Uri, NodeChannel.Listener> listeners = new ConcurrentHashMap<>();

  NodeChannels(Loop loop, NodeRequests requests) {
    this.loop = loop;
    this.requests = requests;
  }

  NodeChannel open(Uri name) {
    return new NodeChannel() {
      @Override
      public void listen(Listener listener) {
        if (listeners.putIfAbsent(name, listener) != null) {
          throw new IllegalStateException("the channel " + name + " already has a listener");
        }
        post(() -> loop.nodes().nodes().forEach(listener::linked));
      }

      @Override
      public void send(RemoteNode node, Uri realm, List<?> values) {
        Payload payload = Payload.of(values, Map.of());
        post(() -> requests.questions().tell(List.of(node), realm, name, payload, WhenFull.PAUSE));
      }

      @Override
      public void whenOverdue(RemoteNode node, Uri realm, Duration replyTime, Runnable then) {
        post(() -> requests.in(realm).whenOverdue(node, replyTime, then));
      }
    };
  }

  /** Takes a message that a loop has received. Returns false if no channel has its name. */
  boolean offer(Loop receiver, RemoteNode from, Asked message) {
    NodeChannel.Listener listener = listeners.get(message.procedure());
    if (listener == null) {
      return false;
    }
    List<Object> values = receiver.nodeArguments(message.payload());
    post(
        () -> {
          if (from.isReachable()) {
            listener.received(from, values);
          }
        });
    return true;
  }

  void linked(RemoteNode node) {
    listeners.values().forEach(listener -> listener.linked(node));
  }

  void lost(RemoteNode node) {
    listeners.values().forEach(listener -> listener.lost(node));
  }

  private void post(Runnable work) {
    Loop.postFromOutside(loop, work::run, 0);
  }
}
