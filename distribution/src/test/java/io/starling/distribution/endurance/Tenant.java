package io.starling.distribution.endurance;

import static io.starling.distribution.endurance.Clients.PATIENCE;
import static io.starling.distribution.endurance.Clients.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.distribution.endurance.NodeLayout.Listener;
import io.starling.distribution.load.Device;
import io.starling.distribution.load.ExampleDocument;
import io.starling.kit.document.DocumentKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What one round does in one realm. All names contain the round's number, because a repeated name
 * hides a leak. The tenant's user has a session at each node.
 */
final class Tenant implements AutoCloseable {

  /** Longer than the work of a round, and shorter than the round. */
  static final String LIFETIME = "10s";

  private static final int RETAINED_TOPICS = 4;

  /** Makes the files of the realm that stays reach the sizes at which they are compacted. */
  private static final int BALLAST_CHARS = 160 << 10;

  /** Rules start, and consumers save their progress. */
  private static final Duration RUNNING_TIME = Duration.ofMillis(1_500);

  private final Clients clients;
  private final String realm;
  private final int round;
  private final String partner;
  private final String user;
  private final String prefix;
  private final String ballast;
  private final Deque<Runnable> deletions = new ArrayDeque<>();
  private final List<ExampleDocument> clusterWideRules = new ArrayList<>();
  private final List<WampClient> sessions = new ArrayList<>();

  Tenant(Clients clients, String realm, int round, String partner) {
    this.clients = clients;
    this.realm = realm;
    this.round = round;
    this.partner = partner;
    this.user = name("user");
    this.prefix = "com." + name("app") + ".";
    this.ballast = "x".repeat(realm.equals(Rounds.LASTING_REALM) ? BALLAST_CHARS : 1);
  }

  private String name(String kind) {
    return kind + "_r" + round;
  }

  /** Creates the user with a group and a grant, and opens the sessions. */
  void signUp() throws InterruptedException {
    String group = name("group");
    List<String> permissions =
        List.of(
            "wamp.call",
            "wamp.register",
            "wamp.publish",
            "wamp.subscribe",
            "starling.issue",
            "starling.presence.join",
            "starling.presence.watch");
    Map<String, ?> grant = Map.of("roles", List.of(group), "permissions", permissions, "uri", "*");
    Map<String, ?> account =
        Map.of("username", user, "groups", List.of(group), "meta", Map.of("photo", ballast));
    create("group.add", Map.of("name", group), "group.delete", group);
    create("grant.create", grant, "grant.revoke", grant);
    create("user.add", account, "user.delete", user);
    for (int node = 0; node < NodeLayout.NODES; node++) {
      sessions.add(clients.join(round + node, realm, user));
    }
  }

  /** Signs up, and creates histories, consumers, a task policy and a rule of every kind. */
  void moveIn() throws InterruptedException {
    signUp();
    String orders = name("orders");
    String jobs = name("jobs");
    create(
        "history.set",
        Map.of("uri", prefix, "match", "prefix", "durable", true),
        "history.delete",
        prefix,
        "prefix");
    create(
        "consumer.create",
        Map.of(
            "name", orders,
            "topic", prefix + "orders",
            "procedure", prefix + "on_order",
            "start", "earliest",
            "dead_letter", prefix + "rejected"),
        "consumer.delete",
        orders);
    for (int i = 0; i < NodeLayout.NODES; i++) {
      String idle = name("without_worker" + i);
      create(
          "consumer.create",
          Map.of(
              "name",
              idle,
              "topic",
              prefix + (i == 0 ? "orders" : "none"),
              "procedure",
              prefix + idle),
          "consumer.delete",
          idle);
    }
    create(
        "policy.load",
        Map.of(
            "name",
            jobs,
            "uri",
            prefix + "job",
            "durable",
            true,
            "tasks",
            Map.of("keep", LIFETIME)),
        "policy.delete",
        jobs);
    create(
        "history.set",
        Map.of("uri", "com.shop.", "match", "prefix", "durable", true),
        "history.delete",
        "com.shop.",
        "prefix");
    ExampleDocument.ofAllKinds(realm, round, partner).forEach(this::load);
  }

  private void load(ExampleDocument document) {
    String kind = document.kind().name();
    if (document.kind().scope() == DocumentKind.Scope.REALM) {
      create(kind + ".load", document.text(), kind + ".delete", document.name());
    } else {
      clients.administer(round, kind + ".load", List.of(document.text()));
      clusterWideRules.add(document);
    }
  }

  private void create(String procedure, Object document, String deletion, Object... key) {
    clients.administer(round, procedure, List.of(realm, document));
    List<Object> args = Stream.concat(Stream.of(realm), Stream.of(key)).toList();
    deletions.push(() -> clients.administer(round + 1, deletion, args));
  }

  /** Uses everything across the nodes, and waits for the evidence that it works. */
  void work() throws Exception {
    logIn();
    call();
    retain();
    meetInRoom();
    consume();
    runTasks();
    publish(0, PublishRequest.to("com.shop.orders").withArgs(round)); // The rules read this topic.
    Thread.sleep(RUNNING_TIME);
  }

  private void logIn() throws InterruptedException {
    CallRequest issue =
        CallRequest.to("starling.ticket.issue").withKwargs(Map.of("expiry_time_secs", LIFETIME));
    String ticket = (String) field(sessions.get(0).call(issue).join().value(), "ticket");
    eventually(() -> clients.join(round + 1, realm, Authentication.ticket(user, ticket))).close();
    assertThatThrownBy(
            () -> clients.join(round, realm, Authentication.wampCra(name("stranger"), "a guess")))
        .isInstanceOf(CompletionException.class);
  }

  private void call() throws InterruptedException {
    sessions.get(1).register(prefix + "echo", call -> call.args().getFirst()).join();
    eventually(() -> sessions.get(2).call(prefix + "echo", round).join());
    assertThatThrownBy(() -> sessions.get(0).call(prefix + "missing").join())
        .hasMessageContaining("no_such_procedure");
  }

  private void retain() throws InterruptedException {
    String topic = "com.state." + name("sensor") + ".";
    Semaphore received = new Semaphore(0);
    sessions
        .get(1)
        .subscribe(SubscribeRequest.to(topic + 0).withRetained(), _ -> received.release())
        .join();
    IntStream.range(0, RETAINED_TOPICS)
        .mapToObj(each -> PublishRequest.to(topic + each).withArgs(ballast))
        .map(
            event ->
                sessions.get(0).publish(event.withRetain().withTtl(LIFETIME).withAcknowledge()))
        .toList()
        .forEach(CompletableFuture::join);
    expect(received, 1, "a retained event");
  }

  private void meetInRoom() throws InterruptedException {
    String room = "com." + name("room");
    Semaphore batches = new Semaphore(0);
    sessions.get(2).subscribe("starling.presence.room." + room, _ -> batches.release()).join();
    sessions.get(0).call("starling.presence.join", room, Map.of("round", round)).join();
    sessions.get(1).call("starling.presence.join", room).join();
    expect(batches, 1, "a member of the room");
    sessions.get(2).call("starling.presence.get", room).join();
    sessions.get(1).call("starling.presence.leave", room).join();
  }

  /** One event becomes a dead letter, so that the consumer has unfinished work when it ends. */
  private void consume() throws InterruptedException {
    Semaphore calls = new Semaphore(0);
    sessions
        .get(1)
        .register(
            prefix + "on_order",
            call -> {
              calls.release();
              if (call.args().contains("invalid")) {
                throw new WampException("starling.error.reject", "an invalid order");
              }
              return true;
            })
        .join();
    sessions
        .get(2)
        .register(
            Rounds.BOOKKEEPER,
            _ -> {
              calls.release();
              return true;
            })
        .join();
    publish(0, PublishRequest.to(prefix + "orders").withArgs("valid"));
    publish(2, PublishRequest.to(prefix + "orders").withArgs("invalid"));
    for (int node = 0; node < NodeLayout.NODES; node++) {
      publish(
          node,
          PublishRequest.to(Rounds.JOURNAL + name("account"))
              .withArgs(node == 0 ? ballast : "")
              .withKwargs(Map.of("customer", name("customer")))
              .withAttributes(Map.of("x_id", name("entry") + "_" + node)));
    }
    expect(calls, 2 + NodeLayout.NODES, "the consumers' calls");
    Semaphore replayed = new Semaphore(0);
    SubscribeRequest replay = SubscribeRequest.to(prefix + "orders").withAfter("earliest");
    sessions.get(1).subscribe(replay, _ -> replayed.release()).join();
    expect(replayed, 2, "the history's events");
  }

  private void runTasks() throws InterruptedException {
    Semaphore attempts = new Semaphore(0);
    sessions
        .get(1)
        .register(
            prefix + "job",
            _ -> {
              attempts.release();
              return ballast;
            })
        .join();
    CallRequest start =
        CallRequest.to("starling.task.start").withArgs(prefix + "job", List.of(ballast));
    eventually(() -> sessions.get(0).call(start.withKwargs(Map.of("key", name("key")))).join());
    expect(attempts, 1, "the task's attempt");
    Object delayed =
        eventually(() -> sessions.get(2).call(start.withKwargs(Map.of("delay", "1h"))).join())
            .value();
    sessions.get(2).call("starling.task.cancel", field(delayed, "id")).join();
  }

  /** A device with a persistent session gets a message, leaves, and never fetches the next one. */
  void useDevice(Listener listener) throws Exception {
    String topic = "com." + name("device");
    Semaphore received = new Semaphore(0);
    Device device =
        new Device(
            clients.node(round + 1).port(listener), name("device"), user, _ -> received.release());
    try {
      device.subscribe(topic.replace('.', '/'));
      publish(0, PublishRequest.to(topic).withArgs(1));
      expect(received, 1, "the device's message");
    } finally {
      device.close();
    }
    publish(2, PublishRequest.to(topic).withArgs(2));
  }

  private void publish(int session, PublishRequest event) throws InterruptedException {
    eventually(() -> sessions.get(session).publish(event.withAcknowledge()).join());
  }

  private void expect(Semaphore arrivals, int count, String what) throws InterruptedException {
    assertThat(arrivals.tryAcquire(count, PATIENCE.toSeconds(), TimeUnit.SECONDS))
        .as("%s in the realm %s, in round %d", what, realm, round)
        .isTrue();
  }

  private static Object field(Object row, String name) {
    return ((Map<?, ?>) row).get(name);
  }

  /** Deletes all that the tenant has created, newest first. */
  void deleteObjects() {
    clusterWideRules.forEach(this::delete);
    deletions.forEach(Runnable::run);
  }

  /** Deletes the realm, and then the cluster-wide rules that have not ended with it. */
  void deleteRealm() {
    clients.administer(round + 1, "realm.delete", List.of(realm));
    for (ExampleDocument rule : clusterWideRules) {
      try {
        delete(rule);
      } catch (CompletionException refusal) {
        assertThat(refusal).hasMessageMatching(".*starling.error.(no_such_|not_found).*");
      }
    }
  }

  private void delete(ExampleDocument rule) {
    clients.administer(round + 1, rule.kind().name() + ".delete", List.of(rule.name()));
  }

  @Override
  public void close() {
    sessions.forEach(WampClient::close);
  }
}
