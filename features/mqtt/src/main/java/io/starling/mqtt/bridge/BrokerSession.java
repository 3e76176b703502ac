package io.starling.mqtt.bridge;

import io.netty.channel.Channel;
import io.starling.kit.rule.RuleContext;
import io.starling.kit.rule.RuleCounts;
import io.starling.kit.secret.SecretMask;
import io.starling.mqtt.packet.BrokerCode;
import io.starling.mqtt.packet.BrokerPacket;
import io.starling.mqtt.packet.BrokerReason;
import io.starling.mqtt.packet.ClientPacketEncoder;
import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.PacketEncoder;
import io.starling.mqtt.packet.PacketException;
import io.starling.mqtt.packet.PacketType;
import io.starling.mqtt.packet.ReasonCode;
import io.starling.mqtt.packet.Version;
import io.starling.settings.Secret;
import io.starling.wamp.text.DurationText;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection of a rule, from CONNECT to its end. It passes packets to the rule's subscriptions
 * and flows, and ends when the broker stops answering.
 *
 * <p>Threads: belongs to the rule's event loop.
 */
final class BrokerSession implements BrokerChannel.Listener {

  private static final Logger LOG = LoggerFactory.getLogger(BrokerSession.class);

  private static final int KEEP_ALIVE_SECONDS = 60;
  private static final int RECEIVE_MAXIMUM = 1000;
  private static final Duration PING_PERIOD = Duration.ofSeconds(15);
  private static final Duration CONNACK_PATIENCE = Duration.ofSeconds(15);

  /** When to open the next connection. */
  enum Resumption {
    /** One message or filter has ended the connection, and only that one has to wait. */
    AT_ONCE,
    WITH_BACKOFF,
    /** The broker has given no reason. Many brokers end a displaced connection like this. */
    UNEXPLAINED,
    /** Another client has the session, and would take it back. */
    LATE
  }

  /** The rule's job. */
  interface Owner extends Executor {

    /** Calls {@link BrokerSession#work} soon. */
    void wake();

    /** Calls {@link BrokerSession#work} after a number of nanoseconds, or earlier. */
    void wakeAfter(long nanos);

    /** The broker has accepted the connection, possibly on terms that deserve a warning. */
    void accepted(@Nullable String warning);

    void ended(String reason, Resumption resumption);
  }

  private enum State {
    CONNECTING,
    OPEN,
    /** It finishes the messages that it has. */
    STOPPING,
    /** It has sent DISCONNECT, and waits for the broker to close the connection. */
    DISCONNECTING,
    CLOSED
  }

  private final MqttRule rule;
  private final RuleContext context;
  private final RemoteSubscriptions subscriptions;
  private final OutgoingFlow outgoing;
  private final Owner owner;
  private final ClientPacketEncoder encoder;
  private final BrokerChannel channel;
  private final IncomingFlow incoming;
  private SecretMask mask = SecretMask.of(List.of());
  private State state = State.CONNECTING;
  private long pingPeriod = PING_PERIOD.toNanos();
  private long pingedAt = System.nanoTime();
  private boolean awaitsPingResponse;

  /** When the connection began, or reading was last paused. No answer is overdue before that. */
  private long listeningSince = pingedAt;

  BrokerSession(
      MqttRule rule,
      RuleContext context,
      RemoteSubscriptions subscriptions,
      OutgoingFlow outgoing,
      Channel socket,
      Owner owner) {
    this.rule = rule;
    this.context = context;
    this.subscriptions = subscriptions;
    this.outgoing = outgoing;
    this.owner = owner;
    this.encoder = new ClientPacketEncoder(rule.version());
    this.incoming = new IncomingFlow(rule, context, subscriptions, owner, owner::wake);
    this.channel = new BrokerChannel(socket, rule.version(), incoming.messageMax(), this);
  }

  IncomingFlow incoming() {
    return incoming;
  }

  /** Sends CONNECT. A rule that receives nothing needs no session at the broker. */
  void connect(RemoteBrokerSettings.@Nullable BrokerLogin login) {
    Secret password = login == null ? null : login.password();
    if (login != null && password != null) {
      mask = SecretMask.of(List.of(password)).sparing(login.username());
    }
    channel.open();
    encoder.connect(
        channel.output(),
        new ClientPacketEncoder.SessionRequest(
            rule.clientIdWith(context.mark()),
            rule.in().isEmpty() ? 0 : rule.sessionExpiry().toSeconds(),
            KEEP_ALIVE_SECONDS,
            RECEIVE_MAXIMUM),
        login == null ? null : login.username(),
        password == null ? null : password.reveal());
    channel.flush();
  }

  // ---------------------------------------------------------------------------------- packets

  @Override
  public boolean admit(int size) {
    boolean hasRoom = incoming.admit(size);
    if (!hasRoom) {
      listeningSince = System.nanoTime();
    }
    return hasRoom;
  }

  @Override
  public void received(BrokerPacket packet) {
    switch (packet) {
      case BrokerPacket.Published(int id, MqttMessage message) -> incoming.add(id, message);
      case BrokerPacket.Unreadable(int id, int qos, String reason) ->
          incoming.reject(id, qos, reason);
      case BrokerPacket.PubAck(int id, BrokerReason reason) ->
          outgoing.answered(id, masked(reason));
      case BrokerPacket.PubRec(int id) -> releaseStale(id);
      case BrokerPacket.PubRel(int id) -> incoming.release(id);
      case BrokerPacket.PubComp _ -> {}
      case BrokerPacket.SubAck(BrokerReason reason) -> subscriptions.answered(masked(reason));
      case BrokerPacket.UnsubAck(BrokerReason reason) -> subscriptions.answered(masked(reason));
      case BrokerPacket.PingResponse _ -> {
        awaitsPingResponse = false;
        outgoing.pingAnswered();
      }
      case BrokerPacket.ConnAck answer -> connected(answer);
      case BrokerPacket.Disconnected(BrokerReason reason) -> disconnected(masked(reason));
    }
  }

  private BrokerReason masked(BrokerReason reason) {
    return reason.withStrings(text -> RuleCounts.shorten(mask.hide(text)));
  }

  /** Ends an earlier client's QoS 2 exchange, for which the broker has mistaken our message. */
  private void releaseStale(int packetId) {
    if (outgoing.answered(packetId, BrokerReason.of(BrokerCode.PACKET_IDENTIFIER_IN_USE))) {
      PacketEncoder.of(rule.version())
          .ack(channel.output(), PacketType.PUBREL, packetId, ReasonCode.SUCCESS, "");
    }
  }

  private void connected(BrokerPacket.ConnAck answer) {
    if (state != State.CONNECTING) {
      throw PacketException.protocolError("CONNACK must come only once");
    }
    BrokerReason reason = masked(answer.reason());
    if (reason.isFailure()) {
      String advice = reason.is(BrokerCode.UNSUPPORTED_PROTOCOL_VERSION) ? versionAdvice() : "";
      end("the broker refuses the connection: " + reason + advice, Resumption.WITH_BACKOFF);
      return;
    }
    state = State.OPEN;
    int keepAlive = answer.limits().keepAlive();
    if (keepAlive > 0) {
      pingPeriod = Math.min(pingPeriod, TimeUnit.SECONDS.toNanos(keepAlive) / 3);
    }
    subscriptions.connected(answer.isSessionPresent());
    outgoing.connected(answer.limits());
    owner.accepted(expiryWarning(answer.sessionExpirySeconds()));
  }

  private @Nullable String expiryWarning(long grantedSeconds) {
    boolean isShorter =
        grantedSeconds != MessageProperties.ABSENT
            && grantedSeconds < rule.sessionExpiry().toSeconds();
    return isShorter && rule.receivesReliably()
        ? "the broker keeps the session for "
            + DurationText.of(Duration.ofSeconds(grantedSeconds))
            + " instead of "
            + DurationText.of(rule.sessionExpiry())
            + ", so a longer outage loses incoming messages; raise the broker's limit, or lower"
            + " session_expiry"
        : null;
  }

  private String versionAdvice() {
    return rule.version() == Version.V5
        ? "; if it lacks MQTT 5, set protocol: 3.1.1 in the rule"
        : "";
  }

  /** Sends what is due. Messages wait for a subscription's answer, so a refusal has one cause. */
  @Override
  public void work() {
    if (!isWorking()) {
      return;
    }
    incoming.acknowledge(channel);
    channel.resume();
    if (state == State.OPEN) {
      incoming.publish();
      subscriptions.request(channel);
    }
    if (isWorking() && !subscriptions.isWaiting()) {
      long delay = outgoing.send(channel);
      if (delay > 0) {
        owner.wakeAfter(delay);
      }
      if ((delay == 0 && outgoing.waitsForPing())
          || (state == State.STOPPING && outgoing.hasUnpinged())) {
        ping();
      }
    }
    channel.flush();
    if (incoming.hasSettled() && channel.isWritable()) { // Messages that were skipped just now.
      owner.wake();
    }
    if (state == State.STOPPING && outgoing.isDrained() && !incoming.isPublishing()) {
      disconnect();
    }
  }

  private boolean isWorking() {
    return state == State.OPEN || state == State.STOPPING;
  }

  private void ping() {
    if (!awaitsPingResponse) {
      awaitsPingResponse = true;
      pingedAt = System.nanoTime();
      outgoing.pinged();
      encoder.ping(channel.output());
    }
  }

  /** Checks the timeouts, and sends what has waited for a pause. */
  void tick() {
    long now = System.nanoTime();
    if (state == State.CONNECTING && now - listeningSince > CONNACK_PATIENCE.toNanos()) {
      end("no answer to CONNECT for " + DurationText.of(CONNACK_PATIENCE), Resumption.WITH_BACKOFF);
    } else if (state == State.OPEN) {
      if (channel.isPaused()) {
        listeningSince = now;
        keepAliveUnheard(now);
      } else if (now - pingedAt >= pingPeriod || outgoing.hasUnpinged()) {
        ping();
      }
      checkAnswers(now);
      work();
    }
  }

  /** No response can be read now, but the broker still needs packets. */
  private void keepAliveUnheard(long now) {
    if (now - pingedAt >= pingPeriod && channel.isWritable()) {
      awaitsPingResponse = false;
      ping();
    }
  }

  private void checkAnswers(long now) {
    Duration patience = outgoing.patience();
    long limit = now - patience.toNanos();
    if (listeningSince - limit > 0) {
      return;
    }
    boolean isMessageOverdue = outgoing.reportOverdue(limit);
    if (isMessageOverdue
        || subscriptions.isOverdue(limit)
        || (awaitsPingResponse && pingedAt - limit < 0)) {
      end("the broker has not answered for " + DurationText.of(patience), Resumption.WITH_BACKOFF);
    }
  }

  // ---------------------------------------------------------------------------------- the end

  /** Begins to stop. The broker keeps the subscriptions, and queues their messages. */
  void stop() {
    if (state == State.OPEN) {
      state = State.STOPPING;
      work();
    } else {
      closed(null);
    }
  }

  /** Sends DISCONNECT. Closing the socket could discard acknowledgements that are under way. */
  void disconnect() {
    if (isWorking()) {
      state = State.DISCONNECTING;
      incoming.acknowledge(channel);
      if (context.isDeletedForGood()) {
        subscriptions.removeAll(channel);
        encoder.endSession(channel.output());
      } else {
        encoder.disconnect(channel.output());
      }
      channel.flush();
    }
  }

  /** Ends the connection, because it holds on to events that must leave the memory. */
  void yieldMemory() {
    end("the broker takes no messages, while others wait for memory", Resumption.WITH_BACKOFF);
  }

  private void disconnected(BrokerReason reason) {
    String text = "the broker has closed the connection: " + reason;
    if (reason.is(BrokerCode.SESSION_TAKEN_OVER)) {
      end("another client has connected with the rule's client id: " + reason, Resumption.LATE);
    } else if (reason.fault() == BrokerCode.Fault.CONNECTION) {
      end(text, Resumption.WITH_BACKOFF);
    } else {
      end(text, blame(reason, text) ? Resumption.AT_ONCE : Resumption.WITH_BACKOFF);
    }
  }

  @Override
  public void closed(@Nullable Throwable cause) {
    if (cause instanceof PacketException violation) {
      end("the broker violates MQTT: " + violation.text(), Resumption.WITH_BACKOFF);
    } else if (cause == null) {
      endAndBlame(
          "the broker has closed the connection"
              + (state == State.CONNECTING ? versionAdvice() : ""));
    } else if (cause instanceof IOException || cause.getCause() instanceof IOException) {
      endAndBlame("the connection has failed: " + FailureText.of(cause));
    } else {
      LOG.atError().addKeyValue("rule", rule.name()).setCause(cause).log("an MQTT rule has failed");
      end("an internal error has occurred; see the node's log", Resumption.WITH_BACKOFF);
    }
  }

  private void endAndBlame(String reason) {
    end(reason, blame(null, reason) ? Resumption.AT_ONCE : Resumption.UNEXPLAINED);
  }

  /**
   * Some brokers refuse a message or a filter by closing the connection. Returns whether only one
   * of them can be the cause.
   */
  private boolean blame(@Nullable BrokerReason stated, String reason) {
    return state == State.OPEN && (subscriptions.blame(reason) || outgoing.blame(stated, reason));
  }

  private void end(String reason, Resumption resumption) {
    if (state != State.CLOSED) {
      state = State.CLOSED;
      channel.close();
      incoming.close();
      outgoing.disconnected();
      owner.ended(reason, resumption);
    }
  }
}
