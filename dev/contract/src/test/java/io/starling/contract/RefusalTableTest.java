package io.starling.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.ClientConfig;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.contract.Faults.Moment;
import io.starling.contract.RefusedSenders.Sender;
import io.starling.contract.wire.AmqpBroker;
import io.starling.contract.wire.Partner;
import io.starling.postgres.testing.PostgresServer;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.RefusalKind;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Crosses the senders of a whole node with every {@link RefusalKind}. */
@EnabledIf(
    value = "io.starling.postgres.testing.PostgresServer#isInstalled",
    disabledReason = "PostgreSQL is missing; run dev/e2e/setup.sh")
@FullTier
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RefusalTableTest {

  /**
   * A sender retries the message, sets it aside, or is done with it. A dash marks a refusal that
   * only a session can get.
   */
  private static final String TABLE =
      """
      moment  error                             keywords    publish  set    bridge  rabbitmq  mqtt3
      EARLY   wamp.error.unavailable            -           retry    retry  retry   retry     retry
      EARLY   starling.error.rate_limited       -           retry    retry  retry   -         retry
      EARLY   starling.error.limit_exceeded     -           retry    retry  retry   -         retry
      EARLY   wamp.error.feature_not_supported  -           retry    retry  retry   -         retry
      EARLY   wamp.error.authorization_failed   -           retry    retry  retry   -         retry
      EARLY   com.error.unknown                 -           retry    retry  retry   retry     retry
      EARLY   starling.error.internal_error     -           aside    aside  aside   aside     retry
      EARLY   wamp.error.not_authorized         -           aside    aside  retry   -         done
      EARLY   wamp.error.invalid_uri            -           aside    aside  aside   aside     done
      EARLY   wamp.error.invalid_argument       -           aside    aside  aside   aside     done
      EARLY   wamp.error.payload_size_exceeded  -           aside    aside  aside   aside     done
      EARLY   starling.error.stale_revision     -           done     done   aside   -         done
      LATE    starling.error.limit_exceeded     -           retry    retry  retry   retry     retry
      LATE    wamp.error.unavailable            chain       retry    retry  retry   -         retry
      LATE    starling.error.deferred           unstored    retry    retry  retry   retry     retry
      LATE    starling.error.limit_exceeded     no_room     aside    aside  aside   -         done
      LATE    starling.error.limit_exceeded     unretained  aside    aside  done    -         done
      LATE    starling.error.kafka_failed       -           aside    aside  done    done      retry
      LATE    starling.error.deferred           -           done     done   done    done      done
      """;

  private static final Map<String, Map<String, Object>> KEYWORDS =
      Map.of(
          "-", Map.of(),
          "chain", Map.of(RefusalKind.CHAIN, 1L),
          "unstored", Failure.unstored("").kwargs(),
          "no_room", Failure.NO_ROOM_TO_RETAIN.kwargs(),
          "unretained", Failure.NOT_RETAINED.kwargs());

  private static final String CONFIGURATION =
      """
      postgres: {connections: {default: {url: "%s"}}}
      rabbitmq: {connections: {default: {urls: ["amqp://%s"]}}}
      realms:
        - uri: refusing
          authmethods: [wampcra, trust]
          users: [{username: app, password: open-sesame}]
          sources:
            - {usernames: all, authmethod: wampcra, cidr: 127.0.0.0/8}
            - {usernames: all, authmethod: trust, cidr: 127.0.0.0/8}
          grants: [{permissions: [wamp.publish, wamp.subscribe], uri: com., match: prefix, roles: [app]}]
        - uri: site
          security_enabled: false
          event_history:
            - {uri: com., match: prefix, durable: true, size: 1MiB}
            - {uri: dead, durable: true, size: 1MiB}
      """;

  private static final String BRIDGE =
      """
      name: site
      urls: ["%s"]
      realms:
        - uri: site
          remote_uri: refusing
          authid: app
          password: open-sesame
          topics: [{uri: com., match: prefix, durable: true, dead_letter: dead}]
      """;

  private static final String RULE =
      "{name: in, realm: refusing, in: [{queue: in, topic: '{{message.body}}'}]}";

  private static final String REFUSED = Faults.TOPIC.text();
  private static final String NEXT = "com.next";

  record Cell(String sender, Moment moment, Failure failure, String expected) {}

  private final List<String> received = new CopyOnWriteArrayList<>();
  private PostgresServer database;
  private Partner broker;
  private Member node;
  private WampClient subscriber;
  private WampClient publisher;
  private Map<String, Sender> senders;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException, ReflectiveOperationException {
    RefusedSenders.Queue queue = new RefusedSenders.Queue();
    broker = new Partner(wire -> new AmqpBroker(wire).serve(queue));
    database = new PostgresServer();
    database.createOutbox("starling_outbox");
    node =
        Member.start(
            directory,
            "refusing",
            CONFIGURATION.formatted(database.url("admin"), broker.address()),
            "transport.loops=1", // Events of different connections then keep their order.
            "listeners.mqtt.bind=127.0.0.1:0",
            "listeners.mqtt.realm=refusing");
    Probe.FAULTS.validateFor(node);
    node.call("postgres.load", "{name: app, realm: refusing}").orFail();
    node.call("rabbitmq.load", RULE).orFail();
    String url = "ws://" + node.node().listeners().get("http").getFirst() + "/ws";
    node.call("bridge.load", BRIDGE.formatted(url)).orFail();
    publisher = WampClient.connect(ClientConfig.builder(url, "site").build()).join();
    subscriber = Member.join(node.node(), "refusing", "app", "open-sesame");
    subscriber
        .subscribe(
            SubscribeRequest.to("com.").withMatch(MatchPolicy.PREFIX),
            event -> received.add(event.topic()))
        .join();
    senders =
        Map.of(
            "publish", new RefusedSenders.Rows(database, "publish"),
            "set", new RefusedSenders.Rows(database, "set"),
            "bridge", new RefusedSenders.Bridge(node, publisher),
            "rabbitmq", queue,
            "mqtt3", new RefusedSenders.Device(node));
  }

  @AfterAll
  void stop() {
    publisher.close();
    subscriber.close();
    node.close();
    broker.close();
    database.close();
  }

  static Stream<Cell> cells() {
    List<String[]> rows = TABLE.lines().map(line -> line.split(" +", -1)).toList();
    return rows.stream().skip(1).flatMap(row -> cellsOf(row, rows.getFirst()));
  }

  private static Stream<Cell> cellsOf(String[] row, String[] header) {
    Failure failure = new Failure(Uri.of(row[1]), "refused", KEYWORDS.get(row[2]));
    return IntStream.range(3, row.length)
        .filter(column -> !row[column].equals("-"))
        .mapToObj(column -> new Cell(header[column], Moment.valueOf(row[0]), failure, row[column]));
  }

  @Test
  void theTableHasEveryKind() {
    assertThat(cells().map(Cell::failure).map(it -> RefusalKind.of(it.error().text(), it.kwargs())))
        .containsOnly(RefusalKind.values());
  }

  @ParameterizedTest
  @MethodSource("cells")
  void aSenderFollowsTheTableAndKeepsItsOrder(Cell cell) throws IOException {
    received.clear();
    Probe.FAULTS.refuseOnce(cell.moment, cell.failure);

    boolean isSetAside = senders.get(cell.sender).send(List.of(REFUSED, NEXT));

    await().until(() -> received.contains(NEXT));
    assertThat(isSetAside).as("set aside: %s", cell).isEqualTo(cell.expected.equals("aside"));
    assertThat(Probe.FAULTS.attempts())
        .as("attempts: %s", cell)
        .isEqualTo(cell.expected.equals("retry") ? 2 : 1);
    assertThat(received).as("events: %s", cell).isEqualTo(eventsOf(cell));
  }

  /** An MQTT message has no deduplication id, so its retry is a second event. */
  private static List<String> eventsOf(Cell cell) {
    boolean isRetried = cell.expected.equals("retry");
    if (cell.moment == Moment.EARLY) {
      return isRetried ? List.of(REFUSED, NEXT) : List.of(NEXT);
    }
    return isRetried && cell.sender.equals("mqtt3")
        ? List.of(REFUSED, REFUSED, NEXT)
        : List.of(REFUSED, NEXT);
  }
}
