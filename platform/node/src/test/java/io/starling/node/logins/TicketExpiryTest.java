package io.starling.node.logins;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a ticket that is good for a second opens, and for how long, over real sockets. */
@Timeout(60)
@FullTier
class TicketExpiryTest {

  private static final String CONFIGURATION =
      """
      realms:
        - uri: com.strict
          users: &users [{username: ann, password: of the ann}]
          sources: &sources [{usernames: all, authmethod: wampcra}, {usernames: all, authmethod: ticket}]
          grants: &grants
            - {permissions: [wamp.call], roles: all, uri: "*"}
            - {permissions: [starling.issue], roles: all, resources: [{uri: starling.ticket.scope., match: prefix}]}
        - {uri: com.lax, ticket_close_on_expiry: false, users: *users, sources: *sources, grants: *grants}
      """;

  @TempDir private Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws IOException {
    node = TestNode.start(directory, CONFIGURATION);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private String ticket(String realm, int seconds) {
    WampClient ann = node.join(realm, Authentication.wampCra("ann", "of the ann"));
    Map<?, ?> issued =
        (Map<?, ?>)
            ann.call(
                    CallRequest.to("starling.ticket.issue")
                        .withKwargs(Map.of("expiry_time_secs", seconds)))
                .join()
                .args()
                .getFirst();
    return String.valueOf(issued.get("ticket"));
  }

  /**
   * Issues a short-lived ticket and uses it once. If the machine is so slow that the ticket may
   * have expired before its use, it tries again with a longer life.
   */
  private <T> T useShortTicket(String realm, Function<String, T> use) {
    for (int seconds = 2; ; seconds *= 2) {
      // The expiry is rounded to whole seconds.
      Instant validUntil = Instant.now().plusSeconds(seconds - 1);
      String ticket = ticket(realm, seconds);
      try {
        return use.apply(ticket);
      } catch (RuntimeException | AssertionError refused) {
        if (Instant.now().isBefore(validUntil)) {
          throw refused;
        }
      }
    }
  }

  private HttpAdmin bearer(String ticket) {
    return new HttpAdmin(
        "http://" + node.node().listeners().get("admin-http").getFirst(),
        "com.lax",
        "Bearer " + ticket);
  }

  private WampClient joinWithShortTicket(String realm, BlockingQueue<String> ends) {
    return useShortTicket(
        realm, ticket -> node.join(realm, Authentication.ticket("ann", ticket), ends));
  }

  @Test
  void itLogsInNoLongerThanItSays() {
    String ticket =
        useShortTicket(
            "com.lax",
            fresh -> {
              assertThat(bearer(fresh).get("/session").statusCode()).isEqualTo(200);
              return fresh;
            });
    HttpAdmin ann = bearer(ticket);

    await()
        .until(
            () ->
                node.login("com.lax", Authentication.ticket("ann", ticket))
                    .startsWith("wamp.error.authentication_denied"));
    await()
        .untilAsserted(
            () ->
                assertThat(ann.get("/session").statusCode())
                    .as("the session that acts for requests ends as well")
                    .isEqualTo(401));
  }

  @Test
  void aRenewedSessionDependsOnItsNewTicket() throws Exception {
    BlockingQueue<String> ends = new LinkedBlockingQueue<>();
    WampClient ann =
        node.join("com.strict", Authentication.ticket("ann", ticket("com.strict", 600)), ends);
    assertThat(TestNode.outcome(ann, "starling.session.renew", ticket("com.lax", 600)))
        .startsWith("wamp.error.authentication_denied");
    String second = ticket("com.strict", 3_600);

    Map<String, Object> renewed = ann.call("starling.session.renew", second).join().kwargs();

    assertThat(((Number) renewed.get("expires_in")).longValue()).isBetween(600_001L, 3_600_000L);
    node.join("com.strict", Authentication.wampCra("ann", "of the ann"))
        .call("starling.ticket.revoke", second)
        .join();
    assertThat(ends.poll(60, SECONDS)).contains("starling.ticket.revoked");
  }

  @Test
  void aSessionEndsWithItsTicketUnlessTheRealmSaysOtherwise() throws Exception {
    BlockingQueue<String> ends = new LinkedBlockingQueue<>();
    WampClient stays = joinWithShortTicket("com.lax", ends);
    joinWithShortTicket("com.strict", ends);

    assertThat(ends.poll(60, SECONDS)).contains("starling.credential.expired");
    assertThat(TestNode.outcome(stays, "wamp.session.count")).startsWith("done");
    assertThat(ends).isEmpty();
  }
}
