package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cli.launch.CommandSet;
import io.starling.cli.testing.CommandRun;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.distribution.cli.AllCommands;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code starling backup}, and what loading does to the data that a backup does not contain. */
@FullTier
class BackupLoadTest extends NodeCommands {

  private static final String TOPIC = "com.shop.open";

  @Override
  protected CommandSet commands() {
    return AllCommands.SET;
  }

  @Test
  void aPlanNamesEveryGroupThatAUserGains() throws IOException {
    makeShop();
    done("backup", "create", "all");
    done("user", "delete", "com.shop", "ann");
    String wide = "a".repeat(80);
    String groups =
        "{uri: com.shop, groups: [{name: payroll}, {name: staff, groups: [payroll]}, {name: %s}],"
            .formatted(wide);
    Path bob = file("bob.yaml", groups + " users: [{username: bob}]}");
    assertThat(run("apply", bob.toString()).out()).containsPattern("(?m)add +user +bob[ -]*$");

    assertThat(run("backup", "restore", "all", "--realm=com.shop", "--user=ann").out())
        .containsPattern("add +user +ann +groups: \\[staff]; inherits: \\[payroll]");

    Path promoted =
        file("bob.yaml", groups + " users: [{username: bob, groups: [" + wide + ", staff]}]}");
    assertThat(run("diff", promoted.toString()).out())
        .contains(wide + ", staff]; inherits: [payroll]");
  }

  @Test
  void aBackupIsRestoredIntoTheSameNodeAndIntoAnEmptyOne() throws IOException {
    makeShop();
    done("realm", "create", "com.yard");
    String exported = done("export", "--secrets");
    assertThat(done("backup", "create", "all")).containsPattern("filename +all");
    assertThat(done("backup", "status", "all"))
        .contains("status   whole", "com.shop, com.yard, realm1, starling.master");
    assertThat(done("backup", "create", "yard", "--realm", "com.yard")).contains("yard");
    assertThat(done("backup", "list").lines()).hasSize(3);
    failed("../x' is not a valid backup name", "backup", "create", "../x");
    failed("already", "backup", "create", "all");

    done("user", "delete", "com.shop", "ann");
    done("user", "add", "com.shop", "eve");
    assertThat(done("backup", "restore", "all"))
        .contains("com.shop  add     user  ann", "com.shop  remove  user  eve");
    assertThat(done("export", "--secrets")).isEqualTo(exported);
    assertThat(done("backup", "restore", "all")).doesNotContain("com.shop");

    done("realm", "delete", "com.shop", "--force");
    CommandRun recreated = run("backup", "restore", "all", "--realm", "com.shop");
    assertThat(recreated.out()).contains("add     realm");
    assertThat(recreated.err()).contains("events were not restored");
    node.drain();

    Path backup = directory.resolve("data/backups/all");
    Path empty = directory.resolve("empty");
    CommandRun load =
        CommandRun.of(
            AllCommands.SET, "backup", "load", backup.toString(), "--data-dir", "" + empty);
    assertThat(load.err()).isEmpty();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(empty)))
        .isEqualTo("rwx------");
    assertThat(
            CommandRun.of(AllCommands.SET, "backup", "load", "gone", "--data-dir", "" + empty)
                .err())
        .isEqualTo("starling: gone: no such file\n");
    assertThat(
            CommandRun.of(AllCommands.SET, "backup", "load", "" + backup, "--data-dir", "" + empty)
                .err())
        .contains("already contains realms; use --force to replace them");
    Files.move(directory.resolve("data"), directory.resolve("before"));
    Files.move(empty, directory.resolve("data"));
    start();
    assertThat(done("export", "--secrets")).isEqualTo(exported);
  }

  @Test
  void optionsOfTheSameNameStayWhatTheyAre() throws IOException {
    Contexts contexts = new Contexts(directory.resolve("home/.starling/contexts.json"));
    String password = file("password", "open sesame\n").toString();
    done("user", "add", "starling.master", "ann", "--password-file", password);
    done("user", "join", "starling.master", "ann", "administrators");
    String[] save = {
      "context",
      "save",
      "prod",
      "--url",
      url(),
      "--authid",
      "ann",
      "--secret-file",
      password,
      "--realm",
      "com.missing"
    };
    CommandRun saved = CommandRun.of(AllCommands.SET, contexts, save);
    assertThat(saved.err()).isEmpty();
    assertThat(saved.code()).isEqualTo(ExitCode.DONE);

    assertThat(
            CommandRun.of(AllCommands.SET, contexts, "backup", "create", "all", "--context", "prod")
                .err())
        .as("--realm is what is kept")
        .isEmpty();
  }

  @Test
  void aReplacedRealmKeepsItsRetainedEvents() {
    done("backup", "create", "all", "--no-events");
    try (WampClient client = WampClient.connect(url(), "realm1").join()) {
      client.publish(PublishRequest.to(TOPIC).withArgs(1).withRetain().withAcknowledge()).join();
    }
    stop();

    Path data = directory.resolve("data");
    CommandRun load =
        CommandRun.of(
            AllCommands.SET,
            "backup",
            "load",
            data + "/backups/all",
            "--force",
            "--data-dir=" + data);
    assertThat(load.err()).isEmpty();

    start();
    try (WampClient client = WampClient.connect(url(), "realm1").join()) {
      assertThat(client.call("starling.retained.list", TOPIC).join().args())
          .containsExactly(List.of(TOPIC));
    }
  }

  @Test
  void aRestoredRealmKeepsItsBridge() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      String url = "ws://127.0.0.1:" + silent.getLocalPort() + "/ws";
      String bridge =
          "{name: b, urls: ['" + url + "'], realms: [{uri: realm1, topics: [{uri: t}]}]}";
      done("bridge", "load", Files.writeString(directory.resolve("b.yaml"), bridge).toString());
      done("backup", "create", "bridged", "--no-events");
      stop();

      Path data = directory.resolve("data");
      CommandRun.of(
          AllCommands.SET,
          "backup",
          "load",
          data + "/backups/bridged",
          "--force",
          "--data-dir=" + data);

      start();
      String status =
          await()
              .atMost(Duration.ofMinutes(1))
              .until(
                  () -> String.valueOf(done("bridge", "status")), it -> !it.contains("starting"));
      assertThat(status).contains("down").doesNotContain("blocked");
      done("bridge", "delete", "b");
    }
  }
}
