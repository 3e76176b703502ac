package io.starling.router.dealer;

import io.starling.router.loop.LongMap;
import io.starling.router.port.NodeMessage.Offered;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.TaskUris;
import io.starling.router.port.Told;
import io.starling.wamp.uri.Uri;
import java.util.Map;

/**
 * A call whose caller is on another node.
 *
 * <p>Threads: belongs to the callee's loop.
 */
final class RemoteCall extends OfferedCall {

  private static final Told OF_TASK = Told.of(null, -1, null, Map.of(TaskUris.DETAILS, true));

  final RemoteNode node;

  /** The call's number, chosen by the caller's node. */
  final long number;

  /** Cancelled with mode kill: the callee was interrupted, and its answer is awaited. */
  boolean killed;

  private final boolean progressive;
  private final long timeoutMillis;

  /** The open calls of the caller's node on this loop. */
  private final LongMap<RemoteCall> open;

  RemoteCall(RemoteNode node, Offered offered, Uri procedure, LongMap<RemoteCall> open, long now) {
    super(procedure, offered.told(), now);
    this.node = node;
    this.number = offered.call();
    this.progressive = offered.more();
    this.timeoutMillis = offered.timeoutMillis();
    this.receiveProgress = offered.receiveProgress();
    this.open = open;
  }

  /**
   * Drops the custom attributes once the callee has them, because no account on this node is
   * charged for them. A progressive call repeats them in each chunk.
   */
  void invoked() {
    if (!progressive) {
      told = told.attributes().containsKey(TaskUris.DETAILS) ? OF_TASK : Told.NOTHING;
    }
  }

  @Override
  Party from() {
    return Party.of(node);
  }

  @Override
  boolean isProgressive() {
    return progressive;
  }

  @Override
  long forwardedTimeoutMillis() {
    return timeoutMillis;
  }

  @Override
  void ended() {
    open.remove(number);
  }
}
