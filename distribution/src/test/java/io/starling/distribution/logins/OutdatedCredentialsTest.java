package io.starling.distribution.logins;

import static io.starling.node.NodeInternals.awaitSpread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A revocation ends a session whose credential has expired, been replaced or been renewed. */
@FullTier
class OutdatedCredentialsTest {

  /** One for each case, so that all their credentials expire in one wait. */
  private static final int REALMS = 13;

  private static final Queue<OutdatedSessions> UNUSED = new ArrayDeque<>();

  @TempDir private static Path directory;
  private static TestNode revoking;
  private static TestNode serving;

  @BeforeAll
  static void start() throws IOException {
    List<String> realms = Stream.iterate(0, n -> n + 1).limit(REALMS).map(n -> "shop" + n).toList();
    revoking =
        node(
            "a",
            realms.stream().map(OutdatedSessions::declaration).reduce("realms:\n", String::concat));
    serving = node("b", "", "cluster.join=" + OutdatedSessions.address(revoking, "cluster"));
    for (String realm : realms) {
      UNUSED.add(new OutdatedSessions(realm, revoking, serving));
    }
  }

  private static TestNode node(String name, String realms, String... more) throws IOException {
    Stream<String> settings =
        Stream.of(
            "limits.resume-timeout=1h",
            "security.lockout.failures-per-user-and-address=0",
            "gateway.oauth2.access-token=" + OutdatedSessions.SHORT_SECONDS + "s");
    return TestNode.start(
        Files.createDirectory(directory.resolve(name)),
        realms,
        TestNode.clustered(name, Stream.concat(settings, Stream.of(more)).toArray(String[]::new)));
  }

  @AfterAll
  static void stop() {
    UNUSED.forEach(OutdatedSessions::close);
    serving.close();
    revoking.close();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # revocation     | ticket | child | renewed child | token | renewed token
          first key        | ends   | ends  | stays         | ends  | stays
          second key       | stays  | stays | ends          | stays | ends
          all tickets      | ends   | ends  | ends          | stays | stays
          first parent     | stays  | ends  | stays         | stays | stays
          second parent    | stays  | stays | ends          | stays | stays
          first logout     | stays  | ends  | stays         | stays | stays
          first login      | stays  | stays | stays         | ends  | stays
          all logins       | stays  | stays | stays         | ends  | ends
          password changed | ends   | ends  | ends          | ends  | ends
          user disabled    | ends   | ends  | ends          | ends  | ends
          user deleted     | ends   | ends  | ends          | ends  | ends
          client disabled  | stays  | ends  | ends          | ends  | ends
          client deleted   | stays  | ends  | ends          | ends  | ends
          """)
  void aRevocationFindsItsSessions(
      String revocation,
      String ticket,
      String child,
      String renewedChild,
      String token,
      String renewedToken) {
    Map<String, String> outcomes =
        Map.of(
            "ticket", ticket,
            "child", child,
            "renewed child", renewedChild,
            "token", token,
            "renewed token", renewedToken);
    try (OutdatedSessions sessions = UNUSED.remove()) {
      sessions.awaitExpiry();
      List<String> all = sessions.stillOpen();
      assertThat(all).hasSize(14);

      sessions.revoke(revocation);

      List<String> staying =
          all.stream().filter(name -> "stays".equals(outcomes.get(name.split(",", 2)[0]))).toList();
      awaitSpread(revoking.node(), serving.node());
      await().untilAsserted(() -> assertThat(sessions.stillOpen()).isEqualTo(staying));
    }
  }
}
