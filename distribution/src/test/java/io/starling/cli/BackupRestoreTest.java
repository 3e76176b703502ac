package io.starling.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.distribution.cli.AllCommands;
import io.starling.node.testing.Commands;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A restore of the morning's backup, after a day's work. */
@FullTier
@Timeout(180)
class BackupRestoreTest {
  private static final String SHOP =
      """
      {uri: shop, authmethods: [password], event_history: [], groups: [{name: staff}, {name: interns}],
        users: [{username: ann, password: first secret, groups: [staff, interns]},
          {username: bob, password: leaked secret}],
        trust_levels_by_authid: {ann: 3},
        sources: [{usernames: all, authmethod: password},
          {usernames: ann, authmethod: password, cidr: 10.0.0.0/8}],
        grants: [{roles: all, permissions: [wamp.publish, wamp.subscribe, wamp.call], uri: "*"},
          {roles: ann, permissions: wamp.register, uri: app.ann}]}
      """;
  private static final String RESTORE = "backup restore morning --realm shop";

  @TempDir private Path folder;
  private TestNode node;
  private WampClient root;

  @BeforeEach
  void backUp() throws IOException {
    node =
        TestNode.start(
            folder,
            "realms:\n- " + SHOP,
            "listeners.mqtt.type=mqtt",
            "listeners.mqtt.bind=127.0.0.1:0",
            "listeners.mqtt.realm=shop");
    root = node.administrator();
    done("backup create morning");
    admin("user.add", Map.of("username", "eve", "password", "evesecret"));
    admin("user.update", "bob", Map.of("password", "second secret"));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void discardingWaitingDataNeedsForce() throws IOException {
    admin("history.set", Map.of("uri", "sold", "durable", true));
    admin(
        "consumer.create",
        Map.of("name", "billing", "topic", "sold", "procedure", "bill", "paused", true));
    admin("policy.load", Map.of("name", "mail", "uri", "mail", "durable", true));
    leaveMqttSession();
    WampClient eve = node.join("shop", Authentication.password("eve", "evesecret"));
    eve.call("starling.task.start", "mail").join();
    for (int i = 0; i < 3; i++) {
      eve.publish(PublishRequest.to("sold").withArgs(i).withAcknowledge()).join();
    }
    await().until(() -> admin("mqtt.session.list").contains("queued=3"));
    String before = done("export shop --secrets");
    Path file = Files.writeString(folder.resolve("shop.yaml"), SHOP);
    List<String> losses =
        List.of(
            "3 unread events of consumer billing",
            "3 queued MQTT messages of user eve",
            "waiting tasks of user eve");

    assertThat(run(RESTORE)).startsWith("1 ").contains(losses).contains("--force");
    assertThat(run("apply --prune " + file)).startsWith("1 ").contains(losses);
    assertThat(run("diff --prune " + file)).contains(losses).containsPattern("remove +user +eve");
    String preview = done(RESTORE + " --dry-run");
    assertThat(preview).contains(losses).contains("earlier passwords or keys of bob");
    assertThat(done("export shop --secrets")).isEqualTo(before);

    String forced = done(RESTORE + " --force");
    assertThat(forced).contains(losses).containsPattern("update +user +bob +password");
    assertThat(rows(forced)).isEqualTo(rows(preview));
    assertThat(done(RESTORE)).isEqualTo("0 nothing differs\n");
  }

  @Test
  void oneUserReturnsAndNothingElseChanges() {
    admin("group.delete", "interns");
    String before = done("export shop --secrets");
    admin("user.delete", "ann");

    assertThat(done(RESTORE + " --user ann")).contains("no longer exist: interns");

    assertThat(done("export shop --secrets")).isEqualTo(before);
    node.join("shop", Authentication.password("ann", "first secret"));
    assertThat(run(RESTORE + " --user eve")).startsWith("1 ").contains("no user 'eve'");
    assertThat(run(RESTORE + " --user=")).startsWith("1 ").contains("no user ''");
    assertThat(run("backup restore morning --user ann")).contains("exactly one realm");

    admin("user.delete", "ann");
    admin("user.add", Map.of("username", "ann", "password", "another person"));
    assertThat(done(RESTORE + " --user ann"))
        .containsPattern("(?s)remove +user +ann.*add +user +ann");
    assertThat(done("export shop --secrets")).isEqualTo(before);
  }

  @Test
  void anApplyOrRestoreIsNotAuditedUnderTheNameOfADocument() throws IOException {
    String shop = "{uri: shop, policies: [{name: mail, uri: mail, durable: true}]}";
    done("apply " + Files.writeString(folder.resolve("shop.yaml"), shop));
    done("backup create noon");
    done("realm delete shop --force");
    done("backup restore noon");

    assertThat(root.call("starling.audit.read").join().args().toString())
        .contains("realm.apply", "backup.restore", "object=shop")
        .doesNotContain("object=mail");
  }

  @Test
  void aDryRunCreatesNothingAndIsNotAuditedAsARestore() {
    admin("policy.load", Map.of("name", "mail", "uri", "mail", "durable", true));
    done("backup create noon");
    done("realm delete shop --force");

    String preview = done("backup restore noon --dry-run");

    assertThat(done("realm list")).doesNotContain("shop");
    assertThat(root.call("starling.audit.read").join().args().toString())
        .contains("realm.delete")
        .doesNotContain("backup.restore");
    assertThat(run(RESTORE + " --user ann")).contains("there is no realm shop");
    assertThat(rows(done("backup restore noon")))
        .isEqualTo(rows(preview))
        .anyMatch(row -> row.contains("policy"));
  }

  @Test
  void aGuardedRealmStopsTheWholeFile() throws IOException {
    admin("group.add", Map.of("name", "team"));
    admin("user.update", "eve", Map.of("groups", List.of("team")));
    Path file = Files.writeString(folder.resolve("both.yaml"), "uri: first\n---\n" + SHOP);
    String apply = "apply --prune --keep-users " + file;

    assertThat(run(apply)).startsWith("1 ").contains("nothing was changed", "needs --force");
    assertThat(done("realm list")).doesNotContain("first");
    assertThat(done(apply + " --force")).contains("first").doesNotContain("needs --force");
  }

  @Test
  void aRestoreSkipsADocumentThatWouldDiscardEventsAndFails() {
    admin("history.set", Map.of("uri", "sold.", "match", "prefix", "durable", true));
    done("consumer create shop billing sold.books bill");
    done("backup create noon");
    done("consumer create shop billing sold.pens bill --force");
    node.join("shop", Authentication.password("eve", "evesecret"))
        .publish(PublishRequest.to("sold.pens").withAcknowledge())
        .join();
    admin("user.delete", "ann");

    assertThat(run("backup restore noon"))
        .startsWith("1 ")
        .contains("billing of shop was not restored", "incomplete")
        .containsPattern("add +user +ann");
    assertThat(done("backup restore noon --force")).contains("billing");
  }

  @Test
  void aRefusedDocumentStopsARestoreUnlessItIsForced() {
    admin("policy.load", Map.of("name", "mail", "uri", "mail", "durable", true));
    done("backup create noon");
    admin("policy.delete", "mail");
    admin("policy.load", Map.of("name", "post", "uri", "mail", "durable", true));
    admin("user.delete", "ann");
    admin("history.set", Map.of("uri", "sold", "durable", true));
    node.join("shop", Authentication.password("eve", "evesecret"))
        .publish(PublishRequest.to("sold"))
        .join();
    String before = done("export shop --secrets");

    String refusal = run("backup restore noon");

    assertThat(refusal)
        .startsWith("1 ")
        .contains("nothing was changed", "mail of shop", "--force", "history exact sold");
    assertThat(run("backup restore noon --dry-run")).isEqualTo(refusal);
    assertThat(done("export shop --secrets")).isEqualTo(before);
    assertThat(run("backup restore noon --force"))
        .startsWith("1 ")
        .contains("mail of shop was not restored")
        .containsPattern("add +user +ann");
  }

  @Test
  void promotingAnExistingUserWarnsThatTheirPasswordStays() throws IOException {
    Path file = folder.resolve("shop.yaml");
    String warning = "keep their current passwords: eve;";
    String listed = SHOP.replace("users: [", "users: [{username: eve},");

    Files.writeString(file, listed.replace("roles: ann", "roles: [bob, eve]"));
    assertThat(run("diff " + file)).contains(warning);
    Files.writeString(file, listed.replace("username: eve", "username: eve, groups: [staff]"));
    assertThat(done("apply --prune --keep-users " + file)).contains(warning);
    assertThat(done("apply --prune --keep-users " + file)).doesNotContain(warning);
  }

  /** Subscribes eve to {@code sold} at QoS 1, in a persistent MQTT 3.1.1 session. */
  private void leaveMqttSession() throws IOException {
    URI server = URI.create("mqtt://" + node.node().listeners().get("mqtt").getFirst());
    String connect = "\020\035\0\4MQTT\4\300\0\0\0\1d\0\3eve\0\011evesecret";
    String subscribe = "\202\011\0\1\0\4sold\1";
    try (Socket socket = new Socket(server.getHost(), server.getPort())) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write((connect + subscribe).getBytes(ISO_8859_1));
      assertThat(socket.getInputStream().readNBytes(9))
          .containsExactly(0x20, 2, 0, 0, 0x90, 3, 0, 1, 1);
    }
  }

  private static List<String> rows(String output) {
    return output.lines().filter(line -> line.startsWith("shop ")).toList();
  }

  private String admin(String procedure, Object... args) {
    Object[] inShop = Stream.concat(Stream.of("shop"), Stream.of(args)).toArray();
    return root.call("starling." + procedure, inShop).join().args().toString();
  }

  private String run(String line) {
    return Commands.on(AllCommands.SET, node, folder, line.split(" ", -1));
  }

  private String done(String line) {
    String output = run(line);
    assertThat(output).startsWith("0 ");
    return output;
  }
}
