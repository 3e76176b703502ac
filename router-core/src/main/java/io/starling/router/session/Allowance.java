package io.starling.router.session;

import io.starling.router.heap.Account;
import io.starling.router.heap.Lease;
import io.starling.router.loop.Loop;
import io.starling.router.loop.RoutingShare;
import io.starling.router.port.LimitExceeded;
import io.starling.router.port.Principal;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.router.port.Resource;
import io.starling.router.quota.SessionQuota;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks and limits a session's use of quotas and routing memory.
 *
 * <p>Threads: belongs to the session's home loop.
 */
final class Allowance {

  /** An identity of up to this size is a part of a connection's fixed cost. */
  private static final int PREPAID_IDENTITY_BYTES = 2 << 10;

  /** A session that holds less does not count towards its user's share. */
  private static final int ATTRIBUTED_MIN = 16 << 10;

  private final Session session;
  private final LocalRealm realm;
  private final Loop loop;

  /** Null while no quota applies. Other threads only test it for null. */
  private volatile @Nullable SessionQuota quota;

  /** The bytes taken from the loop's {@link RoutingShare}. */
  private long memory;

  /** The part of {@link #memory} that was charged to the {@link #account}. */
  private long leased;

  /** The {@link #memory} reported to the user's share; correct within a factor of two. */
  private long attributed;

  private @Nullable Lease<?> identity;

  Allowance(Session session, LocalRealm realm, Loop loop) {
    this.session = session;
    this.realm = realm;
    this.loop = loop;
  }

  /** Charges a new session. Returns the exceeded limit, or null if the session is admitted. */
  @Nullable LimitExceeded enterRealm() {
    LimitExceeded limit =
        leaseIdentity(session.principal()) ? enterQuota() : session.memoryExceeded();
    if (limit != null) {
      end();
    }
    return limit;
  }

  /**
   * Charges what the client or an external authenticator has chosen of the session's identity. A
   * stored user's data is shared by their sessions, and counts towards the store quota.
   */
  boolean leaseIdentity(Principal principal) {
    Object chosen =
        Arrays.asList(
            principal.authid(),
            principal.publicExtra(),
            session.renewal(),
            principal.rights().isVouched()
                ? List.of(principal.authrole(), principal.rights().roles(), principal.authextra())
                : null);
    Lease<?> next = Lease.of(chosen, PREPAID_IDENTITY_BYTES, account());
    if (next == null) {
      return false;
    }
    if (identity != null) {
      identity.release();
    }
    identity = next.size() > PREPAID_IDENTITY_BYTES ? next : null;
    return true;
  }

  private @Nullable LimitExceeded enterQuota() {
    quota = open(realm.groupLimits(session));
    return quota == null ? null : quota.enter(Resource.SESSIONS);
  }

  private @Nullable SessionQuota open(Quotas ofGroups) {
    return isCounted(ofGroups)
        ? realm.quota().open(session, session.origin().address(), ofGroups)
        : null;
  }

  private boolean isCounted(Quotas ofGroups) {
    return !(realm.quota().isFree() && ofGroups.equals(Quotas.NONE))
        && !session.principal().rights().equals(Principal.Rights.RECOVERY);
  }

  /** Applies the current limits of the realm and the groups to the session's usage. */
  void limitsChanged(int registrations, int subscriptions, int calls) {
    Quotas ofGroups = realm.groupLimits(session);
    if (quota != null && quota.ofGroups().equals(ofGroups) && isCounted(ofGroups)) {
      quota.refresh();
      return;
    }
    if (quota != null) {
      quota.end();
    }
    quota = open(ofGroups);
    if (quota != null) {
      quota.adopt(Resource.SESSIONS, 1);
      quota.adopt(Resource.REGISTRATIONS, registrations);
      quota.adopt(Resource.SUBSCRIPTIONS, subscriptions);
      quota.adopt(Resource.CALLS, calls);
    }
  }

  /** See {@link Session#limit}. */
  long limit(Quota which) {
    return quota == null ? realm.quota().limit(which) : quota.limit(which);
  }

  /** Returns the per-session limit that one more of a resource would exceed, or null. */
  private @Nullable LimitExceeded excess(Resource resource, int has) {
    Quota which = resource.perSession();
    if (which == null) {
      return null;
    }
    long max = limit(which);
    return max == 0 || has < max ? null : new LimitExceeded(which, max, 0);
  }

  /** See {@link Session#enter}. */
  @Nullable LimitExceeded enter(Resource resource, int has, int uriLength) {
    LimitExceeded limitExceeded = excess(resource, has);
    if (limitExceeded == null && !takeMemory(resource, resource.memory(uriLength))) {
      return session.memoryExceeded();
    }
    if (limitExceeded != null) {
      loop.counters().add(limitExceeded.quota());
      return limitExceeded;
    }
    limitExceeded = quota == null ? null : quota.enter(resource);
    if (limitExceeded != null) {
      letGo(resource.memory(uriLength));
    }
    return limitExceeded;
  }

  void leave(Resource resource, int uriLength) {
    letGo(resource.memory(uriLength));
    if (quota != null) {
      quota.leave(resource);
    }
  }

  /** Returns the account for leases that end with the session at the latest. */
  Account account() {
    return new Account() {
      @Override
      public boolean keep(long bytes) {
        boolean isTaken = session.isOpen() && takeMemory(Resource.CALLS, bytes);
        leased += isTaken ? bytes : 0;
        return isTaken;
      }

      @Override
      public void letGo(long bytes) {
        if (session.isOpen()) {
          leased -= bytes;
          Allowance.this.letGo(bytes);
        }
      }
    };
  }

  /** Takes memory, if there is enough. */
  boolean takeMemory(Resource resource, long bytes) {
    boolean isCall = resource == Resource.CALLS;
    boolean taken =
        realm.routingShare().take(bytes, memory, isCall)
            || realm
                .routingShare()
                .takeFromReserve(session.principal().authid(), bytes, memory, isCall);
    if (taken) {
      memory += bytes;
      attribute();
    }
    return taken;
  }

  /** All loops share the users' totals, so only large changes are passed on. */
  private void attribute() {
    long due = memory < ATTRIBUTED_MIN ? 0 : memory;
    if (due > 2 * attributed || memory < attributed / 2) {
      realm.routingShare().attribute(session.principal().authid(), due - attributed);
      attributed = due;
    }
  }

  /**
   * Returns what it has taken of the memory for subscriptions, registrations and calls, in bytes.
   */
  long memory() {
    return memory;
  }

  void letGo(long bytes) {
    memory -= bytes;
    realm.routingShare().giveBack(bytes);
    attribute();
  }

  // ------------------------------------------------------------------------------- messages

  /** Returns whether no quota applies to the session's messages. */
  boolean isFree() {
    return quota == null;
  }

  /** Charges a message. Returns the exceeded limit, or null. */
  @Nullable LimitExceeded take(long payload) {
    return quota == null ? null : quota.take(payload);
  }

  /** See {@link SessionHandle#hasQuota}. */
  boolean hasQuota() {
    return quota != null;
  }

  /** See {@link SessionHandle#admitRequest}. */
  @Nullable LimitExceeded takeRequest(long now) {
    return quota == null ? null : quota.takeRequest(now);
  }

  /** Checks only the payload size. Returns the exceeded limit, or null. */
  @Nullable LimitExceeded tooLarge(long payload) {
    return quota == null ? null : quota.tooLarge(payload);
  }

  /** Charges a message that is never refused, such as CANCEL. False if a flood ends the session. */
  boolean isNoFlood() {
    SessionQuota present = quota;
    return present == null || !present.charge(0) || !endsForFlood(present, 0);
  }

  /** Ends the session if it far exceeds a rate limit, and returns whether it did. */
  boolean endsForFlood(LimitExceeded limitExceeded, long payload) {
    SessionQuota present = quota;
    return present != null
        && limitExceeded.quota().unit().isRate()
        && endsForFlood(present, payload);
  }

  private boolean endsForFlood(SessionQuota present, long payload) {
    LimitExceeded flood = session.link().isInsideNode() ? null : present.flood(payload);
    if (flood != null) {
      session.connection().flood(flood);
    }
    return flood != null;
  }

  /** Called when the session has ended and released its resources. */
  void end() {
    if (quota != null) {
      quota.end();
      quota = null;
    }
    letGo(leased);
    leased = 0;
    assert memory == 0 : memory + " bytes were not given back";
  }
}
