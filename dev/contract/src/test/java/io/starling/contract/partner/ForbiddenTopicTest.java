package io.starling.contract.partner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.ClientConfig;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.contract.Member;
import io.starling.testing.FreePorts;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * A forbidden topic does not stop an entry that is durable only by default. The other side is a
 * second realm, reached over WAMP or MQTT. The cases mostly wait, so all run at once on one node.
 */
@FullTier
class ForbiddenTopicTest {

  private static final String CONFIGURATION =
      """
      outbound: {allow: [127.0.0.1/32]}
      mqtt-bridge:
        connections:
          default:
            urls: ["mqtt://127.0.0.1:%d"]
            login: {username: site, password: open-sesame}
      realms:
        - uri: shop
          security_enabled: false
          event_history: [{uri: com., match: prefix, durable: true}]
        - uri: centre
          authmethods: [wampcra, password]
          users: [{username: site, password: open-sesame}]
          sources:
            - {usernames: all, authmethod: wampcra, cidr: 127.0.0.0/8}
            - {usernames: all, authmethod: password, cidr: 127.0.0.0/8}
          grants: [{permissions: [wamp.subscribe], uri: com., match: prefix, roles: [site]}]
      """;

  private static final Map<String, String> DOCUMENTS =
      Map.of(
          "bridge",
          """
          name: NAME
          urls: ["URL"]
          realms:
            - uri: shop
              remote_uri: centre
              authid: site
              password: open-sesame
              topics: [{uri: com.NAME., match: prefix KEYS}]
          """,
          "mqtt_bridge",
          """
          name: NAME
          realm: shop
          out: [{topic: com.NAME., remote: com/NAME/, match: prefix KEYS}]
          """);

  /** More events than any entry reads ahead. */
  private static final int SERIES = 3000;

  /** Enough for an attempt after the 15 seconds, even with the longest pause between retries. */
  private static final Duration VERDICT = Duration.ofSeconds(30);

  private record Case(String title, String kind, String keys, Consumer<Entry> check) {}

  private Member node;
  private WampClient shop;
  private WampClient centre;

  private static List<Case> cases() {
    List<Case> all = new ArrayList<>();
    for (String kind : DOCUMENTS.keySet()) {
      all.add(new Case("passes over one event", kind, "", entry -> passesOver(entry, 1)));
      all.add(new Case("passes over a series", kind, "", entry -> passesOver(entry, SERIES)));
      all.add(new Case("waits if all is forbidden", kind, "", entry -> waitsForAll(entry, 3)));
      all.add(new Case("keeps a long backlog", kind, "", entry -> waitsForAll(entry, SERIES)));
      all.add(new Case("waits if durable", kind, ", durable: true", ForbiddenTopicTest::waits));
    }
    all.add(new Case("retries", "mqtt_bridge", ", on_failure: retry", ForbiddenTopicTest::waits));
    return all;
  }

  private static void passesOver(Entry entry, int events) {
    entry.permit("oven");
    entry.publish("debug", events);
    entry.publish("oven", 10);

    slowly().untilAsserted(() -> assertThat(entry.distinct("oven")).isEqualTo(upTo(10)));
    slowly().until(entry::losses, Map.of("forbidden", (long) events)::equals);
    slowly().until(() -> entry.alarms().contains(entry.topic("debug")));
    assertThat(entry.stored("debug", events)).isEqualTo(upTo(events));

    entry.permit("debug");
    entry.publish("debug", 1);
    slowly().until(() -> entry.arrived("debug"), upTo(1)::equals);
  }

  private static void waitsForAll(Entry entry, int events) {
    entry.publish("debug", events);
    entry.publish("oven", 10);
    slowly().during(VERDICT).until(entry::losses, Map::isEmpty);

    entry.permit("");

    slowly().untilAsserted(() -> assertThat(entry.distinct("oven")).isEqualTo(upTo(10)));
    slowly().untilAsserted(() -> assertThat(entry.arrived("debug")).isEqualTo(upTo(events)));
    assertThat(entry.losses()).isEmpty();
  }

  private static void waits(Entry entry) {
    entry.permit("oven");
    waitsForAll(entry, 1);
  }

  private static ConditionFactory slowly() {
    return await().pollInterval(Duration.ofSeconds(1)).atMost(Duration.ofMinutes(2));
  }

  private static List<Object> upTo(long last) {
    return LongStream.rangeClosed(1, last).<Object>mapToObj(value -> value).toList();
  }

  @TestFactory
  List<DynamicTest> onlyAForbiddenTopicOfADefaultEntryIsPassedOver(@TempDir Path directory)
      throws IOException {
    int port = FreePorts.next();
    List<DynamicTest> tests = new ArrayList<>();
    node =
        Member.start(
            directory,
            "forbidding",
            CONFIGURATION.formatted(port),
            "listeners.mqtt.bind=127.0.0.1:" + port,
            "listeners.mqtt.realm=centre");
    try (var _ = node;
        var _ = shop = join("shop", Authentication.anonymous());
        var _ = centre = join("centre", Authentication.wampCra("site", "open-sesame"));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Case each : cases()) {
        Entry entry = new Entry("cell" + (100 + tests.size()), each);
        Future<?> ended = threads.submit(() -> each.check.accept(entry.load()));
        tests.add(DynamicTest.dynamicTest(each.kind + " " + each.title, ended::get));
      }
    }
    return tests;
  }

  private String url() {
    return "ws://" + node.node().listeners().get("http").getFirst() + "/ws";
  }

  private WampClient join(String realm, Authentication login) {
    return WampClient.connect(ClientConfig.builder(url(), realm).authentication(login).build())
        .join();
  }

  /** The document of one case, which forwards the topics below its name. */
  private final class Entry {
    private final String name;
    private final Case of;
    private final Queue<Map.Entry<String, Object>> events = new ConcurrentLinkedQueue<>();

    Entry(String name, Case of) {
      this.name = name;
      this.of = of;
    }

    Entry load() {
      centre
          .subscribe(
              SubscribeRequest.to(topic("")).withMatch(MatchPolicy.PREFIX),
              event -> events.add(Map.entry(event.topic(), event.value())))
          .join();
      String document = DOCUMENTS.get(of.kind).replace("NAME", name).replace("URL", url());
      node.call(of.kind + ".load", document.replace("KEYS", of.keys)).orFail();
      slowly().until(() -> List.of("open", "idle").contains(status().get("state")));
      return this;
    }

    String topic(String last) {
      return "com." + name + "." + last;
    }

    void permit(String prefix) {
      Map<String, ?> grant =
          Map.of(
              "permissions", List.of("wamp.publish"),
              "roles", List.of("site"),
              "uri", topic(prefix),
              "match", "prefix");
      node.call("grant.create", "centre", grant).orFail();
    }

    void publish(String last, int count) {
      upTo(count).stream()
          .map(value -> shop.publish(topic(last), value))
          .toList()
          .forEach(CompletableFuture::join);
    }

    List<Object> arrived(String last) {
      return events.stream()
          .filter(event -> event.getKey().equals(topic(last)))
          .map(Map.Entry::getValue)
          .toList();
    }

    /** The event that ends a long series can arrive twice. */
    List<Object> distinct(String last) {
      return arrived(last).stream().distinct().toList();
    }

    List<Object> stored(String last, int count) {
      Queue<Object> values = new ConcurrentLinkedQueue<>();
      try (WampClient reader = join("shop", Authentication.anonymous())) {
        reader
            .subscribe(
                SubscribeRequest.to(topic(last)).withAfter("earliest"),
                event -> values.add(event.value()))
            .join();
        await().until(() -> values.size() >= count);
      }
      return List.copyOf(values);
    }

    Map<?, ?> losses() {
      return (Map<?, ?>) status().get("lost_by_cause");
    }

    String alarms() {
      return node.call("alarm.list").orFail().toString();
    }

    private Map<?, ?> status() {
      return ((List<?>) node.call(of.kind + ".status").orFail())
          .stream()
              .<Map<?, ?>>map(row -> (Map<?, ?>) row)
              .filter(row -> row.containsValue(name))
              .findAny()
              .orElseThrow();
    }
  }
}
