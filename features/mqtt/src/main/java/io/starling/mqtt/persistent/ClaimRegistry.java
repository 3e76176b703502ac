package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.ClaimMessage.Claimants;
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

  private record Claimant(String node, long stamp, long sinceMillis) {}

  private final Environment environment;
  private final LongMap<List<Claimant>> byId = new LongMap<>();

  ClaimRegistry(Environment environment) {
    this.environment = environment;
  }

  /** Adds a node's claim, and returns the other claimants of its id. */
  Claimants add(String node, Claim claim) {
    List<Claimant> claimants = new ArrayList<>();
    List<String> others = new ArrayList<>();
    Claimant own = new Claimant(node, claim.stamp(), environment.uptimeMillis());
    boolean isOutdated = false;
    for (Claimant claimant : claimantsOf(claim.id())) {
      if (!claimant.node().equals(node)) {
        claimants.add(claimant);
        others.add(claimant.node());
        isOutdated |= claimant.stamp() > claim.stamp();
      } else if (claimant.stamp() > own.stamp()) {
        own = claimant;
      }
    }
    claimants.add(own);
    byId.put(claim.id(), List.copyOf(claimants));
    return new Claimants(claim.stamp(), isOutdated, others);
  }

  /** Removes a node's claim, unless that node has made a later one. */
  void remove(String node, Claim claim) {
    List<Claimant> rest =
        claimantsOf(claim.id()).stream()
            .filter(claimant -> !claimant.node().equals(node) || claimant.stamp() > claim.stamp())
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
    return claimantsOf(id).stream().anyMatch(it -> it.stamp() > epoch && it.sinceMillis() > oldest);
  }

  private List<Claimant> claimantsOf(long id) {
    return Objects.requireNonNullElse(byId.get(id), List.of());
  }

  int size() {
    return byId.size();
  }

  void clear() {
    byId.clear();
  }
}
