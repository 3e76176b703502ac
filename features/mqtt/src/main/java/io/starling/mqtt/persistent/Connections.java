package io.starling.mqtt.persistent;

import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.persistent.replica.LogicalClock;
import io.starling.mqtt.persistent.replica.PeerMessage.Claim;
import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.DelayedWill;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.Progress;
import io.starling.mqtt.persistent.state.Receipts;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.persistent.state.SubscriptionSet;
import io.starling.router.loop.LongMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connections of this node: their claims to client ids, and their sessions' records.
 *
 * <pre>
 *   connect --> Client.admitted --> start --> disconnect --> release
 *          \--> Client.evicted ---------------------------/
 * </pre>
 */
public final class Connections {

  /** The highest packet id of a session's queue. A connection uses the others for groups. */
  public static final int PACKET_ID_MAX = 0x7FFF;

  /** Is longer than the news of a change in the cluster takes to reach a responsive node. */
  static final long RECENT_MILLIS = 30_000;

  private final Host host;
  private final Replica replica;
  private final Quotas quotas;
  private final Claims claims;
  private final DeliveryMemory memory;
  private final DuplicateFilter duplicates;
  private final Exchanges exchanges;
  private final Takeovers takeovers;
  private final Overwrites overwrites;
  private final ClaimRouter router;
  private final AbandonedGroups abandonedGroups;
  private final WillsInTransit wills;
  private final LongMap<Attachment> attached = new LongMap<>();

  Connections(Host host, Replica replica, Quotas quotas, Claims claims, DeliveryMemory memory) {
    this.memory = memory;
    this.host = host;
    this.replica = replica;
    this.quotas = quotas;
    this.claims = claims;
    this.duplicates = new DuplicateFilter(replica, claims);
    this.abandonedGroups = new AbandonedGroups(host, replica);
    this.wills = new WillsInTransit(host, replica.peers());
    this.takeovers = new Takeovers(host, replica, claims, this);
    this.overwrites = new Overwrites(host, replica, this);
    this.router = new ClaimRouter(host, replica, claims, takeovers);
    this.exchanges =
        new Exchanges(replica, attachment -> evict(attachment, Client.Eviction.UNAVAILABLE));
  }

  Exchanges exchanges() {
    return exchanges;
  }

  AbandonedGroups abandonedGroups() {
    return abandonedGroups;
  }

  /** Records that a connection has published its will. {@link #willArrived} follows. */
  public void willPublished(Attachment attachment) {
    wills.add(attachment.id);
  }

  /** A connection's will has reached all nodes. */
  public void willArrived(Attachment attachment) {
    wills.remove(attachment.id);
  }

  /** Publishes a delayed will, and runs {@code then} once it has reached all nodes. */
  void publishWill(long id, Owner owner, DelayedWill will, Runnable then) {
    wills.add(id);
    host.publishWill(
        owner,
        will,
        () -> {
          then.run();
          wills.remove(id);
        });
  }

  WillsInTransit wills() {
    return wills;
  }

  Takeovers takeovers() {
    return takeovers;
  }

  Overwrites overwrites() {
    return overwrites;
  }

  ClaimRouter router() {
    return router;
  }

  @Nullable Attachment find(long id) {
    return attached.get(id);
  }

  void forEach(Consumer<Attachment> action) {
    attached.forEach((_, attachment) -> action.accept(attachment));
  }

  // Connecting.

  /** Claims a client id in the whole cluster, and then opens the session. */
  public void connect(Attachment attachment, Attachment.Request request) {
    Attachment previous = attached.put(attachment.id, attachment);
    if (previous != null && !previous.isClosed()) {
      evict(previous, Client.Eviction.TAKEN_OVER);
    }
    claim(attachment, request);
  }

  private void claim(Attachment attachment, Attachment.Request request) {
    if (replica.isCutOff()) {
      evict(attachment, Client.Eviction.UNAVAILABLE); // The client can try another node at once.
      return;
    }
    attachment.stamp = replica.clock().next();
    attachment.claimedMillis = host.uptimeMillis();
    router.claim(attachment, result -> claimed(attachment, request, result));
  }

  private void claimed(
      Attachment attachment, Attachment.Request request, ClaimRouter.Result result) {
    if (attachment.isClosed()) {
      return;
    }
    switch (result) {
      case LOCATED -> open(attachment, request);
      case OUTDATED -> claim(attachment, request);
      case UNDECIDED -> claimFromAll(attachment, request);
      case FAILED -> evict(attachment, Client.Eviction.UNAVAILABLE);
    }
  }

  private void claimFromAll(Attachment attachment, Attachment.Request request) {
    announce(attachment, then(attachment, () -> open(attachment, request)));
  }

  /** Sends a claim to all nodes. Their answers follow their reports of wills in transit. */
  private void announce(Attachment attachment, Consumer<Boolean> then) {
    Claim claim = new Claim(attachment.id, attachment.stamp, attachment.routerSession, true);
    if (!replica.peers().isAlone() || !replica.peers().isComplete()) {
      claims.remember(claim);
    }
    replica.peers().probes().announce(claim);
    replica.barrier(then);
  }

  /** Returns a callback that continues unless the connection is gone or the wait has failed. */
  private Consumer<Boolean> then(Attachment attachment, Runnable next) {
    return hasSucceeded -> {
      if (attachment.isClosed()) {
        return;
      }
      if (hasSucceeded) {
        next.run();
      } else {
        evict(attachment, Client.Eviction.UNAVAILABLE);
      }
    };
  }

  private void open(Attachment attachment, Attachment.Request request) {
    Mailbox mailbox = replica.table().find(attachment.id);
    SessionRecord stored = mailbox == null ? null : mailbox.record();
    SessionRecord earlier = mailbox == null ? null : mailbox.session();
    UserMatch user = earlier == null ? null : UserMatch.of(host, earlier.owner(), request.owner());
    if (stored != null && stored.version().epoch() >= attachment.stamp) {
      claim(attachment, request);
    } else if (replica.table().displaced().contains(attachment.id)) {
      evict(attachment, Client.Eviction.UNAVAILABLE);
    } else if (earlier == null && request.expirySeconds() == 0) {
      admit(attachment, request, Client.Welcome.CLEAN);
    } else if (replica.failure() != null
        || (stored != null && !stored.owner().isSameClient(request.owner()))
        || user == UserMatch.UNDECIDED) {
      evict(attachment, Client.Eviction.UNAVAILABLE);
    } else if (earlier != null && user == UserMatch.SAME && isResumed(earlier, request)) {
      store(attachment, request, earlier);
    } else {
      replace(attachment, request, earlier);
    }
  }

  private boolean isResumed(SessionRecord earlier, Attachment.Request request) {
    return !request.isCleanStart()
        && earlier.expirySeconds() > 0
        && !isDue(earlier.expiresMillis())
        && !isDue(earlier.willMillis());
  }

  private boolean isDue(long millis) {
    return millis <= host.earliestMillis();
  }

  /** Publishes the will that the earlier session still owes, and then continues. */
  private void replace(
      Attachment attachment, Attachment.Request request, @Nullable SessionRecord earlier) {
    DelayedWill will = earlier == null ? null : earlier.will();
    if (earlier != null && will != null) {
      replica.write(
          new Change.Update(
              attachment.id, earlier.withoutWill(earlier.version().by(host.origin()))));
      // The steward removes a due will from the record only when that will has arrived.
      if (!isDue(earlier.willMillis()) || !hasWillInTransit(attachment.id)) {
        publishWill(attachment.id, earlier.owner(), will, () -> {});
      }
      open(attachment, request);
      return;
    }
    if (earlier != null) {
      long discarded = end(attachment.id, earlier, firstVersion(attachment));
      if (!request.isCleanStart()) {
        host.lost(
            earlier.owner().realm(), earlier.owner().clientId(), Loss.SESSION_ENDED, discarded);
      }
      if (!request.isCleanStart() || host.isUserDeleted(earlier.owner())) {
        abandonedGroups.clear(earlier);
      }
    }
    if (request.expirySeconds() > 0) {
      store(attachment, request, null);
    } else {
      replica.whenCommitted(
          then(attachment, () -> admit(attachment, request, Client.Welcome.CLEAN)));
    }
  }

  private SessionRecord.Version firstVersion(Attachment attachment) {
    return new SessionRecord.Version(attachment.stamp, 0, host.origin());
  }

  private void store(
      Attachment attachment, Attachment.Request request, @Nullable SessionRecord resumed) {
    SessionRecord record =
        online(
            attachment,
            request,
            resumed == null ? noSubscriptions(attachment, request) : resumed.subscriptionSet());
    long growth = record.memory() - (resumed == null ? 0 : resumed.memory());
    if (growth > 0 && !quotas.hasMemory(request.owner().realm(), growth)) {
      evict(attachment, Client.Eviction.QUOTA_EXCEEDED);
      return;
    }
    Mailbox mailbox = replica.table().mailbox(attachment.id);
    if (resumed == null) {
      clear(mailbox, attachment.stamp);
    }
    write(attachment, record);
    attachment.exchange =
        new Exchange(host, replica, duplicates, memory, attachment, request.window());
    attachment.exchange.save();
    Client.Welcome welcome =
        new Client.Welcome(
            true,
            resumed != null,
            record.subscriptions(),
            mailbox.progress().receipts().unreleased().stream()
                .filter(receipt -> receipt.isCoveredBy(replica.table().seen()))
                .toList());
    replica.whenCommitted(then(attachment, () -> admit(attachment, request, welcome)));
  }

  /** A session that this node has never seen can exist on the other side of a network partition. */
  private SubscriptionSet noSubscriptions(Attachment attachment, Attachment.Request request) {
    Mailbox mailbox = replica.table().find(attachment.id);
    boolean isUnknown = mailbox == null || mailbox.record() == null;
    return isUnknown && !request.isCleanStart()
        ? SubscriptionSet.EMPTY
        : SubscriptionSet.startingAt(attachment.stamp);
  }

  private SessionRecord online(
      Attachment attachment, Attachment.Request request, SubscriptionSet subscriptions) {
    return new SessionRecord(
        request.owner(),
        firstVersion(attachment).byClaimant(),
        SessionRecord.State.ONLINE,
        host.nodeName(),
        attachment.routerSession,
        host.latestMillis(),
        request.expirySeconds(),
        subscriptions,
        request.will());
  }

  private void write(Attachment attachment, SessionRecord record) {
    attachment.record = record;
    replica.write(new Change.Update(attachment.id, record));
  }

  private void admit(Attachment attachment, Attachment.Request request, Client.Welcome welcome) {
    attachment.state = Attachment.State.OPEN;
    if (hasWillInTransit(attachment.id)) {
      attachment.client.pausePublishing();
      resumeAfterWills(attachment, request.owner().realm());
    }
    attachment.client.admitted(welcome);
  }

  private boolean hasWillInTransit(long id) {
    return wills.contains(id) || router.reportedWills().reporterOf(id) != null;
  }

  /**
   * The claim is repeated after another node's will, because that node may have queued it since, or
   * may only have been interrupted. A node that stops reports no arrival, so this node also waits
   * for its events.
   */
  private void resumeAfterWills(Attachment attachment, String realm) {
    Runnable again = unlessReleased(attachment, () -> resumeAfterWills(attachment, realm));
    Runnable claimAgain = unlessReleased(attachment, () -> announce(attachment, _ -> again.run()));
    ReportedWills reported = router.reportedWills();
    String reporter = reported.reporterOf(attachment.id);
    if (wills.contains(attachment.id)) {
      wills.afterArrival(attachment.id, again);
    } else if (reporter != null) {
      host.afterEventsOf(
          reporter,
          realm,
          () -> host.later(() -> reported.afterArrival(attachment.id, claimAgain)));
    } else {
      attachment.client.resumePublishing();
    }
  }

  private static Runnable unlessReleased(Attachment attachment, Runnable next) {
    return () -> {
      if (attachment.state != Attachment.State.RELEASED) {
        next.run();
      }
    };
  }

  /**
   * Replaces a session's stored subscriptions. A clean session stores only shared ones.
   *
   * @param then gets null once all responsive nodes have them, or why they are refused
   */
  public void subscribe(
      Attachment attachment,
      Owner owner,
      List<Subscription> all,
      Consumer<Client.@Nullable Eviction> then) {
    SessionRecord before = attachment.record;
    long stamp = replica.clock().next();
    SessionRecord after =
        before == null
            ? online(
                attachment,
                new Attachment.Request(owner, true, 0, 0, null),
                SubscriptionSet.startingAt(attachment.stamp).with(all, stamp))
            : before.with(before.version().byClaimant(), before.subscriptionSet().with(all, stamp));
    long growth = after.memory() - (before == null ? 0 : before.memory());
    if (attachment.isClosed() || replica.failure() != null) {
      then.accept(Client.Eviction.UNAVAILABLE);
    } else if (growth > 0 && !quotas.hasMemory(owner.realm(), growth)) {
      then.accept(Client.Eviction.QUOTA_EXCEEDED);
    } else {
      if (before == null || !before.subscriptions().equals(all)) {
        write(attachment, after);
      }
      if (attachment.exchange != null) {
        attachment.exchange.subscriptionsChanged();
      }
      abandonedGroups.clear(
          before == null ? after : before, () -> confirm(after.subscriptionSet(), then));
    }
  }

  private void confirm(SubscriptionSet subscriptions, Consumer<Client.@Nullable Eviction> then) {
    Consumer<Boolean> done = isDone -> then.accept(isDone ? null : Client.Eviction.UNAVAILABLE);
    if (isKnownEverywhere(subscriptions)) {
      replica.whenCommitted(done);
    } else {
      replica.whenEverywhere(done);
    }
  }

  /**
   * Many clients repeat their subscriptions on each connection, which need not involve all nodes.
   */
  private boolean isKnownEverywhere(SubscriptionSet subscriptions) {
    long ageMillis = host.earliestMillis() - LogicalClock.millisOf(subscriptions.latestStamp());
    return router.agreement().isUnanimous() && ageMillis >= RECENT_MILLIS;
  }

  /** Records that a connected client's user has another role. */
  public void changeRole(Attachment attachment, String role) {
    SessionRecord record = attachment.record;
    if (record != null && !attachment.isClosed() && !overwrites.isOverwritten(attachment)) {
      write(attachment, record.withRole(record.version().byClaimant(), role));
    }
  }

  // Disconnecting.

  /**
   * The connection is gone.
   *
   * @param expirySeconds from DISCONNECT, or {@link MessageProperties#ABSENT}
   * @param keepsWill whether the delayed will is still to be published
   */
  public void disconnect(Attachment attachment, long expirySeconds, boolean keepsWill) {
    if (attachment.isClosed()) {
      return;
    }
    attachment.state = Attachment.State.CLOSED;
    if (attachment.exchange != null) {
      attachment.exchange.close();
      attachment.exchange = null;
      exchanges.closed(attachment);
    }
    SessionRecord record = attachment.record;
    if (record != null) {
      memory.close(attachment.receiver());
    }
    if (record == null || overwrites.isOverwritten(attachment)) {
      return;
    }
    SessionRecord.Version next = record.version().byClaimant();
    long expiry =
        expirySeconds == MessageProperties.ABSENT ? record.expirySeconds() : expirySeconds;
    SessionRecord offline = record.offline(next, host.latestMillis(), expiry);
    if (expiry == 0 && (!keepsWill || record.will() == null)) {
      end(attachment.id, record, next);
      if (host.isUserDeleted(record.owner())) {
        abandonedGroups.clear(record);
      }
    } else {
      write(attachment, keepsWill ? offline : offline.withoutWill(next));
    }
  }

  /**
   * Asks the other nodes whether a closed connection has been replaced. If so, it is evicted.
   * Otherwise {@code then} runs, and can publish the will.
   */
  public void confirmWill(Attachment attachment, Runnable then) {
    replica.barrier(
        _ -> {
          if (!replica.peers().isComplete() && attachment.equals(attached.get(attachment.id))) {
            claims.publishedBlindly(attachment.id, replica.clock().next());
          }
          then.run();
        });
  }

  /**
   * The connection publishes nothing more. Its claim lasts until its will has reached all nodes.
   */
  public void release(Attachment attachment) {
    disconnect(attachment, MessageProperties.ABSENT, true);
    attachment.state = Attachment.State.RELEASED;
    wills.afterArrival(attachment.id, () -> remove(attachment));
  }

  private void remove(Attachment attachment) {
    router.release(attachment.claim());
    if (attachment.equals(attached.get(attachment.id))) {
      attached.remove(attachment.id);
    }
  }

  void evict(Attachment attachment, Client.Eviction reason) {
    if (attachment.state != Attachment.State.RELEASED) {
      disconnect(attachment, MessageProperties.ABSENT, attachment.state == Attachment.State.OPEN);
      attachment.client.evicted(reason);
    }
  }

  /** Ends a session, and returns the number of messages that are discarded with it. */
  long end(long id, SessionRecord record, SessionRecord.Version version) {
    Mailbox mailbox = replica.table().mailbox(id);
    long discarded = mailbox.size();
    replica.write(new Change.Update(id, record.ended(version, host.latestMillis())));
    if (replica.table().displaced().contains(id)) {
      return 0;
    }
    clear(mailbox, version.epoch());
    return discarded;
  }

  /** The numbers of receipts continue, and repeats still apply to other sessions' queues. */
  private void clear(Mailbox mailbox, long epoch) {
    Progress old = mailbox.progress();
    Receipts receipts =
        new Receipts(old.receipts().count(), List.of(), List.of(), old.receipts().repeats());
    long revision = old.epoch() == epoch ? old.revision() + 1 : 0;
    Progress empty = new Progress(epoch, revision, List.of(), Set.of(), receipts);
    replica.write(new Change.Advance(mailbox.id(), mailbox.end(), empty));
  }
}
