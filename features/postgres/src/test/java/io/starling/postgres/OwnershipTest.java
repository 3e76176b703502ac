package io.starling.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.kit.data.ClusterIdentity;
import io.starling.kit.http.OutboundPolicy;
import io.starling.node.testing.TestNode;
import io.starling.postgres.Ownership.Access;
import io.starling.postgres.Ownership.Role;
import io.starling.postgres.library.JdbcClient;
import io.starling.postgres.testing.PostgresServer;
import io.starling.settings.Secret;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two clusters use one table of a real database. */
@EnabledIf(
    value = "io.starling.postgres.testing.PostgresServer#isInstalled",
    disabledReason = "PostgreSQL is missing; run dev/e2e/setup.sh")
@FullTier
class OwnershipTest {

  private static final TableName NAME = TableName.of("outbox");
  private static final String OLDER_TABLE =
      "ALTER TABLE outbox_owner DROP cluster, DROP lease_until";
  private static final String OLDER_GRANT = "REVOKE UPDATE ON outbox_owner FROM relay";
  private static final String OLDER_RELEASE = "SELECT 'the owner writes no lease'";

  @AutoClose private static PostgresServer database;
  @AutoClose private Table table;

  private long nanos;
  private final Reader production = new Reader("production", 0);
  private final Reader test = new Reader("test", 0);
  private final Reader restored = new Reader("restored", 1);

  private final class Reader implements Ownership.Cluster {
    final ClusterIdentity identity;
    final Set<String> earlierIds = new HashSet<>();
    final Ownership ownership = new Ownership(this, NAME, Duration.ZERO, () -> nanos);
    Role role = Role.UNKNOWN;
    Access access;
    boolean isMember;
    boolean hasMetMember;

    Reader(String id, long generation) {
      identity = new ClusterIdentity(id, generation);
    }

    boolean mayRead() throws IOException {
      access = ownership.check(table);
      table.commit();
      return access instanceof Access.Granted;
    }

    @Override
    public ClusterIdentity identity() {
      return identity;
    }

    @Override
    public boolean hasUsed(String id) {
      return earlierIds.contains(id);
    }

    @Override
    public boolean mayBeCopy() {
      return !hasMetMember;
    }

    @Override
    public boolean hasOtherMembers() {
      return isMember;
    }

    @Override
    public boolean isForming() {
      return false;
    }

    @Override
    public Role role() {
      return role;
    }

    @Override
    public void setRole(Role next) {
      role = next;
    }
  }

  @BeforeAll
  static void start() {
    database = new PostgresServer();
    database.run("CREATE USER relay");
  }

  @BeforeEach
  void createTable() throws IOException, SQLException {
    database.run("DROP TABLE IF EXISTS outbox, outbox_owner");
    database.createOutbox("outbox");
    database.run("GRANT ALL ON outbox, outbox_owner TO relay");
    table =
        new JdbcClient()
            .open(
                DatabaseUrl.parse(Secret.of(database.url("relay")), null, null),
                NAME,
                "shop",
                OutboundPolicy.DEFAULT);
  }

  @Test
  void aClusterThatHasSeenTheOwnerTakesOverOnlyWithThePrintedStatement() throws IOException {
    assertThat(production.mayRead()).isTrue();
    assertThat(restored.mayRead()).isFalse();
    nanos += TableLease.RENEWAL.toNanos();
    assertThat(production.mayRead()).isTrue();
    assertThat(restored.mayRead()).isFalse();

    expireLease();
    assertThat(mayReadAfterWaiting(restored)).isFalse();

    database.run(((Access.Refused) restored.access).reason().replaceFirst(".*run: ", ""));
    assertThat(restored.mayRead()).isTrue();
    assertThat(mayReadAfterWaiting(production)).isFalse();
  }

  @Test
  void aRestoredClusterTakesOverAfterADisasterAndKeepsASurvivorOut() throws IOException {
    assertThat(production.mayRead()).isTrue();
    expireLease();

    assertThat(mayReadAfterWaiting(restored)).isTrue();

    assertThat(mayReadAfterWaiting(production)).isFalse();
  }

  @Test
  void aCopyOfASingleNodeNeitherReadsNorRenews() throws IOException {
    Reader copy = new Reader("production", 0);
    copy.role = Role.OWNER;
    assertThat(production.mayRead()).isTrue();
    copy.ownership.connected(table);
    assertThat(copy.mayRead()).isFalse();
    nanos += TableLease.RENEWAL.toNanos();
    assertThat(production.mayRead()).isTrue();
    assertThat(copy.mayRead()).isFalse();

    expireLease();
    copy.ownership.connected(table);

    assertThat(mayReadAfterWaiting(copy)).isFalse();
    assertThat(table.owner().isExpired()).isTrue();
  }

  @Test
  void aCopyOfAMemberReadsNothingUntilItsClusterHasAcceptedIt() throws IOException {
    Reader copy = new Reader("production", 0);
    copy.role = Role.OWNER;
    copy.isMember = true;
    assertThat(production.mayRead()).isTrue();
    assertThat(copy.mayRead()).isFalse();
    nanos += TableLease.RENEWAL.toNanos();
    assertThat(production.mayRead()).isTrue();
    assertThat(copy.mayRead()).isFalse();
    expireLease();
    assertThat(mayReadAfterWaiting(copy)).isFalse();

    copy.hasMetMember = true;

    assertThat(copy.mayRead()).isTrue();
  }

  @Test
  void aSingleNodeContinuesItsLeaseAfterACrash() throws IOException {
    assertThat(production.mayRead()).isTrue();

    assertThat(mayReadAfterWaiting(new Reader("production", 0))).isTrue();
  }

  @Test
  void aPausedOwnerKeepsItsTable() throws IOException {
    assertThat(production.mayRead()).isTrue();
    production.ownership.reserve(table);
    expireLease();

    assertThat(mayReadAfterWaiting(test)).isFalse();
    assertThat(production.mayRead()).isTrue();
  }

  @Test
  void clustersThatRunInTurnDoNotWait() throws IOException {
    for (Reader reader : List.of(production, test, production)) {
      assertThat(reader.mayRead()).isTrue();
      reader.ownership.release(table);
    }
  }

  @Test
  void aClusterContinuesTheLeaseThatAMemberTookBeforeItJoined() throws IOException {
    assertThat(test.mayRead()).isTrue();
    production.role = Role.OUTSIDER;
    production.earlierIds.add("test");

    assertThat(production.mayRead()).isTrue();
    assertThat(database.run("SELECT cluster FROM outbox_owner")).containsExactly("production");
  }

  @ParameterizedTest
  @ValueSource(strings = {OLDER_TABLE, OLDER_GRANT, OLDER_RELEASE})
  void withoutALeaseARowThatDisappearsShowsTheOwner(String setUp) throws IOException {
    database.run(setUp);
    assertThat(mayReadAfterWaiting(restored)).as("an empty table proves nothing").isFalse();
    database.run("INSERT INTO outbox (topic) VALUES ('com.a'), ('com.b')");
    assertThat(restored.mayRead()).isFalse();

    database.run("DELETE FROM outbox WHERE topic = 'com.a'");

    assertThat(mayReadAfterWaiting(restored)).isFalse();
    assertThat(restored.role).isEqualTo(Role.OUTSIDER);
    assertThat(production.mayRead()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {OLDER_TABLE, OLDER_GRANT, OLDER_RELEASE})
  void withoutALeaseARowThatStaysShowsADisaster(String setUp) throws IOException {
    database.run(setUp);
    database.run("INSERT INTO outbox (topic) VALUES ('com.a')");

    assertThat(mayReadAfterWaiting(restored)).isTrue();

    database.run("DELETE FROM outbox");
    assertThat(restored.mayRead()).isTrue();
  }

  @Test
  void thePrintedSchemaAddsTheLeaseToATableInUse() throws IOException {
    database.run(OLDER_TABLE);
    assertThat(production.mayRead()).isTrue();

    database.createOutbox("outbox");

    assertThat(production.mayRead()).isTrue();
    assertThat(mayReadAfterWaiting(test)).isFalse();
  }

  @Test
  void aSecondNodeRemembersALivingOwnerAcrossRestarts(@TempDir Path first, @TempDir Path second)
      throws IOException, SQLException {
    try (TestNode _ = start(first)) {
      await().until(() -> !database.run("SELECT 1 FROM outbox_owner WHERE cluster > ''").isEmpty());
      try (TestNode other = start(second)) {
        awaitStatus(other, "does not take it over");
      }
    }
    assertThat(database.run("SELECT lease_until <= now() FROM outbox_owner")).containsExactly("t");
    database.run("INSERT INTO outbox (topic) VALUES ('com.a')");

    try (TestNode other = start(second)) {
      WampClient root = awaitStatus(other, "does not take it over");
      deleteDuringAPoll(root);
      assertThat(database.run("SELECT id FROM outbox")).hasSize(1);

      root.call("starling.postgres.load", "{name: app, realm: shop, table: outbox}").join();
      await().until(() -> database.run("SELECT id FROM outbox").isEmpty());
      root.call("starling.postgres.pause", "app").join();
      awaitLease("= 'infinity'");
    }
  }

  private static void deleteDuringAPoll(WampClient root) throws SQLException {
    String relay;
    try (Connection gate = database.connect();
        Statement statement = gate.createStatement()) {
      statement.execute("BEGIN; LOCK outbox_owner");
      relay =
          await()
              .until(
                  () -> database.run("SELECT pid FROM pg_locks WHERE NOT granted"),
                  it -> !it.isEmpty())
              .getFirst();
      root.call("starling.postgres.delete", "app").join();
    }
    await().until(() -> !database.run("SELECT pid FROM pg_stat_activity").contains(relay));
  }

  @Test
  void aPauseReservesTheTableOnceItCanAndUntilTheDeletion(@TempDir Path folder) throws IOException {
    database.run("INSERT INTO outbox (topic) VALUES ('com.a')");
    try (TestNode node = start(folder)) {
      await().until(() -> database.run("SELECT id FROM outbox").isEmpty());
      database.run("REVOKE SELECT ON outbox_owner FROM relay");
      node.administrator().call("starling.postgres.pause", "app").join();
      WampClient root = awaitStatus(node, "state=paused");

      database.run("GRANT SELECT ON outbox_owner TO relay");
      awaitLease("= 'infinity'");

      root.call("starling.postgres.delete", "app").join();
      awaitLease("<= now()");
    }
  }

  private static void awaitLease(String condition) {
    await()
        .until(
            () ->
                database
                    .run("SELECT lease_until " + condition + " FROM outbox_owner")
                    .contains("t"));
  }

  @Test
  void withoutALeaseANewcomerSeesThePollsOfAnIdleOwner(@TempDir Path folder) throws IOException {
    database.run(OLDER_TABLE);
    try (TestNode owner = start(folder)) {
      awaitStatus(owner, "idle");
      // Each attempt is a new cluster, because the owner's node can stall during one.
      await().until(() -> !new Reader("test", 0).mayRead());
    }

    assertThat(test.mayRead()).isTrue();
  }

  private static TestNode start(Path folder) throws IOException {
    return TestNode.start(
        folder,
        "realms: [{uri: shop, postgres_outboxes: [{name: app, realm: shop, table: outbox}]}]",
        "postgres.connections.default.url=" + database.url("relay"));
  }

  private static WampClient awaitStatus(TestNode node, String text) {
    WampClient root = node.administrator();
    await()
        .untilAsserted(
            () -> assertThat(TestNode.outcome(root, "starling.postgres.status")).contains(text));
    return root;
  }

  private boolean mayReadAfterWaiting(Reader reader) throws IOException {
    assertThat(reader.mayRead()).isFalse();
    nanos += TableLease.LENGTH.toNanos();
    return reader.mayRead();
  }

  private static void expireLease() {
    database.run("UPDATE outbox_owner SET lease_until = lease_until - interval '1 day'");
  }
}
