package io.starling.postgres;

import static io.starling.simulator.VirtualWait.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.postgres.testing.PostgresServer;
import io.starling.simulator.InVirtualTime;
import io.starling.simulator.RealTime;
import io.starling.simulator.SimulatedProcess;
import io.starling.simulator.Simulation;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the node that publishes a batch. The database is real, and virtual time stands still while
 * it answers.
 */
@EnabledIf(
    value = "io.starling.postgres.testing.PostgresServer#isInstalled",
    disabledReason = "PostgreSQL is missing; run dev/e2e/setup.sh")
@LongTier
@InVirtualTime
class KilledNodeTest {

  private static final String CONFIGURATION =
      """
      transport: {io: nio}
      postgres: {connections: {default: {url: "%s", poll-interval: 200ms}}}
      realms:
        - uri: starling.master
          authmethods: [wampcra]
          users: [{username: root, password: open-sesame}]
          grants: [{permissions: [wamp.call], uri: starling., match: prefix, roles: [root]}]
          sources: [{usernames: all, authmethod: wampcra, cidr: 127.0.0.0/8}]
        - uri: shop
          security_enabled: false
      """;

  /** Shorter than most simulated syncs and round trips. */
  private static final Duration STEP = Duration.ofMillis(1);

  /** Each history chooses its replica, so the next owner has some of them and lacks others. */
  private static final List<String> HISTORIES = List.of("one.", "two.", "three.", "four.");

  private static final List<Long> ROWS = LongStream.rangeClosed(1, 10).boxed().toList();

  @TempDir private Path directory;
  private PostgresServer database;
  private List<Member> members;

  /** A node in a process of its own, with a database user of its own. */
  private final class Member {
    private final String name;
    private final int port;
    private Path home;
    private SimulatedProcess process;
    private WampClient root;

    Member(String name, int port) throws Exception {
      this.name = name;
      this.port = port;
      this.home = Files.createDirectory(directory.resolve(name));
      sql("CREATE USER " + name + " SUPERUSER");
      start();
    }

    void start() throws Exception {
      // The store remembers a killed node's path as open in this JVM.
      home = Files.move(home, Path.of(home + "+"));
      process = Simulation.current().newProcess(name);
      root =
          CompletableFuture.supplyAsync(this::launch, process::start)
              .join()
              .join("starling.master", Authentication.wampCra("root", "open-sesame"));
    }

    private TestNode launch() {
      try {
        return TestNode.start(
            home,
            CONFIGURATION.formatted(database.url(name)),
            TestNode.clustered(
                name, "listeners.cluster.bind=127.0.0.1:" + port, "cluster.join=127.0.0.1:2000"));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    void kill() throws Exception {
      process.kill();
      String disconnect =
          "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = ?";
      while (!sql(disconnect, name).isEmpty()) {
        Thread.onSpinWait(); // The database needs real time.
      }
    }

    /** Searches the files, because a killed node cannot be asked. */
    long countOnDisk(String topic) throws IOException {
      Pattern name = Pattern.compile(topic, Pattern.LITERAL);
      long count = 0;
      try (Stream<Path> files = Files.walk(home)) {
        for (Path file : files.filter(it -> it.toString().contains("/log-")).toList()) {
          count += name.matcher(Files.readString(file, ISO_8859_1)).results().count();
        }
      }
      return count;
    }

    Object call(String procedure, Object... args) {
      return root.call("starling." + procedure, args).join().args().getFirst();
    }

    Map<?, ?> status() {
      return (Map<?, ?>) ((List<?>) call("postgres.status")).getFirst();
    }

    List<Long> history(String topic) {
      List<?> events = (List<?>) ((Map<?, ?>) call("history.read", "shop", topic)).get("events");
      return events.stream()
          .map(it -> (Long) ((List<?>) ((Map<?, ?>) it).get("args")).getFirst())
          .toList();
    }
  }

  @BeforeEach
  void start() throws Exception {
    database = new PostgresServer();
    sql(TableName.of("starling_outbox").definition());
    members = List.of(new Member("a", 2000), new Member("b", 2001), new Member("c", 2002));
    for (String prefix : HISTORIES) {
      members
          .getFirst()
          .call(
              "history.set",
              "shop",
              Map.of("uri", prefix, "match", "prefix", "durable", true, "size", "1MiB"));
    }
    members.getFirst().call("postgres.load", "{name: app, realm: shop}");
  }

  @AfterEach
  void stop() throws Exception {
    RealTime.call(Executors.callable(database::close));
  }

  @Test
  void aDurableTopicHasEachRowOnceWheneverItsNodeIsKilled() throws Exception {
    boolean isAfterCommit = false;
    for (int step = 0; !isAfterCommit; step++) {
      String topic = "step" + step;
      Member owner = awaitOwner();
      beginBatch(topic);
      Thread.sleep(STEP.multipliedBy(step));

      owner.kill();

      isAfterCommit = isEmpty();
      await().until(this::isEmpty);
      assertOnTwoDisks(topic);
      Member survivor = members.get((members.indexOf(owner) + 1) % members.size());
      assertStoredOnce(survivor, topic);
      owner.start();
      assertStoredOnce(owner, topic);
    }
  }

  private void assertOnTwoDisks(String topic) throws IOException {
    for (String prefix : HISTORIES) {
      int disks = 0;
      for (Member member : members) {
        disks += member.countOnDisk(prefix + topic) >= ROWS.size() ? 1 : 0;
      }
      assertThat(disks).as("disks with the deleted rows of " + prefix + topic).isGreaterThan(1);
    }
  }

  private static void assertStoredOnce(Member reader, String topic) {
    for (String prefix : HISTORIES) {
      await()
          .untilAsserted(
              () -> assertThat(reader.history(prefix + topic)).as(prefix + topic).isEqualTo(ROWS));
    }
  }

  /** Returns the node that runs the outbox, once it has replicated an event. */
  private Member awaitOwner() throws Exception {
    Thread.sleep(Duration.ofSeconds(5));
    Map<?, ?> status =
        await().until(members.getFirst()::status, it -> "idle".equals(it.get("state")));
    insert("first");
    await().until(this::isEmpty);
    return members.stream()
        .filter(it -> it.name.equals(status.get("node")))
        .findAny()
        .orElseThrow();
  }

  private void insert(String topic) throws Exception {
    for (String prefix : HISTORIES) {
      sql(
          "INSERT INTO starling_outbox (topic, args) SELECT ?, json_build_array(generate_series(1,"
              + " ?::int))",
          prefix + topic,
          String.valueOf(ROWS.size()));
    }
  }

  /** Inserts the rows, and returns when a node has locked them. */
  private void beginBatch(String topic) throws Exception {
    insert(topic);
    while (!sql("SELECT id FROM starling_outbox FOR UPDATE SKIP LOCKED").isEmpty()) {
      Thread.sleep(STEP);
    }
  }

  private List<String> sql(String statement, String... parameters) throws Exception {
    return RealTime.call(() -> database.run(statement, parameters));
  }

  private boolean isEmpty() throws Exception {
    return sql("SELECT id FROM starling_outbox").isEmpty();
  }
}
