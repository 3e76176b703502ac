package io.starling.router.node;

import io.starling.router.broker.IngressBatch;
import io.starling.router.loop.Loop;
import io.starling.router.meta.NodeQuestions;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.port.IngressWait;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.NodeMessage.Replied;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Has whoever brings events in wait for slow subscribers of other nodes as well.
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

  private static final Uri KEEP_UP = Uri.of("starling.nodes.keep_up");

  private record Key(RemoteNode from, long number) {}

  private final Loop loop;
  private final NodeQuestions questions;

  /** What other nodes have not asked about yet. */
  private final Map<Key, IngressBatch> open = new HashMap<>();

  NodeIngress(Loop loop, NodeQuestions questions) {
    this.loop = loop;
    this.questions = questions;
  }

  /**
   * Ends a batch of this node, all of whose events were routed.
   *
   * @param then is called when the subscribers of all nodes keep up
   */
  void end(Uri realm, IngressBatch ingressBatch, Runnable then) {
    if (!ingressBatch.nodes().isEmpty()) {
      ingressBatch.begin();
      questions.ask(
          ingressBatch.nodes(),
          realm,
          KEEP_UP,
          Payload.of(ingressBatch.awaited().intake()),
          ingressBatch.patience(),
          _ -> true,
          replies -> {
            ingressBatch.nodes().stream()
                .filter(node -> !node.isReachable() && isSilent(node, replies))
                .forEach(ingressBatch::lostWith);
            ingressBatch.end();
          });
    }
    ingressBatch.end(then);
  }

  private static boolean isSilent(RemoteNode node, List<Reply<Boolean>> replies) {
    return replies.stream().anyMatch(reply -> reply.isSilent() && reply.node().equals(node.name()));
  }

  /** Returns the batch that an event of another node belongs to, or null. */
  @Nullable IngressBatch of(RemoteNode from, Published event) {
    IngressWait ingressWait = event.awaited();
    return ingressWait == null
        ? null
        : open.computeIfAbsent(
            new Key(from, ingressWait.intake()), _ -> new IngressBatch(ingressWait));
  }

  /** Answers when the subscribers of this node keep up; false for another question. */
  boolean answer(RemoteNode from, Asked asked) {
    if (!asked.procedure().equals(KEEP_UP)) {
      return false;
    }
    Long number = (Long) loop.nodeArguments(asked.payload()).getFirst();
    Replied reply = new Replied(asked.question(), null, Payload.EMPTY);
    IngressBatch ingressBatch = open.remove(new Key(from, number));
    if (ingressBatch == null) {
      from.send(loop.index(), reply);
    } else {
      ingressBatch.end(() -> Loop.postFromOutside(loop, () -> from.send(loop.index(), reply), 0));
    }
    return true;
  }

  /** A node cannot be reached any more. */
  void forget(RemoteNode node) {
    open.keySet().removeIf(key -> key.from.equals(node));
  }
}
