package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.DynamicAuthorizer;
import io.starling.router.port.Limits;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Map;

/** What all sessions of a node share: the memory for subscriptions, registrations and calls. */
class RoutingMemoryScenarioTest extends ScenarioTest {

  private static final int SIZE = 16_000;

  private static final String REFUSED =
      "'starling.error.limit_exceeded', ['the node is limited to 16000 bytes for subscriptions,"
          + " registrations and open calls, and the share of this session is used up:"
          + " limits.routing-size'], {'limit': 'routing_size', 'max': 16000}]";

  private void beginSmall() {
    begin(Limits.DEFAULT.with(Quotas.of(Map.of(Quota.ROUTING_SIZE, (long) SIZE))));
  }

  private long reached() {
    return scenario().cluster().loops().stream()
        .mapToLong(loop -> loop.loop().counters().get(Quota.ROUTING_SIZE))
        .sum();
  }

  /** A subscription to a topic of six octets takes 396 bytes; an eighth of all is for calls. */
  @PerNode("the memory of a node")
  void subscriptionsOfASessionTakeHalfOfWhatOthersLeave() {
    beginSmall();
    play("A joins\nB joins");
    for (int i = 1; i <= 17; i++) {
      play("A -> [32, %d, {}, 'com.%02d']\nA <- [33, %d, $sub%d]".formatted(i, i, i, i));
    }
    play("A -> [32, 18, {}, 'com.18']\nA <- [8, 32, 18, {}, " + REFUSED);
    play("A -> [64, 19, {}, 'com.18']\nA <- [8, 64, 19, {}, " + REFUSED);
    assertThat(reached()).isEqualTo(2);
    play(
        """
        B -> [32, 1, {}, 'com.xx']
        B <- [33, 1, *]
        B -> [64, 2, {}, 'com.xx']
        B <- [65, 2, $reg]
        A -> [48, 20, {}, 'com.xx']
        B <- [68, $call, $reg, {}]
        B -> [70, $call, {}]
        A <- [50, 20, {}]
        A -> [34, 21, $sub1]
        A <- [35, 21]
        A -> [34, 22, $sub2]
        A <- [35, 22]
        A -> [34, 23, $sub3]
        A <- [35, 23]
        A -> [32, 24, {}, 'com.18']
        A <- [33, 24, *]
        """);
  }

  @PerNode("the memory of a node")
  void openCallsTakeHalfOfWhatOthersLeaveAndGiveItBack() {
    beginSmall();
    play(
        """
        A joins
        B joins
        B -> [64, 1, {}, 'com.xx']
        B <- [65, 1, $reg]
        """);
    for (int i = 1; i <= 30; i++) {
      play("A -> [48, %d, {}, 'com.xx']\nB <- [68, $call%d, $reg, {}]".formatted(i, i));
    }
    play("A -> [48, 31, {}, 'com.xx']\nA <- [8, 48, 31, {}, " + REFUSED);
    play(
        """
        B -> [70, $call7, {}]
        A <- [50, 7, {}]
        A -> [48, 32, {}, 'com.xx']
        B <- [68, *, $reg, {}]
        """);
  }

  @PerNode("the memory of a node")
  void theOptionsOfARegistrationTakeMemoryUntilItEnds() {
    beginSmall();
    String register = "A -> [64, %d, {'_custom': [" + "{}, ".repeat(70) + "{}]}, 'com.%1$d']\n";
    play("A joins\n" + register.formatted(1) + "A <- [65, 1, $reg]");
    play(register.formatted(2) + "A <- [8, 64, 2, {}, " + REFUSED);
    play("A -> [66, 3, $reg]\nA <- [67, 3]");
    play(register.formatted(4) + "A <- [65, 4, *]");
  }

  @PerNode("the memory of a node")
  void aMessageThatWaitsForTheAuthorizerTakesMemoryUntilItIsHandled() {
    beginSmall();
    scenario().authorizer().leaveOpen("a PUBLISH com.t EXACT");
    scenario()
        .authorizer()
        .askOutside(new DynamicAuthorizer(Uri.of("com.auth"), null, Duration.ofSeconds(5)));
    play("Z joins\nZ -> [64, 1, {}, 'com.auth']\nZ <- [65, 1, $R]\nA joins");
    String publish = "A -> [16, %d, {'_custom': [" + "{}, ".repeat(150) + "{}]}, 'com.t']\n";
    String question = "Z <- [68, *, $R, {}, *]\n";

    play(publish.formatted(1) + question + "Z -> [70, 1, {}, [true]]");
    play(publish.formatted(2) + question + "A <- nothing");
    play(
        publish.formatted(3) + "A <- [3, *, 'starling.error.limit_exceeded']\nA <- closed REFUSED");
    play("Z <- [69, 2, {'mode': 'killnowait'}]");

    assertThat(reached()).isEqualTo(1);
  }

  @PerNode("the memory of a node")
  void aLargeIdentityTakesMemoryUntilItsSessionEnds() {
    beginSmall();
    String hello =
        "%s connects\n%1$s -> [1, 'realm1', {'authid': '"
            + "x".repeat(8_000)
            + "', 'roles': {'caller': {}}}]\n";
    play(hello.formatted("A") + "A <- [2, *, *]");
    play(
        hello.formatted("B") + "B <- [3, *, 'starling.error.limit_exceeded']\nB <- closed REFUSED");
    play("C joins\nA is lost");
    play(hello.formatted("D") + "D <- [2, *, *]");
  }

  /** Each of these calls takes more than half of what the session can have. */
  @PerNode("the memory of a node")
  void theOptionsOfAnOpenCallTakeMemoryUntilItEnds() {
    beginSmall();
    play("A joins\nB joins\nB -> [64, 1, {}, 'com.xx']\nB <- [65, 1, $reg]");
    int request = 0;
    for (String option : new String[] {"_custom", "rkey"}) {
      String options = "{'" + option + "': '" + "x".repeat(5_000) + "'}";
      int first = ++request;
      int second = ++request;
      play("A -> [48, " + first + ", " + options + ", 'com.xx']");
      play("B <- [68, $call" + first + ", $reg, *]");
      play("A -> [48, " + second + ", " + options + ", 'com.xx']");
      play("A <- [8, 48, " + second + ", {}, " + REFUSED);
      play("B -> [70, $call" + first + ", {}]\nA <- [50, " + first + ", {}]");
    }
  }

  @PerNode("the memory of a node")
  void manySessionsOfOneRealmLeaveMemoryToAnotherRealm() {
    beginSmall();
    play("C joins\nC -> [64, 1, {}, 'com.xx']\nC <- [65, 1, *]");
    for (String request : new String[] {"[32, %d, {}, 'com.%1$02d']", "[48, %d, {}, 'com.xx']"}) {
      for (int session = 0; session < 8; session++) {
        String name = "A" + request.charAt(1) + session;
        play(name + " joins");
        for (int i = 1; i <= 18; i++) {
          play(name + " -> " + request.formatted(i));
        }
        scenario().actor(name).unexpected().clear();
      }
    }
    assertThat(scenario().actor("C").unexpected()).as("calls besides subscriptions").isNotEmpty();
    scenario().actor("C").unexpected().clear();
    assertThat(reached()).isPositive();

    play(
        """
        B joins lenient
        B -> [64, 1, {}, 'com.xx']
        B <- [65, 1, $reg]
        B -> [48, 2, {}, 'com.xx']
        B <- [68, *, $reg, {}]
        """);
  }

  @PerNode("the memory of a node")
  void whatASessionHadIsThereForOthersWhenItHasLeft() {
    beginSmall();
    for (String name : new String[] {"A", "B", "C", "D"}) {
      play(name + " joins");
      for (int i = 1; i <= 15; i++) {
        play("%s -> [32, %d, {}, 'com.%02d']\n%s <- [33, %d, *]".formatted(name, i, i, name, i));
      }
      play(name + " is lost");
    }
    assertThat(reached()).isZero();
  }

  @PerNode("the memory of a node")
  void testamentsAreChargedUntilTheyAreFlushed() {
    beginSmall();
    String add = "A -> [48, %d, {}, 'wamp.session.add_testament', ['com.t', ['%s'], {}]]\n";
    String large = "x".repeat(SIZE / 4);
    play("A joins\n" + add.formatted(1, large) + "A <- [50, 1, {}]");
    play(add.formatted(2, large) + "A <- [8, 48, 2, {}, 'starling.error.limit_exceeded', *]");
    play("A -> [48, 3, {}, 'wamp.session.flush_testaments']\nA <- [50, 3, {}, [1]]");
    play(add.formatted(4, large) + "A <- [50, 4, {}]");
  }

  @PerNode("the memory of a node")
  void theArgumentsOfAHistoryQueryTakeMemory() {
    beginSmall();
    String query = "A -> [48, %d, {}, 'wamp.subscription.get_events', [$sub], {'_custom': '%s'}]\n";
    play("A joins\nA -> [32, 1, {}, 'com.t']\nA <- [33, 1, $sub]");

    play(
        query.formatted(2, "x".repeat(SIZE))
            + "A <- [8, 48, 2, {}, 'starling.error.limit_exceeded', *]");
    play(query.formatted(3, "x") + "A <- [50, 3, {}, [[]]]");
  }
}
