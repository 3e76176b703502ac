package io.starling.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * How soon packaged daemons know what clients of another one have registered and subscribed to, and
 * what memory that takes. The second test has 4,000 routes, or {@code -Droutes=100000}.
 */
@LongTier
class ClusterRoutesIT {
  private static final int ROUTES = 4_000;
  private static final int ROUTES_OF_CLIENT = 10_000;
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir private Path directory;
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  @Test
  void whatIsMadeAtOnceIsInForceEverywhere() throws Exception {
    int procedures = 2_000;
    int topics = 5_000;
    List<ClusterDaemon> nodes = nodes("a", "b", "c");
    for (ClusterDaemon node : nodes) {
      node.start();
    }
    List<WampClient> clients = new ArrayList<>();
    for (ClusterDaemon node : nodes) {
      node.awaitReady();
      clients.add(client(node));
    }
    WampClient maker = clients.getFirst();
    maker.register("com.routes.first", _ -> 1).join();
    clients.forEach(client -> awaitAnswer(client, "com.routes.first"));

    AtomicInteger events = new AtomicInteger();
    long begin = System.nanoTime();
    List<CompletableFuture<?>> made = new ArrayList<>();
    for (int i = 0; i < topics; i++) {
      made.add(maker.subscribe("com.routes.topic" + i, _ -> events.incrementAndGet()));
    }
    for (int i = 0; i < procedures; i++) {
      int number = i;
      made.add(maker.register("com.routes.procedure" + i, _ -> number));
    }
    CompletableFuture.allOf(made.toArray(CompletableFuture[]::new)).join();
    long madeMillis = millisSince(begin);
    String last = "com.routes.procedure" + (procedures - 1);
    List<Long> millis = new ArrayList<>();
    for (WampClient other : clients.subList(1, clients.size())) {
      awaitAnswer(other, last); // Routes travel in the order in which they were made.
      millis.add(millisSince(begin));
    }

    for (WampClient other : clients.subList(1, clients.size())) {
      callAll(other, procedures);
      int before = events.get();
      IntStream.range(0, topics).forEach(i -> other.publish("com.routes.topic" + i));
      await().atMost(PATIENCE).until(() -> events.get() == before + topics);
    }
    report(
        "at-once",
        "%d registrations and %d subscriptions made at once: answered after %d ms, in force on the other nodes after %s ms"
            .formatted(procedures, topics, madeMillis, millis));
  }

  @Test
  void whoJoinsHasAllRoutesBeforeItsClientsCome() throws Exception {
    int procedures = Integer.getInteger("routes", ROUTES) / 2;
    List<ClusterDaemon> nodes = nodes("a", "b");
    ClusterDaemon joining = nodes.getLast();
    nodes.getFirst().start();
    nodes.getFirst().awaitReady();
    long emptyMillis = startMillis(joining);
    long emptyBytes = liveBytes(joining);
    joining.process().terminate();
    joining.process().exitCode();

    WampClient maker = client(nodes.getFirst());
    List<CompletableFuture<?>> made = new ArrayList<>();
    for (int i = 0; i < procedures; i++) {
      if (i > 0 && i % ROUTES_OF_CLIENT == 0) {
        CompletableFuture.allOf(made.toArray(CompletableFuture[]::new)).join();
        maker = client(nodes.getFirst());
      }
      int number = i;
      made.add(maker.register("com.routes.procedure" + i, _ -> number));
      made.add(maker.subscribe("com.routes.topic" + i, _ -> {}));
    }
    CompletableFuture.allOf(made.toArray(CompletableFuture[]::new)).join();

    long millis = startMillis(joining);
    callAll(client(joining), procedures);
    long bytes = liveBytes(joining) - emptyBytes;
    report(
        "joining",
        "a node that joins %d routes: ready after %d ms, without routes after %d ms; they take %.1f MB there, %d bytes each"
            .formatted(2 * procedures, millis, emptyMillis, bytes / 1e6, bytes / (2 * procedures)));
  }

  private List<ClusterDaemon> nodes(String... names) throws IOException {
    List<ClusterDaemon> nodes =
        ClusterDaemon.cluster(directory, List.of(names), "node.bootstrap=true");
    nodes.forEach(opened::addFirst);
    return nodes;
  }

  private WampClient client(ClusterDaemon node) {
    WampClient client = WampClient.connect(node.url(), "realm1").join();
    opened.addFirst(client);
    return client;
  }

  private static void awaitAnswer(WampClient client, String procedure) {
    await()
        .pollInterval(Duration.ofMillis(5))
        .atMost(PATIENCE)
        .until(
            () -> {
              try {
                client.call(procedure).join();
                return true;
              } catch (CompletionException e) {
                assertThat(e.getCause())
                    .isInstanceOfSatisfying(
                        WampException.class,
                        refusal ->
                            assertThat(refusal.uri()).isEqualTo("wamp.error.no_such_procedure"));
                return false;
              }
            });
  }

  private static void callAll(WampClient client, int procedures) {
    List<CompletableFuture<?>> calls = new ArrayList<>();
    for (int i = 0; i < procedures; i++) {
      long number = i;
      calls.add(
          client
              .call("com.routes.procedure" + i)
              .thenAccept(result -> assertThat(result.value()).isEqualTo(number)));
      if (calls.size() == 500) { // Below what a session may have open.
        calls.forEach(CompletableFuture::join);
        calls.clear();
      }
    }
    calls.forEach(CompletableFuture::join);
  }

  private static long startMillis(ClusterDaemon node) throws IOException {
    long begin = System.nanoTime();
    node.start();
    node.awaitReady();
    return millisSince(begin);
  }

  private static long millisSince(long begin) {
    return Duration.ofNanos(System.nanoTime() - begin).toMillis();
  }

  /** What a full collection leaves on the heap. */
  private static long liveBytes(ClusterDaemon node) throws IOException {
    Process jcmd =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                String.valueOf(node.process().pid()),
                "GC.class_histogram")
            .start();
    String total =
        new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.startsWith("Total"))
            .findFirst()
            .orElseThrow();
    return Long.parseLong(total.strip().split(" +")[2]);
  }

  private static void report(String name, String line) throws IOException {
    Files.writeString(Path.of("target", "cluster-routes-" + name + ".txt"), line + '\n');
  }
}
