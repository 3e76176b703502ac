package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.REALM;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.SessionListener;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/** Writes numbered items of every kind that a cluster replicates, and finds out which are left. */
final class StoredItems extends Application {

  static final String COMMANDS = "com.device.commands";

  private static final String STATE = "com.state.";
  private static final String JOB = "com.job";
  static final Map<String, ?> JOB_POLICY = Map.of("name", "job", "uri", JOB, "durable", true);
  private static final int PAUSE_MILLIS_MAX = 1000;
  private static final int READING_SECONDS = 20;

  /** A kind of stored data, by the start of its subject in alarms. */
  enum Kind {
    HISTORY,
    RETAINED,
    MQTT,
    TASK,
    STORE
  }

  private final Cluster cluster;
  private final RandomGenerator random;
  private final Map<Kind, BitSet> acknowledged = new EnumMap<>(Kind.class);
  private final Map<Object, Integer> tasks = new HashMap<>();
  private int next;

  /** Creates the realm, its history, and an MQTT session that sleeps until {@link #missing}. */
  StoredItems(Cluster cluster, RandomGenerator random) throws Exception {
    super(cluster);
    this.cluster = cluster;
    this.random = random;
    Arrays.stream(Kind.values()).forEach(kind -> acknowledged.put(kind, new BitSet()));
    cluster.change("realm.create", Deployment.realm(USER));
    cluster.change("history.set", REALM, Map.of("uri", ORDERS, "durable", true));
    cluster.change("policy.load", REALM, JOB_POLICY);
    cluster.change("grant.create", REALM, Deployment.grant(USER, "wamp.call"));
    Device device = new Device(cluster.anyHost(), "device", _ -> {});
    device.subscribe(COMMANDS.replace('.', '/'));
    device.close();
    Thread.sleep(PAUSE_MILLIS_MAX);
  }

  @Override
  void joined(WampClient client) throws InterruptedException {
    while (isConnected()) {
      publish(client, Kind.HISTORY, PublishRequest.to(ORDERS));
      publish(client, Kind.MQTT, PublishRequest.to(COMMANDS));
      startTask(client);
      Thread.sleep(random.nextInt(PAUSE_MILLIS_MAX));
    }
  }

  /** Writes one item of each kind at a node. */
  void writeAt(Host host) throws InterruptedException {
    try (WampClient client = cluster.join(host, REALM, USER, new SessionListener() {})) {
      publish(client, Kind.RETAINED, PublishRequest.to(STATE + next).withRetain()).join();
      publish(client, Kind.HISTORY, PublishRequest.to(ORDERS)).join();
      publish(client, Kind.MQTT, PublishRequest.to(COMMANDS)).join();
      startTask(client).join();
    }
    addUser();
  }

  /** Writes the kinds that a node accepts while it reaches no other member. */
  void writeAtIsolated(Host host) throws InterruptedException {
    try (WampClient client = cluster.join(host, REALM, USER, new SessionListener() {})) {
      publish(client, Kind.RETAINED, PublishRequest.to(STATE + next).withRetain()).join();
      publish(client, Kind.HISTORY, PublishRequest.to(ORDERS)).join();
    }
    addUser();
  }

  private void addUser() throws InterruptedException {
    int user = next++;
    cluster.change("user.add", REALM, Map.of("username", "user-" + user));
    acknowledged.get(Kind.STORE).set(user);
  }

  private CompletableFuture<?> startTask(WampClient client) {
    int item = next++;
    return client
        .call("starling.task.start", JOB)
        .thenAccept(
            started -> {
              tasks.put(((Map<?, ?>) started.value()).get("id"), item);
              acknowledged.get(Kind.TASK).set(item);
            });
  }

  private CompletableFuture<?> publish(WampClient client, Kind kind, PublishRequest request) {
    int item = next++;
    return client
        .publish(request.withArgs(item).withAcknowledge())
        .thenRun(() -> acknowledged.get(kind).set(item));
  }

  /** Reads everything at a node, and returns the acknowledged items that it has not got. */
  Map<Kind, BitSet> missing(Host host) throws Exception {
    Map<Kind, BitSet> missing = new EnumMap<>(Kind.class);
    acknowledged.forEach((kind, items) -> missing.put(kind, (BitSet) items.clone()));
    for (Object user :
        (List<?>)
            cluster.call(host, CallRequest.to("starling.user.list").withArgs(REALM)).value()) {
      String name = (String) ((Map<?, ?>) user).get("username");
      if (!name.equals(USER)) {
        missing.get(Kind.STORE).clear(Integer.parseInt(name.substring("user-".length())));
      }
    }
    Device device = new Device(host, "device", missing.get(Kind.MQTT)::clear);
    try (WampClient reader = cluster.join(host, REALM, USER, new SessionListener() {})) {
      BitSet missingTasks = missing.get(Kind.TASK);
      tasks.forEach(
          (id, item) ->
              reader.call("starling.task.get", id).thenRun(() -> missingTasks.clear(item)));
      read(reader, SubscribeRequest.to(ORDERS).withAfter("earliest"), missing.get(Kind.HISTORY));
      acknowledged.get(Kind.RETAINED).stream()
          .forEach(
              item ->
                  read(
                      reader,
                      SubscribeRequest.to(STATE + item).withRetained(),
                      missing.get(Kind.RETAINED)));
      for (int i = 0;
          i < READING_SECONDS && !missing.values().stream().allMatch(BitSet::isEmpty);
          i++) {
        Thread.sleep(Duration.ofSeconds(1));
      }
    }
    device.close();
    missing.values().removeIf(BitSet::isEmpty);
    return missing;
  }

  private static void read(WampClient reader, SubscribeRequest request, BitSet missing) {
    reader.subscribe(request, event -> missing.clear(((Number) event.value()).intValue())).join();
  }
}
