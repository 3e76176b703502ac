package io.starling.router.quota;

import io.netty.util.NetUtil;
import io.starling.router.loop.Peer;
import io.starling.router.loop.Timer;
import io.starling.router.port.Counter;
import io.starling.router.port.LimitExceeded;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.router.port.Resource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Charges a session's usage to the limits of the session, its address, its user and its realm. A
 * session has none if neither its realm nor its groups have such limits.
 *
 * <p>The narrowest limit is checked first, so that refused messages cannot use up a realm's share.
 * Its tokens are not refunded if a wider limit refuses.
 *
 * <p>Threads: belongs to the session's home loop.
 */
@SuppressWarnings("EnumOrdinal") // Indexes of an array that is never stored.
public final class SessionQuota extends Timer {

  /** One host can have all addresses of an IPv6 /64 network. */
  private static final int NETWORK_BYTES = 8;

  private final LocalQuota realm;
  private final Peer peer;
  private final Quotas ofGroups;
  private final Parties users;
  private final Party user;
  private final @Nullable Party address;

  /**
   * Null if addresses have no count limit, to avoid needless contention between loops. Only the
   * node can set such a limit.
   */
  private final @Nullable Counts addressCounts;

  private final OwnBucket messages;
  private final OwnBucket bytes;
  private final OwnBucket refusedMessages;
  private final OwnBucket refusedBytes;
  private final int[] held = new int[Resource.values().length];

  /** The realm's terms from which {@link #terms} were derived. */
  private Terms realmTerms;

  private Terms terms;
  private Meter[] meters = {};
  private Meter[] floods = {};

  /** Whether open calls are counted per address, user and realm, which adds a cost to each call. */
  private boolean countsCalls;

  SessionQuota(LocalQuota realm, Peer peer, @Nullable String address, Quotas ofGroups) {
    long now = realm.loop.now();
    this.realm = realm;
    this.peer = peer;
    this.ofGroups = ofGroups;
    boolean isAnonymous = peer.principal().authmethod().equals("anonymous");
    String network =
        address != null && isAnonymous && !ofGroups.equals(Quotas.NONE) ? network(address) : null;
    this.users = network == null ? realm.realm.users : realm.realm.anonymous;
    this.user = users.enter(network == null ? peer.principal().authid() : network, now);
    this.address = address == null ? null : realm.addresses.enter(address, now);
    this.messages = new OwnBucket(now);
    this.bytes = new OwnBucket(now);
    this.refusedMessages = new OwnBucket(now);
    this.refusedBytes = new OwnBucket(now);
    this.realmTerms = realm.terms();
    this.terms = realm.termsWith(ofGroups);
    this.addressCounts =
        this.address == null || !terms.countsAddresses() ? null : this.address.counts;
    takeUp(terms);
  }

  private static String network(String address) {
    byte[] bytes = NetUtil.createByteArrayFromIpAddressString(address);
    return bytes == null || bytes.length <= NETWORK_BYTES
        ? address
        : HexFormat.of().formatHex(bytes, 0, NETWORK_BYTES);
  }

  /** Returns the limits of the session's groups, with which it was opened. */
  public Quotas ofGroups() {
    return ofGroups;
  }

  /** Returns a limit, or 0 if there is none. */
  public long limit(Quota quota) {
    return terms().max(quota);
  }

  // ------------------------------------------------------------------------------- messages

  /** Applies changed limits now, instead of at the next message. */
  public void refresh() {
    terms();
  }

  /** Returns the current terms, which remain the same object until they change. */
  private Terms terms() {
    Terms present = realm.terms();
    if (!realmTerms.equals(present)) {
      realmTerms = present;
      takeUp(realm.termsWith(ofGroups));
    }
    return terms;
  }

  private void takeUp(Terms present) {
    terms = present;
    setCountsCalls(present.counts(Resource.CALLS));
    List<Meter> all = new ArrayList<>();
    add(all, Quota.MESSAGE_RATE_PER_SESSION, messages);
    add(all, Quota.BYTE_RATE_PER_SESSION, bytes);
    if (address != null) {
      add(all, Quota.MESSAGE_RATE_PER_ADDRESS, address.messages);
      add(all, Quota.BYTE_RATE_PER_ADDRESS, address.bytes);
    }
    add(all, Quota.MESSAGE_RATE_PER_USER, user.messages);
    add(all, Quota.BYTE_RATE_PER_USER, user.bytes);
    add(all, Quota.MESSAGE_RATE_PER_REALM, realm.messages);
    add(all, Quota.BYTE_RATE_PER_REALM, realm.bytes);
    meters = all.toArray(Meter[]::new);
    floods =
        present.floods().stream()
            .map(
                flood ->
                    new Meter(
                        flood.quota(),
                        flood.rate(),
                        flood.quota().unit() == Quota.Unit.BYTES ? refusedBytes : refusedMessages))
            .toArray(Meter[]::new);
  }

  private void setCountsCalls(boolean counted) {
    int open = held[Resource.CALLS.ordinal()];
    if (counted && !countsCalls) {
      share(Resource.CALLS, open);
    } else if (!counted && countsCalls) {
      giveBack(Resource.CALLS, open);
    }
    countsCalls = counted;
  }

  private void add(List<Meter> to, Quota quota, Bucket bucket) {
    Rate rate = terms.rate(quota);
    if (rate != null) {
      to.add(new Meter(quota, rate, bucket));
    }
  }

  /**
   * Counts a message that exceeds a rate limit.
   *
   * @param payload bytes
   * @return the limit if it is exceeded so far that the session must end, otherwise null
   */
  public @Nullable LimitExceeded flood(long payload) {
    long now = realm.loop.now();
    for (Meter meter : floods) {
      long wait = meter.take(now, payload);
      if (wait > 0) {
        return excess(meter, wait);
      }
    }
    return null;
  }

  /**
   * Charges a message. In delay mode, an exceeded rate pauses reading instead of refusing it.
   *
   * @param payload bytes
   * @return the limit that refuses the message, or null
   */
  public @Nullable LimitExceeded take(long payload) {
    LimitExceeded tooLarge = tooLarge(payload);
    if (tooLarge != null) {
      return tooLarge;
    }
    if (terms().delay) {
      charge(payload);
      return null;
    }
    return takeRates(realm.loop.now(), payload);
  }

  /** Like {@link #take}, for a request that is not a message, and so cannot be delayed. */
  public @Nullable LimitExceeded takeRequest(long now) {
    refresh();
    return takeRates(now, 0);
  }

  private @Nullable LimitExceeded takeRates(long now, long payload) {
    for (Meter meter : meters) {
      long wait = meter.take(now, payload);
      if (wait > 0) {
        return excess(meter, wait);
      }
    }
    return null;
  }

  /**
   * Charges a message that cannot be refused. Later messages pay its debt.
   *
   * @return whether later messages will be refused
   */
  public boolean charge(long payload) {
    boolean delay = terms().delay;
    boolean over = false;
    long now = realm.loop.now();
    for (Meter meter : meters) {
      long wait = meter.charge(now, payload);
      if (delay && wait > 0) {
        delay(meter.quota(), now + wait);
      }
      over |= wait > 0;
    }
    return over && !delay;
  }

  /** Returns the exceeded payload size limit, or null. */
  public @Nullable LimitExceeded tooLarge(long payload) {
    long max = terms().payloadSize;
    if (max == 0 || payload <= max) {
      return null;
    }
    return refused(new LimitExceeded(Quota.PAYLOAD_SIZE, max, 0));
  }

  private LimitExceeded excess(Meter meter, long wait) {
    return refused(new LimitExceeded(meter.quota(), terms.max(meter.quota()), wait));
  }

  private LimitExceeded refused(LimitExceeded limitExceeded) {
    realm.loop.counters().add(limitExceeded.quota());
    return limitExceeded;
  }

  private void delay(Quota quota, long until) {
    if (!isScheduled()) {
      realm.loop.counters().add(quota);
      realm.loop.count(Counter.SESSIONS_DELAYED);
      peer.pauseReading();
      realm.loop.timers().schedule(this, until);
    } else if (until - deadlineNanos() > 0) {
      realm.loop.timers().schedule(this, until);
    }
  }

  /** Called when a delay is over. */
  @Override
  public void expired(long nowNanos) {
    peer.resumeReading();
  }

  // ------------------------------------------------------------------------------- numbers

  /** Takes one more of a resource. Returns the exceeded limit, or null. */
  public @Nullable LimitExceeded enter(Resource resource) {
    Terms now = terms();
    if (resource == Resource.CALLS && !countsCalls) {
      held[resource.ordinal()]++;
      return null;
    }
    Quota reached = reached(resource, now);
    if (reached != null) {
      return refused(new LimitExceeded(reached, now.max(reached), 0));
    }
    held[resource.ordinal()]++;
    return null;
  }

  /**
   * Takes one from the address, user and realm, or from none. Returns the exceeded limit, or null.
   */
  private @Nullable Quota reached(Resource resource, Terms now) {
    if (addressCounts != null
        && addressCounts.enter(resource, now.max(resource.perAddress()), 1) == 0) {
      return resource.perAddress();
    }
    boolean userHasRoom = user.counts.enter(resource, now.max(resource.perUser()), 1) == 1;
    if (userHasRoom && realm.enterRealm(resource, now.max(resource.perRealm()))) {
      return null;
    }
    if (addressCounts != null) {
      addressCounts.leave(resource, 1);
    }
    if (userHasRoom) {
      user.counts.leave(resource, 1);
    }
    return userHasRoom ? resource.perRealm() : resource.perUser();
  }

  /** Counts resources that the session held before the limits applied, and never refuses them. */
  public void adopt(Resource resource, int number) {
    held[resource.ordinal()] += number;
    if (resource != Resource.CALLS || countsCalls) {
      share(resource, number);
    }
  }

  private void share(Resource resource, int number) {
    if (addressCounts != null) {
      addressCounts.enter(resource, 0, number);
    }
    user.counts.enter(resource, 0, number);
    realm.realm.counts.enter(resource, 0, number);
  }

  /** Releases one of a resource. */
  public void leave(Resource resource) {
    leave(resource, 1);
  }

  private void leave(Resource resource, int number) {
    int has = held[resource.ordinal()];
    if (number > 0 && has >= number) {
      held[resource.ordinal()] = has - number;
      if (resource != Resource.CALLS || countsCalls) {
        giveBack(resource, number);
      }
    }
  }

  private void giveBack(Resource resource, int number) {
    if (addressCounts != null) {
      addressCounts.leave(resource, number);
    }
    user.counts.leave(resource, number);
    realm.leaveRealm(resource, number);
  }

  /** Releases everything, because the session has ended or this quota no longer applies. */
  public void end() {
    if (isScheduled()) {
      realm.loop.timers().cancel(this);
      peer.resumeReading();
    }
    for (Resource resource : Resource.values()) {
      leave(resource, held[resource.ordinal()]);
    }
    leave(users, user);
    if (address != null) {
      leave(realm.addresses, address);
    }
  }

  private void leave(Parties parties, Party party) {
    forgetLater(parties, party, parties.leave(party, realm.loop.now()));
  }

  /** Removes a party without sessions once its buckets have refilled. */
  private void forgetLater(Parties parties, Party party, long nanos) {
    if (nanos > 0) {
      Timer timer =
          new Timer() {
            @Override
            public void expired(long nowNanos) {
              forgetLater(parties, party, parties.forget(party, nowNanos));
            }
          };
      realm.loop.timers().schedule(timer, realm.loop.now() + nanos);
    }
  }
}
