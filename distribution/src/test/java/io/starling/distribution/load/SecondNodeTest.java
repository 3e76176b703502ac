package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator sees while a second node joins, fails and returns. */
@FullTier
@InVirtualTime
class SecondNodeTest extends AlarmScenarios {
  private static final int FIRST_ADMIN_PORT = 4000;
  private static final String PAGE_KEY = "Starling-Console: " + "1".repeat(64) + "\r\n";
  private static final String PASSWORD =
      "Authorization: Basic "
          + Base64.getEncoder().encodeToString("root:the-secret".getBytes(UTF_8))
          + "\r\n";
  private static final String REALMS =
      """
      realms=[{uri: starling.master, authmethods: [trust, password],
        users: [{username: root, password: the-secret}],
        grants: [{permissions: [wamp.call], uri: starling., match: prefix, roles: [root]}],
        sources: [{usernames: all, authmethod: trust, cidr: 127.0.0.0/8},
          {usernames: all, authmethod: password, cidr: 127.0.0.0/8}]}]
      """;

  /** The first node's secret is replaced if it was provisional, or if the second's is older. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aConsoleLoginOutlastsTheJoin(boolean isFirstWaiting) throws Exception {
    fleet = new Fleet(folder, 0, new Random());
    Host second = isFirstWaiting ? member(1, 0, 1) : withOlderSecret();
    fleet.start(isFirstWaiting ? member(0, 0, 1) : member(0, 0));
    String login = request(FIRST_ADMIN_PORT, "POST /services/console_login", PAGE_KEY + PASSWORD);
    String cookie =
        Pattern.compile("starling-\\w+=[^;]+")
            .matcher(login)
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    String browser = PAGE_KEY + "Cookie: " + cookie + "\r\n";

    fleet.awaitReady(fleet.start(second));
    fleet.awaitReady(fleet.hosts.getFirst());

    assertThat(request(FIRST_ADMIN_PORT, "GET /session", browser)).contains("200 OK");
    request(FIRST_ADMIN_PORT, "DELETE /services/console_login", browser);
    assertThat(request(FIRST_ADMIN_PORT, "GET /session", browser)).contains("401 Unauthorized");
  }

  @Test
  void aRestartedNodeTakesTheIdsThatAreInUse() throws Exception {
    fleet = new Fleet(folder, 0, new Random());
    Host second = withOlderSecret();
    Host first = fleet.start(member(0, 0));
    fleet.awaitReady(first);
    fleet.awaitReady(fleet.start(second));
    store();
    fleet.kill(second);
    Thread.sleep(Duration.ofSeconds(100));

    first.freeze();
    CompletableFuture<Void> start =
        CompletableFuture.runAsync(() -> fleet.start(second), Thread::startVirtualThread);
    Thread.sleep(Duration.ofSeconds(1));
    first.thaw();
    start.join();

    Thread.sleep(Duration.ofSeconds(20));
    assertThat(fleet.alarms()).isEmpty();
  }

  @Test
  void dataOnOneOfTwoDisksIsUnderReplicated() throws Exception {
    Host second = start(2);
    store();
    Map<?, ?> complete = orders();
    assertThat(List.of(complete.get("replicas"), complete.get("under_replicated")))
        .isEqualTo(List.of(2L, 0L));

    fleet.kill(second);
    awaitAlarms("node_down");

    Map<?, ?> orders = orders();
    assertThat(orders.get("replicas")).isEqualTo(1L);
    assertThat(orders.get("under_replicated")).isEqualTo(complete.get("items")).isNotEqualTo(0L);
  }

  private Map<?, ?> orders() {
    return ((List<?>) fleet.cluster.get("data.status").get("subjects"))
        .stream()
            .map(row -> (Map<?, ?>) row)
            .filter(row -> row.get("subject").equals("history " + ORDERS))
            .findFirst()
            .orElseThrow();
  }

  private Host withOlderSecret() throws Exception {
    Host host = member(1, 0, 1);
    host.startAlone(REALMS);
    host.stop();
    return configured(host);
  }

  private Host member(int number, int... joined) throws Exception {
    return configured(Host.member(folder, number, joined));
  }

  private static Host configured(Host host) throws Exception {
    return host.configure(
        REALMS,
        "listeners.admin-http.enabled=true",
        "listeners.admin-http.bind=127.0.0.1:" + (FIRST_ADMIN_PORT + host.number()));
  }
}
