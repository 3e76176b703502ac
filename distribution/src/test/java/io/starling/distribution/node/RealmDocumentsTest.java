package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.distribution.cli.AllCommands;
import io.starling.kit.RealmFormat;
import io.starling.kit.document.DocumentKind;
import io.starling.node.testing.Commands;
import io.starling.node.testing.TestNode;
import io.starling.settings.Key;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Documents in a realm's configuration, and in {@code export}, {@code diff} and {@code apply}. */
@FullTier
class RealmDocumentsTest {

  private static final String REALM =
      """
      uri: NAME
      tools: [{procedure: com.price, title: Price}, {topic: com.price, title: Prices}]
      apis:
        - id: NAME
          realm_uri: NAME
          versions:
            "1":
              base_path: /NAME
              paths:
                /x:
                  get:
                    action:
                      type: forward
                      host: http://billing.example
                      headers: {authorization: Bearer s3cret}
      """;

  @TempDir private static Path directory;
  private static TestNode node;

  @BeforeAll
  static void start() throws IOException {
    node =
        TestNode.start(
            directory,
            """
            realms:
              - uri: declared
                authmethods: [wampcra]
                sources: [{usernames: all, authmethod: wampcra}]
                users: [{username: ann, password: old-secret-1}]
                grants: [{permissions: [wamp.call], roles: [ann], uri: starling.realm.export}]
                tools: [{procedure: com.declared, title: Declared}, {title: Nothing}]
            """);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static String run(String... line) {
    return Commands.on(AllCommands.SET, node, directory, line);
  }

  private static String file(String text) throws IOException {
    return Files.writeString(Files.createTempFile(directory, "realm", ".yaml"), text).toString();
  }

  private static void create(String realm) throws IOException {
    assertThat(run("apply", file(REALM.replace("NAME", realm)))).startsWith("0 ");
  }

  @Test
  void aDeclaredDocumentIsLoadedAndAWrongOneRaisesAnAlarm() {
    assertThat(run("tool", "get", "declared", "com.declared")).contains("Declared");
    assertThat(Commands.offline("config", "check", directory + "/starling.yaml"))
        .startsWith("2 ")
        .contains("starling.yaml:13:", "realms[0].tools[1]", "with a procedure, or with a topic");
    await().untilAsserted(() -> assertThat(run("alarm", "list", "--json")).contains("tools[1]"));
  }

  @Test
  void configShowHidesTheSecretsOfADeclaredDocument() throws IOException {
    String configuration = file("realms:\n  -\n" + REALM.replace("NAME", "shown").indent(4));

    assertThat(Commands.offline("config", "show", "--config", configuration))
        .startsWith("0 ")
        .contains("billing.example")
        .doesNotContain("s3cret");
  }

  @Test
  void aNodeStartsWithAnAlarmIfItsFilesNameADeletedRealm(@TempDir Path folder) throws IOException {
    String configuration =
        """
        realms: [{uri: gone}]
        gateway: {specifications: ['%s']}
        rabbitmq: {rules: ['%s']}
        """
            .formatted(
                file(
                    "{id: a, realm_uri: gone, versions: {v: {base_path: /a,"
                        + " paths: {/x: {get: {action: {type: static, body: x}}}}}}}"),
                file("{name: r, realm: gone, out: [{topic: com.sold, exchange: shop}]}"));
    try (TestNode first = TestNode.start(folder, configuration)) {
      first.administrator().call("starling.realm.delete", "gone").join();
    }

    try (TestNode restarted = TestNode.start(folder, configuration)) {
      await()
          .untilAsserted(
              () ->
                  assertThat(
                          Commands.on(
                              AllCommands.SET, restarted, folder, "alarm", "list", "--json"))
                      .contains("gateway.specifications", "rabbitmq.rules", "no realm gone"));
    }
  }

  @Test
  void applyStoresNoDocumentInARealmThatDoesNotExist() throws IOException {
    String master = REALM.replaceFirst("NAME", "starling.master").replace("NAME", "missing");

    assertThat(run("apply", file(master))).contains("there is no realm missing");
  }

  @Test
  void everyListInTheConfigurationIsTheSectionOfAKind() {
    assertThat(RealmFormat.DeclaredLists.INSTALLED.keys())
        .extracting(Key::name)
        .contains("consumers", "apis", "tools", "policies", "postgres_outboxes")
        .isSubsetOf(RealmFormat.kinds().stream().map(DocumentKind::section).toList());
  }

  @Test
  void anExportWithSecretsRecreatesADeletedRealm() throws IOException {
    create("again");
    String export = run("export", "again", "--secrets").substring(2);
    assertThat(run("realm", "delete", "again")).startsWith("0 ");
    assertThat(run("apply", file("uri: again"))).startsWith("0 ");
    assertThat(run("export", "again")).doesNotContain("tools", "apis");

    assertThat(run("diff", file(export))).contains("tool", "com.price", "api");
    assertThat(run("apply", file(export))).startsWith("0 ");

    assertThat(run("export", "again", "--secrets")).isEqualTo("0 " + export).contains("s3cret");
  }

  @Test
  void aRedactedExportKeepsTheStoredSecretAndCannotReplaceIt() throws IOException {
    create("hidden");
    String export = run("export", "hidden").substring(2);
    assertThat(export).contains("(hidden)").doesNotContain("s3cret");
    assertThat(run("diff", file(export))).contains("nothing differs");

    assertThat(run("apply", file(export.replace("Prices", "Changes"))))
        .contains("title: Prices -> Changes");
    assertThat(run("export", "hidden", "--secrets")).contains("s3cret");

    assertThat(run("api", "delete", "hidden")).startsWith("0 ");
    assertThat(run("apply", file(export))).startsWith("1 ").contains("export again with --secrets");
  }

  @Test
  void aRestoreBringsDocumentsBackAndKeepsNewerOnes() throws IOException {
    create("saved");
    assertThat(run("backup", "create", "saved.backup", "--realm", "saved")).startsWith("0 ");
    run("api", "delete", "saved");
    run("tool", "load", "saved", file("[{procedure: com.price, title: Cost}, {topic: com.new}]"));

    assertThat(run("backup", "restore", "saved.backup")).startsWith("0 ");

    assertThat(run("export", "saved", "--secrets")).contains("s3cret", "com.new", "title: Price\n");
  }

  @Test
  void pruningDeletesOnlyFromTheListsThatTheFileHas() throws IOException {
    create("pruned");

    run("apply", "--prune", file("{uri: pruned, tools: [{topic: com.price, title: Prices}]}"));

    assertThat(run("export", "pruned"))
        .contains("topic: com.price", "apis:")
        .doesNotContain("procedure: com.price");
  }

  @Test
  void anInvalidDocumentChangesNothingAndHasItsLine() throws IOException {
    String file = file("uri: never\ntools:\n  - {procedure: a}\n  - {procedure: b, kind: 3}\n");

    assertThat(run("apply", file)).startsWith("1 ").contains(file + ":4:", "tools[1]");
    assertThat(run("realm", "list")).doesNotContain("never");
  }

  @Test
  void aPrototypeWarnsOfWhatItDoesNotPassOn() throws IOException {
    String realms =
        """
        realms:
          - {uri: child, prototype_uri: parent}
          - uri: parent
            is_prototype: true
            event_history: [{uri: com.news}]
            policies: [{name: patient, uri: com.price, wait: 5s}]
        """;
    String contract = file("{name: shop, procedures: {com.price: {}}}");

    assertThat(run("apply", file(realms)))
        .startsWith("0 ")
        .containsOnlyOnce("realms do not inherit 'event_history' from the prototype parent")
        .containsOnlyOnce("do not inherit 'policies'");
    assertThat(run("history", "set", "parent", "com.sales")).contains("inherit 'event_history'");
    assertThat(run("contract", "load", "parent", contract)).contains("inherit 'contracts'");
    assertThat(run("validation", "set", "parent", "enforce")).contains("do not inherit");
    assertThat(run("export", "child")).doesNotContain("com.news", "com.price");
    assertThat(run("contract", "load", "child", contract))
        .startsWith("0 ")
        .doesNotContain("inherit");

    assertThat(
            Commands.offline(
                "config", "check", "--strict", file(realms + "    disclosure: never\n")))
        .startsWith("0 ")
        .contains("inherit 'event_history'", "inherit 'policies'", "inherit 'disclosure'")
        .doesNotContain("'request_ids'", "'tools'");
  }

  @Test
  void anExportLeavesOutWhatItsCallerMayNotList() {
    WampClient ann = node.join("declared", Authentication.wampCra("ann", "old-secret-1"));

    var export = ann.call("starling.realm.export").join();

    assertThat(export.args().toString()).contains("ann").doesNotContain("com.declared");
    assertThat(export.kwargs().toString()).contains("starling.tool.list");
  }
}
