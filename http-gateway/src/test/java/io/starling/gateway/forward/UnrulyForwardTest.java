package io.starling.gateway.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.gateway.api.GatewayNode;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.kit.unruly.Asked;
import io.starling.kit.unruly.Line;
import io.starling.kit.unruly.Manner;
import io.starling.kit.unruly.Page;
import io.starling.kit.unruly.UnrulyService;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Many users behind a gateway, and a service that misbehaves. */
@Timeout(120)
@FullTier
class UnrulyForwardTest {

  private static final int USERS = 200;
  private static final int CONNECTIONS = 20;

  private static final String REALMS =
      """
      realms:
        - uri: com.market
          authmethods: [wampcra]
          groups: [{name: keepers}]
          users: [{username: keeper, password: let me in, groups: [keepers]}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants: [{permissions: [wamp.call], roles: [keepers], uri: starling., match: prefix}]
      gateway: {forward: {allow: [127.0.0.0/8]}}
      """;

  /** A request says how long it waits: for an answer that is to come, as long as need be. */
  private static final String SPECIFICATION =
      """
      {"id": "service", "realm_uri": "com.market", "defaults": {"timeout": 20000},
       "versions": {"1.0": {"base_path": "/", "paths": {
         "/pages/[...]": {"get": {"action": {
           "type": "forward", "host": "URL",
           "timeout": "{{request.query_params |> get(wait, 20000) |> integer}}"}}}}}}}
      """;

  private UnrulyService service;
  private SmallNode node;

  @BeforeEach
  void start() throws IOException {
    service = UnrulyService.of(asked -> Page.text("for " + path(asked)));
    node = GatewayNode.start(REALMS);
    WampClient keeper = node.join("com.market", Authentication.wampCra("keeper", "let me in"));
    keeper.call("starling.api.load", SPECIFICATION.replace("URL", service.url())).join();
  }

  @AfterEach
  void stop() throws IOException {
    node.close();
    service.close();
  }

  private static String path(Asked asked) {
    return asked.target().replaceAll("\\?.*", "");
  }

  /** Half of all requests get an honest answer, the others one in any manner. */
  private static Manner manner(long seed, String path) {
    SplittableRandom random = new SplittableRandom(seed + path.hashCode());
    List<Manner> all = new ArrayList<>(EnumSet.complementOf(EnumSet.of(Manner.ENDLESS_BODY)));
    return random.nextBoolean() ? Manner.HONEST : all.get(random.nextInt(all.size()));
  }

  /** Asks for one page, and tells what is wrong with the answer; empty for nothing. */
  private static String fault(HttpApi api, Manner manner, String path) {
    String told = api.told("GET", path + "?wait=" + (manner.hasPage() ? 20_000 : 200), "");
    boolean isRight =
        manner.hasPage()
            ? told.equals("200 for " + path)
            : told.startsWith("502 {\"code\":\"bad_gateway\"")
                || told.startsWith("504 {\"code\":\"timeout\"")
                || (manner == Manner.WRONG_TYPE && told.equals("200 <p>Log in, please"));
    return isRight ? "" : path + " (" + manner + "): " + told;
  }

  @Test
  void nobodyGetsWhatIsForSomebodyElse() {
    long seed = Long.getLong("seed", 1);
    service.behave(asked -> manner(seed, path(asked)));
    HttpApi api = new HttpApi(node.listeners());
    Queue<String> faults = new ConcurrentLinkedQueue<>();

    for (int round = 0; round < 3; round++) {
      String name = "/pages/" + round + "/user";
      try (ExecutorService connections = Executors.newFixedThreadPool(CONNECTIONS)) {
        IntStream.range(0, USERS)
            .mapToObj(user -> name + user)
            .forEach(path -> connections.execute(() -> faults.add(asked(api, seed, path))));
      }
      speakUnasked();
    }

    faults.removeIf(String::isEmpty);
    assertThat(faults).as("replay with -Dseed=" + seed).isEmpty();
    assertThat(service.opened()).as("connections are used again").isLessThan(2 * USERS);
  }

  private static String asked(HttpApi api, long seed, String path) {
    try {
      return fault(api, manner(seed, path), path);
    } catch (RuntimeException broken) {
      return path + ": " + broken;
    }
  }

  /** Sends a page on each connection, while nobody waits for any. */
  private void speakUnasked() {
    List<Line> idle = service.lines();
    for (Line line : idle) {
      try {
        line.send(Page.STRAY.whole());
      } catch (IOException closed) {
        // By the node, as it may.
      }
    }
    await().until(() -> service.lines().stream().noneMatch(idle::contains));
  }
}
