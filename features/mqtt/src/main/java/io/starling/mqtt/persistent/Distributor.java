package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.PeerMessage;
import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.Group;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.Progress;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.VersionVector;
import io.starling.router.loop.LongMap;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Hands out the queue of one group, on the group's steward. Each message is leased to the online
 * member with the fewest leases or by {@link TopicOrder}, and stays in the queue until a member is
 * done with it.
 */
final class Distributor {

  private static final int SPAN_MAX = 16_384;

  /** A member that keeps a message for longer does not hold up the group. */
  private static final long LEASE_MILLIS = 60_000;

  /** A member that has returned a message gets no other for this long. */
  private static final long PAUSE_MILLIS = 1000;

  /** Sends offers to members. */
  @FunctionalInterface
  interface Offers {

    /**
     * Sends an offer to a node.
     *
     * @return true if a local connection has taken over the message's memory. Otherwise the memory
     *     stands for the bytes on their way, and stays leased until the member answers
     */
    boolean send(String node, PeerMessage.Offer offer, DeliveryMemory.Lease memory);
  }

  private final Host host;
  private final Replica replica;
  private final DeliveryMemory memory;
  private final long id;
  private final LongSupplier leaseNumbers;
  private final Offers offers;
  private final Window<GroupLease> window;
  private final LongMap<GroupLease> leased = new LongMap<>();
  private final int leasesPerMember;
  private final @Nullable TopicOrder order;
  private final OwnTopics ownTopics;

  /** The messages to offer next. */
  private final Deque<GroupLease> returned = new ArrayDeque<>();

  /** Messages that wait for room at certain members, and must not hold up the others. */
  private final Deque<GroupLease> deferred = new ArrayDeque<>();

  /** Messages that no online member can take, and that wait for another. */
  private final Queue<GroupLease> parked = new ArrayDeque<>();

  /** The online members, by the stamps of their connections. */
  private Map<Long, GroupMember> members = Map.of();

  private boolean areMembersStale = true;
  private long rightsVersion;

  Distributor(
      SessionSettings settings,
      Host host,
      Replica replica,
      DeliveryMemory memory,
      long id,
      LongSupplier leaseNumbers,
      Offers offers) {
    this.memory = memory;
    this.host = host;
    this.replica = replica;
    this.id = id;
    this.leaseNumbers = leaseNumbers;
    this.offers = offers;
    this.ownTopics = new OwnTopics(host);
    this.window = new Window<>(replica::isReachable);
    this.leasesPerMember = settings.groupWindow();
    this.order =
        settings.groupOrder() == SessionSettings.GroupOrder.TOPIC ? new TopicOrder() : null;
  }

  void membersChanged() {
    areMembersStale = true;
  }

  void settle(PeerMessage.Settle settle) {
    GroupLease lease = leased.get(settle.lease());
    if (lease != null) {
      end(lease, settle.verdict());
    }
  }

  /** Takes back the messages whose offer or answer may have been lost. */
  void interrupted(String node) {
    revoke(lease -> Objects.requireNonNull(lease.member).node.equals(node));
  }

  /** This node no longer distributes the group. */
  void close() {
    revoke(_ -> true);
  }

  /** Takes back overdue messages, and notices changed grants. */
  void tick() {
    Group group = replica.table().group(id);
    long version = group == null ? rightsVersion : host.rightsVersion(group.owner().realm());
    if (version != rightsVersion) {
      rightsVersion = version;
      Predicate<GroupLease> isReserved = lease -> !lease.passedOver.isEmpty();
      parked.stream().filter(isReserved).forEach(returned::add);
      parked.removeIf(isReserved);
    }
    long oldest = host.uptimeMillis() - LEASE_MILLIS;
    revoke(lease -> lease.sinceMillis < oldest);
  }

  private void revoke(Predicate<GroupLease> which) {
    for (GroupLease lease : window.entries()) {
      if (lease.member != null && which.test(lease)) {
        end(lease, PeerMessage.Verdict.RETURNED);
      }
    }
  }

  private void end(GroupLease lease, PeerMessage.Verdict verdict) {
    GroupMember member = Objects.requireNonNull(lease.member);
    member.leases--;
    member.bytes -= lease.message.size();
    leased.remove(lease.number);
    lease.member = null;
    if (lease.memory != null) {
      lease.memory.release();
      lease.memory = null;
    }
    switch (verdict) {
      case DONE -> finish(lease, deferred);
      case TOO_LARGE, FORBIDDEN -> {
        lease.unfit.add(member);
        lease.isTooLarge |= verdict == PeerMessage.Verdict.TOO_LARGE;
      }
      case RETURNED -> member.pausedUntilMillis = host.uptimeMillis() + PAUSE_MILLIS;
    }
    if (lease.isDropped && !lease.isDone) {
      Group group = replica.table().group(id);
      String name = group == null ? null : group.subscription().filter();
      host.lost(lease.message.realm(), name, Loss.OLDEST_DROPPED, 1);
      finish(lease, deferred);
    } else if (!lease.isDone) {
      returned.add(lease);
    }
  }

  /**
   * The queue is about to drop its messages up to a position. Returns how many of them members have
   * or have finished. Such a message is lost only if its member returns it.
   */
  long drop(VersionVector position) {
    long sent = 0;
    for (GroupLease lease : window.queuedUpTo(replica.table().mailbox(id), position)) {
      lease.isDropped = lease.member != null;
      sent += lease.isDropped || lease.isDone ? 1 : 0;
    }
    unpark();
    return sent;
  }

  private void unpark() {
    returned.addAll(parked);
    parked.clear();
  }

  /** Ends a message, and adds the next one of its ordered topic to a queue. */
  private void finish(GroupLease lease, Queue<GroupLease> successors) {
    lease.isDone = true;
    GroupLease next = order == null || lease.topic == null ? null : order.finish(lease);
    if (next != null) {
      successors.add(next);
    }
  }

  /** Leases what the members have room for, and saves the progress. */
  void run(Group group) {
    if (areMembersStale) {
      refreshMembers(group);
    }
    // A member must not be able to push out the messages that it may not read.
    while (window.entries().size() >= SPAN_MAX
        && !parked.isEmpty()
        && parked.element().isTooLarge) {
      discard(group, parked.remove(), Loss.TOO_LARGE);
    }
    save();
    members.values().forEach(member -> member.lacksMemory = false);
    window.beginPass();
    while (!deferred.isEmpty()) {
      returned.addFirst(deferred.removeLast());
    }
    Mailbox mailbox = replica.table().mailbox(id);
    while (!members.isEmpty() && hasNext(mailbox) && place(group, mailbox, returned.element())) {
      returned.remove();
    }
    save();
  }

  /** Returns false if the message must wait until a member has room, or for its content. */
  private boolean place(Group group, Mailbox mailbox, GroupLease lease) {
    if (!mailbox.contains(lease.message)) {
      finish(lease, returned);
    } else if (window.skips(lease)) {
      deferred.add(lease);
    } else if (!lease.unfit.containsAll(members.values()) || readmit(group, lease)) {
      return (order == null || lease.topic == null)
          ? offerToIdlest(group, lease)
          : offerInOrder(group, lease);
    } else if (hasAbsentReader(group, Objects.requireNonNull(lease.topic))) {
      parked.add(lease);
    } else {
      discard(group, lease, lease.isTooLarge ? Loss.TOO_LARGE : Loss.NOT_AUTHORIZED);
    }
    return true;
  }

  /**
   * Lets members have their own message if no worker can take it. Returns whether there are any.
   */
  private boolean readmit(Group group, GroupLease lease) {
    List<GroupMember> owners =
        lease.passedOver.stream()
            .filter(it -> members.containsValue(it) && !isReserved(group, lease, it))
            .toList();
    lease.passedOver.removeAll(owners);
    return lease.unfit.removeAll(owners);
  }

  private boolean isReserved(Group group, GroupLease lease, GroupMember member) {
    return ownTopics.isReserved(group, lease, replica.table().mailbox(member.id), members);
  }

  private boolean hasAbsentReader(Group group, Uri topic) {
    return group
        .members()
        .filter(it -> !members.containsKey(Objects.requireNonNull(it.record()).version().epoch()))
        .anyMatch(absent -> host.mayRead(absent, topic));
  }

  private boolean offerToIdlest(Group group, GroupLease lease) {
    for (GroupMember member = idlest(lease); member != null; member = idlest(lease)) {
      DeliveryMemory.Lease bytes = memory.lease(member.receiver, id, lease.message.size());
      if (bytes != null) {
        return loadAndOffer(group, lease, member, bytes);
      }
      member.lacksMemory = true;
    }
    if (lease.unfit.isEmpty()) {
      return false;
    }
    deferred.add(lease); // The members that cannot take it may have room for later messages.
    return true;
  }

  /** A member without room delays only its own topics. */
  private boolean offerInOrder(Group group, GroupLease lease) {
    GroupMember member = TopicOrder.memberFor(lease, members.values(), host.uptimeMillis());
    if (member != null && member.hasRoom(leasesPerMember)) {
      DeliveryMemory.Lease bytes = memory.lease(member.receiver, id, lease.message.size());
      if (bytes != null) {
        return loadAndOffer(group, lease, member, bytes);
      }
      member.lacksMemory = true;
    }
    if (member != null && !mayRead(member, Objects.requireNonNull(lease.topic))) {
      lease.unfit.add(member); // It would refuse the offer, but only once it has room.
      returned.add(lease);
    } else {
      deferred.add(lease);
    }
    return true;
  }

  private boolean mayRead(GroupMember member, Uri topic) {
    return host.mayRead(replica.table().mailbox(member.id), topic);
  }

  private boolean loadAndOffer(
      Group group, GroupLease lease, GroupMember member, DeliveryMemory.Lease bytes) {
    boolean isLoaded = false;
    try {
      isLoaded = replica.load(lease.message, id);
    } finally {
      if (!isLoaded) {
        bytes.giveBack();
      }
    }
    if (isLoaded && !offer(group, lease, member, bytes)) {
      host.later(bytes::release); // The message is in memory until the end of the turn.
    }
    return isLoaded;
  }

  private void discard(Group group, GroupLease lease, Loss cause) {
    host.lost(lease.message.realm(), group.subscription().filter(), cause, 1);
    finish(lease, returned);
  }

  private boolean hasNext(Mailbox mailbox) {
    StoredMessage next =
        returned.isEmpty() && window.entries().size() < SPAN_MAX ? window.next(mailbox) : null;
    if (next != null) {
      GroupLease lease = new GroupLease(next);
      window.add(lease);
      returned.add(lease);
    }
    return !returned.isEmpty();
  }

  private void refreshMembers(Group group) {
    areMembersStale = false;
    Map<Long, GroupMember> current = new LinkedHashMap<>();
    group
        .online()
        .filter(record -> replica.peers().isLive(record.version().writer()))
        .forEach(
            record -> {
              GroupMember known = members.get(record.version().epoch());
              current.put(
                  record.version().epoch(), known == null ? new GroupMember(record) : known);
            });
    members = current;
    unpark();
    revoke(lease -> !current.containsKey(Objects.requireNonNull(lease.member).stamp));
  }

  private @Nullable GroupMember idlest(GroupLease lease) {
    long now = host.uptimeMillis();
    GroupMember best = null;
    for (GroupMember member : members.values()) {
      if (member.hasRoom(leasesPerMember)
          && lease.suits(member, now)
          && (best == null || member.isIdlerThan(best))) {
        best = member;
      }
    }
    return best;
  }

  /** Returns false if the message is discarded instead, or must wait for its turn or a worker. */
  private boolean offer(
      Group group, GroupLease lease, GroupMember member, DeliveryMemory.Lease bytes) {
    Content content = lease.message.content();
    long age = Expiry.ageMillis(host, lease.message);
    if (content == null || host.isErased(lease.message, content)) {
      finish(lease, returned); // Any loss is already counted.
      return false;
    }
    if (Expiry.hasPassed(content.message(), age)) {
      discard(group, lease, Loss.MESSAGE_EXPIRED);
      return false;
    }
    if (lease.topic == null) {
      lease.topic = content.message().topic().uri();
      if (order != null && !enterOrder(order, lease, member)) {
        return false;
      }
    }
    if (isReserved(group, lease, member)) {
      lease.unfit.add(member);
      lease.passedOver.add(member);
      returned.add(lease);
      return false;
    }
    lease.member = member;
    lease.number = leaseNumbers.getAsLong();
    lease.sinceMillis = host.uptimeMillis();
    leased.put(lease.number, lease);
    member.leases++;
    member.bytes += lease.message.size();
    member.lastLease = lease.number;
    PeerMessage.Offer offer =
        new PeerMessage.Offer(id, lease.number, member.id, member.stamp, age, content.message());
    lease.memory = offers.send(member.node, offer, bytes) ? null : bytes;
    return true;
  }

  /**
   * A message's topic is unknown until it has been loaded for some member. Returns whether that
   * member can have it.
   */
  private boolean enterOrder(TopicOrder topics, GroupLease lease, GroupMember loadedFor) {
    if (!topics.add(lease)) {
      return false;
    }
    GroupMember own = TopicOrder.memberFor(lease, members.values(), host.uptimeMillis());
    if (!loadedFor.equals(own)) {
      returned.add(lease);
    }
    return loadedFor.equals(own);
  }

  private void save() {
    VersionVector done = window.removeDone();
    if (done.size() > 0) {
      replica.write(new Change.Advance(id, done, Progress.NONE));
    }
  }
}
