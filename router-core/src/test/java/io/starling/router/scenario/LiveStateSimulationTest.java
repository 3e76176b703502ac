package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Authenticator;
import io.starling.router.port.EventLimits;
import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.Principal;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.Services;
import io.starling.router.port.SlowReceiverPolicy;
import io.starling.router.simulation.Received;
import io.starling.router.simulation.SimulatedClient;
import io.starling.router.simulation.SimulatedCluster;
import io.starling.router.simulation.SimulatedRouter;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.message.Unsubscribed;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

/**
 * Watchers under writes, removals, expiry, partitions, restarts, stalls and permission changes.
 * After each round's quiet, every map must equal the ordinary retained replay of every node. {@code
 * -Dseeds=5000} runs more seeds, and {@code -Dseed=} replays one.
 */
class LiveStateSimulationTest {

  @Test
  @Sweep
  void everyWatcherShowsWhatTheClusterRetains() {
    Seeds.sweep(30, seed -> new Run(seed).run());
  }

  private record Target(String uri, MatchPolicy match) {}

  private static final class Run {
    private static final int NODES = 3;

    /** With so many topics, a leading wildcard uses the index. */
    private static final int UNWATCHED_TOPICS = 70;

    private static final Uri REALM = Uri.of("realm1");
    private static final List<String> USERS = List.of("al", "bo");
    private static final List<String> TOPICS =
        List.of("com.a", "com.a.x", "com.a.y", "com.b.x", "com.c", "com.c.x", "org.a");
    private static final List<Target> TARGETS =
        List.of(
            new Target("com.", MatchPolicy.PREFIX),
            new Target("com.a", MatchPolicy.PREFIX),
            new Target("com..x", MatchPolicy.WILDCARD),
            new Target("..x", MatchPolicy.WILDCARD),
            new Target("com.a.x", MatchPolicy.EXACT));

    private final RandomGenerator random;
    private final TestAuthorizer rights = new TestAuthorizer();
    private final SimulatedCluster cluster;
    private final List<Client> clients = new ArrayList<>();
    private final Set<String> denials = new HashSet<>();
    private long writes;

    Run(long seed) {
      random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
      // With the small queue, a snapshot takes many turns, and a stalled watcher needs a new one.
      Limits limits =
          new Limits(
              64,
              random.nextBoolean() ? 400 : 1 << 20,
              64 << 20,
              SlowReceiverPolicy.DROP,
              Duration.ofSeconds(10),
              Duration.ofSeconds(5),
              Duration.ZERO,
              64 << 20,
              EventLimits.DEFAULT);
      Ports ports =
          new Ports(
              RealmDirectory.of(List.of(RealmSettings.lenient(REALM))),
              (attempt, next) -> {
                String name = String.valueOf(attempt.hello().authid());
                next.accept(
                    new Authenticator.Accept(
                        new Principal(
                            name,
                            name,
                            "test",
                            "test",
                            Map.of(),
                            new Principal.Rights(name, Set.of(name)))));
              },
              rights,
              Services.NONE);
      cluster =
          SimulatedCluster.of(
              new SimulatedRouter.Settings(2, random.nextBoolean(), limits, ports), NODES, seed);
    }

    void run() {
      for (int place = 0; place < 2 * NODES; place++) {
        clients.add(new Client(place, pick(USERS), pick(TARGETS)));
        clients.getLast().watch();
      }
      for (int i = 0; i < UNWATCHED_TOPICS; i++) {
        clients.getFirst().request(16, "{'retain': true}, 'net.t" + i + "', [0]");
      }
      cluster.run();
      for (int round = 0; round < 2; round++) {
        for (int i = 0; i < 60; i++) {
          act(pick(clients));
          for (int steps = random.nextInt(12); steps > 0; steps--) {
            cluster.step();
          }
        }
        settle();
        check();
      }
      cluster.close();
    }

    private <T> T pick(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }

    private void act(Client client) {
      int node = client.place % NODES;
      int other = (node + 1 + random.nextInt(NODES - 1)) % NODES;
      switch (random.nextInt(40)) {
        case 0, 1 -> cluster.network().part(node, other);
        case 2, 3 -> cluster.network().rejoin(node, other);
        case 4 -> restart(node);
        case 5, 6 -> client.link.stall();
        case 7 -> client.link.unstall();
        case 8, 9 -> client.watch();
        case 10 -> togglePermission(client);
        case 11, 12, 13 -> cluster.pass(Duration.ofMillis(random.nextInt(700)));
        case 14 ->
            client.request(48, "{}, 'starling.retained.clear', ['com.a', {'match': 'prefix'}]");
        case 19 ->
            client.request(
                48,
                "{}, 'starling.retained.clear', ['com.', {'match': 'prefix', 'reset_revisions':"
                    + " true}]");
        case 15, 16, 17, 18 ->
            client.request(
                16, "{%s, 'x_retained_remove': true}, '%s'".formatted(options(), pick(TOPICS)));
        default -> {
          String more =
              sometimes(", '_retained_ttl': 1")
                  + sometimes(", 'eligible_authid': ['" + pick(USERS) + "']");
          client.request(
              16, "{%s}, '%s', [%d]".formatted(options() + more, pick(TOPICS), ++writes));
        }
      }
    }

    private String options() {
      return "'retain': true"
          + sometimes(", 'x_retained_revision': " + (writes / 8 + random.nextInt(3)))
          + sometimes(", 'acknowledge': true, 'x_retained_stored': true");
    }

    private String sometimes(String option) {
      return random.nextInt(4) == 0 ? option : "";
    }

    private void restart(int node) {
      cluster.kill(node);
      cluster.pass(Duration.ofMillis(10));
      cluster.restart(node);
      for (int place = node; place < clients.size(); place += NODES) {
        Client lost = clients.get(place);
        clients.set(place, new Client(place, lost.user, lost.target));
        clients.get(place).values.putAll(lost.values);
        clients.get(place).watch();
      }
    }

    private void togglePermission(Client client) {
      if (denials.remove(client.permission())) {
        rights.allow(client.permission());
      } else {
        denials.add(client.permission());
        rights.deny(client.permission());
      }
      cluster.forEachRouter(router -> router.rightsChanged(REALM));
    }

    private void settle() {
      cluster.network().repair();
      clients.forEach(client -> client.link.unstall());
      cluster.run();
      clients.stream().filter(client -> !client.isSubscribed).forEach(Client::watch);
      for (int i = 0; i < 2; i++) {
        cluster.after(Duration.ofSeconds(3));
        cluster.network().compare();
      }
      cluster.after(Duration.ofSeconds(3));
    }

    private void check() {
      for (Client client : clients) {
        assertThat(client.isSubscribed).isNotEqualTo(denials.contains(client.permission()));
        for (int node = 0; client.isSubscribed && node < NODES; node++) {
          assertThat(client.isLoaded).isTrue();
          assertThat(client.values)
              .as(() -> "watcher " + client.place + " with the stores" + stores())
              .isEqualTo(replay(node, client));
        }
      }
    }

    private String stores() {
      StringBuilder text = new StringBuilder();
      for (SimulatedRouter node : cluster.running()) {
        var store = Objects.requireNonNull(node.router().retained(REALM));
        for (var it : store.missing(new long[0], null, cluster.now()).changes()) {
          text.append(
              "%nnode %d %s revision %d stamp %x %s"
                  .formatted(
                      node.node(),
                      it.topic(),
                      it.revision(),
                      it.stamp(),
                      it.event() == null ? "removed" : "value"));
        }
      }
      return text.toString();
    }

    private Map<String, Object> replay(int node, Client like) {
      Client fresh = new Client(node, like.user, like.target);
      fresh.subscribe("'get_retained': true, 'x_retained_end': true");
      for (int i = 0; !fresh.isLoaded; i++) {
        assertThat(i).isLessThan(100);
        cluster.after(Duration.ofMillis(20));
      }
      fresh.link.lose();
      return fresh.values;
    }

    private final class Client {
      final int place;
      final String user;
      final Target target;
      final SimulatedClient link;
      final Map<String, Object> values = new TreeMap<>();
      boolean isSubscribed;
      boolean isLoaded;
      private final Set<String> unconfirmed = new HashSet<>();
      private long requests;
      private boolean hasJoined;

      Client(int place, String user, Target target) {
        this.place = place;
        this.user = user;
        this.target = target;
        link = cluster.connect(place, SerializerFormat.JSON);
        link.onReceive(this::receive);
        send(
            "[1, 'realm1', {'authid': '"
                + user
                + "', 'roles': {'subscriber': {'features': {'subscription_revocation': true}}}}]");
        while (!hasJoined) {
          assertThat(cluster.step()).isTrue();
        }
      }

      String permission() {
        return user + " SUBSCRIBE " + target.uri + " " + target.match;
      }

      void watch() {
        subscribe("'x_retained_state': true");
      }

      void subscribe(String options) {
        request(
            32,
            "{%s, 'match': '%s'}, '%s'".formatted(options, target.match.wireName(), target.uri));
      }

      void request(int type, String fields) {
        send("[" + type + ", " + ++requests + ", " + fields + "]");
      }

      private void send(String json) {
        link.sendJson(json.replace("'", "\""));
      }

      private void receive(Received received) {
        switch (received.message()) {
          case Welcome _ -> hasJoined = true;
          case Subscribed _ -> isSubscribed = true;
          case Unsubscribed _ -> isSubscribed = false;
          case Event event -> apply(event, received);
          default -> {}
        }
      }

      private void apply(Event event, Received received) {
        assertThat(isSubscribed).isTrue();
        String topic = Objects.toString(event.details().topic(), target.uri);
        Object state = received.kwargs().get("state");
        if (event.details().retained()) {
          values.put(topic, received.args());
          unconfirmed.remove(topic);
        } else if ("removed".equals(state)) {
          values.remove(topic);
        } else if ("loading".equals(state)) {
          unconfirmed.addAll(values.keySet());
          isLoaded = false;
        } else {
          values.keySet().removeAll(unconfirmed);
          unconfirmed.clear();
          isLoaded = !received.kwargs().containsKey("incomplete");
        }
      }
    }
  }
}
