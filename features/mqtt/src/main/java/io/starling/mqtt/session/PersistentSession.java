package io.starling.mqtt.session;

import io.starling.mqtt.packet.Delivery;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.persistent.Attachment;
import io.starling.mqtt.persistent.Client;
import io.starling.mqtt.persistent.Loss;
import io.starling.mqtt.persistent.Publication;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.Provenance;
import io.starling.mqtt.persistent.state.Receipt;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The QoS 1 and 2 traffic of a persistent session, between its connection and the store. */
final class PersistentSession {

  /** A packet from the store, or an action that must follow the packets before it. */
  private record Step(Client.@Nullable Outgoing packet, Runnable action) {

    /** Returns null for an action, and for PUBREL. */
    @Nullable Content content() {
      return packet == null ? null : packet.content();
    }
  }

  private final MqttSession session;
  private final ClientClaim claim;
  private final Attachment attachment;

  /** The checksums of the QoS 2 messages that earlier connections left unreleased, by packet id. */
  private final Map<Integer, Integer> inherited = new HashMap<>();

  /** The QoS 2 messages that the router has not passed to the store or confirmed yet. */
  private @Nullable IdentityHashMap<MqttMessage, Publication.Sender> publishing;

  /** Exists only while messages are on their way through the store. */
  private @Nullable DeliveryOrder order;

  /** Exists only while a stored message waits for the router's earlier events. */
  private @Nullable Queue<Step> steps;

  private boolean awaitsFence;

  /** Exists only while events from before a SUBSCRIBE can still arrive. */
  private @Nullable LateEvents late;

  /** Whether QoS 0 messages must wait for those that were queued before this connection. */
  private boolean mayHaveBacklog;

  /** The role that the store has. */
  private String role;

  PersistentSession(MqttSession session, Client.Welcome welcome, String role) {
    this.role = role;
    this.session = session;
    this.claim = session.claim();
    this.attachment = claim.attachment();
    welcome.unreleased().forEach(receipt -> inherited.put(receipt.packetId(), receipt.checksum()));
    mayHaveBacklog = welcome.isPresent();
  }

  // Messages to the client.

  /** Starts the delivery of the queue. */
  void start() {
    claim.execute(store -> store.exchanges().start(attachment));
    updateRole();
  }

  /** Stores the user's current role, which decides whose events are queued. */
  void updateRole() {
    String current = session.handle().principal().authrole();
    if (!current.equals(role)) {
      role = current;
      claim.execute(store -> store.connections().changeRole(attachment, current));
    }
  }

  /** Call this only for a filter with QoS 1 or 2 that is about to be stored or replayed. */
  LateEvents lateEvents() {
    late = late == null ? new LateEvents(session, this) : late;
    return late;
  }

  /** The filters of a packet are stored on all nodes, and their replays have started. */
  void filtersStored() {
    if (late != null) {
      late.startFence();
    }
  }

  void lateEventsEnded() {
    late = null;
  }

  /** Takes an event from the router. The publisher's node has queued a live one above QoS 0. */
  SendResult deliver(Event event, Delivery delivery, @Nullable SharedFrames frames) {
    MqttMessage message = delivery.message();
    long publication = event.publication();
    boolean changesValue = !event.details().retained() && changesValue(message, publication);
    if (late != null && changesValue) {
      late.reported(publication, delivery);
    }
    if (delivery.qos() == 0) {
      if (mayHaveBacklog) {
        mayHaveBacklog = false;
        order().expectBacklog();
      }
      if (order == null || order.isIdle() || !session.outbound().fits(delivery)) {
        return session.outbound().send(delivery, frames);
      }
      order.hold(delivery);
    } else if (event.details().retained()) {
      enqueue(publication, delivery);
    } else {
      order().expectLive(publication, message.topic().uri(), changesValue);
      if (isNext(publication)) {
        session.link().execute(this::proceed);
      }
    }
    return SendResult.SENT;
  }

  /** A WAMP publisher's message lacks the flag, so the router is asked after a SUBSCRIBE. */
  private boolean changesValue(MqttMessage message, long publication) {
    return message.retain()
        || (late != null && session.handle().isRetained(message.topic().uri(), publication));
  }

  /** Queues a retained event for this session only. */
  void enqueue(long publication, Delivery delivery) {
    Uri topic = delivery.message().topic().uri();
    order().expectReplay(publication, topic);
    Receivers lists = session.handle().receiversOfRetained(topic, publication);
    Provenance provenance = Provenance.of(publication, lists);
    claim.execute(store -> store.intake().enqueue(attachment, delivery, provenance));
  }

  private DeliveryOrder order() {
    if (order == null) {
      order = new DeliveryOrder(session);
    }
    return order;
  }

  /** Returns the memory of the messages that wait for earlier ones from the store. */
  long heldBytes() {
    return order == null ? 0 : order.heldBytes();
  }

  /** Discards the held messages of a connection that is gone, and returns their number. */
  int discardHeld() {
    DeliveryOrder former = order;
    order = null;
    steps = null;
    late = null;
    if (former == null) {
      return 0;
    }
    former.stop();
    return former.heldMessages();
  }

  /** See {@link Client#send}. */
  void send(List<Client.Outgoing> packets, @Nullable Runnable written) {
    packets.forEach(packet -> add(new Step(packet, () -> send(packet))));
    if (written != null) {
      add(new Step(null, () -> session.outbound().releaseWhenWritten(written)));
    }
    proceed();
  }

  private void send(Client.Outgoing packet) {
    Delivery delivery = packet.delivery();
    if (delivery == null) {
      session.outbound().release(packet.packetId());
    } else {
      sendInOrder(packet, delivery, Objects.requireNonNull(packet.content()));
    }
  }

  /** Runs an action once all messages that any node has queued so far have been sent. */
  void afterQueued(Runnable action) {
    Runnable then = claim.onLoop(() -> afterSent(action));
    claim.execute(store -> store.exchanges().afterQueued(attachment, then));
  }

  private void afterSent(Runnable action) {
    add(new Step(null, action));
    proceed();
  }

  private void add(Step step) {
    steps = steps == null ? new ArrayDeque<>() : steps;
    steps.add(step);
  }

  private void proceed() {
    while (steps != null && session.isConnected() && passes(steps.element())) {
      Step next = steps.remove();
      steps = steps.isEmpty() ? null : steps;
      next.action().run();
    }
    dropOrderIfIdle();
    session.outbound().drain();
  }

  private boolean isNext(long publication) {
    Content content = steps == null ? null : steps.element().content();
    return content != null && content.provenance().publication() == publication;
  }

  /**
   * Returns whether a packet overtakes no event that it must follow. The router's event for it
   * proves that, but may never come, so it otherwise starts a fence.
   */
  private boolean passes(Step step) {
    Client.Outgoing packet = step.packet();
    Content content = step.content();
    if (packet == null
        || content == null
        || !followsEvents(packet, content)
        || (order != null && order.expects(content))) {
      return true;
    }
    StoredMessage entry = Objects.requireNonNull(packet.entry());
    if (session.realm().service().sessions().store().routedEvents().reach(entry)) {
      return true;
    }
    if (!awaitsFence) {
      awaitsFence = true;
      claim.execute(store -> store.routedEvents().await(entry, claim.onLoop(this::fencePassed)));
    }
    return false;
  }

  /** A message from before this connection also precedes the fence of each of its SUBSCRIBEs. */
  private boolean followsEvents(Client.Outgoing packet, Content content) {
    if (content.isReplay() || packet.ageMillis() > Qos0Topics.MEMORY.toMillis()) {
      return false;
    }
    return content.provenance().followsEvents()
        || (late != null && !packet.isBacklog() && late.needsEvent(content.message()));
  }

  private void fencePassed() {
    awaitsFence = false;
    proceed();
  }

  private void dropOrderIfIdle() {
    if (order != null && order.isIdle() && !order.isAskingStore()) {
      order.stop();
      order = null;
    }
  }

  private void sendInOrder(Client.Outgoing packet, Delivery delivery, Content content) {
    int packetId = packet.packetId();
    Outbound.Ticket ticket = new Outbound.Ticket(packetId, packet.isDuplicate(), null);
    boolean isObsolete = order != null && !order.arrived(content);
    if (late != null && !isObsolete && isValue(content)) {
      late.sent(content);
    }
    if (isObsolete) {
      claim.execute(store -> store.exchanges().skip(attachment, packetId));
    } else if (!mayReceive(content)) {
      skip(packetId, Loss.NOT_AUTHORIZED);
    } else if (!session.outbound().send(delivery, ticket, packet.ageMillis())) {
      skip(packetId, Loss.TOO_LARGE);
    } else if (packet.isBacklog()) {
      session.outbound().trace(content.message(), content.provenance().publication());
    }
    if (order != null) {
      order.sendDue();
    }
  }

  private boolean isValue(Content content) {
    return content.isReplay()
        || changesValue(content.message(), content.provenance().publication());
  }

  /** A dynamic authorizer was asked about the filters, and is not asked about each topic. */
  private boolean mayReceive(Content content) {
    Uri topic = content.message().topic().uri();
    return session.handle().mayReceive(topic)
        && content.provenance().admits(session.handle().principal())
        && (!session.stored().hasRefusedTopics() || session.subscriptions().matches(topic));
  }

  private void skip(int packetId, Loss cause) {
    session.lost(cause, 1);
    claim.execute(store -> store.exchanges().skip(attachment, packetId));
  }

  void received(int packetId) {
    claim.execute(store -> store.exchanges().received(attachment, packetId));
  }

  void completed(int packetId) {
    claim.execute(store -> store.exchanges().completed(attachment, packetId));
  }

  // QoS 2 messages from the client.

  /** Returns false for a message that an earlier connection has already published. */
  boolean admit(Packet.Publish packet, MqttMessage message) {
    Integer checksum = inherited.remove(packet.packetId());
    if (checksum != null && packet.isDuplicate() && checksum == Receipt.checksum(message)) {
      return false;
    }
    if (publishing == null) {
      publishing = new IdentityHashMap<>(4);
      session.realm().service().outlet().register(session.handle().id(), this);
    }
    publishing.put(
        message, new Publication.Sender(attachment, packet.packetId(), packet.isDuplicate()));
    return true;
  }

  /** Returns where a message that the router is publishing came from. */
  Publication.@Nullable Sender senderOf(MqttMessage message) {
    return publishing == null ? null : publishing.remove(message);
  }

  /** Stores a published message's packet id, and runs {@code then} when PUBREC can be sent. */
  void published(int packetId, MqttMessage message, Runnable then) {
    senderOf(message);
    claim.execute(
        store -> store.exchanges().accept(attachment, packetId, message, claim.onLoop(then)));
  }

  /** Frees the packet id of a message that was refused. */
  void refused(int packetId, MqttMessage message, Runnable then) {
    senderOf(message);
    release(packetId, then);
  }

  /** Returns whether an earlier connection has left a packet id unreleased. */
  boolean hasInherited(int packetId) {
    return inherited.containsKey(packetId);
  }

  /** Frees a packet id, and runs {@code then} when the client can reuse it. */
  void release(int packetId, Runnable then) {
    inherited.remove(packetId);
    claim.execute(store -> store.exchanges().release(attachment, packetId, claim.onLoop(then)));
  }

  /** The router's session has ended. */
  void end() {
    if (publishing != null) {
      session.realm().service().outlet().unregister(session.handle().id());
    }
  }
}
