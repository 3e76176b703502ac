package io.starling.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.kit.http.OutboundPolicy;
import io.starling.node.testing.TestNode;
import io.starling.postgres.library.JdbcClient;
import io.starling.postgres.testing.PostgresServer;
import io.starling.settings.Secret;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Imitates hosted services and their maintenance, while a real node reads a real database. */
@EnabledIf(
    value = "io.starling.postgres.testing.PostgresServer#isInstalled",
    disabledReason = "PostgreSQL is missing; run dev/e2e/setup.sh")
@FullTier
class HostedDatabaseTest {

  private static final String INSERT = "INSERT INTO outbox (topic) VALUES ('com.a')";
  private static final String ROW_SECURITY =
      """
      ALTER TABLE outbox ENABLE ROW LEVEL SECURITY;
      ALTER TABLE outbox_owner ENABLE ROW LEVEL SECURITY;
      CREATE POLICY whole ON outbox TO relay USING (true);
      CREATE POLICY whole ON outbox_owner TO relay USING (true);
      """;

  @TempDir private static Path folder;
  private static PostgresServer database;
  private static DatabaseProxy first;
  private static DatabaseProxy second;
  private static TestNode node;
  private static WampClient root;

  @BeforeAll
  static void start() throws IOException {
    database = new PostgresServer();
    database.run(
        """
        CREATE USER relay; CREATE USER guarded PASSWORD 'first-secret' IN ROLE relay;
        CREATE ROLE anon; CREATE ROLE authenticated;
        ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO anon, authenticated, relay;
        ALTER DEFAULT PRIVILEGES GRANT ALL ON SEQUENCES TO anon, authenticated;
        """);
    first = new DatabaseProxy(database.port());
    second = new DatabaseProxy(database.port());
    node =
        TestNode.start(
            folder,
            """
            realms: [{uri: shop}]
            postgres:
              connections:
                default: {url: "%1$s"}
                renewed: {url: "%1$s", max-age: 1s}
                both: {url: "%2$s"}
                guarded: {url: "%3$s", password: {file: "%4$s"}}
            """
                .formatted(
                    first.url("relay"),
                    second.url("relay").replace("@", "@" + first.address() + ","),
                    database.url("guarded"),
                    Files.writeString(folder.resolve("password"), "first-secret\n")));
    root = node.administrator();
  }

  @AfterAll
  static void stop() throws IOException {
    node.close();
    first.close();
    second.close();
    database.close();
  }

  @BeforeEach
  void createTables() {
    database.createOutbox("outbox");
  }

  @AfterEach
  void dropTables() {
    TestNode.outcome(root, "starling.postgres.delete", "app");
    database.run("DROP TABLE outbox, outbox_owner");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        INSERT,
        "TABLE outbox",
        "TRUNCATE outbox_owner",
        "SELECT setval('outbox_id_seq', 1)"
      })
  void thePrintedSchemaIsClosedDespiteDefaultGrants(String sql) {
    for (String role : List.of("anon", "authenticated")) {
      assertThatThrownBy(() -> database.run("SET LOCAL ROLE " + role + "; " + sql))
          .hasMessageContaining("permission denied");
    }
  }

  @Test
  void theReleasedSchemaWorksAndItsWideGrantsAreReported() throws IOException {
    useReleasedSchema();
    load("renewed");
    assertMovesARow(database);
    awaitStatus("open to anon, authenticated");

    database.createOutbox("outbox");

    await().untilAsserted(() -> assertThat(status()).doesNotContainPattern("problem\\W++(?!null)"));
    assertMovesARow(database);
  }

  @Test
  void aGrantIsWideUnlessRowSecurityClosesIt() throws IOException, SQLException {
    try (Table table = open(database.url("relay"))) {
      assertThat(wideRolesAfter("GRANT INSERT (topic) ON outbox TO anon", table))
          .containsExactly("anon");
      assertThat(wideRolesAfter(ROW_SECURITY + "GRANT ALL ON outbox_owner TO PUBLIC", table))
          .isEmpty();
      assertThat(wideRolesAfter("ALTER POLICY whole ON outbox_owner TO PUBLIC", table))
          .contains("public");
    }
  }

  private static List<String> wideRolesAfter(String sql, Table table) throws IOException {
    database.run(sql);
    List<String> roles = table.wideRoles();
    table.commit();
    return roles;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE POLICY other ON outbox AS RESTRICTIVE TO anon USING (false)",
        "ALTER POLICY whole ON outbox TO PUBLIC USING (current_user = 'relay')"
      })
  void aPolicyThatShowsAllRowsWorks(String policy) {
    database.run(ROW_SECURITY + policy);
    load("default");

    assertMovesARow(database);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER POLICY whole ON outbox USING (topic = 'com.b')",
        "ALTER POLICY whole ON outbox USING (current_user = 'anon')",
        "ALTER POLICY whole ON outbox_owner TO anon",
        "CREATE POLICY part ON outbox AS RESTRICTIVE FOR DELETE USING (id > 5)"
      })
  void aPolicyThatCanHideRowsIsRefused(String policy) throws IOException, SQLException {
    database.run(ROW_SECURITY + policy);

    try (Table table = open(database.url("relay"))) {
      assertThatThrownBy(() -> table.peek(1)).hasMessageContaining("row-level security");
    }
  }

  @Test
  void followsAPlannedSwitchoverAndAMovedName() {
    load("both");
    assertMovesARow(database);
    try (PostgresServer standby = database.startStandby()) {
      assertThatThrownBy(() -> open(standby.url("relay")).close()).hasMessageContaining("standby");
      second.moveTo(standby.port());
      setReadOnly(true);
      awaitStatus("read-only");
      standby.run("SELECT pg_promote()");
      assertMovesARow(standby);

      setReadOnly(false);
      load("renewed");
      assertMovesARow(database);
      first.moveTo(standby.port());
      assertMovesARow(standby);
      first.moveTo(database.port());
    } finally {
      setReadOnly(false);
    }
  }

  @Test
  void aSingleHostIsWrittenToDespiteAReadOnlyDefault() throws IOException, SQLException {
    database.run(
        "CREATE USER wary IN ROLE relay; ALTER USER wary SET default_transaction_read_only = on");
    database.run(INSERT);

    try (Table table = open(database.url("wary"))) {
      assertThat(table.mayHaveRows()).isTrue();
      table.delete(List.of(1L));
      table.commit();
    }

    assertThat(database.run("SELECT id FROM outbox")).isEmpty();
  }

  private static void setReadOnly(boolean isReadOnly) {
    database.run("SET default_transaction_read_only = off");
    database.run("ALTER SYSTEM SET default_transaction_read_only = " + isReadOnly);
    database.run("SELECT pg_reload_conf()");
  }

  @Test
  void waitsForEachStepOfARestore() throws IOException {
    String dump = folder.resolve("dump").toString();
    load("default");
    assertMovesARow(database);
    database.runProgram(
        "pg_dump", "--format=custom", "--no-sync", "--table=outbox*", "--file", dump);

    database.runProgram("pg_restore", "--clean", "--section=pre-data", dump);
    awaitStatus("no primary key");
    database.runProgram("pg_restore", "--section=data", "--section=post-data", dump);
    assertMovesARow(database);

    database.runProgram("pg_restore", "--clean", dump);
    assertMovesARow(database);
  }

  @Test
  void namesTheRepairOfAnOwnerTableWithTwoRows() {
    database.run(
        "ALTER TABLE outbox_owner DROP CONSTRAINT outbox_owner_pkey; INSERT INTO outbox_owner"
            + " VALUES ('shop'), ('shop')");
    load("default");
    awaitStatus("several rows");

    database.run(status().replaceFirst(".*run: (.*only_row\\)).*", "$1"));

    assertMovesARow(database);
  }

  /** TRUNCATE locks its tables one by one. Here, a transaction begins between the two. */
  @ParameterizedTest
  @CsvSource({"outbox, outbox_owner", "outbox_owner, outbox"})
  void truncatingBothTablesCannotDeadlock(String one, String other) throws Exception {
    try (Table table = open(database.url("relay"));
        Connection operator = database.connect();
        Statement statement = operator.createStatement()) {
      operator.setAutoCommit(false);
      statement.execute("TRUNCATE " + one);
      assertThat(table.mayHaveRows()).as("a poll gives up its locks").isTrue();
      FutureTask<List<Table.Size>> batch = new FutureTask<>(() -> table.peek(1));
      Thread.startVirtualThread(batch);
      await().until(() -> !database.run("SELECT 1 FROM pg_locks WHERE NOT granted").isEmpty());

      statement.execute("TRUNCATE " + other);
      operator.commit();

      assertThat(batch.get()).isEmpty();
    }
  }

  @Test
  @LongTier
  void aNodeThatFreezesWhileItReadsABatchLosesTheLock() throws IOException, SQLException {
    database.run(
        "INSERT INTO outbox (topic, args) VALUES ('com.a', json_build_array(repeat('x',"
            + " 16000000)))");
    try (DatabaseProxy network = new DatabaseProxy(database.port());
        Table successor = open(database.url("relay"))) {
      Table frozen = open(network.url("relay"));
      assertThat(frozen.tryLock()).isTrue();
      network.freezeAfter(10_000);
      Thread.startVirtualThread(new FutureTask<>(() -> frozen.read(List.of(1L))));
      await().until(network::isFrozen);
      assertThat(successor.tryLock()).isFalse();

      await().atMost(Table.SILENCE_MAX.plusSeconds(8)).until(successor::tryLock);
    }
  }

  @Test
  void onlyAnUnansweredRequestBecomesOverdue() throws Exception {
    long patience = AnswerTimer.PATIENCE.toNanos();
    try (Table table = open(database.url("relay"));
        Connection operator = database.connect();
        Statement statement = operator.createStatement()) {
      operator.setAutoCommit(false);
      statement.execute("LOCK outbox");
      long start = System.nanoTime();
      FutureTask<Table.Counts> request = new FutureTask<>(table::count);
      Thread.startVirtualThread(request);

      await().until(() -> table.isOverdue(System.nanoTime() + patience));
      assertThat(table.isOverdue(start + patience - 1)).isFalse();

      operator.commit();
      assertThat(request.get().pending()).isZero();
      assertThat(table.isOverdue(System.nanoTime() + patience)).isFalse();
    }
  }

  @Test
  void aConnectionNamesTheHostThatAnswered() throws IOException, SQLException {
    try (PostgresServer stopped = new PostgresServer();
        Table table = open(database.url("relay").replace("@", "@" + stopped.address() + ","))) {
      assertThat(table.server()).hasToString(database.address());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"starling", "postgres", "password", "guarded", "outbox", "schema"})
  void noGapInAnErrorRevealsThePassword(String password) throws IOException, SQLException {
    assertThatThrownBy(() -> open(database.url("guarded:" + password)))
        .hasMessageContaining("password authentication failed for user \"guarded\"");

    DatabaseUrl url = DatabaseUrl.parse(Secret.of(database.url("relay:" + password)), null, null);
    try (Table missing =
        new JdbcClient()
            .open(url, TableName.of("starling_outbox"), "shop", OutboundPolicy.DEFAULT)) {
      assertThatThrownBy(missing::tryLock)
          .hasMessageContainingAll("public.starling_outbox", "'starling postgres schema'");
    }
  }

  @Test
  void readsARotatedPasswordFileAndOutlivesItsRemoval() throws IOException {
    database.run("ALTER USER guarded PASSWORD 'second-secret'");
    load("guarded");
    awaitStatus("password authentication failed");

    Files.writeString(folder.resolve("password"), "second-secret\n");
    assertMovesARow(database);

    Files.delete(folder.resolve("password"));
    database.run(
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'guarded'");
    assertMovesARow(database);
  }

  @Test
  void connectsFromATimeZoneThatTheServerDoesNotKnow() throws IOException, SQLException {
    TimeZone.setDefault(new SimpleTimeZone(0, "Europe/Renamed"));
    try (Table table = open(database.url("relay"))) {
      assertThat(table.peek(1)).isEmpty();
    } finally {
      TimeZone.setDefault(null);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "postgres://relay@127.0.0.1:PORT?dbname=postgres&pgbouncer=true&sslmode=prefer&application_name=mine",
        "jdbc:postgresql://127.0.0.1:PORT/postgres?user=relay&ApplicationName=mine&connectTimeout=60",
        "postgresql://relay@/postgres?host=FOLDER&port=PORT&application_name=mine",
        "host=127.0.0.1 port=PORT dbname=postgres user=admin options='-c role=relay'"
            + " application_name=mine"
      })
  void connectsWithEachFormOfUrl(String form) throws IOException, SQLException {
    database.run("ALTER TABLE outbox ADD CHECK (error IS NULL OR current_user = 'relay')");
    database.run("INSERT INTO outbox (topic) VALUES (repeat('x', 500000))");

    try (Table table =
        open(
            form.replace("PORT", "" + database.port())
                .replace("FOLDER", database.socketFolder()))) {
      table.setAside(Map.of(1L, "x".repeat(500_000)));
      assertThat(table.read(List.of(1L)).getFirst().topic()).hasSize(500_000);
      assertThat(
              database.run(
                  "SELECT application_name FROM pg_stat_activity WHERE backend_xid IS NOT NULL"))
          .contains("mine");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "sslmode=require, sslmode=disable",
    "sslrootcert=missing.pem, tls.ca",
    "require_auth=scram-sha-256, uthentication"
  })
  void failsIfTheServerDoesNotMeetAParameter(String parameter, String error) {
    assertThatThrownBy(() -> open(database.url("relay") + "?" + parameter).close())
        .isInstanceOf(IOException.class)
        .hasMessageContaining(error);
  }

  @Test
  void aPollIsSmallAndSeesOnlyPendingRows() throws IOException, SQLException {
    database.run("INSERT INTO outbox (topic, error) VALUES ('com.a', 'failed')");
    try (DatabaseProxy network = new DatabaseProxy(database.port());
        Table table = open(network.url("relay"))) {
      table.owner();
      table.commit();
      table.mayHaveRows();
      long before = network.received();

      assertThat(table.mayHaveRows()).isFalse();

      assertThat(network.received() - before).isLessThan(40);
      database.run(INSERT);
      assertThat(table.mayHaveRows()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @LongTier
  void anIdleOutboxReadsLessThanThreeGigabytesAMonth(boolean isReleased) throws IOException {
    if (isReleased) {
      useReleasedSchema();
    }
    load("default");
    assertMovesARow(database);
    awaitStatus("idle");
    long start = System.nanoTime();
    long before = first.received();

    await().until(() -> first.received() - before > 20_000);

    double months = (System.nanoTime() - start) / (double) Duration.ofDays(30).toNanos();
    assertThat((first.received() - before) / months).isLessThan(2.9e9);
    assertThat(status()).contains("idle");
  }

  private static void useReleasedSchema() throws IOException {
    try (InputStream sql = HostedDatabaseTest.class.getResourceAsStream("released-schema.sql")) {
      database.run("DROP TABLE outbox, outbox_owner;" + new String(sql.readAllBytes(), UTF_8));
    }
  }

  private static Table open(String url) throws IOException, SQLException {
    return new JdbcClient()
        .open(
            DatabaseUrl.parse(Secret.of(url), null, null),
            TableName.of("outbox"),
            "shop",
            OutboundPolicy.DEFAULT);
  }

  private static void load(String connection) {
    root.call(
            "starling.postgres.load",
            "{name: app, realm: shop, table: outbox, connection: " + connection + "}")
        .join();
  }

  private static void assertMovesARow(PostgresServer server) {
    server.run(INSERT);
    await()
        .untilAsserted(
            () -> assertThat(server.run("TABLE outbox")).as(HostedDatabaseTest::status).isEmpty());
  }

  private static String status() {
    return TestNode.outcome(root, "starling.postgres.status");
  }

  private static void awaitStatus(String text) {
    await().untilAsserted(() -> assertThat(status()).contains(text));
  }
}
