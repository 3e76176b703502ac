package io.starling.node.admin;

import io.starling.node.storage.LocalData;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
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

  /** The query's flag for a leave that any problem refuses. */
  static final String UNFORCED = "unforced";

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
    volatile String step = "";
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
      boolean isUnforced = Boolean.TRUE.equals(query.get(UNFORCED));
      Thread.ofVirtual().name("starling-departure").start(() -> run(started, isUnforced));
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

  /**
   * Moves the clients and the data, and returns the problems. The clients stay if a refusal is
   * certain. It is not on a full disk, because other nodes may hold all data already.
   */
  private List<String> move(Consumer<String> progress, boolean isUnforced) {
    if (isUnforced && !isDiskFull.getAsBoolean()) {
      List<String> problems = data.prepareHandOver(progress);
      if (!problems.isEmpty()) {
        return problems;
      }
    }
    progress.accept("clients");
    return clients.moveClients() ? data.handOver(progress) : List.of("the node is stopping");
  }

  /** The decision takes effect on the thread that makes it, so before its request is answered. */
  private void run(Attempt attempt, boolean isUnforced) {
    List<String> problems = move(step -> attempt.step = step, isUnforced);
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
