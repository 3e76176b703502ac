package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.client.RegisterRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.NodeInternals;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bondy's procedure names and signatures. */
@FullTier
class BondyProceduresTest {

  @TempDir private static Path directory;
  private static TestNode node;
  private static WampClient master;

  @BeforeAll
  static void start() throws IOException {
    node =
        TestNode.start(
            directory,
            "realms: [{uri: shop, security_enabled: false, compatibility: bondy}]",
            TestNode.clustered("a"));
    master = node.administrator();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static String call(String name, Object... args) {
    return call(name, Map.of(), List.of(args));
  }

  private static String call(String name, Map<String, ?> keywords, List<?> args) {
    return master
        .call(CallRequest.to("bondy." + name).withArgs(args).withKwargs(keywords))
        .handle((result, error) -> String.valueOf(error == null ? result.args() : error))
        .join();
  }

  @Test
  void registrationsAndSubscriptionsAreMatchedCountedAndPaged() {
    WampClient client = node.join("shop", Authentication.anonymous());
    long session = client.session().orElseThrow().id();
    client.register("com.buy", _ -> 1).join();
    for (String prefix : List.of("com.", "org.")) {
      client.register(RegisterRequest.of(prefix).withMatch(MatchPolicy.PREFIX), _ -> 1).join();
    }
    client.subscribe("com.sold", _ -> {}).join();
    Object buy = client.call("wamp.registration.lookup", "com.buy").join().args().getFirst();
    Object sold = client.call("wamp.subscription.lookup", "com.sold").join().args().getFirst();

    assertThat(call("registration.count_callees", "shop", buy)).isEqualTo("[1]");
    assertThat(call("subscription.count_subscribers", "shop", sold)).isEqualTo("[1]");
    assertThat(
            List.of(
                call("registration.list_callees", "shop", buy),
                call("registration.callee.list", "shop", buy),
                call("subscription.list_subscribers", "shop", sold)))
        .containsOnly("[[" + session + "]]");
    assertThat(call("registration.callee.list", "shop")).containsOnlyOnce("session_id=" + session);
    assertThat(call("registration.callee.list", "shop", "com.buy")).contains("node=a");
    assertThat(call("registration.callee.list", "shop", "com.other")).contains("values=[]");
    assertThat(call("registration.callee.list", "missing")).contains("invalid_argument");
    assertThat(call("subscription.match", "shop", "com.sold")).contains("id=" + sold);

    List<String> args = List.of("shop", "com.buy");
    String first = call("registration.match", Map.of("limit", 1), args);
    String cursor = first.replaceFirst(".*cursor=(\\d+).*", "$1");
    String second = call("registration.match", Map.of("limit", 1, "cursor", cursor), args);
    assertThat(second).contains("has_more=false");
    assertThat(first + second).contains("has_more=true", "uri=com.buy,", "uri=com.,");
  }

  @Test
  void nodeProceduresTakeBondysArguments() {
    assertThat(call("cluster.info")).contains("name=a", "ip=127.0.0.1", "nodes=[]");
    assertThat(call("cluster.leave", "b")).contains("there is no cluster member \"b\"");
    assertThat(call("cluster.leave", Map.of("dry_run", true), List.of("a")))
        .contains("unknown keyword dry_run");
    assertThat(call("cluster.leave", Map.of("node", "b"), List.of("a"))).contains("either");
    assertThat(call("cluster.leave", Collections.singletonMap("node", null), List.of()))
        .contains("'node' is null");
    assertThat(call("listener.resume", "normal")).contains("state=open");
    assertThat(call("listener.suspend", "early")).contains("invalid_argument");
    assertThat(call("cert_manager.rotate_all")).isEqualTo("[]");
    assertThat(call("export.create", Map.of("filename", "monday"))).contains("filename=monday");
    assertThat(call("export.status", Map.of("filename", "monday"))).contains("status=whole");
    assertThat(call("router.bridge.add", Map.of("autostart", true), List.of(Map.of("name", "e"))))
        .contains("urls")
        .doesNotContain("autostart");
  }

  @Test
  void theSecurityKeywordOfApiSpecificationsIsIgnored() {
    call("user.add", "shop", Map.of("username", "ann"));

    assertThat(call("user.update", Map.of("security", Map.of()), List.of("shop", "ann", Map.of())))
        .contains("username=ann");
  }

  @Test
  void theMasterRealmMustNameTheRealmOfTokens() {
    assertThat(call("oauth2.token.revoke_all", "shop", "bob")).contains("realm, client_id, authid");
    assertThat(call("oauth2.token.revoke_all", "shop", "web", "bob")).isEqualTo("[]");
    assertThat(call("audit.read", Map.of("search", "revoke_all"), List.of()))
        .contains("object=bob");
  }

  @Test
  void oversizedSessionInformationFailsOnlyTheCallsThatNeedIt() {
    Map<String, ?> user =
        Map.of(
            "username",
            "ann",
            "password",
            "correct-horse-1",
            "meta",
            Map.of("a", "x".repeat(20_000)));
    master
        .call(
            "starling.realm.create",
            Map.of(
                "uri",
                "large",
                "compatibility",
                "bondy",
                "authmethods",
                List.of("wampcra"),
                "users",
                List.of(user),
                "sources",
                List.of(Map.of("usernames", "all", "authmethod", "wampcra")),
                "grants",
                List.of(
                    Map.of(
                        "permissions",
                        List.of("wamp.call", "wamp.register"),
                        "roles",
                        "all",
                        "uri",
                        "com.",
                        "match",
                        "prefix"))))
        .join();
    WampClient ann = node.join("large", Authentication.wampCra("ann", "correct-horse-1"));
    ann.register("com.plain", _ -> "served").join();
    ann.register(
            RegisterRequest.of("com.curious")
                .withAttributes(Map.of("_disclose_session_info", true)),
            _ -> "served")
        .join();

    assertThat(TestNode.outcome(ann, "com.curious")).contains("payload_size_exceeded");
    assertThat(TestNode.outcome(ann, "com.plain")).contains("served");
  }

  @Test
  void theMigrationGuideSaysTrulyWhichNamesAreMissing() throws IOException {
    String[] parts =
        Files.readString(Path.of("../docs/migration.md")).split("\n#### |\n### Tickets", -1);

    assertThat(NodeInternals.procedures(node.node()).uris())
        .containsAll(names(parts[1]))
        .doesNotContainAnyElementsOf(names(parts[2]));
  }

  private static List<String> names(String table) {
    return table
        .lines()
        .filter(line -> line.startsWith("| `"))
        .flatMap(line -> Stream.of(line.substring(2, line.indexOf(" | ")).split(", ")))
        .map(name -> "bondy." + name.replace("`", ""))
        .toList();
  }
}
