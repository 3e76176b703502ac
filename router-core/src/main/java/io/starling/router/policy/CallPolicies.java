package io.starling.router.policy;

import io.starling.router.routing.PatternTable;
import io.starling.router.routing.PersistentMap;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The call policies of a node. A module outside the core sets them, and the dealers read them.
 *
 * <p>Threads: safe for all; the dealers take no lock.
 */
public final class CallPolicies {

  /** A policy and its counts. The counts survive edits and pauses. */
  public record Active(CallPolicy policy, PolicyCounts counts) {}

  /** A deleted policy that calls are still waiting under. */
  public record Deleted(Uri realm, String name, PolicyCounts counts) {}

  private record OfRealm(
      PatternTable<Active> byUri,
      PatternTable<TaskPolicy> pausedTasks,
      PatternTable<Boolean> pauses,
      Map<String, Active> byName,
      long version) {}

  private volatile PersistentMap<Uri, OfRealm> realms = PersistentMap.empty();
  private final List<Deleted> deleted = new ArrayList<>();
  private long changes;

  public CallPolicies() {}

  /** Replaces a realm's policies, none of which is paused. */
  public void set(Uri realm, List<CallPolicy> policies) {
    set(realm, policies, Set.of());
  }

  /**
   * Replaces a realm's policies.
   *
   * @param policies if two have the same URI and match policy, the first applies
   * @param paused the names of the policies that match no call, but keep their counts
   */
  public synchronized void set(Uri realm, List<CallPolicy> policies, Set<String> paused) {
    PatternTable<Active> byUri = PatternTable.empty();
    PatternTable<TaskPolicy> pausedTasks = PatternTable.empty();
    PatternTable<Boolean> pauses = PatternTable.empty();
    Map<String, Active> byName = new HashMap<>();
    for (CallPolicy policy : policies.reversed()) {
      Active active = activate(realm, policy);
      if (!paused.contains(policy.name())) {
        byUri = byUri.put(policy.match(), policy.uri(), active);
      } else if (policy.tasks() != null) {
        pausedTasks = pausedTasks.put(policy.match(), policy.uri(), policy.tasks());
      }
      pauses = pauses.put(policy.match(), policy.uri(), paused.contains(policy.name()));
      byName.put(policy.name(), active);
    }
    noteDeletions(realm, byName.keySet());
    realms =
        byName.isEmpty()
            ? realms.remove(realm)
            : realms.put(realm, new OfRealm(byUri, pausedTasks, pauses, byName, ++changes));
  }

  /** An unchanged policy keeps its identity, so that its waiting calls are left alone. */
  private Active activate(Uri realm, CallPolicy policy) {
    Active before = find(realm, policy.name());
    if (before != null && before.policy.equals(policy)) {
      return before;
    }
    PolicyCounts counts = before != null ? before.counts : countsForNew(realm, policy.name());
    counts.keepVariantsOf(policy);
    return new Active(policy, counts);
  }

  /** A new policy inherits the counts of a deleted one of that name only if calls still wait. */
  private PolicyCounts countsForNew(Uri realm, String name) {
    return deleted().stream()
        .filter(it -> it.realm.equals(realm) && it.name.equals(name))
        .map(Deleted::counts)
        .findFirst()
        .orElseGet(PolicyCounts::new);
  }

  private void noteDeletions(Uri realm, Set<String> remaining) {
    deleted.removeIf(it -> it.realm.equals(realm) && remaining.contains(it.name));
    OfRealm before = realms.get(realm);
    if (before != null) {
      before.byName.forEach(
          (name, active) -> {
            if (!remaining.contains(name)) {
              deleted.add(new Deleted(realm, name, active.counts));
            }
          });
    }
  }

  /** Returns the deleted policies that calls are still waiting under, of all realms. */
  public synchronized List<Deleted> deleted() {
    // A running call can still return to its queue.
    deleted.removeIf(it -> it.counts.waiting() == 0 && it.counts.retryBudget().openCalls() == 0);
    return deleted.stream().filter(it -> it.counts.waiting() > 0).toList();
  }

  /** Returns a number that differs whenever a realm's policies do. */
  public long version(Uri realm) {
    OfRealm policies = realms.get(realm);
    return policies == null ? 0 : policies.version;
  }

  /** Returns the policy that matches a procedure best, or null. */
  public @Nullable Active match(Uri realm, Uri procedure) {
    PersistentMap<Uri, OfRealm> all = realms;
    OfRealm policies = all.isEmpty() ? null : all.get(realm);
    return policies == null ? null : policies.byUri.matchBest(procedure);
  }

  /** Returns the policy with a name, or null. */
  public @Nullable Active find(Uri realm, String name) {
    OfRealm policies = realms.get(realm);
    return policies == null ? null : policies.byName.get(name);
  }

  /** Returns how a procedure's tasks run, or null if it is not durable. */
  public @Nullable TaskPolicy tasks(Uri realm, Uri procedure) {
    Active active = match(realm, procedure);
    return active == null || procedure.isInNamespace("wamp") || procedure.isInNamespace("starling")
        ? null
        : active.policy.tasks();
  }

  /** Returns the settings of the paused durable policy that matches a procedure best, or null. */
  public @Nullable TaskPolicy pausedTasks(Uri realm, Uri procedure) {
    PersistentMap<Uri, OfRealm> all = realms;
    OfRealm policies = all.isEmpty() ? null : all.get(realm);
    return policies == null ? null : policies.pausedTasks.matchBest(procedure);
  }

  /** Returns whether a paused policy matches a procedure better than every other policy. */
  public boolean isPaused(Uri realm, Uri procedure) {
    OfRealm policies = realms.get(realm);
    return policies != null
        && Objects.requireNonNullElse(policies.pauses.matchBest(procedure), false);
  }

  /** Returns whether a procedure can be started as a task. */
  public boolean isDurable(Uri realm, Uri procedure) {
    return tasks(realm, procedure) != null;
  }

  /** Returns whether any policy of a realm is durable, even a paused one. */
  public boolean hasDurable(Uri realm) {
    OfRealm policies = realms.get(realm);
    return policies != null
        && policies.byName.values().stream().anyMatch(it -> it.policy.tasks() != null);
  }
}
