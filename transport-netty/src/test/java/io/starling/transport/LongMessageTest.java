package io.starling.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages that come in many reads, and leave without having been copied. */
@FullTier
class LongMessageTest {

  private static final String ECHO = "com.example.echo";
  private static final String TOPIC = "com.example.topic";
  private static final Uri ECHO_URI = Uri.of(ECHO);

  private TestNode node;
  private SocketAddress raw;
  private SocketAddress http;

  @BeforeEach
  void start() {
    node = TestNode.start();
    raw = node.open(Listener.rawTcp("raw-tcp", (InetSocketAddress) TestNode.ANY_PORT));
    http = node.open(Listener.http("http", TestNode.ANY_PORT));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private TestClient join(boolean webSocket, SerializerFormat format) throws IOException {
    return (webSocket ? TestClient.webSocket(http, format) : TestClient.raw(raw, format)).join();
  }

  /** Neither all ASCII nor the same everywhere, so that no part can take another one's place. */
  private static String text(int length) {
    StringBuilder text = new StringBuilder(length + 20);
    while (text.length() < length) {
      text.append(text.length()).append(text.length() % 7 == 0 ? "é€\n" : " a \"b\" ");
    }
    return text.substring(0, length);
  }

  private static byte[] encoded(TestClient client, Call call) {
    ByteBuf message = Unpooled.buffer();
    client.serializer.write(call, message);
    return client.frame(Arrays.copyOf(message.array(), message.readableBytes()));
  }

  private static Call call(long request, Payload payload) {
    return new Call(request, CallOptions.DEFAULT, ECHO_URI, payload);
  }

  static List<SerializerFormat[]> pairs() {
    List<SerializerFormat[]> pairs = new ArrayList<>();
    for (SerializerFormat one : SerializerFormat.values()) {
      for (SerializerFormat other : SerializerFormat.values()) {
        pairs.add(new SerializerFormat[] {one, other});
      }
    }
    return pairs;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void argumentsOfBothKindsComeWholeInEveryFormat(boolean webSocket) throws IOException {
    List<Object> args = List.of(text(200_000), 1L, List.of(text(50_000)));
    Map<String, Object> kwargs = Map.of("text", text(300_000), "list", List.of(1L, 2L));
    for (SerializerFormat[] pair : pairs()) {
      try (TestClient callee = join(webSocket, pair[0]);
          TestClient caller = join(webSocket, pair[1])) {
        callee.register(ECHO);
        for (Payload payload :
            List.of(
                Payload.of(args, kwargs),
                Payload.of(args, Map.of()),
                Payload.of(List.of(), kwargs))) {
          caller.send(call(1, payload));
          callee.echo();

          Payload result = caller.receive(Result.class).payload();
          assertThat(caller.serializer.args(result)).isEqualTo(caller.serializer.args(payload));
          assertThat(caller.serializer.kwargs(result)).isEqualTo(caller.serializer.kwargs(payload));
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "false, JSON",
    "false, MSGPACK",
    "false, CBOR",
    "true, JSON",
    "true, MSGPACK",
    "true, CBOR"
  })
  void framesOfTwoClientsMayComeInPiecesInTurn(boolean webSocket, SerializerFormat format)
      throws IOException {
    try (TestClient callee = join(webSocket, format);
        TestClient one = join(webSocket, format);
        TestClient two = join(webSocket, format)) {
      callee.register(ECHO);
      List<TestClient> callers = List.of(one, two);
      byte[][] frames = {
        encoded(one, call(1, Payload.of(text(700_000)))),
        encoded(two, call(1, Payload.of(text(900_000))))
      };
      int[] ends = {3, 5, 40_000, 40_001, 300_000, Integer.MAX_VALUE};
      int start = 0;
      for (int end : ends) {
        for (int i = 0; i < 2; i++) {
          int to = Math.min(end, frames[i].length);
          callers.get(i).out.write(frames[i], start, to - start);
          callers.get(i).out.flush();
        }
        start = end;
      }
      callee.echo();
      callee.echo();

      assertThat(one.args(one.receive(Result.class))).isEqualTo(List.of(text(700_000)));
      assertThat(two.args(two.receive(Result.class))).isEqualTo(List.of(text(900_000)));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shortMessagesBetweenLongOnesKeepTheirPlace(boolean webSocket) throws IOException {
    try (TestClient publisher = join(webSocket, SerializerFormat.MSGPACK);
        TestClient subscriber = join(webSocket, SerializerFormat.MSGPACK)) {
      subscriber.subscribe(TOPIC);
      Publish[] all = new Publish[40];
      for (int i = 0; i < all.length; i++) {
        Payload payload = Payload.of((long) i, text(i % 4 == 1 ? 200_000 + i : i));
        all[i] = new Publish(i + 1, PublishOptions.DEFAULT, Uri.of(TOPIC), payload);
      }
      publisher.send(all);

      for (int i = 0; i < all.length; i++) {
        assertThat(subscriber.args(subscriber.receive(Event.class)))
            .isEqualTo(List.of((long) i, text(i % 4 == 1 ? 200_000 + i : i)));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(SerializerFormat.class)
  void aLongEventReachesAllKindsOfSubscribers(SerializerFormat format) throws IOException {
    List<TestClient> subscribers = new ArrayList<>();
    try (TestClient publisher = join(false, format)) {
      for (SerializerFormat other : SerializerFormat.values()) {
        for (int i = 0; i < 4; i++) {
          subscribers.add(join(i % 2 == 0, other));
          subscribers.getLast().subscribe(TOPIC);
        }
      }
      publisher.publish(TOPIC, text(400_000));

      for (TestClient subscriber : subscribers) {
        assertThat(subscriber.args(subscriber.receive(Event.class)))
            .isEqualTo(List.of(text(400_000)));
      }
    } finally {
      subscribers.forEach(TestClient::close);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFrameThatEndsInTheMiddleLeavesNothingBehind(boolean webSocket) throws IOException {
    try (TestClient callee = join(webSocket, SerializerFormat.JSON)) {
      callee.register(ECHO);
      try (TestClient broken = join(webSocket, SerializerFormat.JSON)) {
        byte[] frame = encoded(broken, call(1, Payload.of(text(900_000))));
        broken.out.write(frame, 0, 500_000);
        broken.out.flush();
        await().until(() -> node.transport.unfinishedBytes() >= 500_000);
      }
      await().until(() -> node.transport.unfinishedBytes() == 0);

      try (TestClient caller = join(webSocket, SerializerFormat.JSON)) {
        caller.call(ECHO, text(900_000));
        callee.echo();
        assertThat(caller.args(caller.receive(Result.class))).isEqualTo(List.of(text(900_000)));
      }
    }
  }

  @Test
  void longFragmentsMayHaveAPingBetweenThem() throws IOException {
    try (TestClient callee = join(false, SerializerFormat.JSON);
        TestClient caller = join(true, SerializerFormat.JSON)) {
      callee.register(ECHO);
      ByteBuf message = Unpooled.buffer();
      caller.serializer.write(call(1, Payload.of(text(600_000))), message);
      ByteBuf frames = Unpooled.buffer();
      for (int i = 0; message.isReadable(); i++) {
        byte[] fragment = new byte[Math.min(message.readableBytes(), 150_001)];
        message.readBytes(fragment);
        int last = message.isReadable() ? 0 : 0x80;
        TestClient.webSocketFrame(frames, last | (i == 0 ? 1 : 0), fragment, 0x9ABCDEF1 * (i + 1));
        if (last == 0) {
          TestClient.webSocketFrame(frames, 0x89, new byte[] {(byte) i}, 7);
        }
      }
      caller.out.write(frames.array(), 0, frames.readableBytes());
      caller.out.flush();
      callee.echo();

      for (int i = 0; i < 4; i++) {
        assertThat(caller.receiveFrame().payload()).isEqualTo(new byte[] {(byte) i});
      }
      assertThat(caller.args(caller.receive(Result.class))).isEqualTo(List.of(text(600_000)));
    }
  }

  @Test
  void whoAnnouncesMuchAndSendsLittleTakesLittle() throws IOException {
    try (TestClient client = join(false, SerializerFormat.MSGPACK)) {
      client.out.write(new byte[] {0, 0x10, 0, 0, 1, 2, 3});
      client.out.flush();

      await().until(() -> node.transport.unfinishedBytes() > 0);
      assertThat(node.transport.unfinishedBytes()).isLessThan(70_000);
    }
  }
}
