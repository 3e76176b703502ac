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
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the queue of a persistent session to its connection. A packet is sent only when the
 * state that it implies is committed, so the session can continue from any packet on any node.
 */
final class Exchange {

  /** Limits the memory for messages on their way. One larger message can pass. */
  private static final long OPEN_BYTES_MAX = 1 << 20;

  /** Limits how far delivery continues past a message that the client does not acknowledge. */
  private static final int SPAN_MAX = 4096;

  /** What delivery waits for, apart from new messages and acknowledgements. */
  enum Wait {
    NOTHING,
    COMMIT,
    OTHER_NODES
  }

  private static final class Sent implements Window.Entry {
    final StoredMessage message;
    final int packetId;
    Progress.Step step;
    boolean isRepeated;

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
  private final Mailbox mailbox;
  private final long epoch;
  private final int openMax;
  private final Inbox inbox;
  private final Window<Sent> window = new Window<>();
  private final LongMap<Sent> open = new LongMap<>();

  /** The stale packet ids that wait for PUBCOMP, and those that need not be adopted again. */
  private final Set<Integer> stale = new TreeSet<>();

  private Set<Integer> knownStale = Set.of();
  private List<Client.Outgoing> output = new ArrayList<>(0);
  private @Nullable Matcher matcher;
  private long openBytes;
  private long revision;
  private int lastPacketId;
  private boolean isRequested;
  private boolean isStarted;
  private boolean isChanged = true;

  Exchange(
      Host host,
      Replica replica,
      DuplicateFilter duplicates,
      Mailbox mailbox,
      long epoch,
      int openMax) {
    this.host = host;
    this.replica = replica;
    this.duplicates = duplicates;
    this.mailbox = mailbox;
    this.epoch = epoch;
    this.openMax = Math.min(openMax, SPAN_MAX);
    this.inbox = new Inbox(replica, mailbox.progress().receipts());
    for (Progress.Flight flight : mailbox.progress().flights()) {
      StoredMessage message = mailbox.find(flight.origin(), flight.sequence());
      if (message != null) {
        add(new Sent(message, flight.packetId(), flight.step()));
      }
    }
    if (!replica.peers().isComplete()) {
      // The client can hold ids that a missing node gave it, and would take them for repetitions.
      lastPacketId = Math.floorMod(Long.hashCode(epoch * 0x9E37_79B9L), Connections.PACKET_ID_MAX);
    }
  }

  private void add(Sent sent) {
    window.add(sent);
    if (!sent.isDone()) {
      open.put(sent.packetId, sent);
      openBytes += sent.message.size();
      lastPacketId = sent.packetId;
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

  /** Repeats what the previous connection left unfinished, once all of it is readable. */
  private void resume() {
    for (Sent sent : window.entries()) {
      if (!sent.isDone() && !replica.load(sent.message, mailbox.id())) {
        return;
      }
    }
    isStarted = true;
    stale.forEach(this::sendRelease);
    for (Sent sent : window.entries()) {
      if (sent.step == Progress.Step.PUBCOMP) {
        release(sent);
      } else if (!sent.isDone()) {
        repeat(sent);
      }
    }
  }

  /** Takes over the ids that a merge with another node's progress has added. */
  private void adoptStaleIds() {
    Set<Integer> stored = mailbox.progress().staleIds();
    if (!knownStale.containsAll(stored)) {
      for (int id : new TreeSet<>(stored)) {
        if (!knownStale.contains(id) && !open.containsKey(id) && stale.add(id) && isStarted) {
          sendRelease(id);
        }
      }
      knownStale = stored;
    }
  }

  private void repeat(Sent sent) {
    sent.isRepeated = true;
    Content content = sent.message.content();
    if (content == null) {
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
    output.add(new Client.Outgoing(sent.packetId, again, true, ageOf(sent.message)));
  }

  /** Handles an acknowledgement that ends an exchange: PUBACK, PUBCOMP or a failed PUBREC. */
  void completed(int packetId) {
    isChanged |= stale.remove(packetId);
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
    output.add(new Client.Outgoing(packetId, null, false, 0));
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

  /** Takes messages from the queue, and returns what it must be called again after. */
  Wait fill() {
    adoptStaleIds();
    if (isRequested && !isStarted) {
      resume();
    }
    if (!isStarted) {
      return isRequested ? Wait.OTHER_NODES : Wait.NOTHING;
    }
    while (open.size() < openMax && openBytes < OPEN_BYTES_MAX) {
      StoredMessage message = window.next(mailbox);
      if (message == null) {
        return Wait.NOTHING;
      }
      if (window.entries().size() >= SPAN_MAX) {
        return isChanged ? Wait.COMMIT : Wait.NOTHING;
      }
      if (!replica.load(message, mailbox.id())) {
        return Wait.OTHER_NODES;
      }
      Content content = message.content();
      if (content != null && content.receipt() != null && replica.isTentative(message)) {
        return Wait.COMMIT;
      }
      if (content != null && duplicates.isUndecided(message, content)) {
        return Wait.OTHER_NODES;
      }
      take(message, content);
    }
    return Wait.NOTHING;
  }

  private void take(StoredMessage message, @Nullable Content content) {
    isChanged = true;
    Delivery delivery = deliveryOf(message, content);
    if (delivery == null || delivery.qos() == 0) {
      add(new Sent(message, 0, Progress.Step.DONE));
    } else {
      Progress.Step step = delivery.qos() == 1 ? Progress.Step.PUBACK : Progress.Step.PUBREC;
      add(new Sent(message, nextPacketId(), step));
    }
    if (delivery != null) {
      int packetId = delivery.qos() == 0 ? 0 : lastPacketId;
      output.add(new Client.Outgoing(packetId, delivery, false, ageOf(message)));
    }
  }

  /** Returns null if the message is not to be delivered. */
  private @Nullable Delivery deliveryOf(StoredMessage message, @Nullable Content content) {
    if (content == null) {
      return null; // Its loss is already counted.
    }
    if (Expiry.hasPassed(content.message(), ageOf(message))) {
      lost(Loss.MESSAGE_EXPIRED);
      return null;
    }
    return duplicates.isReplaced(content) ? null : matcher().deliveryOf(content);
  }

  private void lost(Loss cause) {
    Owner owner = Objects.requireNonNull(mailbox.record()).owner();
    host.lost(owner.realm(), owner.clientId(), cause, 1);
  }

  private int nextPacketId() {
    int id = lastPacketId;
    do {
      id = id % Connections.PACKET_ID_MAX + 1;
    } while (open.containsKey(id) || stale.contains(id));
    return id;
  }

  private long ageOf(StoredMessage message) {
    return Expiry.ageMillis(host, message);
  }

  private Matcher matcher() {
    if (matcher == null) {
      matcher = new Matcher(Objects.requireNonNull(mailbox.record()).subscriptions());
    }
    return matcher;
  }

  /** Writes the progress if it has changed. */
  void save() {
    if (isChanged) {
      isChanged = false;
      adoptStaleIds();
      knownStale = Set.copyOf(stale);
      VersionVector done = window.removeDone();
      List<Progress.Flight> flights = new ArrayList<>(window.entries().size());
      for (Sent sent : window.entries()) {
        StoredMessage message = sent.message;
        flights.add(
            new Progress.Flight(message.origin(), message.sequence(), sent.packetId, sent.step));
      }
      Progress progress = new Progress(epoch, ++revision, flights, knownStale, inbox.toReceipts());
      replica.write(new Change.Advance(mailbox.id(), done, progress));
    }
  }

  /** Returns the packets to send once the saved progress is committed. */
  List<Client.Outgoing> takeOutput() {
    if (output.isEmpty()) {
      return List.of();
    }
    List<Client.Outgoing> packets = output;
    output = new ArrayList<>(0);
    return packets;
  }
}
