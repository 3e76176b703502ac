package io.starling.kafka;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.kafka.feature.BrokerBridge;
import io.starling.kafka.feature.SpoolSettings;
import io.starling.kafka.feature.SpoolSettings.Full;
import io.starling.kit.document.DocumentContext;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.Edit.Action;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.report.Losses;
import io.starling.kit.report.Subject;
import io.starling.kit.secret.NamedSecrets;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.Outlet;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Told;
import io.starling.router.port.Tracer;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.security.token.SecretStore;
import io.starling.store.log.JournalKeys;
import io.starling.testkit.EmbeddedRouter;
import io.starling.testkit.RouterTransport;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** A router with a bridge and a client that hears all events under {@code com.}. */
final class BridgedRouter implements AutoCloseable {

  private static final Uri MASTER = Uri.of("com.leapsight.bondy");
  private static final Request REQUEST = new Request(null, MASTER, true, false);
  private static final long BUDGET = 256 << 20;

  final MemoryBudget budget;

  final NumbersOnly contract = new NumbersOnly();

  /** An event that the client has heard. */
  record Heard(String topic, List<Object> args) {}

  private final BrokerBridge bridge;
  private final EmbeddedRouter router;
  private final WampClient client;
  private final WampClient publisher;
  private final List<Heard> events = new CopyOnWriteArrayList<>();

  BridgedRouter(String address) {
    this(address, new MemorySecrets(new SecurityDirectory()), temporary(), 1 << 30, false);
  }

  final Losses losses;

  /** Makes one with rules and a spool of its own, which may be those of another one before it. */
  BridgedRouter(
      String address, SecretStore store, Path spool, long spoolBytes, boolean dropsOldest) {
    this(
        new BrokerBridge.Client(
            Map.of("bootstrap.servers", address, "metadata.max.age.ms", "1000"),
            new SpoolSettings(spoolBytes, dropsOldest ? Full.DROP_OLDEST : Full.REFUSE)),
        store,
        spool);
  }

  /** Makes one whose connection has these settings of Kafka's library. */
  BridgedRouter(Map<String, String> properties) {
    this(properties, BUDGET);
  }

  BridgedRouter(Map<String, String> properties, SecretStore store) {
    this(new BrokerBridge.Client(properties, SpoolSettings.DEFAULT), store, temporary());
  }

  BridgedRouter(Map<String, String> properties, long budgetBytes) {
    this(
        new BrokerBridge.Client(properties, SpoolSettings.DEFAULT),
        new MemorySecrets(new SecurityDirectory()),
        temporary(),
        budgetBytes);
  }

  /** Makes one with a connection, rules and a spool of its own. */
  BridgedRouter(BrokerBridge.Client connection, SecretStore store, Path spool) {
    this(connection, store, spool, BUDGET);
  }

  private BridgedRouter(
      BrokerBridge.Client connection, SecretStore store, Path spool, long budgetBytes) {
    budget = new MemoryBudget(budgetBytes, 16 << 20);
    losses = new Losses("node1", store, _ -> true, InstantSource.system(), _ -> {});
    bridge =
        new KafkaBridgeProvider()
            .open(
                new BrokerBridge.Surroundings(
                    "node1",
                    new DocumentContext(
                        store, MASTER, realm -> realm.text().equals("realm1"), NamedSecrets.NONE),
                    losses,
                    Map.of("default", connection),
                    Map.of("orders", "shop-orders"),
                    budget,
                    4 << 20,
                    spool,
                    JournalKeys.NONE,
                    Tracer.NONE,
                    OutboundPolicy.DEFAULT));
    Ports open = Ports.open(RealmDirectory.of(List.of(RealmSettings.lenient(Uri.of("realm1")))));
    router =
        EmbeddedRouter.start(
            new Ports(
                open.realms(),
                open.authenticator(),
                open.authorizer(),
                bridge.services(),
                RemoteRoutes.NONE,
                bridge.outlet(),
                contract));
    client = router.connect("realm1");
    publisher = router.connect("realm1");
    client
        .subscribe(
            SubscribeRequest.to("com.").withMatch(MatchPolicy.PREFIX),
            event -> events.add(new Heard(event.topic(), event.args())))
        .join();
    bridge.start(router.router());
  }

  private static Path temporary() {
    try {
      return Files.createTempDirectory("spool");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  BrokerBridge bridge() {
    return bridge;
  }

  Outlet outlet() {
    return bridge.outlet();
  }

  void load(String document) {
    bridge.rules().editor().load(document, REQUEST);
  }

  void delete(String id) {
    bridge.rules().editor().change(Action.DELETE, id, REQUEST);
  }

  void setPaused(String id, boolean isPaused) {
    bridge.rules().editor().change(isPaused ? Action.PAUSE : Action.RESUME, id, REQUEST);
  }

  /** A client of the realm. */
  WampClient client() {
    return publisher;
  }

  void publish(String topic, List<?> args, Map<String, ?> kwargs) {
    publisher
        .publish(PublishRequest.to(topic).withArgs(args).withKwargs(kwargs).withAcknowledge())
        .join();
  }

  /** Connects a client that reads only when it is told to. */
  SlowSubscriber subscribeSlowly(String topic) {
    return new SlowSubscriber(router.url(RouterTransport.RAW_TCP), topic);
  }

  /** Publishes without a wait for the router. */
  void publishUnasked(String topic, List<?> args) {
    CompletableFuture<?> _ =
        publisher.publish(PublishRequest.to(topic).withArgs(args).withAcknowledge(false));
  }

  /** Calls a procedure, for its positional results. */
  CompletableFuture<List<Object>> call(String procedure, List<?> args, Map<String, ?> kwargs) {
    return publisher
        .call(CallRequest.to(procedure).withArgs(args).withKwargs(kwargs))
        .thenApply(result -> result.args());
  }

  /** How those read that bring in records for a document. */
  List<Map<?, ?>> consumers(String document) {
    List<Map<?, ?>> found = new ArrayList<>();
    for (Map<?, ?> rules : bridge.rules().status(REQUEST)) {
      if (document.equals(rules.get("id")) && rules.get("consumers") instanceof List<?> all) {
        all.forEach(consumer -> found.add((Map<?, ?>) consumer));
      }
    }
    return found;
  }

  /** The number of partitions that are read for a document. */
  int partitions(String document) {
    return consumers(document).stream()
        .mapToInt(consumer -> ((List<?>) consumer.get("partitions")).size())
        .sum();
  }

  /** What is wrong now in the way that a condition names. */
  Map<String, String> wrong(String condition) {
    return bridge.conditions().stream()
        .filter(declared -> declared.name().equals(condition))
        .findFirst()
        .orElseThrow()
        .wrong()
        .get();
  }

  /** The messages that a document has lost, by cause. */
  Map<String, Long> lost(String document) {
    return losses.byCause(new Subject(MASTER, "kafka", document));
  }

  /** What a measure of the bridge says. */
  double measured(String name) {
    return bridge.measures().stream()
        .filter(measure -> measure.name().equals("starling.kafka." + name))
        .mapToDouble(measure -> measure.value().doubleValue())
        .sum();
  }

  List<Heard> events() {
    return events;
  }

  /** The first arguments of the events of a topic. */
  List<Object> eventsOf(String topic) {
    return events.stream()
        .filter(event -> event.topic().equals(topic))
        .map(event -> event.args().getFirst())
        .toList();
  }

  static Outlet.Outgoing event(
      String topic, List<?> args, Map<String, ?> kwargs, boolean isAcknowledged) {
    return new Outlet.Outgoing(
        Uri.of("realm1"),
        Uri.of(topic),
        1,
        1,
        Payload.of(args, kwargs),
        Told.NOTHING,
        isAcknowledged);
  }

  @Override
  public void close() {
    bridge.close();
    router.close();
  }
}
