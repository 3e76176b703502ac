package io.starling.bench.load;

import io.netty.channel.Channel;
import io.starling.bench.load.Codec.Template;
import io.starling.bench.load.SessionOptions.Login;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A Socket.IO 4 client of {@code dev/e2e/js/bench/socketio-server.cjs}. A packet is an Engine.IO
 * type, a Socket.IO type, an optional request id, and JSON. Publications are always acknowledged.
 */
final class SocketIoSession extends FramedClient {

  // Engine.IO's packet types.
  private static final char OPEN = '0';
  private static final char PING = '2';
  private static final char PONG = '3';
  private static final char MESSAGE = '4';

  // Socket.IO's packet types.
  private static final char CONNECT = '0';
  private static final char EVENT = '2';
  private static final char ACK = '3';

  /** The prebuilt messages of a workload. */
  private static final class Messages {
    final Codec codec = new JsonCodec();
    final List<Template> register;
    final List<Template> call;
    final List<Template> subscribe;
    final List<Template> publish;
    final Template result;

    Messages(Workload workload) {
      String payload = workload.payload();
      register = workload.procedures().map(name -> packet(EVENT, "register", name)).toList();
      call = workload.procedures().map(name -> packet(EVENT, "call", name, payload)).toList();
      subscribe = workload.topics().map(room -> packet(EVENT, "join", room)).toList();
      publish = workload.topics().map(room -> packet(EVENT, "publish", room, payload)).toList();
      result = packet(ACK, payload);
    }

    Template packet(char type, Object... values) {
      return new Template(new byte[] {MESSAGE, (byte) type}, codec.encode(values));
    }
  }

  private final Messages messages;
  private final @Nullable Login login;

  private SocketIoSession(
      Loop loop, Channel channel, Framing framing, Messages messages, @Nullable Login login) {
    super(loop, channel, framing, messages.codec);
    this.messages = messages;
    this.login = login;
  }

  static BiFunction<Loop, Channel, Client> factory(
      Endpoint endpoint, Workload workload, SessionOptions options) {
    String path = endpoint.path() + "?EIO=4&transport=websocket";
    Framing framing = new WebSocketFraming(endpoint.address(), path, null, true);
    Messages messages = new Messages(workload);
    return (loop, channel) ->
        new SocketIoSession(loop, channel, framing, messages, options.nextLogin());
  }

  @Override
  CompletableFuture<Long> register(int procedure) {
    return replyTo(request(messages.register.get(procedure)));
  }

  @Override
  CompletableFuture<Long> unregister(long registration) {
    return replyTo(request(messages.packet(EVENT, "unregister")));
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
  public void message(byte[] bytes, int from, int to) {
    switch (bytes[from]) {
      case OPEN -> {
        String auth = login == null ? "" : "{\"token\":\"" + login.secret() + "\"}";
        send(Bytes.of("" + MESSAGE + CONNECT + auth));
      }
      case PING -> send(new byte[] {PONG});
      case MESSAGE -> readPacket(bytes, from + 1, to);
      default -> throw MessageType.unexpected(bytes[from] - '0');
    }
  }

  private void readPacket(byte[] bytes, int from, int to) {
    codec.bytes = bytes;
    codec.position = from + 1;
    switch (bytes[from]) {
      case CONNECT -> confirm(JOIN, 0);
      case ACK -> answered(codec.readNumber());
      case EVENT -> {
        if (Bytes.isDigit(bytes[from + 1])) {
          send(messages.result, codec.readNumber());
        } else {
          codec.enterList();
          codec.skip(); // the event's name
          readStamp();
        }
      }
      default -> throw new IllegalStateException("the server sent " + Bytes.text(bytes, from, to));
    }
  }
}
