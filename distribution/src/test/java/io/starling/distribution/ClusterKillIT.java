package io.starling.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.distribution.BusyClient.Call;
import io.starling.testing.LongTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three packaged daemons in a cluster, with a client on each that calls, answers, publishes and
 * subscribes all the time. One of them is killed, stopped or frozen, and comes back, again and
 * again: 3 times, or {@code -Dfaults=200}.
 *
 * <p>The clients of the other two keep their sessions. Each of their calls has one answer, and none
 * fails but those to the node that was hit; their events come once and in order, and what is lost
 * was counted. When the node is back, every procedure and topic is reached from everywhere, without
 * anybody's help.
 */
@LongTier
class ClusterKillIT {
  private static final int FAULTS = 3;
  private static final List<String> NODES = List.of("a", "b", "c");
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final long ANSWER_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
  private static final int BEFORE_MILLIS_MAX = 500;

  /** A node refreshes its link status every 500 ms. The rest allows for a busy machine. */
  private static final int STATUS_MILLIS = 1_500;

  private static final int AWAY_MILLIS_MAX = 2_000;

  /** From what nobody notices to what ends all links. */
  private static final int FROZEN_MILLIS_MAX = 8_000;

  /** How calls fail while the node of their only callee is away, or about to stop. */
  private static final Set<String> AWAY =
      Set.of(
          "wamp.error.no_such_procedure", "wamp.error.no_available_callee", BusyClient.NOT_REACHED);

  /** What happens to a node. */
  private enum Fault {
    KILLED("wamp.error.network_failure", "wamp.error.canceled"),
    STOPPED(),
    FROZEN("wamp.error.network_failure", "wamp.error.canceled");

    /** How calls may fail that were under way to the node. */
    private final Set<String> underWay;

    Fault(String... underWay) {
      this.underWay = Set.of(underWay);
    }
  }

  /**
   * What was counted of a node and its client at a moment when nothing was under way.
   *
   * @param answersSent by the node
   * @param answers that have come to the client
   * @param addressed how many events each other client should have had from this one
   * @param unpublished events that did not leave the client
   * @param arrived events that have come to the client, from each of the others
   * @param links what the node says of each other one
   */
  private record Counts(
      long session,
      long answersSent,
      long answers,
      long addressed,
      int unpublished,
      List<Long> arrived,
      Map<String, Map<?, ?>> links) {

    private long link(int node, String... keys) {
      Map<?, ?> link = links.get(NODES.get(node));
      return Stream.of(keys).mapToLong(key -> ((Number) link.get(key)).longValue()).sum();
    }
  }

  @TempDir private Path directory;
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final List<BusyClient> clients = new ArrayList<>();
  private List<ClusterDaemon> nodes = List.of();

  private final Map<String, Integer> failures = new TreeMap<>();
  private final int[] faults = new int[Fault.values().length];
  private long calls;
  private long events;
  private long eventsLost;
  private long longestAnswerNanos;
  private long longestReturnNanos;
  private long probe;

  @AfterEach
  void stopAll() {
    clients.forEach(BusyClient::close);
    nodes.forEach(ClusterDaemon::close);
    clock.shutdownNow();
  }

  @Test
  void twoNodesGoOnWhenTheThirdIsHit() throws Exception {
    long seed = Long.getLong("seed", 1);
    int count = Integer.getInteger("faults", FAULTS);
    try {
      hitAgainAndAgain(RandomGeneratorFactory.of("L64X128MixRandom").create(seed), count);
    } catch (Exception | AssertionError failure) {
      String said = nodes.stream().map(ClusterDaemon::said).collect(Collectors.joining("\n"));
      throw new AssertionError(
          "replay with -Dseed=" + seed + ": " + failure + "\n" + said, failure);
    }
    Files.writeString(Path.of("target", "cluster-kill.txt"), report());
  }

  private String report() {
    return """
    %d times killed, %d stopped, %d frozen
    %d calls from living nodes, each with one answer; the longest took %d ms; failed, all at the node that was hit: %s
    %d events between nodes, none twice or out of order; %d lost, all counted
    the longest time until a node that was back had all routes: %d ms
    """
        .formatted(
            faults[0],
            faults[1],
            faults[2],
            calls,
            TimeUnit.NANOSECONDS.toMillis(longestAnswerNanos),
            failures,
            events,
            eventsLost,
            TimeUnit.NANOSECONDS.toMillis(longestReturnNanos));
  }

  private void hitAgainAndAgain(RandomGenerator random, int count) throws Exception {
    nodes = ClusterDaemon.cluster(directory, NODES);
    for (ClusterDaemon node : nodes) {
      node.start();
    }
    for (int i = 0; i < nodes.size(); i++) {
      nodes.get(i).awaitReady();
      clients.add(new BusyClient(i, nodes.size(), nodes.get(i).url(), clock));
    }
    awaitAllRoutes();
    List<Counts> before = counts();
    for (int i = 0; i < count; i++) {
      Fault fault = Fault.values()[i % Fault.values().length];
      int victim = random.nextInt(nodes.size());
      clients.forEach(BusyClient::begin);
      letPass(random.nextInt(BEFORE_MILLIS_MAX));
      long begin = System.nanoTime();
      hit(nodes.get(victim), fault, random);
      long back = System.nanoTime();
      awaitAllRoutes();
      longestReturnNanos = Math.max(longestReturnNanos, System.nanoTime() - back);
      quieten();
      faults[fault.ordinal()]++;
      List<Counts> after = counts();
      check(fault, victim, begin, before, after);
      before = after;
    }
  }

  private void hit(ClusterDaemon node, Fault fault, RandomGenerator random) throws Exception {
    PackagedCommand process = node.process();
    switch (fault) {
      case KILLED -> {
        process.kill();
        assertThat(process.exitCode()).isEqualTo(128 + 9);
      }
      case STOPPED -> {
        process.terminate();
        assertThat(process.exitCode()).as(process.errors()).isZero();
      }
      case FROZEN -> {
        process.freeze();
        letPass(random.nextInt(FROZEN_MILLIS_MAX));
        process.thaw();
        return;
      }
    }
    letPass(random.nextInt(AWAY_MILLIS_MAX));
    node.start();
    node.awaitReady();
  }

  /** Lets the clients go on for a while. */
  private void letPass(int millis) throws Exception {
    clock.schedule(() -> {}, millis, TimeUnit.MILLISECONDS).get();
  }

  /** Waits until all clients reach all procedures and topics of all others. */
  private void awaitAllRoutes() {
    long first = probe + 1;
    await()
        .atMost(PATIENCE)
        .until(() -> clients.stream().allMatch(BusyClient::reachesAllProcedures));
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              probe++;
              clients.forEach(client -> client.probeAllTopics(probe));
              return clients.stream().allMatch(client -> client.wasProbed(first));
            });
  }

  /** Waits until all calls have ended and the last event of each client has come. */
  private void quieten() throws Exception {
    clients.forEach(BusyClient::end);
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(clients.stream().flatMap(client -> client.unended().stream()))
                    .isEmpty());
    for (BusyClient client : clients) {
      client.publish().join();
    }
    for (int publisher = 0; publisher < clients.size(); publisher++) {
      int from = publisher;
      long last = clients.get(from).published();
      await()
          .atMost(PATIENCE)
          .until(
              () ->
                  IntStream.range(0, clients.size())
                      .allMatch(to -> to == from || clients.get(to).latest(from) == last));
    }
  }

  // ---------------------------------------------------------------------------- checks

  private List<Counts> counts() throws Exception {
    letPass(STATUS_MILLIS);
    List<Counts> counts = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      ClusterDaemon node = nodes.get(i);
      BusyClient client = clients.get(i);
      counts.add(
          new Counts(
              client.session(),
              node.metric("starling_results_total") + node.metric("starling_errors_total"),
              client.answers(),
              client.addressed(),
              client.unpublished(),
              IntStream.range(0, clients.size()).mapToObj(client::arrived).toList(),
              node.others())); // The last, since it is an answer, too.
    }
    return counts;
  }

  private void check(Fault fault, int victim, long begin, List<Counts> before, List<Counts> after) {
    for (int i = 0; i < clients.size(); i++) {
      BusyClient client = clients.get(i);
      assertThat(client.disorder()).isEmpty();
      List<Call> ended = client.takeCalls();
      if (i != victim) {
        ended.forEach(call -> check(fault, victim, begin, call));
        calls += ended.size();
        assertThat(after.get(i).unpublished).isEqualTo(before.get(i).unpublished);
        assertThat(after.get(i).session).as("session").isEqualTo(before.get(i).session);
        assertThat(after.get(i).answersSent - before.get(i).answersSent)
            .as("answers that node %s has sent, and that of the status", NODES.get(i))
            .isEqualTo(after.get(i).answers - before.get(i).answers + 1);
      }
      for (int to = 0; to < clients.size(); to++) {
        boolean areBothLeft = fault == Fault.FROZEN || (i != victim && to != victim);
        if (i != to && areBothLeft) {
          checkEvents(i, to, i != victim && to != victim, before, after);
        }
      }
    }
  }

  /** What one node has sent to another has arrived, or was counted as lost. */
  private void checkEvents(
      int from, int to, boolean areLinked, List<Counts> before, List<Counts> after) {
    String names = NODES.get(from) + " to " + NODES.get(to);
    long arrived = after.get(to).arrived.get(from) - before.get(to).arrived.get(from);
    long lost = after.get(from).link(to, "events_lost") - before.get(from).link(to, "events_lost");
    long sent = after.get(from).link(to, "events_sent") - before.get(from).link(to, "events_sent");
    assertThat(sent).as("events sent from %s, %d were lost", names, lost).isEqualTo(arrived + lost);
    if (areLinked) {
      long dropped = after.get(from).link(to, "dropped") - before.get(from).link(to, "dropped");
      assertThat(after.get(from).addressed - before.get(from).addressed)
          .as("events from %s, %d were lost, %d dropped", names, lost, dropped)
          .isEqualTo(arrived + lost + dropped);
    }
    events += arrived;
    eventsLost += lost;
  }

  private void check(Fault fault, int victim, long begin, Call call) {
    long nanos = call.endNanos() - Math.max(call.startNanos(), begin);
    assertThat(nanos).as("time of %s", call).isLessThan(ANSWER_NANOS_MAX);
    longestAnswerNanos = Math.max(longestAnswerNanos, nanos);
    if (call.error() != null) {
      assertThat(mayFail(fault, victim, call)).as("%s: %s, %d", call, fault, victim).isTrue();
      failures.merge(call.error(), 1, Integer::sum);
    }
  }

  private static boolean mayFail(Fault fault, int victim, Call call) {
    boolean wasUnderWay = fault.underWay.contains(call.error());
    if (call.callee() == BusyClient.ANYBODY) {
      return wasUnderWay;
    }
    return call.callee() == victim && (wasUnderWay || AWAY.contains(call.error()));
  }
}
