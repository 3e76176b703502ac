package io.starling.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.DocumentText;
import io.starling.node.testing.TestNode;
import io.starling.postgres.testing.PostgresServer;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs outboxes in a real node, against a real database. Each test has a new table and realm. */
@EnabledIf(
    value = "io.starling.postgres.testing.PostgresServer#isInstalled",
    disabledReason = "PostgreSQL is missing; run dev/e2e/setup.sh")
@FullTier
class PostgresOutboxTest {

  private static final String TENANT =
      """
      uri: %s
      authmethods: [wampcra]
      users: [{username: ann, password: open-sesame}, {username: app}]
      sources: [{usernames: all, authmethod: wampcra, cidr: 127.0.0.0/8}]
      grants:
        - {permissions: [wamp.call], uri: starling., match: prefix, roles: [ann]}
        - {permissions: [wamp.subscribe, wamp.register], uri: "", match: prefix, roles: [ann]}
        - {permissions: [wamp.publish, wamp.call], uri: com.app., match: prefix, roles: [app]}
      event_history: [{uri: com.app.durable, durable: true, size: 1MiB}]
      """;

  private static PostgresServer database;
  private static PostgresServer readOnly;
  private static TestNode node;
  private static WampClient root;

  private final List<Object> received = Collections.synchronizedList(new ArrayList<>());
  private WampClient ann;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    database = new PostgresServer();
    readOnly = new PostgresServer();
    database.run(
        "CREATE USER relay; ALTER USER relay SET default_transaction_isolation = serializable");
    node =
        TestNode.start(
            directory,
            "",
            "limits.message-size=1MiB",
            "postgres.connections.default.url=" + database.url("relay"),
            "postgres.connections.named.url="
                + database.url("relay").replace("127.0.0.1", "localhost"),
            "postgres.connections.both.url="
                + database.url("relay").replace("@", "@" + readOnly.address() + ","),
            "postgres.connections.alias.url=" + database.url("admin"));
    root = node.administrator();
    admin("realm.create", DocumentText.read(TENANT.formatted("other")));
  }

  @AfterAll
  static void stop() {
    node.close();
    database.close();
    readOnly.close();
  }

  @BeforeEach
  void createTenant() {
    database.createOutbox("starling_outbox");
    database.run("GRANT SELECT, UPDATE, DELETE ON starling_outbox TO relay");
    database.run("GRANT SELECT, INSERT ON starling_outbox_owner TO relay");
    admin("realm.create", DocumentText.read(TENANT.formatted("shop")));
    ann = join("shop");
    ann.subscribe(
            SubscribeRequest.to("com.").withMatch(MatchPolicy.PREFIX),
            event -> received.addAll(event.args()))
        .join();
  }

  @AfterEach
  void deleteTenant() {
    root.call(
            CallRequest.to("starling.realm.delete")
                .withArgs("shop")
                .withKwargs(Map.of("force", true)))
        .join();
    awaitDisconnection();
    database.run("DROP TABLE IF EXISTS pin, starling_outbox, starling_outbox_owner");
  }

  @Test
  void publishesALateCommitWithALowerIdAndNoRollback() throws SQLException {
    load("");
    try (Connection slow = database.connect();
        Statement statement = slow.createStatement()) {
      slow.setAutoCommit(false);
      statement.execute("INSERT INTO starling_outbox (topic, args) VALUES ('com.a', '[0]')");
      slow.rollback();
      statement.execute("INSERT INTO starling_outbox (topic, args) VALUES ('com.a', '[1]')");
      insert("(topic, args) VALUES ('com.a', jsonb_build_array(2))");
      awaitEvents(2L);
      slow.commit();
    }
    awaitEvents(2L, 1L);
    awaitStatus("published", 2L);
    assertThat(database.run("SELECT id FROM starling_outbox")).isEmpty();
  }

  @Test
  void passesKeywordsAndTheTraceContext() {
    String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    ann.subscribe(
            "traced",
            event ->
                received.addAll(
                    List.of(event.kwargs(), event.details().toString().contains(trace))))
        .join();
    load("");

    insert("(topic, kwargs, traceparent) VALUES ('traced', json_build_object('a', 1), ?)", trace);

    awaitEvents(Map.of("a", 1L), true);
  }

  @Test
  void obeysReceiverListsAndSetsAsideAmbiguousOnes() {
    insert(
        """
        (topic, args, receivers) VALUES
          ('com.a', '[1]', '{"eligible_authid": []}'), ('com.a', '[2]', '{"exclude_authid": ["ann"]}'),
          ('com.a', '[3]', '{"eligible_authid": null}'), ('com.a', '[4]', '{"eligible_authids": []}'),
          ('com.a', '[5]', '{"eligible_authid": ["ann"]}')
        """);
    load("");

    awaitEvents(5L);
    awaitStatus("failed", 2L);
  }

  @Test
  void setsBadRowsAsideWithoutReorderingTheOthersAndRetriesThem() {
    insert(
        """
        (action, revision, topic, args) VALUES
          ('publish', NULL, 'com.forbidden', '[0]'),
          ('publish', NULL, 'com.app. a', NULL),
          ('publish', NULL, 'com.app.a', '[1]'),
          ('remove', 1, 'com.app.a', '["a removal has no arguments"]'),
          ('publish', NULL, 'com.app.a', '[2]'),
          ('publish', NULL, 'com.app.a', json_build_array(repeat('x', 2000000))),
          ('publish', NULL, 'com.app.a', (repeat('[', 2000) || repeat(']', 2000))::json),
          ('publish', NULL, '', NULL),
          ('publish', NULL, 'com.app.' || repeat('x', 100000), NULL),
          ('publish', NULL, 'com.app.a', '[3]')
        """);
    load("run_as: app");

    awaitEvents(1L, 2L, 3L);
    awaitStatus("failed", 7L);
    assertThat(admin("postgres.failed", "app").toString())
        .contains("not_authorized", "invalid_uri", "a removal cannot", "limits.message-size");
    CallRequest failed = CallRequest.to("starling.postgres.failed").withArgs("app");
    Object next =
        root.call(failed.withKwargs(Map.of("limit", 4, "paged", true))).join().kwargs().get("next");
    assertThat(root.call(failed.withKwargs(Map.of("after", next))).join().value())
        .isEqualTo(((List<?>) admin("postgres.failed", "app")).subList(4, 7));
    await().until(() -> admin("alarm.list").toString().contains("postgres_rows_failed"));

    database.run("UPDATE starling_outbox SET topic = 'com.app.a' WHERE id = 1");
    CallRequest retry = CallRequest.to("starling.postgres.retry").withArgs("app");
    assertThat(ann.call(retry.withKwargs(Map.of("id", 1))).join().args())
        .containsExactly(Map.of("retried", 1L));
    awaitEvents(1L, 2L, 3L, 0L);
    assertThat(admin("postgres.retry", "app")).isEqualTo(Map.of("retried", 6L));

    for (int id = 2; id <= 10; id++) { // One statement for all could deadlock with the reader.
      database.run("DELETE FROM starling_outbox WHERE id = " + id);
    }
    await().until(() -> !admin("alarm.list").toString().contains("postgres_rows_failed"));
  }

  @Test
  void setsUnreadableValuesAsideButNotLargeIntegers() {
    insert(
        """
        (topic, args, kwargs) VALUES
          ('a', '["\\u0000!!"]', NULL), ('a', '[1, 1e999]', NULL),
          ('a', NULL, '{"a": [{"b": -1e999}]}'), ('a', '[]', '{"a": 1, "b": "\\u0000!!"}'),
          ('a', '["\\u0000AAH/", "a\\u0000!!", "", -1.5, 1e-999]', '{"\\u0000!!": {}}'),
          ('a', json_build_array(1e20, -1e2000), NULL)
        """);
    load("");

    awaitStatus("published", 2L);
    assertThat(database.run("SELECT id FROM starling_outbox WHERE error ~ 'base64|out of range'"))
        .containsExactlyInAnyOrder("1", "2", "3", "4");
  }

  @Test
  void aRateLimitDelaysRowsWithoutReorderingThem() {
    admin("realm.update", "shop", Map.of("limits", Map.of("message_rate_per_session", 100)));
    insert("(topic, args) SELECT 'com.a', json_build_array(n) FROM generate_series(1, 250) n");
    load("");

    awaitEvents(LongStream.rangeClosed(1, 250).boxed().toArray());
  }

  @Test
  void aRowThatCannotBeDeletedIsDeliveredOnce() {
    insert("(topic, args) VALUES ('com.app.durable', '[1]'), ('com.a', '[2]')");
    database.run(
        "CREATE TABLE pin (id bigint REFERENCES starling_outbox); INSERT INTO pin VALUES (1)");
    load("");
    awaitProblem("foreign key");
    assertThat(database.run("SELECT realm FROM starling_outbox_owner")).containsExactly("shop");

    database.run("DELETE FROM pin");
    insert("(topic, args) VALUES ('com.a', '[3]')");

    awaitEvents(1L, 2L, 3L);
  }

  @ParameterizedTest
  @CsvSource({"''", "run_as: app"})
  void onlyTheNewestKeysAreKept(String user) {
    admin(
        "grant.create",
        "shop",
        DocumentText.read("{permissions: [wamp.publish], uri: filler, roles: [app]}"));
    String repeated = "(topic, args, key) VALUES ('com.app.a', ?::json, md5('repeated')::uuid)";
    for (String args : List.of("[1]", "[2]")) {
      insert(repeated, args);
      insert("(topic) SELECT 'filler' FROM generate_series(1, 6500)");
    }
    insert(repeated, "[3]");
    load(user);

    awaitEvents(1L, 3L);
  }

  @Test
  void aDeleteWithoutEffectBlocksTheOutboxAndItsRowsAreCounted() {
    database.run("CREATE RULE keep AS ON DELETE TO starling_outbox DO INSTEAD NOTHING");
    load("");
    awaitStatus("pending", 0L);

    insert("(topic, args) VALUES ('com.a', '[1]')");

    awaitProblem("prevents deleting");
    awaitStatus("pending", 1L);
    assertThat(status()).containsEntry("published", 0L);

    database.run("REVOKE SELECT ON starling_outbox FROM relay");
    await().untilAsserted(() -> assertThat(status()).containsEntry("pending", null));
  }

  @Test
  void anOlderRowNeitherReplacesNorRevivesARetainedValue() {
    insert(
        """
        (action, topic, args, revision) VALUES ('set', 'com.a', '[2]', 2), ('set', 'com.a', '[1]', 1),
          ('set', 'com.b', '[1]', 1), ('remove', 'com.b', NULL, 2), ('set', 'com.b', '[1]', 1)
        """);
    load("");

    awaitStatus("superseded", 2L);
    await().untilAsserted(() -> assertThat(status().toString()).contains("--reset-revisions"));
    var values =
        ann.watchMap(
            SubscribeRequest.to("com.").withMatch(MatchPolicy.PREFIX),
            event -> event.args().getFirst());
    assertThat(values.join().toMap()).isEqualTo(Map.of("com.a", 2L));
    assertThatThrownBy(() -> insert("(action, topic) VALUES ('set', 'com.a')"))
        .hasMessageContaining("revision_is_required");
  }

  @Test
  void aRowStartsOneTaskAsItsUser() {
    admin("policy.load", "shop", "{name: mail, uri: com.app.mail, durable: true}");
    insert(
        """
        (action, topic, args, kwargs, key) VALUES
          ('task', 'com.app.mail', '[1]', '{"a": 2}', md5('repeated')::uuid),
          ('task', 'com.app.mail', '[1]', '{"a": 2}', md5('repeated')::uuid),
          ('task', 'com.app.mail', NULL, NULL, DEFAULT),
          ('task', 'com.app.ordinary', NULL, NULL, DEFAULT),
          ('task', 'com.forbidden', NULL, NULL, DEFAULT)
        """);
    load("run_as: app");
    awaitStatus("published", 3L);

    assertThat(admin("postgres.failed", "app").toString())
        .contains("not_durable", "not_authorized");
    List<?> tasks = (List<?>) ((Map<?, ?>) admin("realm.task.list", "shop")).get("tasks");
    assertThat(tasks).hasSize(2).allMatch(task -> task.toString().contains("owner=app"));
    ann.register("com.app.mail", call -> received.add(call.args() + " " + call.kwargs())).join();
    await()
        .untilAsserted(
            () -> assertThat(received.toArray()).containsExactlyInAnyOrder("[1] {a=2}", "[] {}"));
  }

  @Test
  void aTaskWithoutAUserIsSetAside() {
    insert("(action, topic) VALUES ('task', 'com.app.mail')");
    load("");

    await().until(() -> admin("postgres.failed", "app").toString().contains("run_as"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          REVOKE DELETE ON @ FROM relay           | UPDATE and DELETE  | GRANT DELETE ON @ TO relay
          REVOKE INSERT ON @_owner FROM relay     | outbox_owner       | GRANT INSERT ON @_owner TO relay
          ALTER TABLE @ ENABLE ROW LEVEL SECURITY | row-level security | ALTER TABLE @ DISABLE ROW LEVEL SECURITY
          ALTER TABLE @ RENAME TO away            | postgres schema    | ALTER TABLE away RENAME TO @
          ALTER TABLE @ RENAME size TO price      | postgres schema    | ALTER TABLE @ RENAME price TO size
          SELECT pg_advisory_lock(1398030674, '@'::regclass::int) | another node | SELECT pg_advisory_unlock_all()
          """)
  void anUnusableTableKeepsItsRowsUntilItIsRepaired(String damage, String problem, String repair) {
    insert("(topic, args) VALUES ('com.a', '[1]')");
    database.run(damage.replace("@", "starling_outbox"));
    load("");

    awaitProblem(problem);
    assertThat(received).isEmpty();

    database.run(repair.replace("@", "starling_outbox"));
    awaitEvents(1L);
  }

  @Test
  void rowsWaitWhileTheirUserIsDisabled() {
    load("run_as: app");
    awaitStatus("state", "idle");
    admin("user.disable", "shop", "app");
    insert("(topic, args) VALUES ('com.app.a', '[1]')");
    awaitProblem("missing or disabled");
    awaitStatus("pending", 1L);
    await().until(() -> admin("alarm.list").toString().contains("postgres_blocked"));
    assertThat(received).isEmpty();

    admin("user.enable", "shop", "app");

    awaitEvents(1L);
    await().until(() -> !admin("alarm.list").toString().contains("postgres_blocked"));
  }

  @Test
  void aNewUserOfTheSameNameDoesNotInheritTheOutbox() {
    load("run_as: app");
    admin("user.delete", "shop", "app");
    assertThatThrownBy(() -> load("run_as: app")).hasMessageContaining("shop has no user app");
    admin("realm.apply", DocumentText.read(TENANT.formatted("shop")));
    admin("postgres.load", admin("postgres.get", "app"));

    awaitProblem("was deleted");
    insert("(topic, args) VALUES ('com.app.a', '[1]')");
    assertThat(
            TestNode.outcome(
                ann, "starling.postgres.load", "{name: app, realm: shop, run_as: app}"))
        .contains("only the master realm");
    assertThat(received).isEmpty();

    load("run_as: app");
    awaitEvents(1L);
  }

  @Test
  void aRestartDoesNotGiveADeclaredOutboxToANewUser(@TempDir Path directory) throws IOException {
    String realms =
        """
        realms:
          - uri: shop
            users: [{username: app}]
            postgres_outboxes: [{name: app, realm: shop, run_as: app}]
        """;
    try (TestNode first = TestNode.start(directory, realms)) {
      WampClient admin = first.administrator();
      assertThat(admin.call("starling.postgres.get", "app").join().args().toString())
          .doesNotContain("run_as_deleted");
      admin.call("starling.user.delete", "shop", "app").join();
    }
    try (TestNode second = TestNode.start(directory, realms)) {
      assertThat(
              second.administrator().call("starling.postgres.get", "app").join().args().toString())
          .contains("run_as_deleted=true");
    }
  }

  @Test
  void aRealmsAdministratorCannotChooseATableOrReachAnotherRealmsRows() {
    load("");
    WampClient stranger = join("other");
    Map<String, String> outbox = Map.of("name", "mine", "realm", "other", "table", "orders");

    assertThat(TestNode.outcome(stranger, "starling.postgres.load", outbox))
        .contains("only the master realm");
    assertThat(
            TestNode.outcome(
                stranger,
                "starling.realm.apply",
                Map.of("uri", "other", "postgres_outboxes", List.of(outbox))))
        .contains("not_authorized");
    assertThat(
            TestNode.outcome(
                ann, "starling.postgres.load", "{name: app, realm: shop, table: orders}"))
        .contains("only the master realm");
    for (String procedure : List.of("starling.postgres.failed", "starling.postgres.retry")) {
      assertThat(TestNode.outcome(stranger, procedure, "app")).contains("not_found");
      assertThat(TestNode.outcome(stranger, procedure, "shop", "app")).contains("not_authorized");
    }
  }

  @Test
  void findsTheWritableServerAmongSeveral() {
    readOnly.run("CREATE USER relay; ALTER USER relay SET default_transaction_read_only = on");
    insert("(topic, args) VALUES ('com.a', '[1]')");
    load("connection: both");

    awaitEvents(1L);
  }

  @Test
  void aTableFeedsOneRealm() {
    load("");

    assertThatThrownBy(
            () ->
                admin(
                    "postgres.load",
                    "{name: b, realm: other, connection: alias, table: public.starling_outbox}"))
        .hasMessageContaining("has the same table");
    assertThatThrownBy(() -> admin("postgres.load", "{name: b, realm: other, table: 'a\"; --'}"))
        .hasMessageContaining("schema.table");
  }

  @Test
  void aSecondAddressDoesNotReachAnotherRealmsTable() {
    admin("postgres.load", "{name: b, realm: other, connection: named}");
    awaitStatus("state", "idle");
    admin("postgres.delete", "b"); // Now only the database knows the owner.
    awaitDisconnection();
    insert("(topic, args) VALUES ('com.a', '[1]')");
    load("");

    awaitProblem("belongs to another realm");
    for (String procedure : List.of("starling.postgres.failed", "starling.postgres.retry")) {
      assertThat(TestNode.outcome(ann, procedure, "app")).contains("belongs to another realm");
    }
    assertThat(received).isEmpty();

    database.run("UPDATE starling_outbox_owner SET realm = 'shop'");
    awaitEvents(1L);
    database.run("UPDATE starling_outbox_owner SET realm = 'other'");
    awaitProblem("belongs to another realm");
  }

  private static WampClient join(String realm) {
    return node.join(realm, Authentication.wampCra("ann", "open-sesame"));
  }

  private static Object admin(String procedure, Object... args) {
    List<?> result = root.call("starling." + procedure, args).join().args();
    return result.isEmpty() ? null : result.getFirst();
  }

  private static void load(String more) {
    admin("postgres.load", "name: app\nrealm: shop\n" + more);
  }

  private static void insert(String rows, String... parameters) {
    database.run("INSERT INTO starling_outbox " + rows, parameters);
  }

  private static Map<Object, Object> status() {
    return new HashMap<>((Map<?, ?>) ((List<?>) admin("postgres.status")).getFirst());
  }

  private static void awaitStatus(String column, Object value) {
    await().untilAsserted(() -> assertThat(status()).containsEntry(column, value));
  }

  private static void awaitDisconnection() {
    await()
        .until(
            () -> database.run("SELECT 1 FROM pg_stat_activity WHERE usename = 'relay'").isEmpty());
  }

  private static void awaitProblem(String text) {
    await().untilAsserted(() -> assertThat(status().toString()).contains("state=blocked", text));
  }

  private void awaitEvents(Object... values) {
    await()
        .untilAsserted(
            () -> assertThat(received.toArray()).as("with %s", status()).containsExactly(values));
  }
}
