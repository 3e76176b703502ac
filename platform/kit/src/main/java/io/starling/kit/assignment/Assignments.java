package io.starling.kit.assignment;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One node's view of which node owns which key. The caller reports membership changes, keys and
 * claims, and then calls {@link #reconcile}:
 *
 * <pre>{@code
 * assignments.setNodes(nodes); // from ClusterNodes.followNodes
 * assignments.setFenced(context.isFenced());
 * for (Key key : assignments.reconcile(System.nanoTime())) {
 *   stopWorkAndSaveReleasedClaim(key);
 *   Lease<Position> lease = assignments.lease(key);
 *   if (lease != null) {
 *     saveClaimAndStartWork(key, lease.epoch(), lease.checkpoint());
 *   }
 * }
 * assignments.deadline().ifPresent(this::reconcileAgainAt);
 * }</pre>
 *
 * <p>All nodes compute the same {@link #owner} for a key. Each node's share is within 20% of the
 * average, or within one key of it. The owner gets its {@link Lease} when the previous owner has
 * released its {@link Claim} or is down, so that it starts from the final checkpoint.
 *
 * <p>There is no consensus. In a network partition, each side has an owner, and the two can have
 * the same epoch. When the partition heals, both stop, and one continues with a higher epoch.
 *
 * <p>Threads: confined to one thread.
 *
 * @param <K> the type of the keys; {@code toString} must be unique, and the same on all nodes
 * @param <C> the type of the checkpoints
 */
public final class Assignments<K, C> {

  /** How long an owner waits for a release. A node with a full disk cannot save one. */
  public static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(10);

  /** The {@link Fence} does not signal that it has opened. */
  private static final Duration FENCE_POLL = Duration.ofMillis(200);

  private final String self;
  private final Placement<K> placement;
  private final Map<K, Map<String, Claim<C>>> claims = new HashMap<>();
  private final Map<K, Lease<C>> leases = new HashMap<>();

  /** The latest epoch that this node has used for a key. Its claim may not be saved yet. */
  private final Map<K, Long> usedEpochs = new HashMap<>();

  /** Since when this node has been the owner of a key without a lease. */
  private final Map<K, Long> waitingSince = new HashMap<>();

  private final Set<K> dirty = new LinkedHashSet<>();
  private LiveNodes nodes;
  private boolean needsBalance;
  private boolean isStopped;
  private boolean isFenced;
  private long reconciledNanos;

  /**
   * Creates the view of a node that is alone until {@link #setNodes} is called.
   *
   * @param self the name of this node
   */
  public Assignments(String self) {
    this.self = self;
    this.nodes = LiveNodes.of(Set.of(self));
    this.placement = new Placement<>(nodes.all());
  }

  /** Reports the live nodes. */
  public void setNodes(LiveNodes live) {
    if (!live.equals(nodes)) {
      nodes = live;
      placement.setNodes(live.eligible());
      needsBalance = true;
      dirty.addAll(placement.keys());
    }
  }

  /** Reports the state of the {@link Fence}. A fenced node has no leases. */
  public void setFenced(boolean fenced) {
    if (fenced != isFenced) {
      isFenced = fenced;
      dirty.addAll(placement.keys());
    }
  }

  /** Adds a key that needs an owner. */
  public void add(K key) {
    if (!placement.keys().contains(key)) {
      placement.add(key);
      needsBalance = true;
      dirty.add(key);
    }
  }

  /** Removes a key. Its claims remain until {@link #removeClaim}. */
  public void remove(K key) {
    if (placement.keys().contains(key)) {
      placement.remove(key);
      needsBalance = true;
      dirty.add(key);
    }
  }

  /** Reports a claim that any node has saved, including this one. */
  public void putClaim(K key, Claim<C> claim) {
    claims.computeIfAbsent(key, _ -> new HashMap<>()).put(claim.node(), claim);
    dirty.add(key);
  }

  /** Reports that a node's claim was deleted. */
  public void removeClaim(K key, String node) {
    claims.computeIfPresent(
        key,
        (_, byNode) -> {
          byNode.remove(node);
          return byNode.isEmpty() ? null : byNode;
        });
    dirty.add(key);
  }

  /** Gives up all leases, and takes no new ones. */
  public void stop() {
    isStopped = true;
    dirty.addAll(placement.keys());
  }

  /**
   * Applies everything that was reported since the last call.
   *
   * @param nowNanos the time on a monotonic clock
   * @return the keys whose {@link #lease} has started, ended or been replaced
   */
  public Set<K> reconcile(long nowNanos) {
    reconciledNanos = nowNanos;
    balance();
    dirty.addAll(waitingSince.keySet());
    Set<K> changed = new LinkedHashSet<>();
    for (K key : dirty) {
      Lease<C> before = leases.get(key);
      reconcile(key, nowNanos);
      if (!Objects.equals(before, leases.get(key))) {
        changed.add(key);
      }
    }
    dirty.clear();
    return changed;
  }

  /** Returns when {@link #reconcile} is due even if nothing is reported, on the same clock. */
  public OptionalLong deadline() {
    if (isFenced) {
      return OptionalLong.of(reconciledNanos + FENCE_POLL.toNanos());
    }
    return waitingSince.entrySet().stream()
        .mapToLong(waiting -> waiting.getValue() + patience(waiting.getKey()).toNanos())
        .reduce((one, other) -> one - other < 0 ? one : other);
  }

  /** Returns this node's lease on a key, or null if this node must not work on the key. */
  public @Nullable Lease<C> lease(K key) {
    return leases.get(key);
  }

  /** Returns the node that owns a key, or that will own it when a handover is complete. */
  public String owner(K key) {
    balance();
    return placement.nodeOf(key);
  }

  /** Returns the checkpoint of the claim with the highest epoch, or null if there is none. */
  public @Nullable C checkpoint(K key) {
    Claim<C> latest =
        claims(key).stream()
            .filter(claim -> claim.checkpoint() != null)
            .max(Comparator.<Claim<C>>comparingLong(Claim::epoch).thenComparing(Claim::node))
            .orElse(null);
    return latest == null ? null : latest.checkpoint();
  }

  /** Returns a view of the claims on a key. */
  public Collection<Claim<C>> claims(K key) {
    return Collections.unmodifiableCollection(claims.getOrDefault(key, Map.of()).values());
  }

  private void balance() {
    if (needsBalance) {
      needsBalance = false;
      dirty.addAll(placement.balance());
    }
  }

  private void reconcile(K key, long nowNanos) {
    boolean exists = placement.keys().contains(key);
    if (isStopped || isFenced || !exists || !owner(key).equals(self)) {
      leases.remove(key);
      waitingSince.remove(key);
      if (!exists) {
        usedEpochs.remove(key);
      }
      return;
    }
    Lease<C> lease = leases.get(key);
    if (lease != null && !isContested(key, lease)) {
      return;
    }
    leases.remove(key);
    long since = waitingSince.computeIfAbsent(key, _ -> nowNanos);
    if (nowNanos - since >= patience(key).toNanos()) {
      waitingSince.remove(key);
      acquire(key);
    }
  }

  /** Returns whether another node has taken the key, which happens in a network partition. */
  private boolean isContested(K key, Lease<C> lease) {
    return claims(key).stream()
        .anyMatch(claim -> !claim.node().equals(self) && claim.epoch() >= lease.epoch());
  }

  /** Returns how long this node waits for the previous owner of a key. */
  private Duration patience(K key) {
    long latest = latestEpoch(key);
    for (Claim<C> claim : claims(key)) {
      boolean isOtherLiveNode = !claim.node().equals(self) && nodes.all().contains(claim.node());
      if (isOtherLiveNode && claim.epoch() == latest && !claim.isReleased()) {
        return RELEASE_TIMEOUT;
      }
    }
    return Duration.ZERO;
  }

  private void acquire(K key) {
    long epoch = latestEpoch(key) + 1;
    usedEpochs.put(key, epoch);
    leases.put(key, new Lease<>(epoch, checkpoint(key)));
  }

  private long latestEpoch(K key) {
    return claims(key).stream()
        .mapToLong(Claim::epoch)
        .reduce(usedEpochs.getOrDefault(key, 0L), Math::max);
  }
}
