package io.starling.transport.link;

import java.net.InetAddress;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Counts something per client address, and says when there is too much of it.
 *
 * <p>Threads: safe for all.
 */
public final class AddressLimit {

  private final boolean loopbackFree;
  private volatile int max;

  /** Bounded by what is counted: an address without any has no entry. */
  private final ConcurrentMap<InetAddress, Integer> counts = new ConcurrentHashMap<>();

  /**
   * Makes a limit.
   *
   * @param max the most that an address may have; zero for no limit
   * @param loopbackFree whether addresses of this host are not limited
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
   * Counts one more of an address, whose end {@link #leave} has to follow.
   *
   * @return whether it is within the limit
   */
  public boolean enter(InetAddress address) {
    return enterAndGetExcess(address) == 0;
  }

  /** Like {@link #enter}, but returns by how many the address now exceeds the limit, or zero. */
  public int enterAndGetExcess(InetAddress address) {
    int count = counts.merge(address, 1, Integer::sum);
    return loopbackFree && address.isLoopbackAddress() ? 0 : Math.max(0, count - max);
  }

  /** Counts one of an address less. */
  public void leave(InetAddress address) {
    counts.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
  }
}
