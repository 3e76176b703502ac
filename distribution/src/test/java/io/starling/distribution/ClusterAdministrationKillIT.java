package io.starling.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.administration.audit.AuditVerification;
import io.starling.client.WampClient;
import io.starling.distribution.WritingAdministrator.Act;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills packaged daemons of a cluster of three while all of them are administered, again and again:
 * at least 3 times, or {@code -Dkills=1000}. One, two or all three are hit in a round, some of them
 * while they start.
 *
 * <p>Then every start has to work, and all nodes have to hold the same: what any node has
 * acknowledged, nothing that was refused, and what was under way as a whole or not at all.
 */
@FullTier
class ClusterAdministrationKillIT {
  private static final int KILLS = 3;
  private static final int WRITES_MAX = 100;
  private static final int STARTS_KILLED = 4;
  private static final int START_MILLIS_MAX = 2_000;
  private static final List<String> NODES = List.of("a", "b", "c");
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @TempDir private Path directory;
  private final AtomicInteger acknowledged = new AtomicInteger();
  private final List<WritingAdministrator> writers = new ArrayList<>();
  private List<ClusterDaemon> nodes = List.of();
  private int kills;
  private int startsKilled;
  private int carriedOut;
  private int notCarriedOut;

  @AfterEach
  void stopAll() {
    nodes.forEach(ClusterDaemon::close);
  }

  @Test
  void nothingAcknowledgedIsLostToKills() throws Exception {
    long seed = Long.getLong("seed", 1);
    int most = Integer.getInteger("kills", KILLS);
    try {
      killAgainAndAgain(RandomGeneratorFactory.of("L64X128MixRandom").create(seed), most);
    } catch (Exception | AssertionError failure) {
      String said = nodes.stream().map(ClusterDaemon::said).collect(Collectors.joining("\n"));
      throw new AssertionError(
          "replay with -Dseed=" + seed + ", after " + report() + failure + "\n" + said, failure);
    }
  }

  private String report() {
    return "%d kills, %d of them during a start; %d calls acknowledged; of those under way %d were carried out, %d not%n"
        .formatted(kills, startsKilled, acknowledged.get(), carriedOut, notCarriedOut);
  }

  private void killAgainAndAgain(RandomGenerator random, int most) throws Exception {
    nodes =
        ClusterDaemon.cluster(
            directory,
            NODES,
            "security.pbkdf-iterations=5000",
            "store.checkpoint-size=1MiB",
            "limits.hello-timeout=5m"); // Three starting nodes are all that some machines can do.
    startAll(nodes);
    for (ClusterDaemon node : nodes) {
      WritingAdministrator writer =
          new WritingAdministrator(
              "com.kill." + node.name(),
              RandomGeneratorFactory.of("L64X128MixRandom").create(random.nextLong()));
      try (WampClient client = node.administrator()) {
        writer.begin(client);
      }
      writers.add(writer);
    }
    while (kills < most) {
      List<ClusterDaemon> victims =
          nodes.stream().filter(_ -> random.nextInt(3) > 0).collect(Collectors.toList());
      if (victims.isEmpty()) {
        victims.add(nodes.get(random.nextInt(NODES.size())));
      }
      Map<ClusterDaemon, Long> sessions = writeAndKill(victims, 1 + random.nextInt(WRITES_MAX));
      for (ClusterDaemon victim : victims) {
        if (random.nextInt(STARTS_KILLED) == 0) {
          killTheStart(victim, random);
        }
      }
      startAll(victims);
      check(sessions);
      Files.writeString(Path.of("target", "cluster-administration-kill.txt"), report());
    }
  }

  private static void startAll(List<ClusterDaemon> some) throws IOException {
    for (ClusterDaemon node : some) {
      node.start();
    }
    some.forEach(ClusterDaemon::awaitReady);
  }

  /** Has an administrator write by each node, and kills the victims at some moment. */
  private Map<ClusterDaemon, Long> writeAndKill(List<ClusterDaemon> victims, int untilKilled)
      throws Exception {
    AtomicInteger left = new AtomicInteger(untilKilled);
    Map<ClusterDaemon, Long> sessions = new HashMap<>();
    List<WampClient> clients = new ArrayList<>();
    for (ClusterDaemon node : nodes) {
      WampClient client = node.administrator();
      clients.add(client);
      sessions.put(node, client.session().orElseThrow().id());
    }
    CompletableFuture<Void> hit = new CompletableFuture<>();
    hit.thenRun(() -> victims.forEach(victim -> victim.process().kill()));
    List<CompletableFuture<Void>> writing = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < writers.size(); i++) {
        WritingAdministrator writer = writers.get(i);
        WampClient client = clients.get(i);
        Runnable count =
            () -> {
              acknowledged.incrementAndGet();
              if (left.decrementAndGet() == 0) {
                hit.complete(null);
              }
            };
        writing.add(CompletableFuture.runAsync(() -> writer.write(client, count), threads));
      }
      // A writer that ends has lost its node, or has failed: then the others have to end as well.
      CompletableFuture.anyOf(writing.toArray(CompletableFuture[]::new))
          .whenComplete(
              (done, failure) -> {
                hit.complete(null);
                clients.forEach(WampClient::close);
              });
    }
    writing.forEach(CompletableFuture::join);
    for (ClusterDaemon victim : victims) {
      assertThat(victim.process().exitCode()).as("killed").isEqualTo(128 + 9);
      kills++;
    }
    return sessions;
  }

  private void killTheStart(ClusterDaemon node, RandomGenerator random) throws Exception {
    node.start();
    node.process().endsWithin(random.nextInt(START_MILLIS_MAX), TimeUnit.MILLISECONDS);
    node.process().kill();
    assertThat(node.process().exitCode()).as(node.said()).isEqualTo(128 + 9);
    kills++;
    startsKilled++;
  }

  // ---------------------------------------------------------------------------- checks

  private void check(Map<ClusterDaemon, Long> sessions) throws IOException {
    List<WampClient> clients = new ArrayList<>();
    try {
      for (ClusterDaemon node : nodes) {
        clients.add(node.administrator());
      }
      await()
          .pollInterval(Duration.ofMillis(50))
          .atMost(PATIENCE)
          .untilAsserted(
              () ->
                  assertThat(clients.stream().map(ClusterAdministrationKillIT::realms).distinct())
                      .as("what the nodes have")
                      .hasSize(1));
      for (int i = 0; i < nodes.size(); i++) {
        Path audit = nodes.get(i).audit();
        assertThat(AuditVerification.of(audit).problem()).isNull();
        Long session = sessions.get(nodes.get(i));
        List<Act> logged =
            AuditedActs.of(audit, List.of(session)).getOrDefault(session, new ArrayList<>());
        Boolean done = writers.get(i).check(clients.get((i + 1) % clients.size()), logged);
        if (done != null) {
          carriedOut += done ? 1 : 0;
          notCarriedOut += done ? 0 : 1;
        }
      }
    } finally {
      clients.forEach(WampClient::close);
    }
  }

  private static Map<String, Object> realms(WampClient client) {
    Map<String, Object> realms = new TreeMap<>();
    for (Object each : (List<?>) client.call("starling.realm.list").join().value()) {
      String uri = (String) ((Map<?, ?>) each).get("uri");
      realms.put(uri, client.call("starling.realm.export", uri).join().value());
    }
    return realms;
  }
}
