package io.starling.graphql.socket;

import io.netty.buffer.ByteBuf;
import io.starling.documents.json.Json;
import io.starling.graphql.engine.Failure;
import io.starling.graphql.execution.Caller;
import io.starling.graphql.execution.Counts;
import io.starling.graphql.execution.Endpoint;
import io.starling.graphql.execution.Failures;
import io.starling.graphql.execution.Memory;
import io.starling.graphql.execution.Request;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.session.Credential;
import io.starling.router.port.CloseCause;
import io.starling.router.port.MemoryRefusal;
import io.starling.router.port.Origin;
import io.starling.router.port.PageGate;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.router.session.Connection;
import io.starling.transport.link.StreamHandler;
import io.starling.transport.link.StreamLink;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One WebSocket with the protocol {@code graphql-transport-ws}: its login, its operations, and its
 * end. The router sees it as the link of a session, so timeouts, revocation and the limits for slow
 * subscribers apply as they do to WAMP clients.
 *
 * <p>Threads: confined to its loop.
 */
final class Transport implements StreamHandler {

  private static final Duration PING_INTERVAL = Duration.ofSeconds(30);
  private static final Duration SILENCE_MAX = PING_INTERVAL.multipliedBy(3);
  private static final Duration LOGIN_LIFE_MAX = Duration.ofDays(365);
  private static final int ID_LENGTH_MAX = 256;

  private final StreamLink link;
  private final Endpoint endpoint;
  private final List<RouterSession> sessions = new ArrayList<>(1);
  private final Map<String, OpenOperation> operations = new HashMap<>();
  private final WaitingEvents waiting = new WaitingEvents();
  private final LargeEventTurns turns;
  private final DurableBacklog backlog;
  private final @Nullable String upgradeLogin;
  private final Runnable retired;
  private @Nullable Credential credential;

  private long heardAt;
  private long expiresAt;
  private boolean isAcknowledged;
  private boolean isBehind;
  private boolean isDisconnected;

  Transport(StreamLink link, Endpoint endpoint, @Nullable String upgradeLogin) {
    this.link = link;
    this.endpoint = endpoint;
    this.upgradeLogin = upgradeLogin;
    this.turns = new LargeEventTurns(this, endpoint.openWindow());
    this.backlog = new DurableBacklog(link, endpoint.openBacklogWindow());
    this.retired = () -> link.execute(() -> close(CloseCode.RESTART, "the schema has changed"));
  }

  @Override
  public void connected(Connection connection) {
    sessions.add(new RouterSession(this));
    sessions.getFirst().connected(connection);
    endpoint.counts().add(Counts.Of.CONNECTIONS, 1);
    endpoint.watch(retired);
  }

  // Messages from the client.

  @Override
  public int packetSize(ByteBuf in) {
    return in.readableBytes();
  }

  @Override
  public void packet(ByteBuf in, int size) {
    heardAt = link.loop().now();
    byte[] text = new byte[size];
    in.readBytes(text);
    if (size > endpoint.gateway().requestSize()) {
      oversized(size, endpoint.gateway().requestSize());
      return;
    }
    Memory memory = endpoint.openMemory();
    boolean isTakenOver = false;
    try {
      isTakenOver = handle(Json.read(text, memory), memory);
    } catch (MemoryRefusal refused) {
      endpoint.counts().failed(Failures.of(refused));
      close(refused.isFull() ? CloseCode.TRY_AGAIN_LATER : CloseCode.TOO_BIG, refused.text());
    } catch (IllegalArgumentException | ApiError malformed) {
      close(CloseCode.BAD_REQUEST, "invalid message: " + malformed.getMessage());
    } finally {
      if (!isTakenOver) {
        memory.close();
      }
    }
  }

  /** Returns whether an operation has taken over the message's memory. */
  private boolean handle(@Nullable Object json, Memory memory) {
    if (!(json instanceof Map<?, ?> message && message.get("type") instanceof String type)) {
      throw new IllegalArgumentException("expected a JSON object with a type");
    }
    switch (type) {
      case "subscribe" -> {
        return open(id(message), Request.of(message.get("payload")), memory);
      }
      case "complete" -> {
        OpenOperation operation = operations.get(id(message));
        if (operation != null) {
          operation.close();
        }
      }
      case "connection_init" -> logIn(message.get("payload"));
      case "ping" -> send(Map.of("type", "pong"));
      case "pong" -> {}
      default -> throw new IllegalArgumentException("unknown type " + type);
    }
    return false;
  }

  private static String id(Map<?, ?> message) {
    if (message.get("id") instanceof String id && !id.isEmpty() && id.length() <= ID_LENGTH_MAX) {
      return id;
    }
    throw new IllegalArgumentException("id must be a string of 1 to 256 characters");
  }

  private void logIn(@Nullable Object payload) {
    if (credential != null) {
      close(CloseCode.DUPLICATE_INIT, "Too many initialisation requests");
      return;
    }
    String given = authorization(payload);
    String header = given == null ? upgradeLogin : given;
    Credential user =
        header == null
            ? Credential.cookieOrAnonymous(endpoint.realm(), link.origin())
            : Credential.of(endpoint.realm(), header);
    credential = user;
    var _ = sessions.getFirst().join(user).thenRun(() -> acknowledge(user));
  }

  /** Finds {@code Authorization} in any case, at the top or in {@code headers}. */
  private static @Nullable String authorization(@Nullable Object payload) {
    if (!(payload instanceof Map<?, ?> parameters)) {
      return null;
    }
    for (Map.Entry<?, ?> entry : parameters.entrySet()) {
      if (entry.getKey().toString().equalsIgnoreCase("authorization")
          && entry.getValue() instanceof String header
          && !header.isEmpty()) {
        return header;
      }
    }
    return authorization(parameters.get("headers"));
  }

  private void acknowledge(Credential user) {
    long now = System.nanoTime();
    isAcknowledged = true;
    expiresAt = now + user.timeLeft(LOGIN_LIFE_MAX).toNanos();
    send(Map.of("type", "connection_ack"));
    schedule(now);
  }

  private boolean open(String id, Request request, Memory memory) {
    int limit = endpoint.gateway().subscriptions();
    if (!isAcknowledged) {
      close(CloseCode.UNAUTHORIZED, "Unauthorized");
    } else if (operations.containsKey(id)) {
      close(CloseCode.DUPLICATE_ID, "Subscriber for " + id + " already exists");
    } else if (operations.size() == limit) {
      refuse(id, Failure.limit("subscriptions", limit + " operations are already open"));
    } else {
      OpenOperation operation = new OpenOperation(id, request, memory, this);
      operations.put(id, operation);
      endpoint.counts().add(Counts.Of.OPERATIONS, 1);
      operation.start();
      return true;
    }
    return false;
  }

  @Override
  public void packetsEnded() {}

  @Override
  public void oversized(int size, int limit) {
    Failure failure =
        Failure.limit("request-size", "the message is larger than " + limit + " bytes");
    endpoint.counts().failed(failure);
    close(CloseCode.TOO_BIG, String.valueOf(failure.getMessage()));
  }

  @Override
  public void timeout(long now) {
    if (!link.isListening()) {
      heardAt = now;
    }
    if (now - expiresAt >= 0) {
      close(CloseCode.FORBIDDEN, "the token has expired");
    } else if (now - heardAt > SILENCE_MAX.toNanos()) {
      close(CloseCode.GOING_AWAY, "the client does not answer pings");
    } else if (backlog.mustYield()) {
      close(CloseCause.SLOW_RECEIVER);
    } else {
      send(Map.of("type", "ping"));
      schedule(now);
    }
  }

  private void schedule(long now) {
    link.setTimer(Duration.ofNanos(Math.clamp(expiresAt - now, 1, PING_INTERVAL.toNanos())), now);
  }

  // Used by operations.

  StreamLink link() {
    return link;
  }

  Endpoint endpoint() {
    return endpoint;
  }

  /** Calls use the pooled sessions of HTTP requests, which parse large results off the loop. */
  Caller caller() {
    Credential user = Objects.requireNonNull(credential);
    Origin origin = link.origin();
    return () -> endpoint.gateway().door().sessions().session(user, origin);
  }

  /** Returns a session that has not subscribed to a topic, and opens one if necessary. */
  RouterSession sessionFor(Source source) {
    for (RouterSession session : sessions) {
      if (session.isFreeFor(source)) {
        return session;
      }
    }
    if (sessions.size() > endpoint.gateway().subscriptions()) {
      throw Failure.limit("subscriptions", "canceled subscriptions are still being closed");
    }
    RouterSession another = new RouterSession(this);
    sessions.add(another);
    another.connected(link.loop().core().connect(another, link.origin(), System.nanoTime()));
    var _ = another.join(Objects.requireNonNull(credential));
    return another;
  }

  void send(Object message) {
    link.sendText(Json.write(message).getBytes(StandardCharsets.UTF_8));
  }

  void refuse(String id, Failure failure) {
    endpoint.counts().failed(failure);
    send(OpenOperation.message(id, "error", failure.errors()));
  }

  void closed(String id) {
    operations.remove(id);
  }

  // Flow control.

  /** Returns an event's payload for a subscription's queue. {@link #release} must follow. */
  Payload hold(Payload lent) {
    Payload payload = endpoint.gateway().payloads().copyOf(lent);
    waiting.add(payload);
    heldBytesChanged();
    return payload;
  }

  void release(Payload payload) {
    waiting.remove(payload);
    heldBytesChanged();
  }

  LargeEventTurns turns() {
    return turns;
  }

  DurableBacklog backlog() {
    return backlog;
  }

  @Override
  public PageGate pageGate() {
    return backlog.gate();
  }

  private void heldBytesChanged() {
    turns.reportUnexecuted();

    if (link.isConnected()) {
      link.heldBytesChanged();
      checkCaughtUp();
    }
  }

  boolean isWritable() {
    return !link.isOutputAbove(link.outboundSoft() / 2);
  }

  @Override
  public void writable() {
    List.copyOf(operations.values()).forEach(OpenOperation::writable);
    turns.proceed();
    checkCaughtUp();
  }

  private void checkCaughtUp() {
    if (isBehind && socketQueuedBytes() <= link.outboundSoft() / 2) {
      isBehind = false;
      sessions.forEach(RouterSession::caughtUp);
    }
  }

  /** GraphQL cannot report a gap in live events, so a slow client is disconnected instead. */
  @Override
  public boolean mustDeliver(Event event) {
    isBehind = true;
    return true;
  }

  @Override
  public long heldBytes() {
    return waiting.bytes();
  }

  @Override
  public long queuedBytes() {
    return sessions.getFirst().queuedBytes();
  }

  /**
   * The router reads a durable history while less than half of the soft limit is queued. Reporting
   * exactly half makes it wait for a backlogged node, without treating the client as slow.
   */
  long socketQueuedBytes() {
    return Math.max(link.queuedBytes(), endpoint.isBacklogged() ? link.outboundSoft() / 2 : 0);
  }

  @Override
  public void pauseReading() {
    link.pauseReading();
  }

  @Override
  public void resumeReading() {
    link.resumeReading();
  }

  @Override
  public SendResult send(Message message, @Nullable SharedFrames frames) {
    return sessions.getFirst().send(message, frames);
  }

  // The end.

  @Override
  public void close(CloseCause cause) {
    switch (cause) {
      case HELLO_TIMEOUT -> close(CloseCode.INIT_TIMEOUT, "Connection initialisation timeout");
      case SHUTDOWN, HANG_UP -> close(CloseCode.GOING_AWAY, "the node is stopping");
      case SLOW_RECEIVER -> close(CloseCode.TRY_AGAIN_LATER, "the client reads too slowly");
      default -> close(CloseCode.TRY_AGAIN_LATER, cause.label());
    }
  }

  void close(CloseCode code, String reason) {
    link.closeWebSocket(code.number, reason);
    link.execute(this::disconnected);
  }

  @Override
  public void disconnected() {
    if (!isDisconnected) {
      isDisconnected = true;
      turns.close();
      backlog.close();
      List.copyOf(operations.values()).forEach(OpenOperation::disconnected);
      sessions.forEach(RouterSession::disconnect);
      endpoint.unwatch(retired);
      endpoint.counts().add(Counts.Of.CONNECTIONS, -1);
    }
  }
}
