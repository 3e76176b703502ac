package io.starling.mqtt.session;

import io.starling.mqtt.packet.Delivery;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.persistent.Attachment;
import io.starling.mqtt.persistent.Client;
import io.starling.mqtt.persistent.Loss;
import io.starling.mqtt.persistent.Publication;
import io.starling.mqtt.persistent.state.Receipt;
import io.starling.router.port.Authorizer.Action;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The QoS 1 and 2 traffic of a persistent session, between its connection and the store. */
final class PersistentSession {

  private final MqttSession session;
  private final ClientClaim claim;
  private final Attachment attachment;

  /** The checksums of the QoS 2 messages that earlier connections left unreleased, by packet id. */
  private final Map<Integer, Integer> inherited = new HashMap<>();

  /** The QoS 2 messages that the router has not passed to the store or confirmed yet. */
  private @Nullable IdentityHashMap<MqttMessage, Publication.Sender> publishing;

  PersistentSession(MqttSession session, List<Receipt> unreleased) {
    this.session = session;
    this.claim = session.claim();
    this.attachment = claim.attachment();
    unreleased.forEach(receipt -> inherited.put(receipt.packetId(), receipt.checksum()));
  }

  // Messages to the client.

  /** Starts the delivery of the queue. */
  void start() {
    claim.execute(store -> store.exchanges().start(attachment));
  }

  /** Queues a message that is only for this client. */
  void enqueue(Delivery delivery) {
    claim.execute(store -> store.intake().enqueue(attachment, delivery));
  }

  void send(List<Client.Outgoing> packets) {
    for (int i = 0; i < packets.size() && session.isConnected(); i++) {
      Client.Outgoing packet = packets.get(i);
      Delivery delivery = packet.delivery();
      Outbound.Ticket ticket = new Outbound.Ticket(packet.packetId(), packet.isDuplicate(), null);
      if (delivery == null) {
        session.outbound().release(packet.packetId());
      } else if (!mayReceive(delivery.message().topic().uri())) {
        skip(packet.packetId(), Loss.NOT_AUTHORIZED);
      } else if (!session.outbound().send(delivery, ticket, packet.ageMillis())) {
        skip(packet.packetId(), Loss.TOO_LARGE);
      }
    }
  }

  /** A dynamic authorizer was asked about the filters, and is not asked about each topic. */
  private boolean mayReceive(Uri topic) {
    return session.handle().may(Action.SUBSCRIBE, topic)
        && (!session.stored().hasRefused() || session.subscriptions().matches(topic));
  }

  private void skip(int packetId, Loss cause) {
    session
        .realm()
        .service()
        .sessions()
        .host()
        .lost(session.realm().uri().text(), session.clientId(), cause, 1);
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
