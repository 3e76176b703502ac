package io.starling.router.quota;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.router.port.Resource;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The limits of a realm on one loop.
 *
 * <p>Threads: belongs to one loop.
 */
public final class LocalQuota {

  /** Sessions keep their own terms, so the cache can be emptied at this size. */
  private static final int GROUP_TERMS_MAX = 64;

  final Loop loop;
  final RealmQuota realm;
  final Parties addresses;
  final LeasedBucket messages;
  final LeasedBucket bytes;
  private final LeasedCalls calls;
  private final Map<Quotas, Terms> groupTerms = new HashMap<>(0);
  private Terms terms;

  /**
   * Creates the limits of a realm on a loop.
   *
   * @param addresses the usage of each client address, across all realms
   * @param quotas the realm's configured limits
   */
  public LocalQuota(Loop loop, RealmQuota realm, Parties addresses, Quotas quotas) {
    this.loop = loop;
    this.realm = realm;
    this.addresses = addresses;
    this.messages = new LeasedBucket(realm.messages);
    this.bytes = new LeasedBucket(realm.bytes);
    this.calls = new LeasedCalls(realm.counts, realm.loops);
    this.terms = terms(quotas);
  }

  private Terms terms(Quotas quotas) {
    return new Terms(quotas.over(loop.limits().quotas()), realm.loops);
  }

  /**
   * Applies the realm's limits, starting with the next message.
   *
   * @return whether they have changed
   */
  public boolean setQuotas(Quotas quotas) {
    if (terms.quotas().equals(quotas.over(loop.limits().quotas()))) {
      return false;
    }
    terms = terms(quotas);
    groupTerms.clear();
    calls.giveBack();
    return true;
  }

  Terms terms() {
    return terms;
  }

  /** Returns the realm's terms, overridden by the limits of a session's groups. */
  Terms termsWith(Quotas ofGroups) {
    if (ofGroups.equals(Quotas.NONE)) {
      return terms;
    }
    if (groupTerms.size() == GROUP_TERMS_MAX) {
      groupTerms.clear();
    }
    return groupTerms.computeIfAbsent(
        ofGroups, _ -> new Terms(ofGroups.over(terms.quotas()), realm.loops));
  }

  /** Returns whether sessions without group limits need no {@link SessionQuota}. */
  public boolean isFree() {
    return terms.isFree();
  }

  /** Returns a limit of sessions without group limits, or 0 if there is none. */
  public long limit(Quota quota) {
    return terms.max(quota);
  }

  /**
   * Starts to track a session's usage.
   *
   * @param address the client's address, or null if it is unknown
   * @param ofGroups the limits of its groups
   */
  public SessionQuota open(Peer peer, @Nullable String address, Quotas ofGroups) {
    return new SessionQuota(this, peer, address, ofGroups);
  }

  boolean enterRealm(Resource resource, long max) {
    return resource == Resource.CALLS
        ? calls.enter(max)
        : realm.counts.enter(resource, max, 1) == 1;
  }

  void leaveRealm(Resource resource, int number) {
    if (resource == Resource.CALLS) {
      calls.leave(terms.max(resource.perRealm()), number);
    } else {
      realm.counts.leave(resource, number);
    }
  }
}
