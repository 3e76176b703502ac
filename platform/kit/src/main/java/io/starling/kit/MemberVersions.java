package io.starling.kit;

import io.starling.router.port.Capability;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The cluster protocol version that each member had at its latest link to this node. A member that
 * has not linked since this node started lacks no capability.
 *
 * <p>Threads: safe for all; never blocks.
 */
public final class MemberVersions {

  private final Map<String, Integer> protocols = new ConcurrentHashMap<>();
  private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
  private volatile int oldest = Capability.CURRENT_PROTOCOL;

  public MemberVersions() {}

  /** Records a new link. Only the node calls this, on the cluster's thread. */
  public void linked(String member, int protocol) {
    protocols.put(member, protocol);
    oldest = Collections.min(protocols.values());
    listeners.forEach(listener -> listener.accept(member));
  }

  /**
   * Passes the member of each new link to a listener, before that member receives any state. The
   * listener must not block. A feature that calls this while it is opened misses no link.
   */
  public void onLink(Consumer<String> listener) {
    listeners.add(listener);
  }

  /** Returns the members that have linked, including those that are down or removed. */
  public Set<String> known() {
    return Set.copyOf(protocols.keySet());
  }

  /** Returns the {@link #known} members that lack a capability. It is cheap if there is none. */
  public Set<String> lacking(Capability capability) {
    return capability.isIn(oldest)
        ? Set.of()
        : protocols.entrySet().stream()
            .filter(member -> !capability.isIn(member.getValue()))
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
  }
}
