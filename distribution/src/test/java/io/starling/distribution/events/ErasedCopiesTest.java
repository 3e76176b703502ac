package io.starling.distribution.events;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An erasure also reaches the copies that the router has made of an event. */
@Timeout(180)
@FullTier
class ErasedCopiesTest {

  private static final String REALMS =
      """
      realms:
        - uri: shop
          security_enabled: false
          event_history: [{uri: com., match: prefix, durable: true}]
      """;

  @TempDir private Path directory;
  private TestNode node;
  private WampClient root;
  private WampClient client;

  @BeforeEach
  void start() throws IOException {
    node =
        TestNode.start(
            directory,
            REALMS,
            "limits.store-per-realm=128KiB",
            "listeners.mqtt.type=mqtt",
            "listeners.mqtt.bind=127.0.0.1:0",
            "listeners.mqtt.realm=shop");
    root = node.administrator();
    client = node.join("shop", Authentication.anonymous());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"publication", "topic"})
  void deadLettersAreErasedWithTheirEvent(String by) throws IOException {
    client.register("fail", _ -> failure()).join();
    addConsumer("billing", "com.orders.", Map.of("attempts", 1, "dead_letter", "com.dead"));
    addConsumer("triage", "com.dead", Map.of("attempts", 1, "dead_letter", "com.lost"));
    long secret = publish("com.orders.ann", "secret");
    publish("com.orders.bob", "public");
    eventually(() -> assertThat(read("com.lost")).contains("secret", "public"));

    erase(by, by.equals("topic") ? "com.orders.ann" : secret);

    assertThat(List.of(read("com.dead"), read("com.lost"), files("events")))
        .allSatisfy(text -> assertThat(text).contains("public").doesNotContain("secret"));
    eventually(
        () -> assertThat(consumer()).contains("dead_letters=1").contains("missed_by_cause={}"));
  }

  @Test
  void aConsumerNeitherDeliversNorDeadLettersTheErasedEventsThatItHolds() {
    Queue<Object> calls = new ConcurrentLinkedQueue<>();
    CompletableFuture<Object> erased = new CompletableFuture<>();
    client
        .register(
            "fail",
            call -> {
              calls.add(call.args().getFirst());
              return erased.thenApply(_ -> failure());
            })
        .join();
    publish("com.orders.ann", "secret in flight");
    publish("com.orders.ann", "secret in the window");
    publish("com.orders.bob", "public");
    addConsumer(
        "billing", "com.orders.", Map.of("attempts", 1, "dead_letter", "com.dead", "window", 1));
    eventually(() -> assertThat(calls).isNotEmpty());

    erased.complete(erase("topic", "com.orders.ann"));

    eventually(() -> assertThat(read("com.dead")).contains("public"));
    assertThat(read("com.dead")).doesNotContain("secret");
    assertThat(calls).containsExactly("secret in flight", "public");
  }

  @ParameterizedTest
  @ValueSource(strings = {"publication", "topic"})
  void aReturningDeviceGetsOnlyTheMessagesThatWereNotErased(String by) throws IOException {
    subscribe("device", "#");
    subscribe("member", "$share/g/#");
    publish("other", "before");
    long secret = publish("address", "secret");
    eventually(() -> assertThat(files("mqtt-sessions")).contains("secret"));

    CallResult erased = erase(by, by.equals("topic") ? "address" : secret);

    assertThat(erased.value().toString()).contains("status=erased", "events=1");
    assertThat(files("mqtt-sessions")).contains("before").doesNotContain("secret");
    publish("address", "after");
    stop();
    start();
    for (String id : List.of("device", "member")) {
      assertThat(receiveUntil(id, "after")).contains("before").containsOnlyOnce("address");
    }
  }

  @Test
  void erasuresDoNotWaitForLargeQueuesToBeRewritten() throws IOException {
    subscribe("device", "address");
    subscribe("camera", "image");
    publish("address", "secret");
    for (int i = 0; i < 100; i++) {
      publish("image", "x".repeat(100_000));
    }
    publish("image", "last image");
    eventually(() -> assertThat(files("mqtt-sessions").contains("last image")).isTrue());

    CallResult erased = erase("topic", "address");

    assertThat(erased.kwargs().toString()).contains("not erased", "MQTT session journal");
    publish("address", "after");
    assertThat(receiveUntil("device", "after")).doesNotContain("secret");
    eventually(() -> assertThat(files("mqtt-sessions").contains("secret")).isFalse());
  }

  @Test
  void theCopiesThatRemainAreNamed() {
    Map<String, ?> entry = Map.of("uri", "com.sold", "durable", true, "dead_letter", "com.dead");
    long sold = publish("com.sold", "secret");
    assertThat(erase("publication", sold).kwargs()).isEmpty();
    admin(
        "bridge.load",
        Map.of(
            "name",
            "centre",
            "enabled",
            false,
            "urls",
            List.of("ws://127.0.0.1:1/ws"),
            "realms",
            List.of(Map.of("uri", "shop", "topics", List.of(entry)))));

    assertThat(erase("topic", "com.sold").kwargs().toString())
        .contains("dead letters of bridge centre on com.dead");
  }

  @Test
  void aFullStoreRefusesNoErasure() {
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 1_000; i++) {
                admin("group.add", "shop", Map.of("name", "group" + i));
              }
            })
        .hasMessageContaining("store-per-realm");

    for (int i = 0; i < 5; i++) {
      assertThat(erase("publication", publish("com.sold", "secret")).value().toString())
          .contains("events=1");
    }
  }

  private static Object failure() {
    throw new IllegalStateException("the worker fails");
  }

  private void addConsumer(String name, String topic, Map<String, ?> options) {
    Map<String, Object> consumer = new HashMap<>(options);
    consumer.putAll(Map.of("name", name, "topic", topic, "procedure", "fail", "start", "earliest"));
    consumer.put("match", topic.endsWith(".") ? "prefix" : "exact");
    admin("consumer.create", "shop", consumer);
  }

  private String consumer() {
    return admin("consumer.get", "shop", "billing");
  }

  private long publish(String topic, String text) {
    return client
        .publish(PublishRequest.to(topic).withArgs(text).withAcknowledge())
        .join()
        .orElseThrow();
  }

  private CallResult erase(String by, Object subject) {
    return root.call(
            CallRequest.to("starling.history.erase")
                .withArgs("shop")
                .withKwargs(Map.of(by, subject)))
        .join();
  }

  private String read(String topic) {
    return admin("history.read", "shop", topic);
  }

  private String admin(String procedure, Object... args) {
    return String.valueOf(root.call("starling." + procedure, args).join().value());
  }

  private String files(String folder) throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.walk(directory.resolve("data").resolve(folder))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.append(Files.readString(file, ISO_8859_1));
      }
    }
    return all.toString();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(assertion);
  }

  /** Opens a persistent MQTT 3.1.1 session. */
  private Socket connect(String id) throws IOException {
    URI server = URI.create("mqtt://" + node.node().listeners().get("mqtt").getFirst());
    Socket socket = new Socket(server.getHost(), server.getPort());
    socket.setSoTimeout(60_000);
    send(socket, 0x10, text("MQTT") + "\4\0\0\0" + text(id));
    assertThat(socket.getInputStream().readNBytes(4)).startsWith(0x20).endsWith(0);
    return socket;
  }

  private void subscribe(String id, String filter) throws IOException {
    try (Socket socket = connect(id)) {
      send(socket, 0x82, "\0\1" + text(filter) + "\1");
      assertThat(socket.getInputStream().readNBytes(5)).containsExactly(0x90, 3, 0, 1, 1);
      send(socket, 0xE0, "");
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
  }

  private String receiveUntil(String id, String last) throws IOException {
    StringBuilder received = new StringBuilder();
    try (Socket socket = connect(id)) {
      while (received.indexOf(last) < 0) {
        int next = socket.getInputStream().read();
        assertThat(next).isNotNegative();
        received.append((char) next);
      }
    }
    return received.toString();
  }

  private static String text(String text) {
    return "\0" + (char) text.length() + text;
  }

  private static void send(Socket socket, int header, String body) throws IOException {
    String packet = Character.toString(header) + (char) body.length() + body;
    socket.getOutputStream().write(packet.getBytes(ISO_8859_1));
  }
}
