package io.starling.distribution.arguments;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.administration.HttpPath;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.NodeInternals;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks all declared procedures, routes and commands against {@code docs/conventions.md}. */
@FullTier
class ConventionsTest {

  /** The procedures that change nothing, although their method is not GET. */
  private static final Pattern READS = Pattern.compile("\\w+\\.(check|diff|test|reveal_keys)");

  private static TestNode node;
  private static List<AdminProcedure> procedures;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    node = TestNode.start(folder, "realms: [{uri: idle}]");
    procedures = NodeInternals.procedures(node.node()).all();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void everyInputOfAProcedureHasItsOwnName() {
    for (AdminProcedure procedure : procedures) {
      assertThat(Stream.concat(procedure.arguments().stream(), procedure.keywords().stream()))
          .extracting(Argument::name)
          .as(procedure.name())
          .doesNotHaveDuplicates();
    }
  }

  /** A walk with names that do not exist: the refusal has to come before the procedure runs. */
  @Test
  void unreadInputIsRefusedUnlessTheRequestOnlyReads() {
    HttpAdmin http = httpAdministrator();
    for (AdminProcedure procedure : procedures) {
      for (HttpPath path : procedure.paths()) {
        assertThat(path.template()).matches("(/(\\w+|\\{\\w+}))+");
        if (path.method().equals("GET") || READS.matcher(procedure.name()).matches()) {
          continue;
        }
        String target = withOnes(path);
        Map<String, ?> misspelt = Map.of("procedure", "starling." + procedure.name(), "pretend", 1);
        List<String> answers = new ArrayList<>();
        answers.add(http.tells(path.method(), target + "?pretend=true", Map.of()));
        answers.add(http.tells("POST", "/services/call", misspelt));
        if (!takesDocument(procedure)) {
          answers.add(http.tells(path.method(), target, Map.of("pretend", true)));
        }
        assertThat(answers).as("%s", path).allMatch(it -> it.matches("400 .*'pretend'.*"));
      }
    }
  }

  @Test
  void anUnknownKeyOfAnObjectThatChangesSomethingIsRefused() {
    try (Shop shop = new Shop(node)) {
      assertThat(procedures)
          .filteredOn(
              it -> it.arguments().stream().anyMatch(one -> one.kind() == Argument.Kind.OBJECT))
          .filteredOn(it -> !it.paths().isEmpty() && !READS.matcher(it.name()).matches())
          .filteredOn(it -> !it.name().startsWith("oauth2.")) // These pass it to user.update.
          .isNotEmpty()
          .allSatisfy(
              procedure -> {
                List<Object> args = shop.validArguments(procedure);
                Map<Object, Object> object = new HashMap<>((Map<?, ?>) args.removeLast());
                object.put("dry_run", true);
                args.add(object);
                assertThat(
                        TestNode.outcome(shop.root, "starling." + procedure.name(), args.toArray()))
                    .as(procedure.name())
                    .contains("invalid_argument", "dry_run");
              });
    }
  }

  @Test
  void everyKeywordIsReadFromTheQueryAndFromTheBody() {
    for (AdminProcedure procedure : procedures) {
      for (HttpPath path : procedure.paths()) {
        assertThat(path.query())
            .containsAll(procedure.keywords().stream().map(Argument::name).toList());
      }
    }
    try (Shop _ = new Shop(node)) {
      HttpAdmin http = httpAdministrator();
      assertThat(http.tells("GET", "/realms/shop/users", Map.of("search", "ann")))
          .isEqualTo(http.tells("GET", "/realms/shop/users?search=ann", null))
          .doesNotContain("\"one\"");
      assertThat(http.tells("DELETE", "/realms/shop", null)).startsWith("409 ");
      assertThat(http.tells("DELETE", "/realms/shop", Map.of("force", true))).isEqualTo("204");
    }
  }

  @Test
  void nullDoesNotWidenARemoval() {
    HttpAdmin http = httpAdministrator();
    Map<String, ?> noNode = Collections.singletonMap("node", null);
    String sources = "/realms/idle/users/all/sources?cidr=0.0.0.0/0";

    assertThat(
            List.of(
                http.tells("POST", "/cluster/leave", noNode),
                http.tells(
                    "POST",
                    "/services/call",
                    Map.of("procedure", "starling.cluster.leave", "kwargs", noNode)),
                http.tells("DELETE", sources, Collections.singletonMap("authmethod", null))))
        .allMatch(it -> it.matches("400 .*' is null.*"));
    assertThat(http.tells("DELETE", "/realms/missing", Collections.singletonMap("force", null)))
        .startsWith("404 ");
  }

  @Test
  void aNewUserDoesNotGetATrustLevelThatOutlivedItsUser() {
    try (Shop shop = new Shop(node)) {
      Map<String, ?> levels = Map.of("trust_levels_by_authid", Map.of("one", 9, "two", 5));
      shop.root.call("starling.user.delete", "shop", "one").join();
      shop.root.call("starling.realm.update", "shop", levels).join();

      shop.root.call("starling.user.add", "shop", Map.of("username", "one")).join();
      shop.root.call("starling.user.add", "shop", Map.of("username", "two")).join();

      assertThat(TestNode.outcome(shop.root, "starling.realm.export", "shop"))
          .contains("trust_levels_by_authid={two=5}");
    }
  }

  @Test
  void aBodyMayRepeatTheUserOfItsPath() {
    HttpAdmin http = httpAdministrator();
    Map<String, ?> eve = Map.of("username", "eve");

    assertThat(http.tells("POST", "/realms/idle/users", eve)).startsWith("201 ");
    assertThat(http.tells("DELETE", "/realms/idle/users/bob", eve)).startsWith("400 ");
    assertThat(http.tells("DELETE", "/realms/idle/users/eve", eve)).isEqualTo("204");
  }

  @Test
  void aProcedureThatTheAdminApiDoesNotDeclareRefusesUnreadInput() {
    Map<String, ?> misplaced = Map.of("procedure", "wamp.session.kill_all", "dry_run", true);

    assertThat(httpAdministrator().tells("POST", "/services/call", misplaced))
        .matches("400 .*'dry_run'.*");
  }

  @Test
  void aRequestThatOnlyReadsGetsAWarning() {
    HttpAdmin http = httpAdministrator();
    assertThat(
            List.of(
                http.get("/realms?colour=red"),
                http.send("GET", "/realms", "{\"colour\": 1}"),
                http.send("POST", "/services/diff?colour", "{\"uri\": \"idle\"}"),
                http.send("POST", "/services/call?colour", "{\"procedure\": \"starling.ping\"}")))
        .allSatisfy(
            response -> {
              assertThat(response.statusCode()).isEqualTo(200);
              assertThat(response.headers().allValues("Starling-Warning"))
                  .singleElement()
                  .asString()
                  .contains("'colour'");
            });
  }

  @Test
  void everyListThatCanGrowHasPages() {
    assertThat(procedures)
        .filteredOn(it -> it.resultShape().strip().endsWith("[]") || it.name().endsWith(".list"))
        .filteredOn(it -> !it.isPaged() && !it.refusesUnreadInput())
        .extracting(AdminProcedure::name)
        .containsExactlyInAnyOrder(
            // One entry for each node, listener or feature.
            "cluster.configuration",
            "cluster.listener.list",
            "cluster.members",
            "cluster.overview",
            "document.kinds",
            "listener.list",
            // The node keeps or reports a fixed number of entries.
            "alarm.history",
            "contract.violation.list",
            "session.denied",
            "trace",
            "webhook.attempts",
            "why.dropped",
            "why.login",
            // A report of conflicts, empty in a healthy cluster. Its sentences have no keys.
            "doctor",
            // The answer to one question, or a part of one document.
            "connector.reveal_keys",
            "kafka.test",
            "realm.diff",
            "realm.differences",
            "realm.issuer.list",
            "source.match");
    assertThat(new CommandConventions().listsWithoutPages())
        .containsExactlyInAnyOrder("context list", "listener list");
  }

  @Test
  void everyPathReportsAnErrorWithACodeAndAMessage() {
    HttpAdmin stranger = httpAdministrator().with(null);
    assertThat(procedures.stream().flatMap(it -> it.paths().stream()))
        .allSatisfy(
            path ->
                assertThat(stranger.tells(path.method(), withOnes(path), null))
                    .startsWith("401 ")
                    .contains("\"code\":\"", "\"message\":\""));
  }

  @Test
  void everyListLeadsFromPageToPage() throws IOException {
    List<String> walked = new ArrayList<>();
    try (Shop shop = new Shop(node)) {
      HttpAdmin http = httpAdministrator();
      shop.fillLists();
      checkResultShapes(shop);
      for (AdminProcedure procedure : procedures) {
        PageWalk walk = PageWalk.of(procedure, shop, http);
        int size = walk == null ? 0 : walk.overHttp(1_000).size();
        if (size > 1) {
          assertThat(walk.overHttp(1)).as(procedure.name()).hasSize(size).doesNotHaveDuplicates();
          assertThat(walk.overWamp(1)).as(procedure.name()).hasSize(size).doesNotHaveDuplicates();
          walked.add(procedure.name());
        }
      }
    }
    assertThat(walked)
        .contains(
            "audit.read",
            "consumer.dead_letter.list",
            "consumer.list",
            "consumer.status",
            "grant.list",
            "history.list",
            "history.read",
            "key.list",
            "policy.list",
            "policy.status",
            "realm.task.list",
            "retained.read",
            "session.list",
            "session.subscription.list",
            "subscription.subscriber.list",
            "user.grants",
            "user.list");
  }

  /** {@link ProcedureArgumentsTest} gets empty lists from many of these procedures. */
  private static void checkResultShapes(Shop shop) throws IOException {
    ServedDescription description = new ServedDescription(node);
    assertThat(procedures)
        .filteredOn(AdminProcedure::isPaged)
        .allSatisfy(
            procedure -> {
              String uri = "starling." + procedure.name();
              List<Object> args = shop.validArguments(procedure);
              if (uri.contains("dead_letter")) {
                args.set(1, "failing");
              }
              assertThat(
                      shop.root
                          .call(uri, args.toArray())
                          .handle(
                              (result, refusal) ->
                                  refusal == null
                                      ? description.faultsOfResult(uri, result.args())
                                      : List.<String>of())
                          .join())
                  .as(uri)
                  .isEmpty();
            });
  }

  @Test
  void everyTimeIsDeclaredAndReadAsOne() {
    TimeConventions.checkKeys();
    procedures.forEach(TimeConventions::checkDeclarations);
    try (Shop shop = new Shop(node)) {
      procedures.forEach(procedure -> TimeConventions.checkReading(shop, procedure));
      TimeConventions.checkUnits(shop);
    }
  }

  /** {@code FeatureContractTest} checks the jobs that documents define. */
  @Test
  void tasksHaveTheStatusOfAJob() {
    try (Shop shop = new Shop(node)) {
      assertThat(TestNode.outcome(shop.root, "starling.realm.task.status", "shop"))
          .contains("state=", "pending=1", "lost=0", "problem=");
    }
  }

  @Test
  void commandsTakeTheRealmAsAnOptionAndIdsByPrefix() {
    CommandConventions commands = new CommandConventions();
    commands.checkRealmOption();
    try (Shop shop = new Shop(node)) {
      new IdConventions(node, shop).check(commands.takingIds());
    }
  }

  private static String withOnes(HttpPath path) {
    return path.template().replaceAll("\\{\\w+}", "1");
  }

  private static boolean takesDocument(AdminProcedure procedure) {
    return procedure.arguments().stream()
        .anyMatch(it -> it.kind() == Argument.Kind.OBJECT || it.kind() == Argument.Kind.DOCUMENT);
  }

  /** The token is valid for one login, so use the result before anything else logs in. */
  private static HttpAdmin httpAdministrator() {
    return HttpAdmin.basic(
        node.node().listeners(), null, "bootstrap", node.node().bootstrapToken());
  }
}
