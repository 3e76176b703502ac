package io.starling.tasks.run;

import io.starling.kit.log.VirtualTime;
import io.starling.router.policy.TaskPolicy;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Input;
import io.starling.tasks.state.Mandate;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Nodes that run one realm's tasks in virtual time. */
final class SimulatedCluster {

  /** A procedure whose finished tasks are kept for a day. */
  static final String KEPT = "kept";

  /** A procedure whose finished tasks expire after a second, which causes compactions. */
  static final String BRIEF = "brief";

  static final Duration DAY = Duration.ofDays(1);

  final RandomGenerator random;
  final VirtualTime time;
  final List<SimulatedNode> nodes = new ArrayList<>();
  final SimulatedApplication application = new SimulatedApplication();
  TaskSettings settings = new TaskSettings(1 << 20, 1 << 20, 1 << 20, 1 << 20);
  long memory = 64 << 20;
  boolean isRestarting;

  SimulatedCluster(long seed) {
    random = new SplittableRandom(seed);
    time = new VirtualTime(random);
    application.policies.put(KEPT, new TaskPolicy(3, DAY, null, 4, DAY, null));
    application.policies.put(BRIEF, new TaskPolicy(3, DAY, null, 4, Duration.ofSeconds(1), null));
  }

  void startNodes(int count) {
    IntStream.range(0, count).forEach(tag -> nodes.add(new SimulatedNode(this, tag)));
    heal();
  }

  /** Starts and connects all nodes, and waits until they are ready. */
  void heal() {
    nodes.forEach(SimulatedNode::start);
    nodes.forEach(node -> nodes.forEach(node::connect));
    runUntil(
        "all nodes are ready", () -> nodes.stream().allMatch(node -> node.tasks().hasCaughtUp()));
  }

  SimulatedNode anyNode() {
    return nodes.get(random.nextInt(nodes.size()));
  }

  SimulatedNode runner() {
    runUntil("one runner", () -> nodes.stream().filter(SimulatedNode::isRunner).count() == 1);
    return nodes.stream().filter(SimulatedNode::isRunner).findFirst().orElseThrow();
  }

  void runUntil(String what, BooleanSupplier condition) {
    long deadline = time.millis() + 300_000;
    while (!condition.getAsBoolean()) {
      if (time.millis() > deadline) {
        throw new AssertionError("never happened: " + what);
      }
      time.advance(50);
    }
  }

  Request.Start newTask(String procedure, String user, long delayMillis, int bytes) {
    Caller caller =
        new Caller(
            user,
            "",
            "",
            "",
            new Caller.Grantee(Caller.Kind.USER, user, List.of(), ""),
            "",
            0,
            List.of());
    return new Request.Start(
        new UUID(random.nextLong(), 1),
        new Mandate(Uri.of(procedure), caller, false, false),
        delayMillis,
        application.policies.get(procedure).deadline(),
        new Input(new byte[bytes], new byte[0], "", null));
  }

  Reply ask(SimulatedNode node, Request request) {
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    node.tasks().submit(request, reply::complete);
    runUntil("a reply", reply::isDone);
    return reply.join();
  }
}
