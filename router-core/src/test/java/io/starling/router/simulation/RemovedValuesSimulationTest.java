package io.starling.router.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedEvents.Change;
import io.starling.router.memory.RetainedStorage;
import io.starling.router.port.EventLimits;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.SlowReceiverPolicy;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import io.starling.wamp.message.Published;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Retained values under stops, partitions, replaced disks, wrong clocks, and the eviction and
 * expiry of tombstones. A topic is changed only on a node that has its latest value, so the model
 * is a plain map.
 */
class RemovedValuesSimulationTest {

  private static final int NODES = 4;
  private static final int TOMBSTONES_MAX = 1_000;
  private static final Uri REALM = Uri.of("realm1");

  @Test
  @Sweep
  void allNodesEndWithExactlyTheValuesThatWereNotRemoved() {
    Seeds.sweep(10, seed -> new Run(seed).run());
  }

  private static SimulatedRouter.Settings settings() {
    var events = new EventLimits(TOMBSTONES_MAX, 1 << 20, Duration.ZERO, 1, 1, 1, 1);
    Duration patience = Duration.ofSeconds(10);
    return new SimulatedRouter.Settings(
        2,
        false,
        new Limits(
            64,
            1 << 20,
            64 << 20,
            SlowReceiverPolicy.DROP,
            patience,
            patience,
            Duration.ZERO,
            64 << 20,
            events),
        Ports.open(RealmDirectory.of(List.of(RealmSettings.lenient(REALM)))));
  }

  private static final class Run {
    private final RandomGenerator random;
    private final SimulatedCluster cluster;
    private final Disk[] disks = new Disk[NODES];
    private final List<String> steps = new ArrayList<>();

    /** The publication id of each topic's acknowledged value. */
    private final Map<Uri, Long> model = new TreeMap<>();

    private int topics;

    Run(long seed) {
      random = new SplittableRandom(seed);
      cluster = SimulatedCluster.of(settings(), NODES, seed);
      for (int node = 0; node < NODES; node++) {
        disks[node] = new Disk(cluster);
        cluster.router(node).router().keepHistories(disks[node]);
      }
    }

    void run() {
      for (int round = 0; round < 2; round++) {
        for (int i = 0; i < 5; i++) {
          write(random.nextInt(NODES), newTopic());
        }
        for (int i = 0; i < 40; i++) {
          int node = random.nextInt(NODES);
          steps.add(
              node + ": " + (cluster.router(node).isRunning() ? act(node) : maybeStart(node)));
          cluster.run();
        }
        heal();
        for (int node = 0; node < NODES; node++) {
          assertThat(values(node)).as("node %d after %s", node, steps).isEqualTo(model);
        }
      }
      for (int i = 0; i < 3; i++) {
        pass(Duration.ofDays(8));
      }
      for (int node = 0; node < NODES; node++) {
        assertThat(store(node).missing(new long[0], null, cluster.now()).changes())
            .as("no tombstone is left")
            .hasSize(model.size());
      }
      cluster.close();
    }

    private String act(int node) {
      int other = (node + 1 + random.nextInt(NODES - 1)) % NODES;
      return switch (random.nextInt(20)) {
        case 0, 1 -> {
          cluster.kill(node);
          yield "stop";
        }
        case 2, 3, 4 -> {
          cluster.network().part(node, other);
          yield "lose " + other;
        }
        case 5 -> {
          cluster.network().rejoin(node, other);
          yield "find " + other;
        }
        case 6 -> {
          cluster.router(node).setClock(Duration.ofDays(random.nextInt(-30, 30)).toMillis());
          yield "set the clock";
        }
        case 7 -> evictTombstones(node);
        case 8, 9 -> pass(random.nextBoolean() ? Duration.ofMinutes(4) : Duration.ofDays(8));
        case 10 -> replaceDisk(node, other);
        case 11, 12, 13 -> write(node, newTopic());
        default -> change(node);
      };
    }

    private Uri newTopic() {
      return Uri.of("com.t" + ++topics);
    }

    private String write(int node, Uri topic) {
      model.put(
          topic,
          send(node, "[16, 1, {'retain': true, 'acknowledge': true}, '" + topic + "', [1]]"));
      return "write " + topic;
    }

    private String change(int node) {
      Map<Uri, Long> current = values(node);
      current.entrySet().retainAll(model.entrySet());
      if (current.isEmpty()) {
        return "nothing";
      }
      Uri topic = List.copyOf(current.keySet()).get(random.nextInt(current.size()));
      if (random.nextInt(3) == 0) {
        return write(node, topic);
      }
      String removal =
          switch (random.nextInt(3)) {
            case 0 -> "[48, 1, {}, 'starling.retained.clear', ['" + topic + "']]";
            case 1 -> "[16, 1, {'retain': true, '_retained_ttl': 1}, '" + topic + "', [1]]";
            default -> "[16, 1, {'retain': true, 'x_retained_remove': true}, '" + topic + "']";
          };
      send(node, removal);
      model.remove(topic);
      return removal;
    }

    /** Returns the acknowledged publication id, or 0. */
    private long send(int node, String request) {
      long[] publication = {0};
      SimulatedClient client = cluster.connect(node, SerializerFormat.JSON);
      client.onReceive(
          received -> {
            if (received.message() instanceof Published published) {
              publication[0] = published.publication();
            }
          });
      for (String message :
          List.of("[1, 'realm1', {'roles': {'publisher': {}, 'caller': {}}}]", request)) {
        client.sendJson(message.replace('\'', '"'));
        cluster.run();
      }
      client.lose();
      return publication[0];
    }

    private String evictTombstones(int node) {
      RetainedEvents store = store(node);
      for (int i = 0; i <= TOMBSTONES_MAX; i++) {
        store.put(Change.removal(newTopic(), store.stamp(0), 0), cluster.now());
      }
      return "evict";
    }

    /** Linked nodes compare their values every ten seconds. */
    private String pass(Duration time) {
      compare();
      cluster.after(time);
      return "wait " + time;
    }

    private void compare() {
      cluster.run();
      for (int hop = 1; hop < NODES; hop++) {
        cluster.network().compare();
        cluster.run();
      }
    }

    private String replaceDisk(int node, int survivor) {
      if (!cluster.router(survivor).isRunning()) {
        return "nothing";
      }
      cluster.network().rejoin(node, survivor);
      compare();
      cluster.kill(node);
      disks[node] = new Disk(cluster);
      return "replace the disk beside " + survivor;
    }

    private String maybeStart(int node) {
      return random.nextInt(3) == 0 ? start(node) : "nothing";
    }

    private String start(int node) {
      cluster.after(Duration.ofMillis(10));
      cluster.restart(node);
      cluster.router(node).router().keepHistories(disks[node]);
      send(node, "[48, 1, {}, 'wamp.session.count']"); // Opens the realm.
      return "start";
    }

    private void heal() {
      for (int node = 0; node < NODES; node++) {
        if (!cluster.router(node).isRunning()) {
          start(node);
        }
      }
      cluster.network().repair();
      steps.add("heal, and " + pass(Duration.ofSeconds(3)));
    }

    private RetainedEvents store(int node) {
      return Objects.requireNonNull(cluster.router(node).router().retained(REALM));
    }

    private Map<Uri, Long> values(int node) {
      Map<Uri, Long> values = new TreeMap<>();
      store(node)
          .find(MatchPolicy.PREFIX, Uri.of(""), Long.MAX_VALUE, _ -> true, cluster.now())
          .forEach(event -> values.put(event.topic(), event.id()));
      return values;
    }
  }

  /** Saves each topic that is reported as changed. */
  private static final class Disk implements HistoryStorage, RetainedStorage {
    private record Saved(List<Change> changes, long at) {}

    private final SimulatedCluster cluster;
    private final Map<Uri, Saved> topics = new LinkedHashMap<>();

    Disk(SimulatedCluster cluster) {
      this.cluster = cluster;
    }

    @Override
    public RetainedStorage retained() {
      return this;
    }

    @Override
    public Collection<Uri> realms() {
      return List.of(REALM);
    }

    @Override
    public Consumer<Uri> open(Uri realm, RetainedEvents events, long now) {
      for (Saved saved : topics.values()) {
        for (Change it : saved.changes) {
          long left = it.nanos() == 0 ? 0 : it.nanos() - (now - saved.at);
          if (it.nanos() == 0 || left > 0) {
            events.put(new Change(it.topic(), it.stamp(), it.event(), left, it.revision()), now);
          }
        }
      }
      return topic ->
          topics.put(topic, new Saved(events.changes(topic, cluster.now()), cluster.now()));
    }

    @Override
    public EventHistory open(Uri realm, HistorySettings settings, Stamps stamps) {
      return HistoryStorage.NONE.open(realm, settings, stamps);
    }
  }
}
