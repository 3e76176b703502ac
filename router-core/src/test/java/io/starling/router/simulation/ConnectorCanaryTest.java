package io.starling.router.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.policy.CallPolicy;
import io.starling.router.policy.CallPolicy.Ejection;
import io.starling.router.policy.CallPolicy.Retries;
import io.starling.router.policy.CallPolicy.Waiting;
import io.starling.router.policy.Split;
import io.starling.router.policy.Split.Sticky;
import io.starling.router.simulation.PolicyRig.Attempt;
import io.starling.router.simulation.PolicyRig.Caller;
import io.starling.router.simulation.PolicyRig.Service;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A split between a connector and a registered service, with callers on three nodes. */
class ConnectorCanaryTest {

  private static final Uri BROKEN = Uri.of("com.shop.error.database");
  private static final String ONE_AT_A_TIME = ", \"concurrency\": 1";

  private final PolicyRig rig = new PolicyRig(1);
  private final List<Attempt> byConnector = new ArrayList<>();
  private final List<Caller> callers =
      IntStream.range(0, 6).mapToObj(i -> rig.caller(i, "user" + i)).toList();

  private @Nullable Waiting waiting;
  private @Nullable Boolean idempotent;
  private @Nullable Ejection ejection;

  @BeforeEach
  void addConnector() {
    rig.byConnector = byConnector;
  }

  @AfterEach
  void close() {
    rig.close();
  }

  private void load(@Nullable Split split) {
    rig.set(
        new CallPolicy(
            "p",
            MatchPolicy.EXACT,
            PolicyRig.PROCEDURE,
            waiting,
            idempotent,
            Retries.DEFAULT,
            split,
            Duration.ZERO,
            ejection));
  }

  private static Split percent(int share, Sticky sticky) {
    return new Split("version", Map.of("rest", 100 - share, "v2", share), sticky, List.of());
  }

  private void giveCanary(int share) {
    load(percent(share, Sticky.NONE));
  }

  private void call(int rounds) {
    rig.run(rounds * PolicyRig.STEP_MILLIS, () -> callers.forEach(caller -> caller.call(0)));
    rig.run(100);
  }

  @Test
  void theConnectorServesTheRemainingShareAndEverythingAfterARollback() {
    Service canary = rig.service(0, "service-v2", "");
    giveCanary(5);
    call(200);
    assertThat(canary.served.size()).isBetween(40, 80);

    canary.served.clear();
    giveCanary(0);
    call(20);
    assertThat(canary.served).isEmpty();
    assertThat(rig.attempts).allMatch(Attempt::succeeded);
    assertThat(rig.counts()).allMatch(counts -> counts.retryBudget().openCalls() == 0);
  }

  @Test
  void theConnectorsCallsCountForTheLabelValueThatItServes() {
    Service canary = rig.service(0, "service-v2", "");
    giveCanary(50);
    call(10);
    assertThat(List.of(canary.served, byConnector)).noneMatch(List::isEmpty);
    assertThat(results("rest")).isEqualTo(byConnector.size());
    assertThat(results("v2")).isEqualTo(canary.served.size());
  }

  private long results(String value) {
    return rig.counts().stream().mapToLong(it -> it.variants().get(value).results().sum()).sum();
  }

  @Test
  void withoutASplitARegistrationTakesOver() {
    Service service = rig.service(0, "service-v2", "");
    idempotent = true;
    load(null);
    call(5);
    assertThat(service.served).hasSize(30);
  }

  @Test
  void aStickyUserHasOneSideOnEveryNode() {
    Service canary = rig.service(0, "service-v2", "");
    load(percent(50, Sticky.USER));
    for (int user = 0; user < 10; user++) {
      List<Attempt> calls = new ArrayList<>();
      for (int place = 0; place < 6; place++) {
        calls.add(rig.caller(place, "customer" + user).call(0));
      }
      rig.run(50);
      assertThat(calls.stream().map(byConnector::contains).distinct()).hasSize(1);
    }
    assertThat(List.of(canary.served, byConnector)).noneMatch(List::isEmpty);
  }

  @Test
  void withOnlyRoutesTheConnectorServesAllOtherCallers() {
    Service canary = rig.service(0, "service-v2", "");
    Split.Route route = new Split.Route(Set.of("user3"), Set.of(), "v2");
    load(new Split("version", Map.of(), Sticky.NONE, List.of(route)));
    call(2);
    assertThat(canary.served).isEqualTo(callers.get(3).calls);
    assertThat(byConnector).hasSize(10);
  }

  @Test
  void theConnectorTakesWhatABusyCanaryRefusesUnlessItsWeightIsZero() {
    rig.service(0, "service-v2", ONE_AT_A_TIME).workMillis = 50;
    giveCanary(99);
    call(10);
    assertThat(rig.attempts).allMatch(Attempt::succeeded);

    byConnector.clear();
    giveCanary(100);
    call(10);
    assertThat(byConnector).isEmpty();
  }

  @Test
  void aRollbackReleasesTheCallsThatWaitForTheCanary() {
    rig.service(0, "service-v2", ONE_AT_A_TIME).workMillis = 1_000;
    waiting = new Waiting(Duration.ofSeconds(30), 100);
    giveCanary(100);
    call(3);
    assertThat(rig.waiting()).isEqualTo(17);

    giveCanary(0);
    rig.run(100);
    assertThat(byConnector).hasSize(17).allMatch(Attempt::succeeded);
    assertThat(rig.waiting()).isZero();
  }

  @Test
  void idempotentCallsOfALostCanaryMoveToTheConnector() {
    Service canary = rig.service(0, "service-v2", "");
    canary.workMillis = 1_000;
    idempotent = true;
    giveCanary(50);
    call(3);
    assertThat(canary.served).isNotEmpty();

    canary.client.lose();
    call(3);
    assertThat(rig.attempts).allMatch(Attempt::succeeded);
  }

  @Test
  void theOnlyCanaryIsEjectedInFavorOfTheConnector() {
    Service canary = rig.service(0, "service-v2", "");
    canary.error = BROKEN;
    Duration minute = Duration.ofMinutes(1);
    ejection = new Ejection(2, minute, minute, minute, Set.of(BROKEN));
    giveCanary(50);
    call(20);

    canary.served.clear();
    call(20);
    assertThat(canary.served).isEmpty();
    assertThat(rig.attempts.subList(120, 240)).allMatch(Attempt::succeeded);
  }
}
