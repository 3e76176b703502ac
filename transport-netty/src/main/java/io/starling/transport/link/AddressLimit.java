package io.starling.transport.link;

import java.net.InetAddress;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Limits the number of connections or HTTP transports per client address.
 *
 * <p>Threads: safe for all.
 */
public final class AddressLimit {

  private final boolean loopbackFree;
  private volatile int max;

  /** Stays bounded, because an address is removed when its count reaches zero. */
  private final ConcurrentMap<InetAddress, Integer> counts = new ConcurrentHashMap<>();

  /**
   * Creates a limit.
   *
   * @param max the maximum per address; zero for no limit
   * @param loopbackFree whether loopback addresses are exempt
   */
  public AddressLimit(int max, boolean loopbackFree) {
    this.loopbackFree = loopbackFree;
    setMax(max);
  }

  /** Changes the limit for later entries. Zero means no limit. */
  public void setMax(int max) {
    this.max = max == 0 ? Integer.MAX_VALUE : max;
  }

  /**
   * Increments an address's count. {@link #leave} must follow, even above the limit.
   *
   * @return whether the count is within the limit
   */
  public boolean enter(InetAddress address) {
    return enterAndGetExcess(address) == 0;
  }

  /** Like {@link #enter}, but returns by how many the address now exceeds the limit, or zero. */
  public int enterAndGetExcess(InetAddress address) {
    int count = counts.merge(address, 1, Integer::sum);
    return loopbackFree && address.isLoopbackAddress() ? 0 : Math.max(0, count - max);
  }

  /** Decrements an address's count. */
  public void leave(InetAddress address) {
    counts.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
  }
}
