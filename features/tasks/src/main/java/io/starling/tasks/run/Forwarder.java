package io.starling.tasks.run;

import io.starling.router.heap.UserTurns;
import io.starling.router.port.RemoteNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Takes this node's requests to the runner, and repeats them while the runner changes.
 *
 * <p>A request first allows only a small reply. Those that need a large one take turns, so that
 * many readers of a large result cannot fill the heap.
 *
 * <p>The memory budget bounds the open requests, but an expired one can still wait on a slow link.
 * So a node gets no further requests while one of its replies is overdue.
 */
final class Forwarder {

  private static final long PATIENCE_MILLIS = 10_000;
  private static final int LARGE_AT_ONCE = 4;

  private static final class Pending {
    final Consumer<Reply> then;
    Request request;
    long deadline;

    Pending(Request request, Consumer<Reply> then) {
      this.request = request;
      this.then = then;
    }
  }

  private record Asked(RemoteNode node, long due) {}

  private final RealmContext context;
  private final Election election;
  private final Set<Pending> open = new LinkedHashSet<>();
  private final SequencedSet<Pending> unsent = new LinkedHashSet<>();
  private final UserTurns<Pending> awaitingTurn = new UserTurns<>(it -> userOf(it.request));
  private final Set<Pending> large = new HashSet<>();
  private final Map<Pending, Asked> unanswered = new HashMap<>();
  private Set<RemoteNode> overdue = Set.of();
  private boolean isStopping;

  Forwarder(RealmContext context, Election election) {
    this.context = context;
    this.election = election;
  }

  void submit(Request request, Consumer<Reply> then) {
    Pending pending = new Pending(request, then);
    pending.deadline = context.machine().uptime() + request.waitMillis() + PATIENCE_MILLIS;
    open.add(pending);
    if (isStopping && request.waitMillis() > 0) {
      finish(pending, Reply.NO_RUNNER);
    } else if (unsent.isEmpty()) {
      send(pending);
    } else {
      unsent.add(pending); // Tasks keep the order in which they were started.
    }
  }

  private void send(Pending pending) {
    Runner runner = election.runner();
    RemoteNode leader = election.leader();
    boolean mayBeLarge = large.contains(pending);
    if (runner != null) {
      runner.handle(pending.request, mayBeLarge, reply -> answered(pending, reply));
    } else if (leader == null) {
      answered(pending, Reply.NO_RUNNER);
    } else if (overdue.contains(leader)) {
      unsent.add(pending);
    } else {
      long timeout = pending.request.waitMillis() + PATIENCE_MILLIS;
      unanswered.put(pending, new Asked(leader, context.machine().uptime() + timeout));
      context
          .machine()
          .ask(
              leader,
              List.of(RealmTasks.REQUEST, pending.request.toValues(), mayBeLarge),
              timeout,
              answer -> context.thread().execute(() -> answered(pending, Reply.from(answer))));
    }
  }

  private void answered(Pending pending, Reply reply) {
    unanswered.remove(pending);
    if (!open.contains(pending)) {
      return;
    }
    pending.request = pending.request.withoutWait();
    if (reply.equals(Reply.TOO_LARGE)) {
      awaitingTurn.add(pending);
      grantTurns();
    } else if (reply.equals(Reply.NO_RUNNER)
        && !(isStopping && context.machine().peers().isEmpty())) {
      unsent.add(pending);
      election.pollSoon();
    } else {
      finish(pending, reply);
    }
  }

  private static String userOf(Request request) {
    return switch (request) {
      case Request.Get get -> get.caller().user();
      case Request.Follow follow -> follow.caller().user();
      case Request.Search search -> search.caller().user();
      default -> UserTurns.NODE;
    };
  }

  private void grantTurns() {
    while (large.size() < LARGE_AT_ONCE && !awaitingTurn.isEmpty()) {
      Pending next = awaitingTurn.removeFirst();
      large.add(next);
      send(next);
    }
  }

  private void finish(Pending pending, Reply reply) {
    open.remove(pending);
    unsent.remove(pending);
    awaitingTurn.remove(pending);
    if (large.remove(pending)) {
      context.thread().execute(this::grantTurns);
    }
    pending.then.accept(reply);
  }

  void tick() {
    for (int left = unsent.size(); left > 0; left--) {
      send(unsent.removeFirst());
    }
  }

  /** Fails the requests whose time has ended. */
  void expire(long uptime) {
    fail(pending -> uptime >= pending.deadline);
    overdue =
        unanswered.values().stream()
            .filter(asked -> uptime >= asked.due)
            .map(Asked::node)
            .collect(Collectors.toSet());
  }

  /** Fails the waiting followers, which would otherwise delay the node's shutdown. */
  void stop() {
    isStopping = true;
    fail(pending -> pending.request.waitMillis() > 0);
  }

  private void fail(Predicate<Pending> which) {
    open.stream().filter(which).toList().forEach(pending -> finish(pending, Reply.NO_RUNNER));
  }
}
