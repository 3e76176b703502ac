package io.starling.mqtt.persistent;

import io.starling.mqtt.packet.Delivery;
import io.starling.mqtt.persistent.replica.Replica;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.Progress;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.VersionVector;
import io.starling.router.loop.LongMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the queue of a persistent session to its connection. A packet is sent only when the
 * state that it implies is committed, so the session can continue from any packet on any node.
 */
final class Exchange {

  /** Limits the size of the unacknowledged messages. One larger message can pass. */
  private static final long OPEN_BYTES_MAX = 1 << 20;

  /** Limits how far delivery continues past a message that the client does not acknowledge. */
  private static final int SPAN_MAX = 4096;

  /** What delivery waits for, apart from new messages, acknowledgements and memory. */
  enum Wait {
    NOTHING,
    COMMIT,
    OTHER_NODES,

    /** The next contents are only on nodes that are missing. */
    MISSING_NODES
  }

  /**
   * The output of one run of the exchange.
   *
   * @param lease covers the messages that were loaded, including those that were not sent
   */
  record Output(List<Client.Outgoing> packets, DeliveryMemory.@Nullable Lease lease) {}

  private static final class Sent implements Window.Entry {
    final StoredMessage message;
    final int packetId;
    Progress.Step step;
    boolean isRepeated;

    /** Whether the queue has dropped the message, and its fate has not been counted. */
    boolean isDropped;

    Sent(StoredMessage message, int packetId, Progress.Step step) {
      this.message = message;
      this.packetId = packetId;
      this.step = step;
    }

    @Override
    public StoredMessage message() {
      return message;
    }

    @Override
    public boolean isDone() {
      return step == Progress.Step.DONE;
    }
  }

  private final Host host;
  private final Replica replica;
  private final DuplicateFilter duplicates;
  private final DeliveryMemory memory;
  private final DeliveryMemory.Receiver receiver;
  private final Mailbox mailbox;
  private final EarlierUser earlierUser;
  private final long epoch;
  private final int openMax;
  private final Inbox inbox;
  private final Window<Sent> window;
  private final LongMap<Sent> open = new LongMap<>();

  private final PacketIds ids = new PacketIds(open::containsKey);

  /** The previous connection's unfinished messages, until they have been sent again. */
  private final Queue<Sent> unrepeated = new ArrayDeque<>(0);

  private DeliveryMemory.@Nullable Lease leased;
  private List<Client.Outgoing> output = new ArrayList<>(0);
  private @Nullable Matcher matcher;
  private long openBytes;
  private long revision;
  private boolean isRequested;
  private boolean isStarted;
  private boolean isChanged = true;

  Exchange(
      Host host,
      Replica replica,
      DuplicateFilter duplicates,
      DeliveryMemory memory,
      Attachment attachment,
      int openMax) {
    this.host = host;
    this.replica = replica;
    this.duplicates = duplicates;
    this.window = new Window<>(replica::isReachable);
    this.memory = memory;
    this.receiver = attachment.receiver();
    this.mailbox = replica.table().mailbox(attachment.id);
    this.earlierUser = EarlierUser.of(host, Objects.requireNonNull(mailbox.record()));
    this.epoch = attachment.stamp;
    this.openMax = Math.min(openMax, SPAN_MAX);
    this.inbox = new Inbox(replica, mailbox.progress().receipts());
    mailbox.progress().flights().forEach(this::resume);
    if (!replica.peers().isComplete()) {
      // The client can hold ids that a missing node gave it, and would take them for repetitions.
      ids.continueAfter(
          Math.floorMod(Long.hashCode(epoch * 0x9E37_79B9L), Connections.PACKET_ID_MAX));
    }
    if (isRestoredWithQos2()) {
      ids.markRestored();
    }
  }

  private void resume(Progress.Flight flight) {
    StoredMessage last = mailbox.lastUpTo(flight.origin(), flight.sequence());
    if (last != null && last.sequence() == flight.sequence()) {
      add(new Sent(last, flight.packetId(), flight.step()));
      return;
    }
    // The message has left the queue, or has not reached this node. Those before it are done.
    if (last != null && last.sequence() > window.taken().get(flight.origin())) {
      add(new Sent(last, 0, Progress.Step.DONE));
    }
    if (flight.step() == Progress.Step.PUBREC || flight.step() == Progress.Step.PUBCOMP) {
      ids.markStale(flight.packetId());
    }
  }

  /** Only a session from a backup has subscriptions, but no progress. */
  private boolean isRestoredWithQos2() {
    return mailbox.progress().epoch() == 0
        && Objects.requireNonNull(mailbox.record()).subscriptions().stream()
            .anyMatch(subscription -> subscription.options().qos() == 2);
  }

  private void add(Sent sent) {
    window.add(sent);
    if (!sent.isDone()) {
      open.put(sent.packetId, sent);
      openBytes += sent.message.size();
      ids.continueAfter(sent.packetId);
    }
  }

  /** Returns the QoS 2 state for a change, which is stored at the end of the turn. */
  Inbox changeInbox() {
    isChanged = true;
    return inbox;
  }

  boolean hasReceived(int packetId) {
    return inbox.has(packetId, epoch);
  }

  void subscriptionsChanged() {
    matcher = null;
  }

  /** Lets {@link #fill} start the delivery. */
  void start() {
    isRequested = true;
  }

  /** Takes over the ids that a merge with another node's progress has added. */
  private void adoptStaleIds() {
    List<Integer> added = ids.adopt(mailbox.progress().staleIds());
    if (isStarted) {
      added.forEach(this::sendRelease);
    }
  }

  /** Returns what the next repetition waits for, or null when all reachable ones are sent. */
  private @Nullable Wait repeatUnfinished() {
    for (Iterator<Sent> rest = unrepeated.iterator(); rest.hasNext(); ) {
      Sent sent = rest.next();
      if (sent.step == Progress.Step.PUBCOMP) {
        release(sent);
      } else if (!sent.isDone() && !mailbox.contains(sent.message)) {
        countIfDropped(sent);
        sent.isRepeated = true;
        skip(sent.packetId);
      } else if (!sent.isDone() && window.skips(sent)) {
        continue;
      } else if (!sent.isDone()) {
        DeliveryMemory.Lease lease = memory.lease(receiver, mailbox.id(), sent.message.size());
        if (lease == null) {
          return Wait.NOTHING;
        }
        if (!replica.load(sent.message, mailbox.id())) {
          lease.giveBack();
          return Wait.OTHER_NODES;
        }
        keep(lease);
        repeat(sent);
      }
      rest.remove();
    }
    return null;
  }

  private void keep(DeliveryMemory.Lease lease) {
    if (leased == null) {
      leased = lease;
    } else {
      leased.add(lease);
    }
  }

  private void repeat(Sent sent) {
    sent.isRepeated = true;
    Content content = sent.message.content();
    if (content == null || host.isErased(sent.message, content) || dropIfInherited(sent.message)) {
      skip(sent.packetId);
      return;
    }
    Delivery now = matcher().deliveryOf(content);
    Delivery again =
        new Delivery(
            content.message(),
            sent.step == Progress.Step.PUBACK ? 1 : 2,
            now.retain(),
            now.subscriptionIds());
    output.add(
        new Client.Outgoing(
            sent.packetId, again, content, sent.message, true, true, ageOf(sent.message)));
  }

  /** Handles an acknowledgement that ends an exchange: PUBACK, PUBCOMP or a failed PUBREC. */
  void completed(int packetId) {
    isChanged |= ids.completed(packetId);
    Sent sent = open.remove(packetId);
    if (sent != null) {
      sent.step = Progress.Step.DONE;
      openBytes -= sent.message.size();
      isChanged = true;
    }
  }

  /** Handles PUBREC. */
  void received(int packetId) {
    Sent sent = open.get(packetId);
    if (sent != null && sent.step != Progress.Step.PUBACK) {
      release(sent);
    }
  }

  private void release(Sent sent) {
    isChanged |= sent.step != Progress.Step.PUBCOMP;
    sent.step = Progress.Step.PUBCOMP;
    sendRelease(sent.packetId);
  }

  private void sendRelease(int packetId) {
    output.add(new Client.Outgoing(packetId, null, null, null, false, false, 0));
  }

  /** Gives up a message. The client may hold the id of a repeated QoS 2 message until PUBREL. */
  void skip(int packetId) {
    Sent sent = open.get(packetId);
    if (sent != null && sent.step == Progress.Step.PUBREC && sent.isRepeated) {
      release(sent);
    } else {
      completed(packetId);
    }
  }

  /**
   * The queue is about to drop its messages up to a position. Returns how many of them were sent.
   * Such a message is lost only if the client never confirms it.
   */
  int drop(VersionVector position) {
    window.queuedUpTo(mailbox, position).forEach(sent -> sent.isDropped = true);
    return mailbox.countUpTo(position.min(window.taken()));
  }

  private void countIfDropped(Sent sent) {
    if (sent.isDropped && !sent.isDone() && sent.step != Progress.Step.PUBCOMP) {
      sent.isDropped = false;
      lost(Loss.OLDEST_DROPPED);
    }
  }

  /** The connection is gone. */
  void close() {
    window.entries().forEach(this::countIfDropped);
    save();
  }

  /** Takes messages from the queue, and returns what to wait for before the next call. */
  Wait fill() {
    adoptStaleIds();
    if (!isRequested) {
      return Wait.NOTHING;
    }
    if (!isStarted) {
      isStarted = true;
      ids.stale().forEach(this::sendRelease);
      unrepeated.addAll(window.entries());
    }
    window.beginPass();
    Wait wait = repeatUnfinished();
    while (wait == null && open.size() < openMax && openBytes < OPEN_BYTES_MAX) {
      wait = takeNext();
    }
    if (wait != null && wait != Wait.NOTHING) {
      return wait;
    }
    return window.hasSkipped() ? Wait.MISSING_NODES : Wait.NOTHING;
  }

  /** Returns null if it has taken a message, and otherwise what it waits for. */
  private @Nullable Wait takeNext() {
    StoredMessage message = window.next(mailbox);
    if (message == null) {
      return window.hasMore(mailbox) ? Wait.MISSING_NODES : Wait.NOTHING;
    }
    if (mailbox.countUpTo(window.taken()) >= SPAN_MAX) {
      return isChanged ? Wait.COMMIT : Wait.NOTHING;
    }
    DeliveryMemory.Lease lease = memory.lease(receiver, mailbox.id(), message.size());
    if (lease == null) {
      return Wait.NOTHING;
    }
    Wait wait = replica.load(message, mailbox.id()) ? take(message) : Wait.OTHER_NODES;
    if (wait == null) {
      keep(lease);
    } else {
      lease.giveBack();
    }
    return wait;
  }

  private @Nullable Wait take(StoredMessage message) {
    Content content = message.content();
    if (content != null && content.receipt() != null && replica.isTentative(message)) {
      return Wait.COMMIT;
    }
    if (content != null && duplicates.isUndecided(message, content)) {
      return Wait.OTHER_NODES;
    }
    Delivery delivery = deliveryOf(message, content);
    if (delivery == null || delivery.qos() == 0) {
      send(new Sent(message, 0, Progress.Step.DONE), delivery);
      return null;
    }
    int packetId = ids.next(delivery.qos());
    if (packetId == 0) {
      return Wait.NOTHING;
    }
    Progress.Step step = delivery.qos() == 1 ? Progress.Step.PUBACK : Progress.Step.PUBREC;
    send(new Sent(message, packetId, step), delivery);
    return null;
  }

  private void send(Sent sent, @Nullable Delivery delivery) {
    isChanged = true;
    add(sent);
    if (delivery != null) {
      StoredMessage message = sent.message;
      boolean isBacklog = message.stamp() < epoch;
      output.add(
          new Client.Outgoing(
              sent.packetId,
              delivery,
              message.content(),
              message,
              false,
              isBacklog,
              ageOf(message)));
    }
  }

  /** Returns whether all messages up to a position were sent or given up. */
  boolean hasPassed(VersionVector position) {
    return isStarted
        && (unrepeated.isEmpty() || window.hasSkipped())
        && window.hasTaken(mailbox, position);
  }

  /** Returns null if the message is not to be delivered. */
  private @Nullable Delivery deliveryOf(StoredMessage message, @Nullable Content content) {
    if (content == null || host.isErased(message, content) || dropIfInherited(message)) {
      return null; // Any loss is already counted.
    }
    if (Expiry.hasPassed(content.message(), ageOf(message))) {
      lost(Loss.MESSAGE_EXPIRED);
      return null;
    }
    return duplicates.isReplaced(content) ? null : matcher().deliveryOf(content);
  }

  private boolean dropIfInherited(StoredMessage message) {
    boolean isInherited = earlierUser.owns(message);
    if (isInherited) {
      lost(Loss.SESSION_ENDED);
    }
    return isInherited;
  }

  private void lost(Loss cause) {
    Owner owner = Objects.requireNonNull(mailbox.record()).owner();
    host.lost(owner.realm(), owner.clientId(), cause, 1);
  }

  private long ageOf(StoredMessage message) {
    return Expiry.ageMillis(host, message);
  }

  private Matcher matcher() {
    if (matcher == null) {
      matcher = new Matcher(Objects.requireNonNull(mailbox.record()).clientSubscriptions());
    }
    return matcher;
  }

  /** Writes the progress if it has changed. */
  void save() {
    if (isChanged) {
      isChanged = false;
      adoptStaleIds();

      VersionVector done = window.removeDone();
      window.mergeDone();
      List<Progress.Flight> flights = new ArrayList<>(window.entries().size());
      for (Sent sent : window.entries()) {
        StoredMessage message = sent.message;
        flights.add(
            new Progress.Flight(message.origin(), message.sequence(), sent.packetId, sent.step));
      }
      Progress progress = new Progress(epoch, ++revision, flights, ids.save(), inbox.toReceipts());
      replica.write(new Change.Advance(mailbox.id(), done, progress));
    }
  }

  /** Returns the packets to send once the saved progress is committed. */
  @Nullable Output takeOutput() {
    if (output.isEmpty() && leased == null) {
      return null;
    }
    Output taken = new Output(output, leased);
    output = new ArrayList<>(0);
    leased = null;
    return taken;
  }
}
