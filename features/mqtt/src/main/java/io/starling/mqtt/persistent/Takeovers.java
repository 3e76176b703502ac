package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.PeerMessage.Claim;
import io.starling.mqtt.persistent.replica.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides between a connection of this node and another node's claim to the same client id. The
 * later claim wins.
 */
final class Takeovers implements ClaimRouter.Local {

  private final Host host;
  private final Replica replica;
  private final Claims claims;
  private final Connections connections;

  Takeovers(Host host, Replica replica, Claims claims, Connections connections) {
    this.host = host;
    this.replica = replica;
    this.claims = claims;
    this.connections = connections;
  }

  /** Returns the claims that a node must enforce when it appears. */
  List<Claim> claims() {
    List<Claim> all = new ArrayList<>(claims.blindWills());
    all.addAll(held());
    return all;
  }

  @Override
  public List<Claim> held() {
    return claimsSince(Long.MIN_VALUE);
  }

  @Override
  public List<Claim> recent() {
    return claimsSince(host.uptimeMillis() - Connections.RECENT_MILLIS);
  }

  private List<Claim> claimsSince(long millis) {
    List<Claim> all = new ArrayList<>();
    connections.forEach(
        attachment -> {
          if (attachment.claimedMillis >= millis) {
            all.add(attachment.claim());
          }
        });
    return all;
  }

  @Override
  public BooleanSupplier enforce(String node, Claim claim) {
    Attachment loser = evictFor(claim);
    BooleanSupplier wills = connections.wills().clearance(node, List.of(claim), false);
    return () ->
        (loser == null || loser.state == Attachment.State.RELEASED) && wills.getAsBoolean();
  }

  @Override
  public boolean hasWillInTransit(Claim claim) {
    return connections.wills().contains(claim.id());
  }

  /** Like {@link #enforce}, for claims that were announced to all nodes. */
  BooleanSupplier enforceAnnounced(String node, List<Claim> remote) {
    List<Attachment> losers = new ArrayList<>();
    for (Claim claim : remote) {
      if (claim.hasConnection()) {
        claims.remember(claim);
        announceSuccessor(claim);
      }
      Attachment loser = evictFor(claim);
      if (loser != null) {
        losers.add(loser);
      }
    }
    BooleanSupplier wills = connections.wills().clearance(node, remote, true);
    return () ->
        losers.stream().allMatch(loser -> loser.state == Attachment.State.RELEASED)
            && wills.getAsBoolean();
  }

  /** A connection that has missed its successor must close, because its will is void. */
  private void announceSuccessor(Claim claim) {
    Claim successor = claim.isWaiting() ? null : claims.announcedAfter(claim);
    if (successor != null) {
      replica
          .peers()
          .probes()
          .announce(new Claim(successor.id(), successor.stamp(), successor.routerSession(), false));
    }
  }

  /** Returns the connection that loses to a claim, or null. One that wins is announced. */
  private @Nullable Attachment evictFor(Claim claim) {
    Attachment local = connections.find(claim.id());
    if (local != null && local.stamp > claim.stamp()) {
      claims.remember(local.claim());
      replica.peers().probes().announce(local.claim());
      return null;
    }
    if (local != null) {
      connections.evict(
          local, claim.isWaiting() ? Client.Eviction.TAKEN_OVER : Client.Eviction.SUPERSEDED);
    }
    return local;
  }
}
