package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.REALM;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.SessionListener;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.kit.document.DocumentKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/**
 * Each cycle creates, uses and deletes an object of every kind. The documents come from the
 * features' declarations. Names are new in each cycle, because a repeated name hides a leak.
 */
final class ChurnCycles {

  private enum Variant {
    IN_A_LASTING_REALM,
    OBJECTS_BEFORE_THEIR_REALM,
    OBJECTS_WITH_THEIR_REALM
  }

  static final int VARIANTS = Variant.values().length;

  static final Map<String, String> LEFT_OUT =
      Map.of(
          "kafka",
          "a rule needs Kafka's client, which runs only in real time",
          "realm.task",
          "the cycles delete tasks together with their realm",
          "oauth2.client",
          "a user with a password, which takes long to hash",
          "oauth2.resource_owner",
          "a user with a password, which takes long to hash");

  /** Nothing listens there in the simulated network. */
  private static final String PARTNER = "://127.0.0.1:1";

  private final Cluster cluster;
  private final Host host;
  private final WampClient root;
  private final Set<String> called = new TreeSet<>();
  private final Deque<Runnable> deletions = new ArrayDeque<>();
  private int number;
  private Variant variant;
  private String realm;

  ChurnCycles(Cluster cluster, Host host) {
    this.cluster = cluster;
    this.host = host;
    this.root = cluster.join(host, "starling.master", "root", new SessionListener() {});
    createRealm(REALM);
  }

  /** A loop builds its part of a realm at the first use, which must precede the baseline. */
  void useLastingRealmsOnAllLoops() throws InterruptedException {
    Thread.sleep(Cluster.REPLICATION);
    for (Host each : cluster.hosts()) {
      for (int i = 0; i < each.loops(); i++) {
        cluster.join(each, "starling.master", "root", new SessionListener() {}).close();
      }
      for (int i = 0; i < each.loops(); i++) {
        cluster.join(each, REALM, Application.USER, new SessionListener() {}).close();
      }
    }
  }

  boolean hasCalled(String procedure) {
    return called.contains(procedure);
  }

  void runUntil(int count) throws Exception {
    for (; number < count; number++) {
      variant = Variant.values()[number % VARIANTS];
      realm = variant == Variant.IN_A_LASTING_REALM ? REALM : "realm-" + number;
      if (!realm.equals(REALM)) {
        createRealm(realm);
        deletions.push(() -> call("realm.delete", Map.of(), realm));
      }
      createObjects();
      ExampleDocument.ofAllKinds(realm, number, PARTNER).forEach(this::load);
      use();
      while (!deletions.isEmpty()) {
        deletions.pop().run();
      }
      Thread.sleep(Duration.ofSeconds(2));
    }
  }

  private void createRealm(String uri) {
    Map<String, Object> document = new HashMap<>(Deployment.realm(Application.USER));
    document.put("uri", uri);
    call("realm.create", Map.of(), document);
    call("grant.create", Map.of(), uri, Deployment.grant(Application.USER, "wamp.call"));
  }

  private void createObjects() {
    String name = "name-" + number;
    String user = "user-" + number;
    Map<String, Object> grant = Deployment.grant(name, "wamp.call");
    create("group.add", Map.of("name", name), "group.delete", name);
    create("user.add", Map.of("username", user, "groups", List.of(name)), "user.delete", user);
    create("grant.create", grant, "grant.revoke", grant);
    create(
        "source.add",
        Map.of("usernames", List.of(user), "authmethod", "trust", "cidr", "10.0.0.0/8"),
        "source.delete",
        user,
        "10.0.0.0/8");
    create(
        "history.set",
        Map.of("uri", "com.", "match", "prefix", "durable", true),
        "history.delete",
        "com.",
        "prefix");
    deleteLater("history.delete", Map.of(), "webhook.name_" + number + ".dead_letters", "exact");
    create(
        "webhook.add",
        Map.of("name", name, "topic", Deployment.ORDERS, "url", "http" + PARTNER),
        "webhook.remove",
        name);
  }

  private void load(ExampleDocument document) {
    DocumentKind<?> kind = document.kind();
    String text = document.text();
    Object name = document.name();
    if (kind.scope() == DocumentKind.Scope.REALM) {
      create(kind.name() + ".load", text, kind.name() + ".delete", name);
    } else {
      call(kind.name() + ".load", Map.of(), text);
      deletions.push(() -> call(kind.name() + ".delete", Map.of(), name));
    }
  }

  private void use() throws Exception {
    String topic = "com.state." + number;
    try (WampClient app = cluster.join(host, realm, Application.USER, new SessionListener() {})) {
      app.subscribe(SubscribeRequest.to(topic).withAfter("earliest"), _ -> {}).join();
      app.publish(PublishRequest.to(topic).withArgs(1).withRetain().withAcknowledge()).join();
      app.publish(PublishRequest.to(Deployment.ORDERS).withArgs(1).withAcknowledge()).join();
      deleteLater("retained.delete", Map.of("topic", topic));
      if (realm.equals(REALM)) { // The MQTT listener serves this realm.
        Device device = new Device(host, "device-" + number, _ -> {});
        device.subscribe("com/state/" + number);
        device.close();
        deleteLater("mqtt.session.delete", Map.of(), "device-" + number);
      } else {
        create("policy.load", ItemKind.JOB_POLICY, "policy.delete", "job");
        app.call("starling.task.start", ItemKind.JOB, List.of(1)).join();
      }
      Thread.sleep(Duration.ofMillis(1_200)); // Jobs start, and retained events reach the disk.
    }
  }

  private void create(String procedure, Object document, String deletion, Object... name) {
    call(procedure, Map.of(), realm, document);
    deleteLater(deletion, Map.of(), name);
  }

  private void deleteLater(String procedure, Map<String, ?> keywords, Object... name) {
    if (variant != Variant.OBJECTS_WITH_THEIR_REALM) {
      deletions.push(
          () ->
              call(
                  procedure, keywords, Stream.concat(Stream.of(realm), Stream.of(name)).toArray()));
    }
  }

  /** Forces the change if the node asks for that. */
  private void call(String procedure, Map<String, ?> keywords, Object... args) {
    CallRequest request =
        CallRequest.to("starling." + procedure).withArgs(args).withKwargs(keywords);
    try {
      root.call(request).join();
    } catch (CompletionException refusal) {
      if (!refusal.getMessage().contains("force")) {
        throw refusal;
      }
      root.call(request.withKwargs(Map.of("force", true))).join();
    }
    called.add(procedure);
  }
}
