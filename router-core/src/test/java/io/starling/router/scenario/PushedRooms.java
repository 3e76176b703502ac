package io.starling.router.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.router.history.api.Place;
import io.starling.router.port.Limits;
import io.starling.router.port.MemoryHolder;
import io.starling.router.simulation.SimulatedClient;
import io.starling.router.simulation.SimulatedCluster;
import io.starling.wamp.message.SerializerFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Three nodes with rooms in one durable history, whose commits the test controls. */
final class PushedRooms implements AutoCloseable {

  static final int NODES = 3;

  private static final Pattern EVENT = Pattern.compile("\"x_place\":\"([^\"]*)\"},\\[(\\d+)");

  final Scenario scenario = new Scenario(Topology.THREE_NODES_ENCODED, Limits.DEFAULT);
  final SimulatedCluster cluster = scenario.cluster();
  final List<TestHistories> histories;

  PushedRooms() {
    scenario.put(FollowScenarioTest.DURABLE);
    histories = TestHistories.of(scenario);
    for (int node = 0; node < NODES; node++) {
      var _ = new Client(node); // Opens the history.
      commits(node).hold();
    }
  }

  TestCommits commits(int node) {
    return histories.get(node).commits();
  }

  /** Commits and delivers everything, without time for a timeout or a sweep. */
  void settle() {
    cluster.run();
    for (int node = 0; node < NODES; node++) {
      commits(node).commit();
    }
    cluster.run();
  }

  /** Lets time pass in steps that are shorter than any timer. */
  void pass(Duration time) {
    for (long left = time.toMillis(); left > 0; left -= 100) {
      cluster.after(Duration.ofMillis(100));
    }
  }

  /** Returns how often any node has read a page from its log. */
  int reads() {
    return histories.stream().mapToInt(TestHistories::pages).sum();
  }

  long pushedBytes() {
    return scenario.values().budget().usage().stream()
        .filter(usage -> usage.holder() == MemoryHolder.PUSHED_EVENTS)
        .mapToLong(usage -> usage.bytes())
        .sum();
  }

  @Override
  public void close() {
    scenario.close();
  }

  /** A client on a loop. Consecutive slots are on consecutive nodes. */
  final class Client {
    final int slot;
    final List<Integer> events = new ArrayList<>();

    /** The events that came from a push. */
    final List<Integer> pushed = new ArrayList<>();

    SimulatedClient link;
    private Place position = Place.START;
    private int room = -1;
    private int requests;

    Client(int slot) {
      this.slot = slot;
      this.link = connect();
    }

    private SimulatedClient connect() {
      SimulatedClient next = cluster.connect(slot, SerializerFormat.JSON);
      next.onFrame(frame -> received(frame.toString(UTF_8)));
      next.sendJson("[1,\"durable\",{\"roles\":{\"publisher\":{},\"subscriber\":{}}}]");
      cluster.run();
      requests = 0;
      return next;
    }

    private void received(String message) {
      Matcher event = EVENT.matcher(message);
      if (event.find()) {
        position = Objects.requireNonNull(Place.of(event.group(1)));
        long publication = Long.parseLong(message.split(",", 4)[2]);
        events.add(Integer.valueOf(event.group(2)));
        if (position.marks().values().stream()
            .anyMatch(it -> it.publication() == publication && it.lineage() != 0)) {
          pushed.add(events.getLast());
        }
      }
    }

    Place position() {
      return position;
    }

    Client follow(int followed) {
      room = followed;
      String after = events.isEmpty() ? "earliest" : position.text();
      link.sendJson(
          "[32,%d,{\"x_after\":\"%s\"},\"com.room%d\"]".formatted(++requests, after, room));
      cluster.run();
      return this;
    }

    /** Opens a new session, and resumes from the saved position. */
    void reconnect() {
      link.lose();
      link = connect();
      if (room >= 0) {
        follow(room);
      }
    }

    void publish(int to, int number) {
      publish(to, "{}", String.valueOf(number));
    }

    void publish(int to, String options, String arguments) {
      link.sendJson("[16,%d,%s,\"com.room%d\",[%s]]".formatted(++requests, options, to, arguments));
    }
  }
}
