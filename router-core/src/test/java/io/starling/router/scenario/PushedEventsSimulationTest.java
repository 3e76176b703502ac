package io.starling.router.scenario;

import static io.starling.router.scenario.PushedRooms.NODES;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.scenario.PushedRooms.Client;
import io.starling.router.simulation.SimulatedNetwork;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Followers on all loops of three nodes, while clients on all nodes publish to their rooms. */
@Sweep
class PushedEventsSimulationTest {

  private static final int ROOMS = 3;
  private static final int FOLLOWERS = 12;
  private static final int STEPS = 400;

  /** An event's number is its publisher's node times this, plus a count. */
  private static final int PER_NODE = 100_000;

  private static final class Run implements AutoCloseable {
    private final PushedRooms rooms = new PushedRooms();
    private final SimulatedNetwork network = rooms.cluster.network();
    private final RandomGenerator random;
    private final List<Client> followers;
    private final List<Client> publishers;
    private final List<List<Integer>> published;
    private int count;

    Run(long seed) {
      random = new SplittableRandom(seed);
      followers =
          IntStream.range(0, FOLLOWERS).mapToObj(i -> rooms.new Client(i).follow(room(i))).toList();
      publishers = IntStream.range(0, NODES).mapToObj(node -> rooms.new Client(node)).toList();
      published =
          IntStream.range(0, ROOMS).<List<Integer>>mapToObj(_ -> new ArrayList<>()).toList();
    }

    /** Each room has followers on every node, and each loop has followers of two rooms. */
    private static int room(int follower) {
      return (follower + follower / NODES) % ROOMS;
    }

    void publish(int node, int room) {
      int number = node * PER_NODE + ++count;
      publishers.get(node).publish(room, number);
      published.get(room).add(number);
    }

    void traffic() {
      for (int left = random.nextInt(3); left > 0; left--) {
        publish(random.nextInt(NODES), random.nextInt(ROOMS));
      }
      work();
      rooms.commits(random.nextInt(NODES)).commit();
      work();
    }

    private void work() {
      IntStream.range(0, random.nextInt(60)).forEach(_ -> rooms.cluster.step());
    }

    /** Lets every node write, and every room get pushes. */
    void warmUp() {
      for (int i = 0; i < 3 * NODES * ROOMS; i++) {
        publish(i % NODES, i / NODES % ROOMS);
        rooms.settle();
        rooms.cluster.after(Duration.ofMillis(20));
      }
    }

    void fault() {
      int node = random.nextInt(NODES);
      int other = (node + 1 + random.nextInt(NODES - 1)) % NODES;
      Client follower = followers.get(random.nextInt(FOLLOWERS));
      switch (random.nextInt(14)) {
        case 0 -> rooms.commits(node).commitSilently();
        case 1, 2 -> loseLiveEventAndPush(node);
        case 3, 4 -> rooms.commits(node).repeat(random.nextInt(4));
        case 5 -> rooms.commits(node).commitLargeBatch();
        case 6 -> network.hold(node, other);
        case 7 -> network.part(node, other);
        case 8 -> restart(node);
        case 9 -> follower.link.queuedBytes(Integer.MAX_VALUE);
        case 10 -> follower.reconnect();
        case 11 -> rooms.pass(Duration.ofMillis(random.nextInt(6_000)));
        default -> heal();
      }
    }

    private void loseLiveEventAndPush(int node) {
      rooms.settle();
      network.setLaneBytes(0);
      publish(node, random.nextInt(ROOMS));
      rooms.cluster.run();
      network.setLaneBytes(Long.MAX_VALUE);
      rooms.commits(node).commitSilently();
      if (random.nextBoolean()) { // The push arrives after its successor.
        publish(node, random.nextInt(ROOMS));
        rooms.settle();
        rooms.commits(node).repeat(1);
      }
    }

    private void restart(int node) {
      rooms.cluster.run(); // The publications are on disk.
      rooms.cluster.kill(node);
      rooms.cluster.restart(node);
      rooms.histories.get(node).restartIn(rooms.cluster.router(node).router());
      publishers.get(node).reconnect();
      followers.stream().filter(it -> it.slot % NODES == node).forEach(Client::reconnect);
    }

    void heal() {
      network.repair();
      followers.forEach(follower -> follower.link.queuedBytes(0));
      rooms.settle();
      rooms.pass(Duration.ofMillis(1_100));
    }

    /** Checks that each follower has each event once, and those of a publisher in their order. */
    void checkComplete() {
      for (int i = 0; i < FOLLOWERS; i++) {
        for (int node = 0; node < NODES; node++) {
          assertThat(ofNode(node, followers.get(i).events))
              .as("the events of node %d for follower %d", node, i)
              .isEqualTo(ofNode(node, published.get(room(i))));
        }
      }
    }

    private static List<Integer> ofNode(int node, List<Integer> events) {
      return events.stream().filter(number -> number / PER_NODE == node).toList();
    }

    int pushed() {
      return followers.stream().mapToInt(follower -> follower.pushed.size()).sum();
    }

    @Override
    public void close() {
      rooms.close();
    }
  }

  @Test
  void faultsMakeNoFollowerSkipRepeatOrReorderAnEvent() {
    Seeds.sweep(
        6,
        seed -> {
          try (Run run = new Run(seed)) {
            run.warmUp();
            int pushed = run.pushed();
            for (int step = 1; step <= STEPS; step++) {
              run.traffic();
              run.rooms.cluster.pass(Duration.ofMillis(run.random.nextInt(25)));
              if (run.random.nextInt(8) == 0) {
                run.fault();
              }
              if (step % 40 == 0) {
                run.heal();
              }
            }
            run.rooms.pass(Duration.ofSeconds(16)); // Sweeps find the lost live events.

            run.checkComplete();
            assertThat(run.pushed() - pushed).as("deliveries from pushes").isGreaterThan(100);
          }
        });
  }

  @Test
  void followersOnAllNodesGetPushedEventsInOneOrderWithoutAnyRead() {
    Seeds.sweep(
        2,
        seed -> {
          try (Run run = new Run(seed)) {
            run.warmUp();
            int reads = run.rooms.reads();
            for (int step = 0; step < STEPS / 4; step++) {
              run.traffic();
              run.rooms.cluster.pass(Duration.ofMillis(run.random.nextInt(2)));
            }
            run.rooms.settle();

            run.checkComplete();
            assertThat(run.rooms.reads()).isEqualTo(reads);
            for (int i = 0; i < FOLLOWERS; i++) {
              Client first = run.followers.get(Run.room(i));
              assertThat(run.followers.get(i).events).isEqualTo(first.events);
            }
          }
        });
  }
}
