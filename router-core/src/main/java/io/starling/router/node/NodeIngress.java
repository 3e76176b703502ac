package io.starling.router.node;

import io.starling.router.broker.IngressBatch;
import io.starling.router.loop.Loop;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.NodeRequests;
import io.starling.router.port.IngressWait;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.RemoteNode;
import io.starling.router.protocol.NodeRequest.Done;
import io.starling.router.protocol.NodeRequest.KeepUp;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the sender of a batch of events also wait for slow subscribers on other nodes.
 *
 * <pre>
 *   events with the number of a batch         ---------->  delivered
 *   do your subscribers keep up with them?     ---------->
 *                                              <----------  yes, as soon as they do
 * </pre>
 *
 * <p>Threads: belongs to one loop.
 */
final class NodeIngress {

  private record Key(RemoteNode from, long number) {}

  private final Loop loop;
  private final NodeRequests requests;

  /** The batches from other nodes whose {@code KeepUp} request has not arrived yet. */
  private final Map<Key, IngressBatch> open = new HashMap<>();

  NodeIngress(Loop loop, NodeRequests requests) {
    this.loop = loop;
    this.requests = requests;
  }

  /**
   * Ends a batch of this node, all of whose events were routed.
   *
   * @param then is called when the subscribers of all nodes keep up
   */
  void end(Uri realm, IngressBatch ingressBatch, Runnable then) {
    if (!ingressBatch.nodes().isEmpty()) {
      ingressBatch.begin();
      requests
          .in(realm)
          .askWithin(
              NodeRequests.REPLY_TIME.plus(ingressBatch.patience()),
              ingressBatch.nodes(),
              new KeepUp(ingressBatch.awaited().intake()),
              replies -> {
                ingressBatch.nodes().stream()
                    .filter(node -> !node.isReachable() && isSilent(node, replies))
                    .forEach(ingressBatch::lostWith);
                ingressBatch.end();
              });
    }
    ingressBatch.end(then);
  }

  private static boolean isSilent(RemoteNode node, List<Reply<Done>> replies) {
    return replies.stream().anyMatch(reply -> reply.isSilent() && reply.node().equals(node.name()));
  }

  /** Returns the batch that an event of another node belongs to, or null. */
  @Nullable IngressBatch of(RemoteNode from, Published event) {
    IngressWait ingressWait = event.awaited();
    return ingressWait == null || !from.isReachable() // No node would ask for the batch's end.
        ? null
        : open.computeIfAbsent(
            new Key(from, ingressWait.intake()), _ -> new IngressBatch(ingressWait));
  }

  /** Replies once this node's subscribers have caught up with the batch. */
  void keepUp(KeepUp request, Sender from, Consumer<Done> reply) {
    IngressBatch ingressBatch = open.remove(new Key(from.node(), request.batch()));
    if (ingressBatch == null) {
      reply.accept(new Done());
    } else {
      ingressBatch.end(() -> Loop.postFromOutside(loop, () -> reply.accept(new Done()), 0));
    }
  }

  /** Discards the batches of an unreachable node. */
  void forget(RemoteNode node) {
    open.keySet().removeIf(key -> key.from.equals(node));
  }
}
