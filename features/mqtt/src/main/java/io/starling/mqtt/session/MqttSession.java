package io.starling.mqtt.session;

import io.netty.buffer.ByteBuf;
import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.packet.OversizedPublish;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.packet.PacketEncoder;
import io.starling.mqtt.packet.PacketException;
import io.starling.mqtt.packet.PacketType;
import io.starling.mqtt.packet.ReasonCode;
import io.starling.mqtt.persistent.Attachment;
import io.starling.mqtt.persistent.Client;
import io.starling.mqtt.persistent.Loss;
import io.starling.router.loop.LongMap;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Origin;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.router.session.Connection;
import io.starling.router.session.SessionHandle;
import io.starling.transport.link.StreamLink;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.Message;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One MQTT connection. It passes the client's packets and the router's messages to the parts that
 * handle them, and closes the connection.
 *
 * <pre>
 *   CONNECTING --CONNECT--> JOINING --CONNACK--> OPEN --> CLOSED --> ENDED
 * </pre>
 *
 * <p>In CLOSED the socket is closing or gone, but the router's session still exists. Ending that
 * session publishes the will.
 *
 * <p>Threads: confined to its loop.
 */
final class MqttSession extends PacketConnection {

  private static final Logger LOG = LoggerFactory.getLogger(MqttSession.class);

  private enum State {
    CONNECTING,
    JOINING,
    OPEN,
    CLOSED,
    ENDED
  }

  private final MqttRealm realm;
  private final LoopState loop;
  private final Outbound outbound = new Outbound(this);
  private final Subscriptions subscriptions = new Subscriptions(this);

  private State state = State.CONNECTING;
  private String clientId = "";
  private boolean isBridge;
  private boolean askedForSession;
  private boolean hasWill;
  private long lastRequest;
  private ClientEvents.Reason ending = ClientEvents.Reason.LOST;

  private @Nullable Connection connection;
  private @Nullable SessionHandle handle;
  private @Nullable Login login;
  private @Nullable Inbound inbound;
  private @Nullable ServedProcedures procedures;
  private @Nullable ClientClaim claim;
  private @Nullable StoredSubscriptions stored;
  private @Nullable PersistentSession persistent;

  /** The callbacks for the router's answers to requests other than PUBLISH. */
  private @Nullable LongMap<Consumer<Message>> awaited;

  MqttSession(StreamLink link, MqttRealm realm, LoopState loop) {
    super(link);
    this.realm = realm;
    this.loop = loop;
  }

  // Packets from the client.

  @Override
  public void connected(Connection client) {
    connection = client;
  }

  @Override
  void handle(ByteBuf in, int size) {
    if (state == State.CONNECTING) {
      useVersion(loop.decoder.versionOf(in, size));
    }
    dispatch(loop.decoder.decode(in, size, encoder().version()));
  }

  @Override
  void handle(OversizedPublish head, String problem) {
    inbound().refuseOversized(head, problem);
  }

  private void dispatch(Packet packet) {
    switch (packet) {
      case Packet.Publish publish -> inbound().publish(publish);
      case Packet.Ack ack when ack.type() == PacketType.PUBREL -> inbound().release(ack.packetId());
      case Packet.Ack ack -> outbound.acknowledged(ack);
      case Packet.Subscribe subscribe -> FilterRequest.subscribe(this, subscribe);
      case Packet.Unsubscribe unsubscribe -> FilterRequest.unsubscribe(this, unsubscribe);
      case Packet.PingRequest _ -> write(encoder()::pingResponse);
      case Packet.Connect connect -> connect(connect);
      case Packet.Disconnect disconnect -> disconnect(disconnect);
    }
  }

  private void connect(Packet.Connect connect) {
    if (state != State.CONNECTING) {
      throw PacketException.protocolError("the client sent a second CONNECT");
    }
    Packet.ConnectProperties asked = connect.properties();
    useLimitsOf(connect);
    isBridge = connect.isBridge();
    askedForSession = asked.sessionExpirySeconds() > 0;
    outbound.limit(asked.receiveMaximum(), asked.topicAliasMaximum());
    clientId = Login.clientIdOf(connect);
    state = State.JOINING;
    holdInput();
    Login begun = new Login(this, connect);
    login = begun;
    begun.begin();
  }

  /** The router has opened the session. */
  void joined() {
    handle = router().handle(Objects.requireNonNull(connection));
  }

  /** The client id is being claimed. The will, if there is one, is a testament. */
  void claimed(ClientClaim begun, boolean hasTestament) {
    claim = begun;
    hasWill = hasTestament;
  }

  /** The session store keeps this session. */
  void persist(PersistentSession traffic) {
    persistent = traffic;
  }

  /** Sends CONNACK, and continues with the packets that followed CONNECT. */
  void accept(PacketEncoder.Terms terms, int keepAlive) {
    login = null;
    state = State.OPEN;
    realm.connected();
    ClientEvents.connected(this, terms.isSessionPresent(), keepAlive);
    write(out -> encoder().accept(out, terms));
    keepAlive(keepAlive);
    releaseInput();
  }

  private void disconnect(Packet.Disconnect disconnect) {
    if (disconnect.sessionExpirySeconds() > 0 && !askedForSession) {
      throw PacketException.protocolError(
          "DISCONNECT cannot set a session expiry interval, because CONNECT had none");
    }
    if (disconnect.isNormal()) {
      discardWill();
      outbound.forgetInFlight();
    }
    ending = ClientEvents.Reason.DISCONNECT;
    packetsEnded();
    link().close(CloseCause.GOODBYE);
    disconnected(
        settings().sessions().grantExpiry(disconnect.sessionExpirySeconds()),
        !disconnect.isNormal());
  }

  private void discardWill() {
    hasWill = false;
    if (handle != null) {
      handle.discardTestaments();
    }
  }

  @Override
  public void packetsEnded() {
    if (inbound != null) {
      inbound.endBatch();
    }
  }

  // Messages to and from the router.

  long nextRequest() {
    return ++lastRequest;
  }

  /** Passes a message to the router. Must not be called while the router is running. */
  void submit(Message message) {
    Connection client = connection;
    if (client != null) {
      router().receive(client, message, now());
    }
  }

  /** Like {@link #submit(Message)}. The answer arrives while the router is running. */
  void submit(long request, Message message, Consumer<Message> answer) {
    if (awaited == null) {
      awaited = new LongMap<>();
    }
    awaited.put(request, answer);
    submit(message);
  }

  @Override
  public SendResult send(Message message, @Nullable SharedFrames frames) {
    if (!link().isConnected()) {
      if (message instanceof Goodbye || message instanceof Abort) {
        link().execute(this::end);
      }
      return SendResult.CLOSED;
    }
    return switch (message) {
      case Event event -> subscriptions.deliver(event, frames);
      case Invocation invocation -> procedures().invoke(invocation);
      default -> {
        RouterAnswers.dispatch(this, message);
        yield SendResult.SENT;
      }
    };
  }

  void answered(long request, Message answer) {
    LongMap<Consumer<Message>> waiting = awaited;
    Consumer<Message> next = waiting == null ? null : waiting.remove(request);
    if (waiting != null && waiting.isEmpty()) {
      awaited = null;
    }
    if (next != null) {
      next.accept(answer);
    }
  }

  // Output.

  @Override
  public void writable() {
    outbound.drain();
  }

  /** Releases the publishers that wait for this client. */
  void caughtUp() {
    if (connection != null) {
      router().writable(connection, now());
    }
  }

  @Override
  public boolean mustDeliver(Event event) {
    outbound.fellBehind();
    return subscriptions.qosOf(event) > 0;
  }

  @Override
  public boolean mayMiss(Event event) {
    return subscriptions.qosOf(event) == 0;
  }

  @Override
  public boolean allowsFilteredSubscriptions() {
    return settings().wideSubscriptions() == MqttSettings.WideSubscriptions.FILTER;
  }

  @Override
  public void rightsChanged() {
    if (stored != null) {
      stored.rightsChanged();
    }
    if (persistent != null) {
      persistent.updateRole();
    }
  }

  @Override
  public boolean missedEvents(long subscription) {
    if (!subscriptions.promisesDelivery(subscription)) {
      return true;
    }
    if (persistent() != null) {
      return false;
    }
    close(ReasonCode.UNSPECIFIED_ERROR, "messages were lost while another node was unreachable");
    return true;
  }

  @Override
  public boolean replaysAll() {
    return true;
  }

  @Override
  public long heldBytes() {
    return outbound.queuedBytes();
  }

  // The end.

  @Override
  public void close(CloseCause cause) {
    if (cause == CloseCause.SLOW_RECEIVER) {
      outbound.reportOverflow();
    }
    dismiss(Outcome.of(cause));
  }

  /** The router has ended the session, and has published the will. */
  void dismiss(Outcome refusal) {
    close(refusal.reason(), refusal.text());
    link().execute(this::end);
  }

  /** Tells the client why, if its version can say so, and closes the connection. */
  @Override
  void close(ReasonCode reason, String text) {
    if (!link().isConnected()) {
      return;
    }
    LOG.atDebug()
        .addKeyValue("realm", realm.uri())
        .addKeyValue("client_id", clientId)
        .addKeyValue("reason", reason.label())
        .addKeyValue("error", text)
        .log("closing an MQTT connection");
    realm.statistics().disconnected(reason);
    ending = ClientEvents.Reason.of(reason, text);
    if (state == State.OPEN) {
      write(out -> encoder().disconnect(out, reason, text));
    } else if (state == State.JOINING || reason != ReasonCode.UNSPECIFIED_ERROR) {
      write(out -> encoder().refuse(out, reason, text));
    }
    link().close(CloseCause.REFUSED);
    link().execute(this::disconnected);
  }

  @Override
  public void disconnected() {
    disconnected(MessageProperties.ABSENT, state == State.OPEN);
  }

  private void disconnected(long expirySeconds, boolean keepsWill) {
    if (state == State.CLOSED || state == State.ENDED) {
      return;
    }
    boolean wasOpen = state == State.OPEN;
    state = State.CLOSED;
    if (claim != null) {
      Attachment attachment = claim.attachment();
      claim.execute(store -> store.connections().disconnect(attachment, expirySeconds, keepsWill));
    }
    login = null;
    subscriptions.clear();
    if (stored != null) {
      stored.stop();
    }
    if (inbound != null) {
      inbound.discardAliases();
    }
    if (wasOpen) {
      realm.statistics().clients().decrement();
      ClientEvents.disconnected(this, ending);
      outbound.discard(ending.isShutdown());
      new Departure(this).begin();
    } else {
      discardWill();
      end();
    }
  }

  /**
   * Ends this session because it has lost its client id or its stored state.
   *
   * @param successor the connection of this node that takes the client id, or null
   */
  void evict(Client.Eviction reason, @Nullable Origin successor) {
    boolean isReplaced =
        reason == Client.Eviction.TAKEN_OVER || reason == Client.Eviction.SUPERSEDED;
    if (isReplaced && isOpen() && isConnected()) {
      ClientEvents.takenOver(this, successor);
    }
    if (reason == Client.Eviction.SUPERSEDED && state != State.ENDED) {
      discardWill();
    }
    Outcome outcome = Departure.outcomeOf(reason);
    close(outcome.reason(), outcome.text());
    if (isReplaced) {
      end();
    }
  }

  /** Ends the router's session, which publishes the will. */
  void end() {
    if (inbound != null) {
      inbound.resume();
    }
    disconnected();
    Connection client = connection;
    state = State.ENDED;
    connection = null;
    if (client == null) {
      return;
    }
    router().disconnected(client, now());
    // The socket can outlast the session, and nothing is charged for these any more.
    subscriptions.discardFilters();
    stored = null;
    awaited = null;
    if (persistent != null) {
      persistent.end();
    }
    if (claim != null) {
      releaseClientId(claim);
    }
    if (handle != null) {
      realm.release(this);
    }
  }

  /** A successor on another node would be refused a procedure whose route it still has. */
  private void releaseClientId(ClientClaim held) {
    if (hasWill) {
      held.willPublished();
    }
    if (procedures != null && procedures.hasRegistrations()) {
      router().whenRoutesActive(held::release);
    } else {
      held.release();
    }
  }

  // The parts, and what they need.

  @Override
  public @Nullable Object keptForLogin() {
    return login == null ? null : login.connect();
  }

  @Override
  public String clientId() {
    return clientId;
  }

  @Override
  boolean isOpen() {
    return state == State.OPEN;
  }

  /** Counts lost messages under the client's id. */
  void lost(Loss cause, long messages) {
    realm.service().sessions().host().lost(realm.uri().text(), clientId, cause, messages);
  }

  boolean isBridge() {
    return isBridge;
  }

  SessionHandle handle() {
    return Objects.requireNonNull(handle);
  }

  /** Returns whether the router still had the session when {@link #joined} was called. */
  boolean hasJoined() {
    return handle != null;
  }

  MqttRealm realm() {
    return realm;
  }

  MqttSettings settings() {
    return realm.service().settings();
  }

  LoopState loop() {
    return loop;
  }

  Outbound outbound() {
    return outbound;
  }

  Subscriptions subscriptions() {
    return subscriptions;
  }

  Inbound inbound() {
    if (inbound == null) {
      inbound = new Inbound(this);
    }
    return inbound;
  }

  ServedProcedures procedures() {
    if (procedures == null) {
      procedures = new ServedProcedures(this);
    }
    return procedures;
  }

  Login login() {
    return Objects.requireNonNull(login);
  }

  ClientClaim claim() {
    return Objects.requireNonNull(claim);
  }

  /** Returns null for a clean session. */
  @Nullable PersistentSession persistent() {
    return persistent;
  }

  boolean hasStored() {
    return stored != null;
  }

  StoredSubscriptions stored() {
    if (stored == null) {
      stored = new StoredSubscriptions(this);
    }
    return stored;
  }

  /** Returns whether messages of the client wait for an authorizer, or for an earlier will. */
  boolean hasWaitingMessages() {
    return handle().isWaiting() || (inbound != null && inbound.hasPausedMessages());
  }

  boolean hasWill() {
    return hasWill;
  }

  boolean hasEnded() {
    return state == State.ENDED;
  }
}
