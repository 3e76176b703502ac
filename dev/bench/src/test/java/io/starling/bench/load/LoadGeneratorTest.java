package io.starling.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With a duration of 0, a run lasts until its first operation has succeeded. */
@EnabledOnOs(OS.LINUX)
@LongTier
class LoadGeneratorTest {

  private static final String BRIEFLY = " --warmup 0 --duration 0";

  @TempDir static Path directory;
  private static TestNode node;
  private static WampClient observer;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @BeforeAll
  static void startNode() throws IOException {
    node =
        TestNode.start(
            directory,
            """
            realms:
              - uri: realm1
                authmethods: [anonymous, ticket]
                event_history: [{uri: bench.topic.t2, durable: true}]
                users:
                  - {username: ann, password: open-sesame}
                  - {username: bob, password: open-sesame}
                sources:
                  - {usernames: anonymous, authmethod: anonymous}
                  - {usernames: all, authmethod: ticket}
                grants:
                  - roles: [all, anonymous]
                    resources: [{uri: bench., match: prefix}]
                    permissions: [wamp.call, wamp.register, wamp.unregister, wamp.publish,
                      wamp.subscribe, starling.presence.join, starling.presence.watch]
            """,
            "security.argon-memory=8KiB",
            "security.pbkdf-iterations=4096",
            "listeners.raw-tls.bind=127.0.0.1:0",
            "listeners.raw-tls.tls.development-certificate=true");
    observer = node.join("realm1", Authentication.anonymous());
  }

  /** Runs use the same procedures, so the node must have noticed that the last callees left. */
  @BeforeEach
  void awaitUnregistration() {
    await().until(() -> IntStream.range(0, 5).allMatch(LoadGeneratorTest::isUnregistered));
  }

  private static boolean isUnregistered(int procedure) {
    return TestNode.outcome(observer, "bench.rpc.p" + procedure).contains("no_such_procedure");
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rs  | rpc --ser msgpack --callers 2 --callees 2 --procs 5 --window 300
          rs  | rpc --ser json --ser2 cbor --payload 100000
          ws  | rpc --ser cbor --ser2 msgpack --payload 100000
          rs  | rpc --ser msgpack --ser2 json --records --payload 4096
          rs  | rpc --ser json --ser2 msgpack --records --passthru
          rs  | latency --rate 100
          ws  | pubsub --subscribers 3 --mix json,msgpack,cbor --window 20 --payload 256
          rs  | pubsub --ser msgpack --publishers 4 --topics 2 --subscribers 2
          rss | pubsub --ser cbor
          ws  | churn --parallel 2
          """)
  void measuresANode(String scheme, String scenario) {
    assertMeasures(scenario + " --url " + url(scheme));
  }

  @ParameterizedTest
  @CsvSource({
    "rpc --window 200",
    "pubsub --topics 3 --window 200 --payload 83 --ser json",
    "pubsub --topics 3 --window 200 --payload 83 --ser msgpack",
    "pubsub --topics 3 --window 200 --payload 83 --ser cbor"
  })
  @LongTier
  void behavesLikeStarlingsClients(String scenario) throws IOException {
    String defaults = " --resumable --heartbeat 9 --acknowledge --positions";
    assertMeasures(scenario + defaults + logins("open-sesame") + " --url " + url("ws"));
  }

  @Test
  void reportsARefusedLogin() throws IOException {
    assertThat(run("rpc --url " + url("ws") + logins("wrong"))).isEqualTo(1);
    assertThat(err.toString()).contains("authentication_denied");
  }

  private static String logins(String password) throws IOException {
    String lines = "ann " + password + "\nbob " + password;
    return " --logins " + Files.writeString(directory.resolve(password), lines);
  }

  @Test
  void connectsCalleesToASecondUrl() {
    assertMeasures("rpc --url " + url("rs") + " --url2 " + url("ws"));
    assertThat(run("rpc --url " + url("rs") + " --url2 " + url("ws") + "-missing")).isEqualTo(1);
  }

  @Test
  void holdsSessionsAndAppendsTheResult() throws IOException {
    Path file = Files.writeString(directory.resolve("results.jsonl"), "earlier\n");

    int status =
        run(
            "connect --sessions 9 --pending 2 --sources 3 --hold 0 --url " + url("rs"),
            "--out=" + file);

    assertThat(status).as(err::toString).isZero();
    assertThat(out.toString()).contains("\"still_open\":9,", "\"cpu_us_per_session\":");
    assertThat(file).hasContent("earlier\n" + out);
  }

  @Test
  void printsNoFiguresIfTheServerRefusesTheSessions() {
    assertThat(run("rpc --url " + url("ws") + "-missing")).isEqualTo(1);
    assertThat(err.toString()).contains("handshake was refused: HTTP/1.1 404");
    assertThat(out.toString()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "rpc --windows 2, --windows",
    "rpc --window 0, positive",
    "pubsub --payload 15, at least 16"
  })
  void refusesInvalidOptions(String scenario, String message) {
    assertThat(run(scenario + " --url " + url("rs"))).isEqualTo(2);
    assertThat(err.toString()).contains(message);
  }

  private void assertMeasures(String scenario) {
    assertThat(run(scenario + BRIEFLY)).as(err::toString).isZero();
    assertThat(out.toString())
        .containsPattern("\"ops\":[1-9]")
        .contains("\"cpu_us_per_msg\":", "\"p999\":", "\"lost\":0,\"errors\":0,\"failures\":0}");
  }

  private int run(String line, String... more) {
    String common = " --setup-timeout 60 --pid " + ProcessHandle.current().pid();
    Stream<String> arguments =
        Stream.concat(Stream.of((line + common).split(" ")), Stream.of(more));
    out.getBuffer().setLength(0);
    return LoadGenerator.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(arguments.toArray(String[]::new));
  }

  private static String url(String scheme) {
    String listener = Map.of("rs", "raw-tcp", "rss", "raw-tls", "ws", "http").get(scheme);
    String address = node.node().listeners().get(listener).getFirst();
    return scheme + "://" + address + (scheme.equals("ws") ? "/ws" : "");
  }
}
