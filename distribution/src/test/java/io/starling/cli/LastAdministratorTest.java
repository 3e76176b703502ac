package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.testing.CommandRun;
import io.starling.distribution.cli.AllCommands;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No change locks out all administrators, and the data directory always leads back in. */
@Timeout(60)
@FullTier
class LastAdministratorTest {

  private static final String LOCKS_OUT = "lock out all administrators";
  private static final String ADD_ROOT =
      "user add starling.master root --group administrators --password-file ";
  private static final String USERS = "user list starling.master";

  @TempDir private Path folder;
  private TestNode node;

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void theLastAdministratorKeepsTheirAccountPermissionsAndLogin() throws IOException {
    startWithRoot();
    done(asRoot("user add starling.master nina --group observers --password-file " + password()));
    done(asRoot("user add starling.master unproven --group administrators"));

    for (String command :
        List.of(
            "user delete starling.master root",
            "user disable starling.master root",
            "group delete starling.master administrators",
            "grant revoke starling.master --role administrators --permission wamp.call"
                + " --uri starling. --match prefix")) {
      assertThat(asRoot(command).err()).as(command).contains(LOCKS_OUT);
    }
    for (String keys :
        List.of(
            "allow_connections: false",
            "is_prototype: true, allow_connections: null",
            "authmethods: [cryptosign, anonymous, oauth2, cookie]",
            "users: [{username: root, groups: [observers]}]",
            "grants: [{roles: all, permissions: [wamp.call], uri: starling., match: prefix,"
                + " effect: deny}]")) {
      assertThat(asRoot("diff " + master(keys)).err()).as(keys).contains(LOCKS_OUT);
      assertThat(asRoot("apply " + master(keys)).err()).as(keys).contains(LOCKS_OUT);
    }
    assertThat(asRoot("apply --prune --yes " + master("users: []")).err()).contains(LOCKS_OUT);
    assertThat(asRoot("apply " + master("security_enabled: false")).err())
        .contains("security cannot be disabled in the master realm");
    assertThat(asRoot("realm open starling.master").err()).contains("cannot be disabled");
    assertThat(done(asRoot(USERS))).contains("root");
  }

  @Test
  void theLastUsableSourceStays() throws IOException {
    startWithRoot();
    done(asRoot("apply " + master("authmethods: [wampcra]")));
    String delete = "source delete starling.master all 0.0.0.0/0 ";

    done(asRoot(delete + "password"));
    assertThat(asRoot(delete + "wampcra").err()).contains(LOCKS_OUT);
    done(asRoot("source add starling.master --user root --auth wampcra --cidr 127.0.0.0/8"));
    done(asRoot(delete + "wampcra"));
  }

  @Test
  void aBackupWithoutAdministratorsDoesNotReplaceThem() throws IOException {
    node = TestNode.start(folder, "");
    done(locally("backup create early"));
    addRoot();

    assertThat(asRoot("backup restore early --yes --realm starling.master").err())
        .contains(LOCKS_OUT);
  }

  @Test
  void theLastAdministratorsProviderStays() throws IOException {
    startWithRoot();
    String methods =
        "authmethods: [wampcra, cookie], sources: [{usernames: all, authmethod: cookie}]";
    done(asRoot("apply " + master(methods)));
    String provider =
        """
        {name: company, issuer: 'https://localhost', client_id: starling, groups_claim: groups,
         redirect_uri: 'https://localhost/callback', role_mapping: {ops: administrators}}
        """;
    done(asRoot("apply " + master("openid_providers: [" + provider + "]")));
    done(asRoot("user delete starling.master root"));

    assertThat(recovering("openid delete starling.master company").err()).contains(LOCKS_OUT);
    String export = done(recovering("export starling.master --secrets"));
    Path without =
        Files.writeString(
            folder.resolve("without.yaml"),
            export.replaceAll("(?m)^( *openid_providers:).*\\R(?s:.*)", "$1 []\n"));
    assertThat(recovering("diff --prune " + without).err()).contains(LOCKS_OUT);
    assertThat(recovering("apply --prune --yes " + without).err()).contains(LOCKS_OUT);
  }

  @Test
  void theMasterRealmStaysOpenForTheBootstrapToken() throws IOException {
    node = TestNode.start(folder, "");

    assertThat(locally("apply " + master("allow_connections: false")).err()).contains(LOCKS_OUT);
  }

  @Test
  void theBootstrapTokenStaysUntilAnAdministratorCanLogIn() throws IOException {
    node = TestNode.start(folder, "");
    done(locally("apply " + master("authmethods: [wampcra]")));
    String root = "users: [{username: root, groups: [administrators], authorized_keys: [%s]}]";
    done(locally("apply " + master(root.formatted("ab".repeat(32)))));

    done(locally("apply " + master("authmethods: [wampcra, cryptosign]")));

    Awaitility.await().untilAsserted(() -> assertThat(tokenFile()).doesNotExist());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "groups: [{name: leads, groups: [administrators]}],"
            + " users: [{username: ada, groups: [leads], password: open sesame}]",
        "authmethods: [wampcra, oauth2], sources: [{usernames: all, authmethod: oauth2}],"
            + " oauth2_issuers: [{issuer: 'https://localhost', audiences: [starling],"
            + " groups_claim: groups, role_mapping: {ops: administrators}}]",
        "dynamic_authenticator: {procedure: com.example.login}"
      })
  void anAdministratorCanLeaveIfAnotherRemains(String other) throws IOException {
    startWithRoot();
    done(asRoot("apply " + master(other)));

    done(asRoot("user delete starling.master root"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "description: has no groups or grants",
        "allow_connections: false",
        "security_enabled: false",
        "users: [{username: ada, aliases: [bootstrap]}]",
        "grants: [{roles: all, permissions: [wamp.call], uri: '', match: prefix, effect: deny}]"
      })
  void aRecoveryTokenRepairsAConfiguredLockOut(String keys) throws IOException {
    node = TestNode.start(folder, "realms: [{uri: starling.master, " + keys + "}]");

    done(recovering("group add starling.master unrelated"));
    String repaired =
        """
        allow_connections: true, security_enabled: true,
        users: [{username: root, password: open sesame}],
        sources: [{usernames: all, authmethod: wampcra}],
        grants: [{roles: [root], permissions: [wamp.call], uri: starling., match: prefix}]
        """;
    done(recovering("apply --prune --yes " + master(repaired)));

    assertThat(done(asRoot(USERS))).contains("root");
  }

  private void startWithRoot() throws IOException {
    node = TestNode.start(folder, "");
    addRoot();
  }

  private void addRoot() throws IOException {
    done(locally(ADD_ROOT + password()));
    Awaitility.await().untilAsserted(() -> assertThat(tokenFile()).doesNotExist());
  }

  private Path tokenFile() {
    return folder.resolve("data/bootstrap-token");
  }

  private Path password() throws IOException {
    return Files.writeString(folder.resolve("password"), "open sesame");
  }

  private Path master(String keys) throws IOException {
    return Files.writeString(folder.resolve("master.yaml"), "{uri: starling.master, " + keys + "}");
  }

  private CommandRun recovering(String command) throws IOException {
    Files.writeString(tokenFile(), done(CommandRun.of(AllCommands.SET, "user", "secret")));
    return locally(command);
  }

  private CommandRun asRoot(String command) throws IOException {
    return locally(command + " --authid root --secret-file " + password());
  }

  private CommandRun locally(String command) {
    List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
    arguments.add("--url=ws://" + node.node().listeners().get("admin-http").getFirst() + "/ws");
    arguments.add("--data-dir=" + folder.resolve("data"));
    return CommandRun.of(AllCommands.SET, arguments.toArray(String[]::new));
  }

  private static String done(CommandRun run) {
    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
    return run.out();
  }
}
