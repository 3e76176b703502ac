package io.starling.agents;

import io.starling.agents.offer.Watched;
import io.starling.agents.rpc.RpcException;

/**
 * The resources that a client watches, within the configured count and memory limits.
 *
 * <p>Threads: safe for all; waits for the router.
 */
final class WatchList implements AutoCloseable {

  /** The approximate bytes per watched resource, excluding its URI. */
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

  Watched resources() {
    return resources;
  }

  /**
   * Watches another resource.
   *
   * @throws RpcException if the count or memory limit would be exceeded
   */
  synchronized void add(String uri) {
    if (!isClosed && !resources.has(uri)) {
      limits.takeWatched(owner, resources.size() + 1, sizeOf(uri));
      taken += sizeOf(uri);
      resources.add(uri);
    }
  }

  synchronized void remove(String uri) {
    if (!isClosed && resources.has(uri)) {
      resources.remove(uri);
      giveBack(sizeOf(uri));
    }
  }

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
