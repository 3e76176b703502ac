package io.starling.node.admin;

import io.starling.node.storage.LocalData;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * This node's side of {@code cluster leave}. It moves its clients and then its data, and waits for
 * the {@link MemberRemoval} of any node to decide. Without a decision it stays, and accepts both
 * again.
 *
 * <p>Threads: safe for all.
 */
final class Departure {

  static final String QUERY = "cluster.departure";

  private static final long DECISION_SECONDS = 120;

  /** What the deciding node wants. Each can be repeated. Nodes exchange these names. */
  enum Request {
    PREPARE,
    LEAVE,
    STAY
  }

  /** The answer to a request. Nodes exchange these names. */
  enum Stage {
    MOVING,
    PREPARED,
    LEAVING,
    REFUSED
  }

  private static final class Attempt {
    final String id;
    final CompletableFuture<Boolean> decision = new CompletableFuture<>();
    volatile String step = "clients";
    volatile @Nullable List<String> problems;
    volatile boolean isOver;

    Attempt(String id) {
      this.id = id;
    }
  }

  private final ClientMover clients;
  private final LocalData data;
  private final BooleanSupplier isDiskFull;
  private final Runnable leave;
  private @Nullable Attempt current;

  /**
   * Creates the departure of a node that is not leaving yet.
   *
   * @param leave removes this node from the cluster
   */
  Departure(ClientMover clients, LocalData data, BooleanSupplier isDiskFull, Runnable leave) {
    this.clients = clients;
    this.isDiskFull = isDiskFull;
    this.data = data;
    this.leave = leave;
  }

  synchronized Map<String, ?> answer(Map<?, ?> query) {
    String id = String.valueOf(query.get("attempt"));
    Request request = Request.valueOf(String.valueOf(query.get("request")));
    if (request == Request.PREPARE && (current == null || current.isOver)) {
      Attempt started = new Attempt(id);
      current = started;
      Thread.ofVirtual().name("starling-departure").start(() -> run(started));
    }
    Attempt attempt = current;
    if (attempt == null || !attempt.id.equals(id)) {
      return Map.of("stage", Stage.REFUSED.name());
    }
    List<String> problems = attempt.problems;
    if (request != Request.PREPARE) {
      attempt.decision.complete(request == Request.LEAVE && problems != null);
      return Map.of("stage", (attempt.decision.join() ? Stage.LEAVING : Stage.REFUSED).name());
    }
    return problems == null
        ? Map.of("stage", Stage.MOVING.name(), "step", attempt.step)
        : Map.of(
            "stage",
            Stage.PREPARED.name(),
            "problems",
            problems,
            "disk_full",
            isDiskFull.getAsBoolean());
  }

  /** The decision takes effect on the thread that makes it, so before its request is answered. */
  private void run(Attempt attempt) {
    List<String> problems =
        clients.moveClients()
            ? data.handOver(step -> attempt.step = step)
            : List.of("the node is stopping");
    CompletableFuture<?> _ =
        attempt
            .decision
            .completeOnTimeout(false, DECISION_SECONDS, TimeUnit.SECONDS)
            .thenAccept(
                leaves -> {
                  if (leaves) {
                    leave.run();
                  } else {
                    data.cancelHandOver();
                    clients.acceptClients();
                    attempt.isOver = true;
                  }
                });
    attempt.problems = problems;
  }
}
