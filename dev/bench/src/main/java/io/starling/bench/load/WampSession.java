package io.starling.bench.load;

import io.netty.channel.Channel;
import io.starling.bench.load.SessionOptions.Login;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A WAMP session. It reads only the fields that it needs from each message. */
class WampSession extends FramedClient {

  // A resumable session reports what it has received at the first of these limits.
  private static final int UNREPORTED_MESSAGES_MAX = 64;
  private static final int UNREPORTED_BYTES_MAX = 64 << 10;

  final WampMessages messages;
  private final @Nullable Login login;
  private long received;
  private long reported;
  private int unreportedBytes;

  WampSession(
      Loop loop, Channel channel, Framing framing, WampMessages messages, @Nullable Login login) {
    super(loop, channel, framing, messages.codec);
    this.messages = messages;
    this.login = login;
  }

  static BiFunction<Loop, Channel, Client> factory(Framing framing, WampMessages messages) {
    return (loop, channel) ->
        new WampSession(loop, channel, framing, messages, messages.options.nextLogin());
  }

  @Override
  void opened() {
    send(messages.hello(login));
  }

  @Override
  CompletableFuture<Long> register(int procedure) {
    return replyTo(request(messages.register.get(procedure)));
  }

  @Override
  CompletableFuture<Long> unregister(long registration) {
    return replyTo(request(codec.template(MessageType.UNREGISTER, registration)));
  }

  @Override
  CompletableFuture<Long> subscribe(int topic) {
    return replyTo(request(messages.subscribe.get(topic)));
  }

  @Override
  long call(int procedure) {
    return request(messages.call.get(procedure));
  }

  @Override
  void publish(int topic, long stamp) {
    sendStamped(messages.publish.get(topic), stamp);
  }

  @Override
  void sayGoodbye() {
    send(messages.goodbye);
  }

  @Override
  public void message(byte[] bytes, int from, int to) {
    int type = codec.startMessage(bytes, from);
    switch (type) {
      case MessageType.RESULT -> readResult(codec.readNumber());
      case MessageType.PUBLISHED -> listener().result(codec.readNumber());
      case MessageType.RECEIVED -> {} // The generator never resumes, so it keeps no messages.
      case MessageType.INVOCATION -> send(messages.yield, codec.readNumber());
      case MessageType.EVENT -> {
        codec.readNumber(); // subscription
        codec.readNumber(); // publication
        readEvent();
      }
      case MessageType.CHALLENGE ->
          send(
              codec.encode(
                  MessageType.AUTHENTICATE,
                  Objects.requireNonNull(login).secret(),
                  WampMessages.NONE));
      case MessageType.WELCOME -> readWelcome(Bytes.text(bytes, from, to));
      case MessageType.REGISTERED, MessageType.SUBSCRIBED ->
          confirm(codec.readNumber(), codec.readNumber());
      case MessageType.UNREGISTERED -> confirm(codec.readNumber(), 0);
      case MessageType.ERROR -> readError();
      case MessageType.ABORT, MessageType.GOODBYE -> readEnd();
      default -> throw MessageType.unexpected(type);
    }
    if (messages.options.resumable && type >= MessageType.ERROR && type != MessageType.RECEIVED) {
      countReceived(to - from);
    }
  }

  /** Handles a result. The codec's cursor is at its details. */
  void readResult(long request) {
    answered(request);
  }

  /** Handles an event. The codec's cursor is at its details. */
  void readEvent() {
    codec.skip();
    codec.enterList();
    readStamp();
  }

  private void readWelcome(String message) {
    messages.checkWelcome(message);
    if (messages.options.heartbeatSeconds > 0) {
      schedulePing();
    }
    confirm(JOIN, codec.readNumber());
  }

  private void schedulePing() {
    long delay = (long) (messages.options.heartbeatSeconds * 1e9);
    var _ = loop.executor.schedule(this::ping, delay, TimeUnit.NANOSECONDS);
  }

  private void ping() {
    if (!isLeaving()) {
      var _ = replyTo(request(messages.ping)).thenRun(this::schedulePing);
    }
  }

  private void countReceived(int length) {
    unreportedBytes += length;
    if (++received - reported >= UNREPORTED_MESSAGES_MAX
        || unreportedBytes >= UNREPORTED_BYTES_MAX) {
      reported = received;
      unreportedBytes = 0;
      send(codec.encode(MessageType.RECEIVED, received));
    }
  }

  private void readError() {
    long requestType = codec.readNumber();
    codec.skip(2); // request and details
    String error = codec.readString();
    if (requestType != MessageType.CALL) {
      throw new IllegalStateException("the router refused a request: " + error);
    }
    listener().callFailed(error);
  }

  private void readEnd() {
    if (!isLeaving()) {
      codec.skip(); // details
      throw new IllegalStateException("the router ended the session: " + codec.readString());
    }
    close();
  }
}
