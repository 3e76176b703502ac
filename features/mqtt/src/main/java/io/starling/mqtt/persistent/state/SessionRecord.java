package io.starling.mqtt.persistent.state;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A session without its queue. Of two records for one session, the higher version wins.
 *
 * @param node the name of the node that has or last had the connection
 * @param routerSession the connection's session id in the router
 * @param sinceMillis when the session entered its state
 * @param expirySeconds how long the session is kept while offline, or {@link #NEVER}
 * @param subscriptionSet is merged separately, whichever version wins
 */
public record SessionRecord(
    Owner owner,
    Version version,
    State state,
    String node,
    long routerSession,
    long sinceMillis,
    long expirySeconds,
    SubscriptionSet subscriptionSet,
    @Nullable DelayedWill will) {

  /** The expiry interval of a session that does not expire. */
  public static final long NEVER = 0xFFFF_FFFFL;

  private static final int SESSION_BYTES = 400;

  /** An ended session is a tombstone, which is kept until all nodes know of it. */
  public enum State {
    ONLINE,
    OFFLINE,
    ENDED
  }

  /**
   * Orders the records of one session.
   *
   * @param epoch the stamp of the connection's claim
   * @param writer the origin that wrote the record. It has the connection of an online session
   */
  public record Version(long epoch, long revision, long writer) {

    /** Is above all revisions that other nodes can add while they take a session for offline. */
    private static final int CLAIMANT_STEP = 16;

    /** Returns the version of a change by the node that has the connection. */
    public Version byClaimant() {
      return new Version(epoch, revision + CLAIMANT_STEP, writer);
    }

    /** Returns the version of a change by any other origin. */
    public Version by(long origin) {
      return new Version(epoch, revision + 1, origin);
    }

    boolean isAfter(Version other) {
      if (epoch != other.epoch) {
        return epoch > other.epoch;
      }
      return revision == other.revision ? writer > other.writer : revision > other.revision;
    }
  }

  /** Makes the record compact. */
  public SessionRecord {
    node = node.intern();
  }

  /** Returns the session's subscriptions, including the entry with its {@link ReadRights}. */
  public List<Subscription> subscriptions() {
    return subscriptionSet.subscriptions();
  }

  /** Returns the subscriptions that the client has made. */
  public List<Subscription> clientSubscriptions() {
    return subscriptions().stream().filter(entry -> !ReadRights.areIn(entry)).toList();
  }

  /** Returns the record with other subscriptions. */
  public SessionRecord with(Version next, SubscriptionSet others) {
    return new SessionRecord(
        owner, next, state, node, routerSession, sinceMillis, expirySeconds, others, will);
  }

  /** Returns the record with another role. */
  public SessionRecord withRole(Version next, String role) {
    Owner changed =
        new Owner(
            owner.realm(),
            owner.incarnation(),
            owner.user(),
            owner.clientId(),
            owner.userCreatedMillis(),
            role);
    return new SessionRecord(
        changed,
        next,
        state,
        node,
        routerSession,
        sinceMillis,
        expirySeconds,
        subscriptionSet,
        will);
  }

  /** Returns the record for a restored realm, as if an origin had written it. */
  public SessionRecord movedTo(Owner restored, long origin) {
    return new SessionRecord(
        restored,
        version.by(origin),
        state,
        node,
        0,
        sinceMillis,
        expirySeconds,
        subscriptionSet,
        will);
  }

  /** Returns the record without its will. */
  public SessionRecord withoutWill(Version next) {
    return new SessionRecord(
        owner, next, state, node, routerSession, sinceMillis, expirySeconds, subscriptionSet, null);
  }

  /** Returns the record of the session after its connection has ended. */
  public SessionRecord offline(Version next, long millis, long expiry) {
    return new SessionRecord(
        owner, next, State.OFFLINE, node, 0, millis, expiry, subscriptionSet, will);
  }

  /** Returns the session's tombstone. It keeps the expiry interval, unless that has passed. */
  public SessionRecord ended(Version next, long millis) {
    return new SessionRecord(
        owner,
        next,
        State.ENDED,
        node,
        0,
        millis,
        expiresMillis() <= millis ? 0 : expirySeconds,
        SubscriptionSet.EMPTY,
        null);
  }

  /** Returns whether another record of this client is by an earlier user of the same name. */
  boolean hasNewerUserThan(SessionRecord other) {
    return owner.userCreatedMillis() > other.owner.userCreatedMillis()
        && owner.isSameClient(other.owner);
  }

  /** Returns the record with the higher version, and with the subscriptions of both. */
  SessionRecord merge(SessionRecord other) {
    boolean isOlder = other.version.isAfter(version);
    SessionRecord winner = isOlder ? other : this;
    SessionRecord loser = isOlder ? this : other;
    boolean isSameSession =
        winner.state != State.ENDED
            && winner.owner.isSameClient(loser.owner)
            && winner.owner.userCreatedMillis() == loser.owner.userCreatedMillis();
    return isSameSession
        ? winner.with(winner.version, winner.subscriptionSet.merge(loser.subscriptionSet))
        : winner;
  }

  /**
   * Returns whether a publisher's node decides differently with this record than with the earlier
   * one, apart from receiver lists with session ids.
   */
  public boolean changesMatching(@Nullable SessionRecord earlier) {
    if (earlier == null) {
      return !subscriptions().isEmpty();
    }
    return state == State.ENDED
        || !owner.equals(earlier.owner)
        || !subscriptions().equals(earlier.subscriptions())
        || subscriptions().stream().anyMatch(Subscription::isShared);
  }

  /** Returns whether this is the tombstone of a session whose expiry interval had passed. */
  public boolean hasExpired() {
    return state == State.ENDED && expirySeconds == 0;
  }

  /** Returns when an offline session expires, or {@link Long#MAX_VALUE}. */
  public long expiresMillis() {
    return state == State.OFFLINE && expirySeconds != NEVER
        ? sinceMillis + 1000 * expirySeconds
        : Long.MAX_VALUE;
  }

  /** Returns when the will of an offline session is due, or {@link Long#MAX_VALUE}. */
  public long willMillis() {
    return state == State.OFFLINE && will != null
        ? Math.min(expiresMillis(), sinceMillis + 1000 * will.delaySeconds())
        : Long.MAX_VALUE;
  }

  /** Returns the approximate heap that the session takes, including its routes. */
  public long memory() {
    long bytes = SESSION_BYTES + owner.memory() + subscriptionSet.memory();
    return will == null ? bytes : bytes + will.message().memory();
  }
}
