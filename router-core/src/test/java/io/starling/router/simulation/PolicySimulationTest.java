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
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Edits policies on each node at random while callees, links and nodes fail. Every call must get
 * exactly one answer, and only an idempotent call may run twice. {@code -Dseeds=10000} runs longer,
 * and {@code -Dseed=} replays one run.
 */
class PolicySimulationTest {

  private static final int SEEDS = 30;

  private static final Uri BROKEN = Uri.of("com.shop.error.database");

  @Test
  @Sweep
  void everyCallGetsOneAnswerAndOnlyIdempotentCallsRunTwice() {
    AtomicLong repeated = new AtomicLong();
    Seeds.sweep(
        SEEDS,
        seed -> {
          try (PolicyRig rig = new PolicyRig(seed)) {
            new Run(rig, new SplittableRandom(seed)).play();
            repeated.addAndGet(
                rig.attempts.stream().filter(attempt -> attempt.runs.size() > 1).count());
          }
        });
    if (Seeds.isWholeSweep(SEEDS)) {
      assertThat(repeated).as("retried calls").hasPositiveValue();
    }
  }

  private static final class Run {
    private final PolicyRig rig;
    private final RandomGenerator random;
    private final boolean isIdempotent;
    private final List<Caller> callers = new ArrayList<>();
    private final List<Service> services = new ArrayList<>();

    Run(PolicyRig rig, RandomGenerator random) {
      this.rig = rig;
      this.random = random;
      this.isIdempotent = random.nextBoolean();
    }

    void play() {
      for (int node = 0; node < PolicyRig.NODES; node++) {
        rig.set(node, List.of(policy()));
        callers.add(rig.caller(node, "user" + node));
        callers.add(rig.caller(node + PolicyRig.NODES, "user-testers"));
      }
      for (int i = 0; i < 600; i++) {
        act();
        for (int steps = random.nextInt(8); steps > 0; steps--) {
          rig.cluster.step();
        }
      }
      rig.cluster.network().repair();
      rig.run(3_000);
      for (Caller caller : callers) {
        if (!caller.client.isOver()) {
          assertThat(caller.calls).as("answers").allMatch(attempt -> attempt.answers == 1);
        }
      }
      assertThat(rig.counts())
          .as("no call is still counted")
          .allMatch(
              it -> it.waiting() == 0 && !it.isStarved() && it.retryBudget().openCalls() == 0);
      for (Attempt attempt : rig.attempts) {
        int runsMax = "no".equals(attempt.dispatched) ? 0 : isIdempotent ? 3 : 1;
        assertThat(attempt.runs.size())
            .as("runs, with %s", attempt.error)
            .isLessThanOrEqualTo(runsMax);
      }
    }

    private void act() {
      int node = random.nextInt(PolicyRig.NODES);
      int other = (node + 1) % PolicyRig.NODES;
      Caller caller = callers.get(random.nextInt(callers.size()));
      switch (random.nextInt(100)) {
        case 0, 1, 2 -> addService();
        case 3, 4 -> loseService();
        case 5, 6 -> rig.set(node, random.nextInt(5) == 0 ? List.of() : List.of(policy()));
        case 7 -> rig.cluster.network().cut(node, other);
        case 8 -> rig.cluster.network().hold(node, other);
        case 9, 10 -> rig.cluster.network().repair();
        case 11 -> restartSometimes(node);
        case 12, 13, 14 -> cancelLatest(caller);
        default -> {
          if (random.nextInt(3) == 0) {
            rig.pass();
          } else if (!caller.client.isOver()) {
            caller.call(random.nextBoolean() ? 0 : 20 + random.nextInt(300));
          }
        }
      }
    }

    private void addService() {
      Service service =
          rig.service(
              random.nextInt(6),
              "service-v" + random.nextInt(3),
              ", \"concurrency\": " + (1 + random.nextInt(3)));
      service.workMillis = random.nextInt(120);
      service.error = random.nextInt(4) == 0 ? BROKEN : null;
      services.add(service);
    }

    private void loseService() {
      if (!services.isEmpty()) {
        services.remove(random.nextInt(services.size())).client.lose();
      }
    }

    private void restartSometimes(int node) {
      if (random.nextInt(4) == 0) {
        rig.restart(node);
        callers.add(rig.caller(node, "user"));
      }
    }

    private void cancelLatest(Caller caller) {
      if (!caller.calls.isEmpty() && !caller.client.isOver()) {
        caller.client.sendJson("[49, %d, {\"mode\": \"kill\"}]".formatted(caller.calls.size()));
      }
    }

    private CallPolicy policy() {
      Duration time = Duration.ofMillis(50 + random.nextInt(500));
      Split split =
          new Split(
              "version",
              Map.of("v1", 1 + random.nextInt(9), "v2", random.nextInt(3)),
              Sticky.values()[random.nextInt(Sticky.values().length)],
              List.of(new Split.Route(Set.of(), Set.of("testers"), "v" + random.nextInt(3))));
      return new CallPolicy(
          random.nextInt(5) == 0 ? "renamed" : "p",
          MatchPolicy.PREFIX,
          Uri.of("com."),
          random.nextInt(5) == 0 ? null : new Waiting(time, 1 + random.nextInt(60)),
          isIdempotent && random.nextInt(5) > 0,
          new Retries(random.nextInt(3), 20, random.nextInt(2)),
          random.nextBoolean() ? split : null,
          random.nextBoolean() ? time : Duration.ZERO,
          random.nextBoolean()
              ? new Ejection(2, time, time.multipliedBy(4), Duration.ofMillis(30), Set.of(BROKEN))
              : null);
    }
  }
}
