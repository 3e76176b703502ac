package io.starling.cluster.lane;

/**
 * The queue limits of a node's data connections.
 *
 * @param queueBytes the value of {@code cluster.link.queue}, which applies to each realm
 * @param sending the memory of all messages that wait for the network
 * @param receiving the memory of all messages that have arrived, and wait for the router
 */
public record LaneLimits(long queueBytes, LinkMemory sending, LinkMemory receiving) {

  private static final int HEAP_DIVISOR = 3;

  /** Returns the limits of a node with this heap size, which also limits direct memory. */
  public static LaneLimits of(long queueBytes, long heap) {
    LinkMemory sending = new LinkMemory(heap / HEAP_DIVISOR);
    return new LaneLimits(queueBytes, sending, sending.opposite());
  }
}
