package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.testing.CommandRun;
import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.documents.json.Json;
import io.starling.node.testing.Commands;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The commands of administration at a node that nobody has administered before. */
@Timeout(60)
@FullTier
class AdminCommandsTest extends NodeCommands {

  @Override
  protected List<String> settings() {
    return Stream.concat(super.settings().stream(), Stream.of("security.refused-logins-kept=2"))
        .toList();
  }

  @Test
  void aNodeIsSeenAtOneLook() {
    assertThat(done("status"))
        .contains("version test", "http ", "/ws\n", "sessions     1\n", "/s\n", " MiB\n");
    assertThat(done("session", "list").lines().toList())
        .satisfiesExactly(
            heading -> assertThat(heading).startsWith("REALM"),
            own -> assertThat(own).startsWith("starling.master").contains("bootstrap"));
  }

  @Test
  void whatWasLostIsTextWhateverItsUri() {
    done("realm", "open", "realm1");
    assertThat(done("why", "dropped", "realm1")).contains("no message was lost or refused");
    try (WampClient client = join("realm1")) {
      assertThat(client.call("com.x\u001b[2J").handle((_, lost) -> lost).join()).isNotNull();
    }

    assertThat(done("why", "dropped"))
        .contains("realm1 CALL com.x\\u001B[2J from ", "not a valid procedure", ", once")
        .doesNotContain("\u001b");
    assertThat(done("why", "dropped", "--json")).contains("\"remedy\":\"correct the URI");
    assertThat(done("trace", "--for=1s", "--realm=realm1", "--uri=com.*")).isEmpty();
  }

  @Test
  void theLastRefusedLoginsAreListedWithTheirReasons() {
    assertThat(done("why", "login")).isEqualTo("no login was refused\n");
    for (String user : List.of("forgotten", "ann", "eve", "eve")) {
      CommandRun refused =
          Commands.run(
              "call",
              "wamp.session.count",
              "--url=" + url(),
              "--realm=starling.master",
              "--authid=" + user,
              "--secret=guess");
      assertThat(refused.err()).contains("denied");
    }

    assertThat(done("why", "login").lines())
        .map(line -> line.substring(line.indexOf("starling.master")))
        .containsExactly(
            "starling.master eve from 127.0.0.1 by wampcra: no such user, 2 times",
            "starling.master ann from 127.0.0.1 by wampcra: no such user, once");
    assertThat(done("why", "login", "--json")).contains("\"reason\":\"denied\"");
  }

  @Test
  void aFileMayHaveSeveralDocumentsAndItsErrorsHavePlaces() throws IOException {
    Path two = file("two.yaml", "uri: com.one\n---\nrealms:\n- uri: com.two\n---\n");
    assertThat(done("apply", two.toString())).contains("com.one", "com.two");

    Path wrong = file("wrong.yaml", "uri: com.one\nusers:\n- username: ann\n  groups: [none]\n");
    failed(
        "starling: " + wrong + ":4:12: users[0].groups[0]: no group 'none'", "apply", wrong + "");
    Path empty = file("empty.yaml", "# nothing yet\n");
    failed("starling: " + empty + " has no document: it is empty", "apply", empty + "");
    failed(empty + " has no document", "realm", "create", "com.three", "--file", empty + "");
  }

  @Test
  void aMistakeInOneRealmKeepsAllAsTheyAre() throws IOException {
    Path half =
        file("half.yaml", "uri: com.one\n---\nuri: com.two\ngroups: [{name: a, groups: [b]}]\n");

    CommandRun run = run("apply", half.toString());

    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).contains("half.yaml:4");
    assertThat(run.out()).isEmpty();
    assertThat(done("realm", "list")).doesNotContain("com.one");
  }

  /** Its second part names a group that only the first makes. */
  @Test
  void aFileMayNameARealmTwice() throws IOException {
    Path file =
        file(
            "parts.yaml",
            """
            {uri: com.one, groups: [{name: staff}]}
            ---
            {uri: com.one, users: [{username: ann, groups: [staff]}]}
            """);

    assertThat(done("apply", file.toString())).contains("staff", "ann");
  }

  @Test
  void realmsAreAppliedByWhomeverMay() throws IOException {
    Path password = file("password", "open sesame\n");
    String master = "starling.master";
    done("group", "add", master, "appliers");
    done("user", "add", master, "ann", "--group=appliers", "--password-file=" + password);
    done(
        "grant",
        "create",
        master,
        "--role=appliers",
        "--permission=wamp.call",
        "--uri=starling.realm.apply");
    Path file = file("two.yaml", "[{uri: com.one}, {uri: com.two}]");

    CommandRun run =
        run("apply", file.toString(), "--authid=ann", "--secret-file=" + password, "--json");

    assertThat(run.err()).isEmpty();
    assertThat(run.out()).contains("com.one", "com.two");
  }

  @Test
  void theLimitOfAListOfSessionsIsThatOfAllRealms() {
    done("realm", "open", "realm1");
    try (WampClient first = join("realm1");
        WampClient second = join("realm1")) {
      assertThat(first.session()).isNotEqualTo(second.session());
      assertThat(done("session", "list").lines()).hasSize(4);
      assertThat(done("session", "list", "--limit=2").lines()).hasSize(3);
      assertThat(done("session", "list", "--limit=2", "--json")).contains("\"realm\":\"realm1\"");
    }
  }

  private WampClient join(String realm) {
    return WampClient.connect(url(), realm).join();
  }

  @Test
  void aRealmWithUsersIsDeletedByForce() throws IOException {
    makeShop();
    failed("delete it with --force", "realm", "delete", "com.shop");
    done("realm", "delete", "com.shop", "--force");
  }

  @Test
  void aRealmIsMadeAndUsed() throws IOException {
    makeShop();

    assertThat(done("realm", "list").lines().map(line -> line.split(" ")[0]))
        .containsExactly("URI", "com.shop", "realm1", "starling.master");
    assertThat(done("user", "list", "com.shop"))
        .startsWith("USERNAME  ENABLED  GROUPS")
        .contains("ann       yes      staff");
    assertThat(done("grant", "list", "com.shop"))
        .contains("group/staff  allow   wamp.call    prefix com.shop.");
    assertThat(done("grant", "explain", "com.shop", "ann", "wamp.call", "com.shop.buy"))
        .startsWith("allowed      yes");
    assertThat(done("source", "match", "com.shop", "ann", "10.1.2.3")).contains("wampcra");

    CommandRun call =
        Commands.run(
            "call",
            "com.shop.buy",
            "--url",
            url(),
            "--realm",
            "com.shop",
            "--authid",
            "ann",
            "--secret-file",
            directory.resolve("password").toString());
    assertThat(call.err()).as("logged in, and allowed").contains("no_such_procedure");
  }

  @Test
  void listsThatComeInPartsAreOneForWhoReadsThem() throws IOException {
    StringBuilder document = new StringBuilder("uri: com.many\nusers:\n");
    List<String> names = new ArrayList<>();
    for (int i = 1000; i < 1000 + 2 * Listing.PART; i++) {
      names.add("user" + i);
      document.append("- {username: user").append(i).append("}\n");
    }
    done("apply", file("many.yaml", document.toString()).toString());

    assertThat(done("user", "list", "com.many").lines().skip(1).map(line -> line.split(" ")[0]))
        .containsExactlyElementsOf(names);
    assertThat((List<?>) Json.read(done("user", "list", "com.many", "--json")))
        .extracting(user -> ((Map<?, ?>) user).get("username"))
        .isEqualTo(names);
    CommandRun cut = run("user", "list", "com.many", "--limit", "1001", "--after", "user1004");
    assertThat(cut.err()).contains("continue with --after='user2005'");
    String part = cut.out();
    assertThat(part.lines()).hasSize(1002).element(1).asString().startsWith("user1005 ");
    assertThat(run("session", "list", "starling.master", "--limit", "1").out().lines()).hasSize(2);
    failed("--after: expected a number", "session", "list", "starling.master", "--after", "ann");
  }

  @Test
  void aNodeThatIsAloneSaysSo() {
    assertThat(done("cluster", "status"))
        .isEqualTo("this node is not in a cluster: no cluster is configured\n");
    assertThat(done("cluster", "status", "--json")).startsWith("{\"cluster\":null,\"nodes\":[]");
  }

  @Test
  void scriptsReadJson() throws IOException {
    makeShop();
    assertThat(done("group", "list", "com.shop", "--json"))
        .isEqualTo(
            "[{\"type\":\"group\",\"version\":\"1.1\",\"name\":\"staff\",\"groups\":[],"
                + "\"meta\":{}}]\n");
    failed(
        "{\"error\":\"starling.error.no_such_user\"", "user", "get", "com.shop", "eve", "--json");
  }

  @Test
  void whatIsThereIsChangedAndDeleted() throws IOException {
    makeShop();
    done("user", "update", "com.shop", "ann", "--meta", "{\"floor\": 3}");
    done("user", "leave", "com.shop", "ann", "staff");
    done("user", "add-alias", "com.shop", "ann", "anna");
    assertThat(done("user", "get", "com.shop", "ann"))
        .contains("groups               -", "{\"floor\":3}", "anna")
        .doesNotContain("version");
    done("user", "disable", "com.shop", "ann");
    assertThat(done("user", "list", "com.shop")).contains("ann       no");
    done("group", "delete", "com.shop", "staff");
    assertThat(done("grant", "list", "com.shop").lines()).hasSize(1);
    failed("active_users", "realm", "delete", "com.shop");
    done("realm", "delete", "com.shop", "--force");
    failed("no_such_realm", "realm", "get", "com.shop");
  }

  @Test
  void whatIsExportedIsAppliedElsewhere() throws IOException {
    makeShop();
    String exported = done("export", "com.shop", "--secrets");
    done("realm", "delete", "com.shop", "--force");
    Path shop = file("shop.yaml", exported);

    assertThat(run("diff", shop.toString()).code()).isEqualTo(ExitCode.FAILED);
    assertThat(done("apply", shop.toString()))
        .contains("add     realm", "add     user    ann", "add     grant");

    assertThat(done("diff", shop.toString())).isEqualTo("nothing differs\n");
    assertThat(done("export", "com.shop", "--secrets")).isEqualTo(exported);
  }

  @Test
  void aFileIsAppliedWithAndWithoutPruning() throws IOException {
    makeShop();
    Path shop =
        file(
            "shop.yaml",
            """
            realms:
              - uri: com.shop
                description: Another
                authmethods: [wampcra]
                users:
                  - {username: ann, password: open sesame}
                  - {username: bob, password: hush hush}
            """);

    CommandRun applied = run("apply", shop.toString());
    assertThat(applied.out())
        .contains("update  realm  com.shop  description: A shop -> Another", "add     user   bob")
        .as("ann keeps her group")
        .doesNotContain("remove", "ann");
    assertThat(applied.err())
        .contains(
            "warning: ",
            "com.shop: these settings are not in the document, and stay unchanged: groups of ann");
    assertThat(run("diff", shop.toString()).out())
        .as("the same password is no difference")
        .isEqualTo("nothing differs\n");
    assertThat(done("apply", shop.toString(), "--prune"))
        .contains(
            "groups: [staff] -> default",
            "remove  group   staff",
            "remove  source",
            "remove  grant");
    assertThat(done("diff", shop.toString(), "--prune")).isEqualTo("nothing differs\n");

    Path wrong = file("wrong.yaml", "{uri: com.shop, users: [{username: ann, groups: [none]}]}");
    failed("no group 'none'", "apply", wrong.toString());
    assertThat(done("diff", shop.toString(), "--prune")).isEqualTo("nothing differs\n");
  }

  @Test
  void realmsCanBeComparedThatDependOnOthersInTheFile() throws IOException {
    Path file =
        file(
            "all.yaml",
            """
            - uri: com.shop
              prototype_uri: com.base
              users:
                - {username: ann, groups: [staff], sso_realm_uri: com.sso}
            - uri: com.base
              is_prototype: true
              sso_realm_uri: com.sso
              groups:
                - name: staff
            - uri: com.sso
              is_sso_realm: true
              users:
                - {username: ann, password: open sesame}
            """);

    CommandRun compared = run("diff", file.toString());
    assertThat(compared.err()).isEmpty();
    assertThat(compared.out()).isEqualTo(done("apply", file.toString()));
    assertThat(done("diff", file.toString())).isEqualTo("nothing differs\n");
  }

  @Test
  void realmsCanBeComparedThatDependOnEachOther() throws IOException {
    String realms =
        """
        - {uri: com.sso, is_sso_realm: true, prototype_uri: %s}
        - {uri: com.base, is_prototype: true, sso_realm_uri: com.sso}
        """;
    done("apply", file("first.yaml", realms.formatted("null")).toString());
    Path circle = file("circle.yaml", realms.formatted("com.base"));
    done("apply", circle.toString());

    assertThat(done("diff", circle.toString())).isEqualTo("nothing differs\n");
  }

  @Test
  void aStarInAUriIsNoPattern() throws IOException {
    makeShop();
    String[] keys = {"--role", "all", "--permission", "wamp.call", "--uri", "com.keys.*"};
    List<String> denial = new ArrayList<>(List.of("grant", "create", "com.shop", "--deny"));
    denial.addAll(List.of(keys));
    failed("write 'com.keys.' with match: prefix (wamp", denial.toArray(String[]::new));
    denial.remove("--deny");
    CommandRun granted = run(denial.toArray(String[]::new));

    assertThat(granted.code()).isEqualTo(ExitCode.DONE);
    assertThat(granted.err())
        .startsWith("starling: warning: uri: 'com.keys.*' matches only a literal '*'");
    assertThat(run("doctor").out()).contains("a grant for all opens nothing: 'com.keys.*'");
    denial.set(1, "revoke");
    done(denial.toArray(String[]::new));
  }

  @Test
  void sessionsAreListedAndEnded() throws Exception {
    String url = url();
    try (WampClient client =
        WampClient.connect(ClientConfig.builder(url, "realm1").build()).join()) {
      client.register("com.shop.buy", invocation -> 1).join();
      client.subscribe("com.shop.news", event -> {}).join();
      long session = client.session().orElseThrow().id();

      assertThat(done("session", "count", "realm1")).isEqualTo("1\n");
      assertThat(done("session", "list", "realm1")).contains("" + session, "anonymous");
      assertThat(done("registration", "list", "realm1")).contains("com.shop.buy  exact  single");
      assertThat(done("subscription", "list", "realm1")).contains("com.shop.news  exact  1");
      assertThat(done("session", "list", "starling.master"))
          .as("the router's own calls are no sessions")
          .hasLineCount(2)
          .contains("bootstrap");
      failed("no_such_session", "session", "kill", "realm1", "4711");
      done("session", "kill", "realm1", "" + session);
      assertThat(done("session", "count", "realm1")).isEqualTo("0\n");
    }
  }

  @Test
  void ticketsAreIssuedListedAndRevoked() throws IOException {
    makeShop();
    done(
        "grant",
        "create",
        "com.shop",
        "--role",
        "staff",
        "--permission",
        "starling.issue",
        "--uri",
        "starling.ticket.scope.",
        "--match",
        "prefix");
    done(
        "grant",
        "create",
        "com.shop",
        "--role",
        "staff",
        "--permission",
        "wamp.call",
        "--uri",
        "starling.ticket.",
        "--match",
        "prefix");
    String[] asAnn = {
      "--as-realm", "com.shop", "--authid", "ann", "--secret-file", directory + "/password"
    };
    Map<?, ?> issued = (Map<?, ?>) Json.read(done(and(asAnn, "ticket", "issue", "--json")));
    Path ticket = file("ticket", (String) issued.get("ticket"));
    String id = (String) issued.get("id");

    assertThat(done("ticket", "verify", "com.shop", "" + ticket))
        .contains("authid      ann", "expires at  20");
    assertThat(done(and(asAnn, "ticket", "list", "com.shop"))).contains(id);
    assertThat(done("ticket", "list", "com.shop", "ann")).contains(id, "wampcra");
    assertThat(done("key", "list", "com.shop").lines()).hasSize(2);
    assertThat(done("key", "rotate", "com.shop")).contains("ES256", "retired at  -");
    assertThat(done("key", "list", "com.shop").lines()).hasSize(3);
    assertThat(done("key", "jwks", "com.shop", "--json")).startsWith("{\"keys\":[");

    failed("give either the ticket's id", "ticket", "revoke", "com.shop");
    done(and(asAnn, "ticket", "issue", "--device", "phone"));
    done("ticket", "revoke", "com.shop", id);
    failed("the ticket is invalid", "ticket", "verify", "com.shop", "" + ticket);
    assertThat(done("ticket", "revoke-all", "com.shop", "ann")).isEqualTo("1\n");
    assertThat(done("ticket", "list", "com.shop", "ann").lines()).hasSize(1);
    failed("no_such_key", "key", "revoke", "com.shop", "none");
  }

  private static String[] and(String[] options, String... command) {
    List<String> all = new ArrayList<>(Arrays.asList(command));
    all.addAll(Arrays.asList(options));
    return all.toArray(String[]::new);
  }

  @Test
  void theAuditLogIsVerified() throws IOException {
    done("realm", "create", "com.shop");
    String data = directory.resolve("data").toString();
    assertThat(Commands.run("audit", "verify", "--data-dir", data).out())
        .startsWith("ok: 2 lines, the last is 2 ");

    Path log;
    try (var files = Files.list(directory.resolve("data/audit"))) {
      log = files.toList().getFirst();
    }
    Files.writeString(log, Files.readString(log).replace("com.shop", "com.shed"));

    CommandRun run = Commands.run("audit", "verify", "--data-dir", data);
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).contains(":2: has a hash that does not match");
  }

  @Test
  void whoIsNotSaidAndHasNoTokenIsToldSo() {
    CommandRun run =
        Commands.run("realm", "list", "--url", url(), "--data-dir", directory + "/none");
    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("--authid", "--node", "none/bootstrap-token cannot be read");
  }

  @Test
  void withoutANodeThatIsTheReason() throws IOException {
    int port;
    try (ServerSocket closed = new ServerSocket(0)) {
      port = closed.getLocalPort();
    }

    CommandRun run =
        Commands.run("status", "--url", "127.0.0.1:" + port, "--data-dir", directory + "/none");

    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err())
        .isEqualTo(
            "starling: cannot connect to 127.0.0.1:"
                + port
                + ": nothing is listening at that address\n");
  }

  @Test
  void addressesMayBeWrittenAsThoseOfPages() {
    String place = node.listeners().get("http").getFirst();
    String data = directory.resolve("data").toString();
    for (String url : List.of(place, "http://" + place, "http://" + place + "/")) {
      assertThat(Commands.run("realm", "list", "--url", url, "--data-dir", data).out())
          .as(url)
          .contains("starling.master");
    }
  }

  @Test
  void aCommandWithoutItsVerbIsExplained() {
    assertThat(Commands.run("user").err())
        .contains("Missing required subcommand", "  add, create ", "  list ");
    assertThat(Commands.run("user", "--help").out()).contains("add-alias", "password");
  }
}
