package io.starling.router.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.policy.CallPolicy;
import io.starling.router.policy.CallPolicy.Ejection;
import io.starling.router.policy.CallPolicy.Retries;
import io.starling.router.policy.CallPolicy.Waiting;
import io.starling.router.policy.PolicyCounts.Event;
import io.starling.router.policy.Split;
import io.starling.router.policy.Split.Sticky;
import io.starling.router.port.NodeMessage.Replied;
import io.starling.router.simulation.PolicyRig.Attempt;
import io.starling.router.simulation.PolicyRig.Caller;
import io.starling.router.simulation.PolicyRig.Service;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shares, error rates and throughput that call policies give, in virtual time. */
class PolicyTrafficTest {

  private static final Uri BROKEN = Uri.of("com.shop.error.database");
  private static final Ejection EJECTION =
      new Ejection(
          5, Duration.ofSeconds(2), Duration.ofSeconds(8), Duration.ofMillis(200), Set.of(BROKEN));

  private final PolicyRig rig = new PolicyRig(Long.getLong("seed", 1));

  private @Nullable Waiting waiting;
  private @Nullable Boolean idempotent;
  private Retries retries = Retries.DEFAULT;
  private @Nullable Split split;
  private Duration slowStart = Duration.ZERO;
  private @Nullable Ejection ejection;

  private void load() {
    rig.set(
        new CallPolicy(
            "p",
            MatchPolicy.EXACT,
            PolicyRig.PROCEDURE,
            waiting,
            idempotent,
            retries,
            split,
            slowStart,
            ejection));
  }

  @AfterEach
  void close() {
    rig.close();
  }

  private List<Caller> callers(int count) {
    return IntStream.range(0, count).mapToObj(i -> rig.caller(i, "user" + i)).toList();
  }

  private List<Service> services(int count, String user, String options, int workMillis) {
    List<Service> all =
        IntStream.range(0, count).mapToObj(i -> rig.service(i, user, options)).toList();
    all.forEach(service -> service.workMillis = workMillis);
    return all;
  }

  private long failures() {
    return rig.attempts.stream().filter(attempt -> !attempt.succeeded()).count();
  }

  private static void callEach(List<Caller> callers, int times, long timeoutMillis) {
    for (int i = 0; i < times; i++) {
      callers.forEach(caller -> caller.call(timeoutMillis));
    }
  }

  @Test
  void aBurstWaitsForOneBusyCalleeInOrder() {
    waiting = new Waiting(Duration.ofSeconds(3), 100);
    load();
    Service only = services(1, "service", ", \"concurrency\": 1", 100).getFirst();
    Caller caller = rig.caller(4, "user");
    callEach(List.of(caller), 20, 0);
    rig.run(2_100);
    assertThat(failures()).isZero();
    assertThat(only.served).isEqualTo(caller.calls);
  }

  @Test
  void callsAlsoWaitForACalleeOnANodeThatCannotReportRoom() {
    waiting = new Waiting(Duration.ofSeconds(3), 100);
    load();
    rig.cluster
        .network()
        .distort(
            0,
            it ->
                it instanceof Replied reply
                    ? new Replied(reply.question(), WampUris.NO_SUCH_PROCEDURE, Payload.EMPTY)
                    : it);
    services(1, "service", ", \"concurrency\": 1", 100);
    callEach(List.of(rig.caller(1, "user")), 20, 0);
    rig.run(2_500);
    assertThat(failures()).isZero();
  }

  @Test
  @FullTier
  void atTwiceTheCapacityCalleesStayBusyWithCallsThatSucceed() {
    waiting = new Waiting(Duration.ofSeconds(10), 10_000);
    load();
    services(3, "service", ", \"concurrency\": 2", 20); // 300 calls per second.
    List<Caller> callers = callers(6);
    int[] mostWaiting = {0};
    rig.run(
        10_000,
        () -> {
          callEach(callers, 1, 1_000);
          mostWaiting[0] = Math.max(mostWaiting[0], rig.waiting());
        });
    assertThat(rig.attempts.stream().filter(Attempt::succeeded).count()).isGreaterThan(2_900);
    assertThat(rig.attempts).allMatch(attempt -> attempt.answeredAt - attempt.sentAt < 700);
    assertThat(mostWaiting[0]).isLessThan(400);
    for (Caller caller : callers) { // Each is on another loop, and loops take turns only roughly.
      assertThat(caller.calls.stream().filter(Attempt::succeeded).count()).isBetween(450L, 550L);
    }
  }

  @Test
  void aFloodDoesNotKeepAnotherCallerOutOfTheQueue() {
    waiting = new Waiting(Duration.ofSeconds(10), 20);
    load();
    services(1, "service", ", \"concurrency\": 1", 20);
    Caller flood = rig.caller(1, "flood");
    Caller modest = rig.caller(1, "modest");
    for (int i = 0; i < 10; i++) {
      rig.run(100, () -> callEach(List.of(flood), 5, 0));
      modest.call(0);
    }
    rig.run(1_000);
    assertThat(modest.calls).allMatch(it -> it.succeeded() && it.answeredAt - it.sentAt <= 80);
  }

  @Test
  @LongTier
  void aCanaryGetsItsWeightWhateverTheNumberOfCallees() {
    split = new Split("version", Map.of("v1", 95, "v2", 5), Sticky.NONE, List.of());
    load();
    List<Service> stable = services(3, "service", ", \"x_labels\": {\"version\": \"v1\"}", 0);
    Service canary = rig.service(4, "service-v2", ", \"x_labels\": {\"version\": \"v1\"}");
    List<Caller> callers = callers(5);
    rig.run(2_000, () -> callEach(callers, 100, 0));
    assertThat(rig.attempts).hasSize(100_000);
    assertThat(canary.served.size()).isBetween(4_700, 5_300);
    assertThat(stable)
        .allMatch(it -> Math.abs(it.served.size() - stable.getFirst().served.size()) <= 5);

    canary.client.lose();
    rig.run(10);
    rig.run(100, () -> callEach(callers, 10, 0));
    assertThat(failures()).isZero();
  }

  @Test
  void aStickyUserKeepsItsVariantOnAllNodesAndWhenTheCanaryGrows() {
    split = new Split("version", Map.of("v1", 70, "v2", 30), Sticky.USER, List.of());
    load();
    rig.service(0, "service-v1", "");
    Service canary = rig.service(1, "service-v2", "");
    List<Caller> here = callers(30);
    List<Caller> there =
        IntStream.range(0, 30).mapToObj(i -> rig.caller(i + 1, "user" + i)).toList();
    rig.run(10, () -> callEach(here, 1, 0));
    rig.run(10, () -> callEach(there, 1, 0));
    assertThat(canary.served.size()).isBetween(6, 34);
    split = new Split("version", Map.of("v1", 50, "v2", 50), Sticky.USER, List.of());
    load();
    rig.run(10, () -> callEach(here, 1, 0));
    for (int i = 0; i < here.size(); i++) {
      List<Service> first = here.get(i).calls.getFirst().runs;
      assertThat(there.get(i).calls.getFirst().runs).isEqualTo(first);
      if (first.contains(canary)) {
        assertThat(here.get(i).calls.getLast().runs).containsExactly(canary);
      }
    }
  }

  @Test
  void onlyRoutedCallersReachALabelWithoutWeight() {
    Split.Route testers = new Split.Route(Set.of("alice"), Set.of("testers"), "v2");
    split = new Split("version", Map.of(), Sticky.NONE, List.of(testers));
    load();
    Service stable = rig.service(0, "service", "");
    Service next = rig.service(1, "service-v2", "");
    List<Caller> callers =
        List.of(rig.caller(2, "alice"), rig.caller(3, "bob-testers"), rig.caller(4, "carol"));
    rig.run(10, () -> callEach(callers, 3, 0));
    assertThat(stable.served).isEqualTo(callers.getLast().calls);
    assertThat(next.served).hasSize(6);

    next.client.lose();
    rig.run(10);
    Attempt routed = callers.getFirst().call(0);
    rig.run(10);
    assertThat(routed.error).isEqualTo(WampUris.NO_AVAILABLE_CALLEE);
  }

  @Test
  void aNewCalleeGetsSomeCallsAtOnceAndItsFullShareLater() {
    slowStart = Duration.ofSeconds(2);
    load();
    services(1, "service", "", 0);
    List<Caller> callers = callers(2);
    rig.run(2_100, () -> callEach(callers, 1, 0));
    Service fresh = rig.service(1, "service", "");
    rig.run(200, () -> callEach(callers, 10, 0));
    assertThat(fresh.served.size()).isBetween(15, 60);
    rig.run(2_000);
    fresh.served.clear();
    rig.run(200, () -> callEach(callers, 10, 0));
    assertThat(fresh.served).hasSize(200);
    assertThat(failures()).isZero();
  }

  @Test
  @FullTier
  void oneBadCalleeOfFiveFailsUnderOnePercentOfAMinutesCalls() {
    ejection = EJECTION;
    load();
    Service bad = services(5, "service", "", 0).getLast();
    bad.workMillis = 1_000_000;
    List<Caller> callers = callers(3);
    rig.run(60_000, () -> callEach(callers, 1, 1_000));
    rig.run(1_100);
    assertThat(failures()).isEqualTo(bad.served.size()).isLessThan(rig.attempts.size() / 100);
  }

  @Test
  void ejectionsGrowToTheirMaximumAndAProbeEndsThem() {
    ejection = EJECTION;
    load();
    Service bad = services(2, "service", "", 0).getLast();
    bad.error = BROKEN;
    List<Caller> callers = callers(1);
    rig.run(23_000, () -> callEach(callers, 1, 0));
    List<Long> times = bad.served.stream().skip(4).map(attempt -> attempt.sentAt).toList();
    assertThat(
            IntStream.range(1, times.size())
                .mapToLong(i -> (times.get(i) - times.get(i - 1)) / 1_000))
        .containsExactly(2L, 4L, 8L, 8L);

    bad.error = null;
    rig.run(20_000, () -> callEach(callers, 1, 0));
    bad.served.clear();
    bad.error = BROKEN;
    rig.run(3_000, () -> callEach(callers, 1, 0));
    assertThat(bad.served).as("five failures, and a probe after the shortest time").hasSize(6);
  }

  @Test
  void noCalleeIsEjectedForSharedFailuresUnlistedErrorsOrImpatientCallers() {
    ejection = EJECTION;
    load();
    List<Service> all = services(2, "service", "", 0);
    List<Caller> callers = callers(1);
    all.forEach(service -> service.error = BROKEN);
    rig.run(500, () -> callEach(callers, 1, 0));
    all.forEach(service -> service.error = Uri.of("com.shop.error.sold_out"));
    rig.run(500, () -> callEach(callers, 1, 0));
    all.forEach(service -> service.error = null);
    all.getFirst().workMillis = 100;
    rig.run(500, () -> callEach(callers, 1, 20));
    assertThat(rig.count(Event.EJECTED)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"200, 1", "198, 0"})
  void aCancellationAtTheDeadlineCountsLikeTheTimeout(long timeoutMillis, long ejections) {
    ejection = EJECTION;
    load();
    services(2, "service", "", 0).getFirst().workMillis = 60_000;
    Caller caller = callers(1).getFirst();
    for (int request = 1; request <= 12; request++) {
      caller.call(timeoutMillis);
      rig.run(190);
      rig.cluster.pass(Duration.ofMillis(5));
      caller.client.sendJson("[49, %d, {}]".formatted(request));
    }
    assertThat(rig.count(Event.EJECTED)).isEqualTo(ejections);
  }

  @Test
  void anEjectedCalleeGetsCallsWhenItIsTheLast() {
    ejection = EJECTION;
    load();
    List<Service> all = services(2, "service", "", 0);
    List<Caller> callers = callers(1);
    all.getLast().error = BROKEN;
    rig.run(200, () -> callEach(callers, 1, 0));
    assertThat(rig.count(Event.EJECTED)).isOne();
    all.getFirst().client.lose();
    rig.run(10);
    Attempt attempt = callers.getFirst().call(0);
    rig.run(10);
    assertThat(attempt.runs).containsExactly(all.getLast());
    assertThat(rig.ejected()).hasSize(1);
    all.getLast().client.lose();
    rig.run(10);
    assertThat(rig.ejected()).isEmpty();
  }

  @Test
  void allOpenCallsOfALostCalleeMoveToAnother() {
    idempotent = true;
    load();
    Service lost = services(1, "service", "", 60_000).getFirst();
    callEach(List.of(rig.caller(1, "user"), rig.caller(4, "user")), 150, 0);
    rig.run(100);
    rig.service(2, "service", "");
    lost.client.lose();
    rig.run(100);
    assertThat(lost.served).hasSize(300);
    assertThat(failures()).isZero();
  }

  @Test
  void calleesThatKeepCrashingDoNotMultiplyTheLoad() {
    idempotent = true;
    retries = new Retries(2, 20, 0);
    load();
    Service current = services(1, "service", "", 60_000).getFirst();
    List<Caller> callers = callers(1);
    for (int crash = 0; crash < 30; crash++) {
      rig.run(100, () -> callEach(callers, 3, 0));
      Service next = services(1, "service", "", 60_000).getFirst();
      current.client.lose();
      current = next;
    }
    rig.run(100);
    int runs = rig.attempts.stream().mapToInt(attempt -> attempt.runs.size()).sum();
    assertThat(runs).isBetween(1_050, 1_160); // 900 calls, of which at most 80 are open.
  }

  @Test
  void retriesCannotMultiplyAnOverload() {
    idempotent = true;
    retries = new Retries(2, 20, 0);
    load();
    services(5, "service", "", 0).forEach(service -> service.error = WampUris.UNAVAILABLE);
    List<Caller> callers = callers(3);
    rig.run(3_000, () -> callEach(callers, 1, 0));
    int runs = rig.attempts.stream().mapToInt(attempt -> attempt.runs.size()).sum();
    assertThat(runs).isBetween(1_050, 1_080); // 900 calls.
  }
}
