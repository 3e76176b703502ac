package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.ClaimMessage.Holders;
import io.starling.mqtt.persistent.replica.Environment;
import io.starling.mqtt.persistent.replica.PeerMessage.Claim;
import io.starling.router.loop.LongMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The nodes that may have a connection, for each client id that this node is the steward of. A node
 * stays listed until it releases its claim, because the takeover by a later claim can be
 * unfinished.
 */
final class ClaimRegistry {

  private record Holder(String node, long stamp, long sinceMillis) {}

  private final Environment environment;
  private final LongMap<List<Holder>> byId = new LongMap<>();

  ClaimRegistry(Environment environment) {
    this.environment = environment;
  }

  /** Adds a node's claim, and returns the other holders of its id. */
  Holders add(String node, Claim claim) {
    List<Holder> holders = new ArrayList<>();
    List<String> others = new ArrayList<>();
    Holder own = new Holder(node, claim.stamp(), environment.uptimeMillis());
    boolean isOutdated = false;
    for (Holder holder : holdersOf(claim.id())) {
      if (!holder.node().equals(node)) {
        holders.add(holder);
        others.add(holder.node());
        isOutdated |= holder.stamp() > claim.stamp();
      } else if (holder.stamp() > own.stamp()) {
        own = holder;
      }
    }
    holders.add(own);
    byId.put(claim.id(), List.copyOf(holders));
    return new Holders(claim.stamp(), isOutdated, others);
  }

  /** Removes a node's claim, unless that node has made a later one. */
  void remove(String node, Claim claim) {
    List<Holder> rest =
        holdersOf(claim.id()).stream()
            .filter(holder -> !holder.node().equals(node) || holder.stamp() > claim.stamp())
            .toList();
    if (rest.isEmpty()) {
      byId.remove(claim.id());
    } else {
      byId.put(claim.id(), rest);
    }
  }

  /** Returns whether a connection newer than an epoch has claimed an id within some time. */
  boolean isClaimed(long id, long epoch, long withinMillis) {
    long oldest = environment.uptimeMillis() - withinMillis;
    return holdersOf(id).stream().anyMatch(it -> it.stamp() > epoch && it.sinceMillis() > oldest);
  }

  private List<Holder> holdersOf(long id) {
    return Objects.requireNonNullElse(byId.get(id), List.of());
  }

  int size() {
    return byId.size();
  }

  void clear() {
    byId.clear();
  }
}
