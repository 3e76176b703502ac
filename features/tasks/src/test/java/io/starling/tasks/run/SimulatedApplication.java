package io.starling.tasks.run;

import io.starling.kit.attempt.Verdict;
import io.starling.kit.report.LossCause;
import io.starling.router.policy.TaskPolicy;
import io.starling.router.port.CallOutcome.Failure;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Mandate;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A realm in which everything is allowed, and whose calls the test answers. */
final class SimulatedApplication implements Application {

  /** An attempt that a worker has. */
  static final class Call {
    final Assignment assignment;
    final Consumer<Signal> signals;
    boolean isOver;

    Call(Assignment assignment, Consumer<Signal> signals) {
      this.assignment = assignment;
      this.signals = signals;
    }

    void end(Signal last) {
      isOver = true;
      signals.accept(last);
    }

    void crash() {
      end(Signal.Failed.of(Verdict.Cause.CRASH, WampUris.CANCELED, "the worker crashed"));
    }

    void fail(Uri error) {
      end(new Signal.Failed(Verdict.of(Failure.of(error, "")), error, "", new byte[0]));
    }

    void complete(String result) {
      end(new Signal.Completed(result.getBytes(StandardCharsets.UTF_8)));
    }
  }

  final Map<String, TaskPolicy> policies = new HashMap<>();
  final Map<String, Long> losses = new HashMap<>();
  final List<Call> calls = new ArrayList<>();
  final Set<Caller> revoked = new HashSet<>();
  Consumer<Call> worker = _ -> {};
  int capacity = Integer.MAX_VALUE;

  /** Whether calls other than tasks use all capacity. */
  boolean isOccupied;

  List<Call> open() {
    return calls.stream().filter(call -> !call.isOver).toList();
  }

  @Override
  public Runnable invoke(Assignment assignment, Consumer<Signal> signals) {
    Call call = new Call(assignment, signals);
    if (isOccupied || open().size() >= capacity) {
      call.end(new Signal.Refused(true));
    } else {
      calls.add(call);
      worker.accept(call);
    }
    return () -> call.isOver = true;
  }

  @Override
  public @Nullable TaskPolicy policy(Uri procedure) {
    return policies.get(procedure.text());
  }

  @Override
  public @Nullable Duration keep(Uri procedure) {
    TaskPolicy policy = policy(procedure);
    return policy == null ? null : policy.keep();
  }

  @Override
  public boolean isHeld(Uri procedure) {
    return false;
  }

  @Override
  public boolean hasWorker(Uri procedure) {
    return capacity > 0;
  }

  @Override
  public Standing standing(Mandate mandate) {
    return revoked.contains(mandate.caller()) ? Standing.REVOKED : Standing.ALLOWED;
  }

  @Override
  public Consumer<Stream<Caller>> planDeletionOfRevocations() {
    Set<Caller> noted = new HashSet<>(revoked);
    return needed -> {
      needed.forEach(noted::remove);
      revoked.removeAll(noted);
    };
  }

  @Override
  public boolean mayRead(Caller caller, Mandate mandate) {
    return true;
  }

  @Override
  public boolean mayReadOutput(Caller caller, Mandate mandate) {
    return mayRead(caller, mandate);
  }

  @Override
  public boolean mayList(Caller caller, Mandate mandate) {
    return true;
  }

  @Override
  public boolean owns(Caller caller, Mandate mandate) {
    return true;
  }

  @Override
  public void countLoss(LossCause cause, long tasks, @Nullable Uri procedure) {
    if (tasks > 0) {
      losses.merge(cause.label(), tasks, Long::sum);
    }
  }
}
