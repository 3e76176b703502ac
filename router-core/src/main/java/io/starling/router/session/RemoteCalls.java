package io.starling.router.session;

import io.starling.router.dealer.CallsFromNodes;
import io.starling.router.dealer.CallsToNodes;
import io.starling.router.loop.Loop;
import io.starling.router.meta.NodeQuestions;
import io.starling.router.port.RemoteNode;

/**
 * A loop's open calls to and from other nodes, and its open queries.
 *
 * <p>Threads: belongs to one loop.
 */
@SuppressWarnings("exports") // Only the core uses it.
public record RemoteCalls(CallsToNodes outgoing, CallsFromNodes incoming, NodeQuestions questions) {

  public RemoteCalls(Loop loop) {
    this(new CallsToNodes(loop), new CallsFromNodes(loop), new NodeQuestions(loop));
  }

  /** Ends the calls and queries that involve an unreachable node. */
  public void forget(RemoteNode node) {
    outgoing.forget(node);
    incoming.forget(node);
    questions.forget(node);
  }
}
