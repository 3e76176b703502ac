package io.starling.agents;

import io.starling.agents.offer.Watched;
import io.starling.agents.rpc.RpcException;

/**
 * The resources that a client watches, of which the settings allow so many and so much.
 *
 * <p>Threads: safe for all; waits for the router.
 */
final class WatchList implements AutoCloseable {

  /** About what it takes to watch a resource besides its URI. */
  private static final int SIZE = 300;

  private final AgentSession.Owner owner;
  private final AgentLimits limits;
  private final Watched resources = new Watched();
  private long taken;
  private boolean isClosed;

  WatchList(AgentSession.Owner owner, AgentLimits limits) {
    this.owner = owner;
    this.limits = limits;
  }

  /** To hear of them. */
  Watched resources() {
    return resources;
  }

  /**
   * Watches another resource.
   *
   * @throws RpcException when there are too many, or they are too long
   */
  synchronized void add(String uri) {
    if (!isClosed && !resources.has(uri)) {
      limits.takeWatched(owner, resources.size() + 1, sizeOf(uri));
      taken += sizeOf(uri);
      resources.add(uri);
    }
  }

  /** Does not watch a resource any more. */
  synchronized void remove(String uri) {
    if (!isClosed && resources.has(uri)) {
      resources.remove(uri);
      giveBack(sizeOf(uri));
    }
  }

  /** Ends with its client. */
  @Override
  public synchronized void close() {
    isClosed = true;
    giveBack(taken);
  }

  private void giveBack(long size) {
    limits.watched().giveBack(owner, size);
    taken -= size;
  }

  private static long sizeOf(String uri) {
    return SIZE + 2L * uri.length();
  }
}
