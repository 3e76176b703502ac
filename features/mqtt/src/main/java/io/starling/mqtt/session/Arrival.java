package io.starling.mqtt.session;

import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.packet.PacketEncoder;
import io.starling.mqtt.packet.Version;
import io.starling.mqtt.persistent.Attachment;
import io.starling.mqtt.persistent.Client;
import io.starling.mqtt.persistent.state.DelayedWill;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.router.port.Principal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes over the client id for an authenticated client, restores its session, and accepts it. */
final class Arrival {

  private final MqttSession session;
  private final Packet.Connect connect;
  private final long expirySeconds;

  Arrival(MqttSession session, Packet.Connect connect) {
    this.session = session;
    this.connect = connect;
    this.expirySeconds = session.settings().sessions().grantExpiry(askedExpiry());
  }

  private long askedExpiry() {
    if (connect.version() == Version.V5) {
      return connect.properties().sessionExpirySeconds();
    }
    return connect.cleanStart() ? 0 : SessionRecord.NEVER;
  }

  static Owner ownerOf(MqttSession session) {
    return SessionCounterpart.ownerOf(
        session.realm().uri(),
        session.handle().realmIncarnation(),
        session.handle().principal(),
        session.clientId());
  }

  void begin() {
    MqttSession previous = session.realm().claim(session);
    if (previous == null) {
      claim();
    } else {
      previous.link().execute(() -> previous.link().afterHeldInput(() -> takeOver(previous)));
    }
  }

  /**
   * Runs on the loop of the previous session, once that has handled the packets it has read. The
   * fence lets its last events precede this client's, and the store watches its will.
   */
  private void takeOver(MqttSession previous) {
    try {
      previous.evict(Client.Eviction.TAKEN_OVER, session.link().origin());
    } finally {
      FenceWait wait = new FenceWait(previous, () -> session.link().execute(this::claim));
      previous.router().afterDelivery(session.realm().uri(), wait.start());
    }
  }

  private void claim() {
    if (!session.isConnected()) {
      return;
    }
    DelayedWill will = delayedWill();
    if (will != null) {
      session.handle().discardTestaments();
    }
    Attachment.Request request =
        new Attachment.Request(
            ownerOf(session),
            connect.cleanStart(),
            expirySeconds,
            session.outbound().window(),
            will);
    ClientClaim claim = new ClientClaim(session, this, request);
    session.claimed(claim, will == null && connect.will() != null);
    claim.execute(store -> store.connections().connect(claim.attachment(), request));
  }

  /** A delayed will belongs to the stored session. Any other is a testament of the connection. */
  private @Nullable DelayedWill delayedWill() {
    Packet.Will will = connect.will();
    if (will == null || will.delaySeconds() == 0 || expirySeconds == 0) {
      return null;
    }
    Principal.Rights rights = session.handle().principal().rights();
    return new DelayedWill(
        will.message(), will.delaySeconds(), rights.subject(), rights.roles(), rights.isVouched());
  }

  /** The store has given the client id to this connection, and knows it under a role. */
  void admitted(Client.Welcome welcome, String role) {
    if (!session.isConnected()) {
      return;
    }
    if (!welcome.isPersistent()) {
      accept(false);
      return;
    }
    PersistentSession persistent = new PersistentSession(session, welcome, role);
    session.persist(persistent);
    List<Subscription> inherited = session.stored().inherit(welcome.subscriptions());
    FilterRequest.restore(
        session,
        inherited,
        this::refused,
        () -> {
          accept(welcome.isPresent());
          persistent.start();
        });
  }

  /** A refused filter loses its queued messages, so the client retries if that can help. */
  private void refused(Subscription subscription, Outcome refusal) {
    if (refusal.isPermanent() || subscription.isProcedure()) {
      session.stored().refuse(subscription, refusal);
    } else {
      session.close(refusal.reason(), refusal.text());
    }
  }

  private void accept(boolean isSessionPresent) {
    if (!session.isConnected()) {
      return;
    }
    MqttSettings settings = session.settings();
    int longest = (int) settings.maxKeepAlive().toSeconds();
    int asked = connect.keepAlive();
    boolean isCapped =
        connect.version() == Version.V5 && longest > 0 && (asked == 0 || asked > longest);
    PacketEncoder.Terms terms =
        new PacketEncoder.Terms(
            isSessionPresent,
            expirySeconds == askedExpiry() ? MessageProperties.ABSENT : expirySeconds,
            settings.receiveMaximum(),
            session.link().receiveSizeMax(),
            settings.topicAliases(),
            connect.clientId().isEmpty() ? session.clientId() : null,
            isCapped ? longest : MessageProperties.ABSENT);
    session.accept(terms, isCapped ? longest : asked);
  }
}
