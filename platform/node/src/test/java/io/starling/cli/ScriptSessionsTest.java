package io.starling.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.testing.CommandRun;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A script's lines share sessions and parsers, and still do what separate commands do. */
@FullTier
class ScriptSessionsTest extends NodeCommands {
  private static final String SHOP =
      """
      uri: REALM
      authmethods: [wampcra]
      users: [{username: ann, password: first-secret}, {username: bob, password: first-secret}]
      sources: [{usernames: all, authmethod: wampcra}]
      grants:
        - {roles: [ann, bob], permissions: [wamp.call, wamp.publish], uri: '', match: prefix}
      """;

  private static final String SELF = "call starling.session.self ANN";

  private static final List<String> HARMLESS =
      List.of(
          "call wamp.session.count ANN",
          "call wamp.session.count ANN --serializer json",
          "call wamp.session.count BOB",
          "publish news 1 --kwarg a=2 ANN",
          "publish news --acknowledge BOB",
          "publish news --no-acknowledge ANN",
          "session list REALM --json ADMIN",
          "user list REALM --json ADMIN",
          "user list REALM --limit 1 ADMIN",
          "user get --realm REALM bob ADMIN",
          "user update REALM bob --meta '{\"a\": #}' ADMIN",
          "group add REALM g# --meta '{\"a\": 1}' ADMIN",
          "group create REALM g# ADMIN",
          "group list REALM ADMIN",
          "group list --help");

  private static final List<String> ENDING_A_LOGIN =
      List.of(
          "user password REALM ann --password-file OTHER ADMIN",
          "user disable REALM ann ADMIN",
          "user delete REALM ann ADMIN",
          "source delete REALM all 0.0.0.0/0 ADMIN",
          "realm update REALM --auth cryptosign ADMIN",
          "realm delete REALM --force ADMIN");

  private static final List<String> MALFORMED =
      List.of("user list ADMIN", "publish news '[1' ANN", "group add REALM --nonsense ADMIN");

  private String filled(String text, String realm) {
    String login = "--url " + url() + " --realm REALM --secret first-secret --authid ";
    return text.replace("ANN", login + "ann")
        .replace("BOB", login + "bob")
        .replace("ADMIN", "--url " + url() + " --data-dir " + directory.resolve("data"))
        .replace("OTHER", directory.resolve("other").toString())
        .replace("REALM", realm);
  }

  private void makeRealm(String realm, String settings) throws IOException {
    file("other", "second-secret\n");
    done("apply", file("realm.yaml", filled(SHOP + settings, realm)).toString());
  }

  private InputStream text(String realm, List<String> lines) {
    return new ByteArrayInputStream(filled(String.join("\n", lines) + "\n", realm).getBytes(UTF_8));
  }

  private CommandRun script(String... lines) {
    return script(text("shop", List.of(lines)));
  }

  private CommandRun script(InputStream input) {
    InputStream before = System.in;
    System.setIn(input);
    try {
      return CommandRun.of(commands(), new Contexts(directory.resolve("contexts.json")), "-");
    } finally {
      System.setIn(before);
    }
  }

  /** Each line is a script of its own, which shares nothing. */
  private CommandRun separately(String realm, List<String> lines) {
    CommandRun all = new CommandRun(ExitCode.DONE, "", "");
    for (int i = 0; i < lines.size() && all.code() == ExitCode.DONE; i++) {
      CommandRun one = script(text(realm, List.of("\n".repeat(i) + lines.get(i))));
      all = new CommandRun(one.code(), all.out() + one.out(), all.err() + one.err());
    }
    return all;
  }

  private static String comparable(CommandRun run, String realm) {
    return run.toString().replace(realm, "REALM").replaceAll("\\d{6,}", "ID");
  }

  private static long sessions(CommandRun run) {
    assertThat(run.err()).isEmpty();
    return run.out().lines().filter(line -> line.contains("\"authid\"")).distinct().count();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8})
  void aScriptGivesTheResultsOfSeparateCommands(int seed) throws IOException {
    Random random = new Random(seed);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 14; i++) {
      lines.add(HARMLESS.get(random.nextInt(HARMLESS.size())).replace("#", String.valueOf(i)));
    }
    String last = Stream.concat(ENDING_A_LOGIN.stream(), MALFORMED.stream()).toList().get(seed);
    lines.addAll(List.of("publish news ANN", last, "publish news ANN"));
    makeRealm("com.one", "");
    makeRealm("com.two", "");

    CommandRun expected = separately("com.one", lines);
    CommandRun actual = script(text("com.two", lines));

    assertThat(expected.err()).contains("line " + (MALFORMED.contains(last) ? 16 : 17) + " failed");
    assertThat(comparable(actual, "com.two")).isEqualTo(comparable(expected, "com.one"));
  }

  @Test
  void eachLoginHasOneSession() throws IOException {
    makeRealm("shop", "");
    String bob = SELF.replace("ANN", "BOB");

    assertThat(sessions(script(SELF, bob, "user add shop eve ADMIN", SELF, bob))).isEqualTo(2);
  }

  @Test
  void anAdministratorLogsInOnce() {
    String list = "session list starling.master --json ADMIN";
    CommandRun run =
        script(
            list,
            "realm create shop ADMIN",
            "user add shop ann ADMIN",
            "user delete shop ann ADMIN",
            list);

    assertThat(sessions(run)).isEqualTo(1);
  }

  @Test
  void aLineCanEndASession() throws IOException {
    makeRealm("shop", "");
    String again = "apply " + directory.resolve("realm.yaml") + " ADMIN";
    String kill = "session kill shop --user ann ADMIN";

    assertThat(sessions(script(SELF, kill, SELF, "realm delete shop --force ADMIN", again, SELF)))
        .isEqualTo(3);
  }

  @Test
  void aSessionThatTheRouterHasEndedIsReplaced() {
    List<WampClient> clients = new ArrayList<>();
    Supplier<WampClient> connect =
        () -> {
          clients.add(WampClient.connect(url(), "realm1").join());
          return clients.getLast();
        };

    OptionalLong publication =
        KeptSessions.during(
            () -> {
              KeptSessions.current().open(List.of(), connect).close();
              long id = clients.getFirst().session().orElseThrow().id();
              // On another thread, the command is not part of the script.
              CompletableFuture.runAsync(() -> done("session", "kill", "realm1", "" + id)).join();
              clients.getFirst().closed().join();
              try (RequestSession next = KeptSessions.current().open(List.of(), connect)) {
                return next.publish(PublishRequest.to("news").withAcknowledge(true)).join();
              }
            });

    assertThat(publication).isPresent();
    assertThat(clients).hasSize(2).allMatch(client -> client.session().isEmpty());
  }

  @Test
  void aChangeOfTheOwnPasswordAppliesToTheNextLine() throws IOException {
    makeRealm("shop", "");
    done(
        "grant",
        "create",
        "shop",
        "--role=ann",
        "--permission=wamp.call",
        "--uri=starling.user.",
        "--match=prefix");

    assertThat(
            script(
                    "call starling.user.change_password shop ann second-secret first-secret ANN",
                    SELF)
                .err())
        .contains("authentication_denied", "line 2 failed");
  }

  @Test
  void keptSessionsGiveWayAtASessionLimit() throws IOException {
    makeRealm("shop", "limits: {sessions_per_realm: 1}");

    assertThat(script("publish a ANN", "publish a BOB", "publish a ANN").err()).isEmpty();
  }

  @Test
  void theLinesDoNotExceedTheRateOfOneSession() throws IOException {
    makeRealm("shop", "limits: {message_rate_per_session: 5, rate_burst: 10ms}");

    assertThat(script(text("shop", Collections.nCopies(3, "publish a ANN"))).err()).isEmpty();
  }

  @Test
  void aNewSessionWaitsForTheRateThatEarlierLinesHaveUsed() throws IOException {
    makeRealm("shop", "limits: {message_rate_per_user: 1, rate_burst: 10ms}");

    assertThat(script("publish a ANN", "publish a ANN --serializer json").err()).isEmpty();
  }

  @Test
  void aCallThatMayHaveRunIsNotRepeated() {
    AtomicInteger calls = new AtomicInteger();
    try (WampClient callee = WampClient.connect(url(), "realm1").join()) {
      callee
          .register(
              "order",
              _ -> {
                if (calls.incrementAndGet() == 1) {
                  return "done";
                }
                throw new WampException(
                    "starling.error.rate_limited",
                    List.of(),
                    Map.of("limit", "message_rate_per_session", "retry_after_ms", 1));
              })
          .join();
      String call = "call order --url " + url();

      assertThat(script(call, call).err()).contains("rate_limited", "line 2 failed");
      assertThat(calls).hasValue(2);
    }
  }

  @Test
  void aChangeWhileTheScriptWaitsForInputAppliesToTheNextLine() throws IOException {
    makeRealm("shop", "");
    Path other = directory.resolve("other");
    InputStream typed =
        new InputStream() {
          @Override
          public int read() {
            assertThat(done("session", "list", "shop", "--json")).doesNotContain("ann");
            done("user", "password", "shop", "ann", "--password-file", other.toString());
            return -1;
          }
        };
    List<InputStream> parts =
        List.of(text("shop", List.of(SELF)), typed, text("shop", List.of(SELF)));

    assertThat(script(new SequenceInputStream(Collections.enumeration(parts))).err())
        .contains("authentication_denied", "line 2 failed");
  }

  @Test
  void aContextThatALineSavesAppliesToTheNextLine() throws IOException {
    makeRealm("shop", "");
    String save = "context save me --url " + url() + " --secret first-secret --authid ";
    String self = "--context me call starling.session.self --realm shop";

    assertThat(script(save + "ann", self, save + "bob", self).out())
        .containsSubsequence("\"authid\":\"ann\"", "\"authid\":\"bob\"");
  }

  @Test
  void overridesOfAConfigurationEndWithTheirLine() {
    assertThat(script("config show --mqtt --data-dir elsewhere", "config show").out())
        .endsWith(script("config show").out());
  }
}
