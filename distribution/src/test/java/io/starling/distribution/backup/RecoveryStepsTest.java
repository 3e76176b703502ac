package io.starling.distribution.backup;

import static io.starling.simulator.VirtualWait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.ExitCode;
import io.starling.cli.testing.CommandRun;
import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.distribution.cli.AllCommands;
import io.starling.node.testing.TestNode;
import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the steps of {@code docs/recovery.md} for a lost password and for a deleted realm. */
@FullTier
class RecoveryStepsTest {

  private static final String MASTER = "starling.master";
  private static final String DENIED = "authentication_denied";
  private static final Authentication ANN = Authentication.wampCra("ann", "open sesame");
  private static final String REALM =
      """
      uri: %s
      users: [{username: ann, password: open sesame}]
      sources: [{usernames: all, authmethod: wampcra}]
      grants:
        - permissions: [wamp.call, wamp.register, wamp.publish, wamp.subscribe]
          uri: ""
          match: prefix
          roles: [ann]
      """;

  @TempDir private Path folder;
  private final List<TestNode> nodes = new ArrayList<>();

  @AfterEach
  void stopAll() {
    nodes.forEach(TestNode::close);
    nodes.clear();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aLostPasswordIsReplacedThroughTheDataDirectory(int size) throws IOException {
    startWithAdministrator(size);
    String reset = "user password starling.master root --password-file " + file("new password");
    assertThat(runLocally(reset).err()).contains("no login was given");

    String token = done(run("user secret"));
    Files.writeString(tokenFile(), token);
    assertThat(login(nodes.getFirst(), "bootstrap", "a wrong token")).contains(DENIED);
    done(runLocally(reset));

    assertThat(tokenFile()).doesNotExist();
    for (TestNode node : nodes) {
      Awaitility.await()
          .untilAsserted(() -> assertThat(login(node, "root", "lost password")).contains(DENIED));
      node.join(MASTER, Authentication.wampCra("root", "new password"));
      assertThat(login(node, "bootstrap", token.strip())).contains(DENIED);
    }
    assertThat(auditLog())
        .filteredOn(line -> line.contains("\"authid\":\"bootstrap\""))
        .satisfiesExactly(
            first -> assertThat(first).contains("login"),
            first -> assertThat(first).contains("user.add"),
            line -> assertThat(line).contains("login"),
            line -> assertThat(line).contains("user.change_password", "root"));
  }

  @Test
  void onlyAGeneratedTokenThatIsStillInTheFileIsAccepted() throws IOException {
    startWithAdministrator(1);
    stopAll(); // This leaves nothing of the first bootstrap user in memory.
    start(1);
    TestNode node = nodes.getFirst();
    Files.writeString(tokenFile(), "chosen by hand");
    assertThat(login(node, "bootstrap", "chosen by hand")).contains(DENIED);

    String token = done(run("user secret")).strip();
    Files.writeString(tokenFile(), token);
    assertThat(login(node, "bootstrap", "a wrong token")).contains(DENIED);
    Files.delete(tokenFile());
    assertThat(login(node, "bootstrap", token)).contains(DENIED);

    for (int use = 0; use < 2; use++) {
      Files.writeString(tokenFile(), done(run("user secret")));
      assertThat(done(runLocally("user list starling.master"))).contains("root");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @InVirtualTime
  void aDeletedRealmReturnsAndOtherRealmsKeepTheirNewerData(int size) throws IOException {
    start(size);
    for (String realm : List.of("shop", "depot")) {
      administer("apply " + file(REALM.formatted(realm)));
      administer("history set " + realm + " com.orders --durable");
      administer("consumer create " + realm + " billing com.orders com.bill");
      administer("policy load " + realm + " " + file("{name: mail, uri: com.mail, durable: true}"));
      work(realm, "early");
    }
    administer("backup create nightly");
    work("shop", "late");
    administer("realm delete shop --force");
    work("depot", "late");

    administer("backup create current");
    stopAll();
    for (int i = 0; i < size; i++) {
      Files.move(data(i), data(i).resolveSibling("old"));
    }
    String load = "backup load --data-dir " + data(0) + " " + folder.resolve("backups");
    done(run(load + "/current"));
    done(run(load + "/nightly --realm shop --force"));
    start(size);

    assertHasWork("shop", "early");
    assertHasWork("depot", "early", "late");
    await().untilAsserted(() -> assertThat(administer("alarm list --json")).startsWith("[]"));
    stopAll();
    start(size);
    assertThat(administer("history read shop com.orders").lines()).hasSize(size);
  }

  /** Root has no credentials in the second case, so the node keeps a token of its own. */
  @ParameterizedTest
  @ValueSource(strings = {"password: lost password", "enabled: true"})
  void aRecoveryTokenNeedsNoMethodOrSourceOfTheRealm(String root) throws IOException {
    String master =
        """
        realms:
          - uri: starling.master
            authmethods: [wamp-scram]
            groups: [{name: administrators}]
            users: [{username: root, groups: [administrators], %s}]
            sources: [{usernames: all, authmethod: wamp-scram}]
            grants:
              - {roles: [administrators], permissions: [wamp.call], uri: starling., match: prefix}
        """;
    TestNode node =
        TestNode.start(Files.createDirectories(folder.resolve("n0")), master.formatted(root));
    nodes.add(node);
    String token = done(run("user secret")).strip();
    Files.writeString(tokenFile(), token);

    assertThat(login(node, "bootstrap", "a wrong token")).contains(DENIED);
    assertThat(login(node, "root", "lost password")).contains("no_matching_auth_method");
    assertThat(administer("user list starling.master")).contains("root");

    assertThat(login(node, "bootstrap", token)).contains("no_matching_auth_method");
    assertThat(Files.exists(tokenFile()) ? Files.readString(tokenFile()).strip() : null)
        .isEqualTo(node.node().bootstrapToken());
  }

  /** Adds a user, and through each node a retained durable event and a task. */
  private void work(String realm, String name) {
    administer("user add " + realm + " " + name);
    for (TestNode node : nodes) {
      WampClient client = node.join(realm, ANN);
      client
          .publish(PublishRequest.to("com.orders").withArgs(name).withRetain().withAcknowledge())
          .join();
      client.call(CallRequest.to("starling.task.start").withArgs("com.mail", List.of(name))).join();
    }
  }

  private void assertHasWork(String realm, String... names) {
    assertThat(administer("user list " + realm)).contains(names);
    WampClient worker = nodes.getLast().join(realm, ANN);
    for (String procedure : List.of("com.bill", "com.mail")) {
      List<Object> received = new CopyOnWriteArrayList<>();
      worker
          .register(
              procedure,
              call -> {
                received.add(call.args().getFirst());
                return Payload.EMPTY;
              })
          .join();
      await().untilAsserted(() -> assertThat(received).hasSize(names.length * nodes.size()));
      assertThat(received).hasSameElementsAs(List.of(names));
    }
    assertThat(worker.call("starling.topic.get", "com.orders").join().value())
        .asString()
        .contains(names[names.length - 1]);
  }

  private void startWithAdministrator(int size) throws IOException {
    start(size);
    administer(
        "user add starling.master root --group administrators --password-file "
            + file("lost password"));
    Awaitility.await().until(() -> Files.notExists(tokenFile()));
  }

  private void start(int size) throws IOException {
    for (int i = 0; i < size; i++) {
      List<String> settings =
          new ArrayList<>(List.of("store.backups=" + folder.resolve("backups")));
      if (size > 1) {
        settings.addAll(
            List.of(
                i == 0 ? TestNode.clustered("n0") : TestNode.joining("n" + i, nodes.getFirst())));
      }
      nodes.add(
          TestNode.start(
              Files.createDirectories(folder.resolve("n" + i)),
              "transport: {io: nio}",
              settings.toArray(String[]::new)));
    }
  }

  private Path data(int node) {
    return folder.resolve("n" + node).resolve("data");
  }

  private List<String> auditLog() throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.list(data(0).resolve("audit"))) {
      for (Path file : files.sorted().toList()) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    return lines;
  }

  private Path tokenFile() {
    return data(0).resolve("bootstrap-token");
  }

  private Path file(String content) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "input", ".yaml"), content);
  }

  private static String login(TestNode node, String user, String password) {
    return node.login(MASTER, Authentication.wampCra(user, password));
  }

  private String administer(String command) {
    return done(runLocally(command));
  }

  /** Runs a command with access to the first node's files. */
  private CommandRun runLocally(String command) {
    String address = nodes.getFirst().node().listeners().get("admin-http").getFirst();
    return run(command + " --data-dir " + data(0) + " --url ws://" + address + "/ws");
  }

  private static CommandRun run(String command) {
    return CommandRun.of(AllCommands.SET, command.split(" ", -1));
  }

  private static String done(CommandRun run) {
    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
    return run.out();
  }
}
