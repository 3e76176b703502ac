package io.starling.distribution.stored;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.starling.cli.testing.CommandRun;
import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.distribution.cli.AllCommands;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpApi;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * All that released versions have stored is there in this one, and users log in as before: {@code
 * dev/run store-sample} has had nodes of them make the samples.
 */
@Timeout(120)
@FullTier
class StoredSamplesTest {

  private static final Path SAMPLES = Path.of("src/test/resources/stored");
  private static final String OTHER_NODES = "127\\.0\\.0\\.1:1799[1-59]";
  private static final String CLIENT = HttpApi.basic("app", "open sesame");

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "format1/alone",
        "format3/sealed",
        "events1/clustered",
        "mqtt2/sealed",
        "mqtt3/clustered",
        "tasks2/clustered",
        "bridge1/clustered",
        "bridge2/clustered",
        "kafka1/clustered"
      })
  @Execution(CONCURRENT)
  void allOfItIsThere(String name) throws IOException {
    Path sample = SAMPLES.resolve(name);
    copy(sample.resolve("data"), directory.resolve("data"));
    assertHasEverythingOf(sample);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "format1/sealed",
        "format3/alone",
        "format3/clustered",
        "events1/alone",
        "events1/sealed",
        "mqtt2/alone",
        "mqtt2/clustered",
        "mqtt3/alone",
        "mqtt3/sealed",
        "tasks2/alone",
        "tasks2/sealed",
        "bridge1/alone",
        "bridge1/sealed",
        "bridge2/alone",
        "bridge2/sealed",
        "kafka1/alone",
        "kafka1/sealed"
      })
  @Execution(CONCURRENT)
  @LongTier
  void theOtherSamplesOfEachFormatOpenToo(String name) throws IOException {
    allOfItIsThere(name);
  }

  /** Only three of the nodes hold each message. */
  @ParameterizedTest
  @ValueSource(
      strings = {"mqtt3/five", "tasks2/five", "bridge1/five", "bridge2/five", "kafka1/five"})
  @Execution(CONCURRENT)
  void mqttQueuesOfFiveNodesAreDelivered(String cluster) throws IOException {
    List<TestNode> nodes = new ArrayList<>();
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      for (String name : List.of("a", "b", "c", "d", "e")) {
        Path sample = SAMPLES.resolve(cluster).resolve(name);
        Path home = Files.createDirectory(directory.resolve(name));
        copy(sample.resolve("data"), home.resolve("data"));
        moveOtherNodes(home, silent.getLocalPort());
        List<String> settings = settings(told(sample), name, silent.getLocalPort());
        if (!nodes.isEmpty()) {
          settings.add(
              "cluster.join=" + nodes.getFirst().node().listeners().get("cluster").getFirst());
        }
        nodes.add(TestNode.start(home, "", settings.toArray(String[]::new)));
      }
      StoredDepotSample.assertQueuedMessagesArrive(nodes.getLast());
    } finally {
      nodes.parallelStream().forEach(TestNode::close);
    }
  }

  @Test
  @Execution(CONCURRENT)
  void aBrowserLoginContinues() throws IOException {
    Path sample = SAMPLES.resolve("mqtt3/alone");
    Map<?, ?> portal = (Map<?, ?>) told(sample).get("portal");
    assumeTrue(
        Instant.now().getEpochSecond() < (Long) portal.get("valid_until"),
        "no login lasts more than 400 days; write the sample again with dev/run store-sample");
    copy(sample.resolve("data"), directory.resolve("data"));
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        TestNode node =
            TestNode.start(
                directory,
                "",
                settings(told(sample), "a", silent.getLocalPort()).toArray(String[]::new))) {
      StoredPortalSample.assertCookieLogsIn(node, (String) portal.get("cookie"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mqtt2/alone",
        "mqtt3/alone",
        "tasks2/alone",
        "bridge1/alone",
        "bridge2/alone",
        "kafka1/alone"
      })
  @Execution(CONCURRENT)
  void aBackupRestoresAllOfIt(String name) throws IOException {
    Path sample = SAMPLES.resolve(name);
    String backup = sample.resolve("data/backups/sample").toString();

    CommandRun load =
        CommandRun.of(AllCommands.SET, "backup", "load", backup, "--data-dir", directory + "/data");

    assertThat(load.code()).as(load.err()).isZero();
    assertHasEverythingOf(sample);
  }

  private void assertHasEverythingOf(Path sample) throws IOException {
    Map<?, ?> told = told(sample);
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String[] settings = settings(told, "a", silent.getLocalPort()).toArray(String[]::new);
      moveOtherNodes(directory, silent.getLocalPort());
      String realms = "realms: " + Json.write(told.get("realms"));
      try (TestNode node = TestNode.start(directory, realms, settings)) {
        WampClient root =
            node.join("starling.master", Authentication.wampCra("root", "open sesame"));
        assertAnswersAreAsBefore(root, told);
        assertUsersLogInAsBefore(node, told);
        assertTokensAreAsBefore(node, told);
        if (told.get("events") instanceof Map<?, ?> events) {
          new StoredEventsSample(node, root, events).assertAllReadersContinue();
        }
        if (told.get("portal") != null) {
          StoredPortalSample.assertContractAndPolicyApply(node);
        }
        if (told.get("depot") != null) {
          StoredDepotSample.assertQueuedMessagesArrive(node);
          StoredDepotSample.assertDeadLetterCanBeReplayed(node, root);
        }
      }
      try (TestNode node = TestNode.start(directory, realms, settings)) {
        assertUsersLogInAsBefore(node, told);
      }
    }
  }

  static Map<?, ?> told(Path sample) throws IOException {
    return (Map<?, ?>) read(Files.readString(sample.resolve("told.json")));
  }

  static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(each -> !each.endsWith(".gitkeep")).toList()) {
        Files.copy(file, to.resolve(from.relativize(file).toString()));
      }
    }
  }

  /** A node connects to the stored addresses, so they become a socket of this test. */
  private static void moveOtherNodes(Path home, int port) throws IOException {
    Path members = home.resolve("data/cluster-members");
    if (Files.exists(members)) {
      String stored = Files.readString(members, ISO_8859_1); // Which keeps all bytes.
      String moved = stored.replaceAll(OTHER_NODES, "127.0.0.1:%05d".formatted(port));
      assertThat(moved).isNotEqualTo(stored);
      Files.writeString(members, moved, ISO_8859_1);
    }
  }

  private static @Nullable Object read(String json) {
    return Json.read(json.strip());
  }

  private static List<?> list(Map<?, ?> dict, String key) {
    return dict.get(key) instanceof List<?> list ? list : List.of();
  }

  private static List<String> settings(Map<?, ?> told, String name, int broker) {
    List<String> settings =
        new ArrayList<>(
            List.of(
                "security.ticket.max-expiry-time=3650d",
                "kafka.clients.default.brokers=127.0.0.1:" + broker));
    if (told.get("depot") != null) {
      settings.addAll(
          List.of(
              "listeners.mqtt.bind=127.0.0.1:0",
              "listeners.mqtt.realm=" + StoredDepotSample.REALM,
              "mqtt.sessions.min-replicas=1", // The other node of the sample is offline.
              "mqtt.sessions.max-expiry=3650d",
              "outbound.allow=127.0.0.0/8",
              "rabbitmq.connections.default.urls=amqp://127.0.0.1:" + broker));
    }
    if (told.get("portal") != null) {
      settings.add("openid.remember.realms=" + StoredPortalSample.REALM);
      settings.add("openid.remember.lifetime=400d");
    }
    if (told.get("keys") != null) {
      settings.add("store.keys=" + told.get("keys"));
    }
    if (told.get("cluster") instanceof Map<?, ?> cluster) {
      settings.addAll(
          List.of(
              "node.name=" + name,
              "cluster.name=sample",
              "cluster.secret=" + cluster.get("secret"),
              "cluster.wait=1s",
              "listeners.cluster.bind=127.0.0.1:0"));
    }
    return settings;
  }

  /** Repeats the calls that a sample has recorded, and compares their results. */
  static void assertAnswersAreAsBefore(WampClient root, Map<?, ?> told) {
    for (Object question : list(told, "told")) {
      assertIsAnsweredAsBefore(root, (Map<?, ?>) question);
    }
  }

  private static void assertIsAnsweredAsBefore(WampClient root, Map<?, ?> question) {
    Map<String, Object> kwargs = new HashMap<>();
    ((Map<?, ?>) Objects.requireNonNull(question.get("kwargs")))
        .forEach((key, value) -> kwargs.put(String.valueOf(key), value));
    CallResult answer =
        root.call(
                CallRequest.to(String.valueOf(question.get("procedure")))
                    .withArgs(list(question, "args"))
                    .withKwargs(kwargs))
            .join();
    List<String> differences = new ArrayList<>();
    Map<?, ?> before = (Map<?, ?>) Objects.requireNonNull(question.get("answer"));
    compare("", before.get("args"), read(Json.write(answer.args())), differences);
    assertThat(differences).as("%s%s", question.get("procedure"), question.get("args")).isEmpty();
  }

  /** Lists what was there and is not as it was; this version may tell more, in another order. */
  private static void compare(
      String path, @Nullable Object before, @Nullable Object after, List<String> differences) {
    if (before instanceof Map<?, ?> dict && after instanceof Map<?, ?> present) {
      dict.forEach(
          (key, value) -> compare(path + "/" + key, value, valueOf(present, key), differences));
    } else if (before instanceof List<?> list
        && after instanceof List<?> present
        && list.size() <= present.size()) {
      for (Object each : list) {
        if (present.stream().noneMatch(other -> isAsBefore(each, other))) {
          differences.add(path + ": " + each + " is not among " + present);
        }
      }
    } else if (!Objects.equals(before, after)) {
      differences.add(path + ": " + before + " has become " + after);
    }
  }

  /** A durable history omits its {@code time} if that is the default, which the samples show. */
  private static @Nullable Object valueOf(Map<?, ?> dict, Object key) {
    boolean hasDefaultTime = Boolean.TRUE.equals(dict.get("durable")) && !dict.containsKey("time");
    return hasDefaultTime && key.equals("time") ? "7d" : dict.get(key);
  }

  private static boolean isAsBefore(@Nullable Object before, @Nullable Object after) {
    List<String> differences = new ArrayList<>();
    compare("", before, after, differences);
    return differences.isEmpty();
  }

  private static void assertUsersLogInAsBefore(TestNode node, Map<?, ?> told) {
    for (Object each : list(told, "logins")) {
      Map<?, ?> login = (Map<?, ?>) each;
      String user = String.valueOf(login.get("authid"));
      String secret = String.valueOf(login.get("secret"));
      Authentication authentication =
          switch (String.valueOf(login.get("authmethod"))) {
            case "ticket" -> Authentication.ticket(user, secret);
            case "cryptosign" -> Authentication.cryptosign(user, secret);
            default -> Authentication.wampCra(user, secret);
          };
      assertThat(node.login(String.valueOf(login.get("realm")), authentication).equals("welcome"))
          .as("%s", login)
          .isEqualTo(login.get("welcome"));
    }
  }

  /** Of two refresh tokens the second was revoked; each is good once. */
  private static void assertTokensAreAsBefore(TestNode node, Map<?, ?> told) {
    List<Integer> statuses = new ArrayList<>();
    for (Object token : list(told, "refresh")) {
      HttpResponse<String> answer =
          new HttpApi(node.node().listeners())
              .send(
                  "POST",
                  "/shop/oauth/token",
                  "grant_type=refresh_token&refresh_token=" + token,
                  "Content-Type",
                  "application/x-www-form-urlencoded",
                  "Authorization",
                  CLIENT);
      statuses.add(answer.statusCode());
    }
    assertThat(statuses).isIn(List.of(), List.of(200, 400));
  }
}
