package io.starling.router.dealer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The callees that have refused a call of this loop. Calls that can wait are offered to such a
 * callee only as far as it has reported room, so they do not travel back and forth.
 *
 * <pre>
 *   no gate --refusal--> closed --the callee reports n slots--> n calls pass --> closed
 *   a gate that has slots left when no call waits is removed
 * </pre>
 *
 * <p>If a callee cannot report room, one call passes at each tick and after each of its answers.
 *
 * <p>Threads: belongs to the callers' loop.
 */
final class Gates {

  private static final class Gate {
    final SequencedSet<CallQueue> queues = new LinkedHashSet<>();
    int slots;
    boolean isAsking;
  }

  private final Map<Callee, Gate> gates = new LinkedHashMap<>();
  private final VacancyQuestions questions;

  /** Advances a queue by one call, and returns whether that was possible. */
  private final Predicate<CallQueue> advance;

  Gates(VacancyQuestions questions, Predicate<CallQueue> advance) {
    this.questions = questions;
    this.advance = advance;
  }

  boolean isClosed(Callee callee) {
    Gate gate = find(callee);
    return gate != null && gate.slots == 0;
  }

  private @Nullable Gate find(Callee callee) {
    return gates.isEmpty() ? null : gates.get(callee);
  }

  /** Uses one of the callee's slots. */
  void pass(Callee callee) {
    Gate gate = find(callee);
    if (gate != null && gate.slots > 0) {
      gate.slots--;
    }
  }

  /** Stops offers to a callee until the next tick. */
  void pause(Callee callee) {
    gates.computeIfAbsent(callee, _ -> new Gate()).slots = 0;
  }

  /** Stops offers to a callee until it reports room. */
  void closeUntilVacant(Callee callee) {
    Gate gate = gates.computeIfAbsent(callee, _ -> new Gate());
    gate.slots = 0;
    ask(callee, gate);
  }

  /** Advances a queue as soon as one of these callees has room. */
  void notifyOf(Registration callees, CallQueue queue) {
    for (int i = 0; i < callees.size(); i++) {
      Gate gate = find(callees.callee(i));
      if (gate != null && gate.slots == 0) {
        gate.queues.add(queue);
      }
    }
  }

  /** Forgets a queue that has become empty. */
  void forget(CallQueue queue) {
    gates.values().forEach(gate -> gate.queues.remove(queue));
  }

  private void ask(Callee callee, Gate gate) {
    if (!gate.isAsking) {
      gate.isAsking = true;
      questions.ask(
          callee,
          slots -> {
            gate.isAsking = false;
            if (slots > 0) {
              open(callee, gate, slots);
            } else if (gate.queues.isEmpty()) {
              gates.remove(callee);
            }
          });
    }
  }

  /** Returns whether the callee has a gate that no report will open. */
  boolean isPaused(Callee callee) {
    Gate gate = find(callee);
    return gate != null && !gate.isAsking;
  }

  /** Lets one call through a paused gate. */
  void probe(Callee callee) {
    Gate gate = find(callee);
    if (gate != null && !gate.isAsking) {
      open(callee, gate, 1);
    }
  }

  /** Lets one call through each paused gate. */
  void tick() {
    List<Callee> callees = new ArrayList<>(gates.keySet());
    callees.forEach(this::probe);
  }

  private void open(Callee callee, Gate gate, int slots) {
    gate.slots = slots;
    while (gate.slots > 0 && !gate.queues.isEmpty()) {
      CallQueue queue = gate.queues.removeFirst();
      if (advance.test(queue) && !queue.isEmpty()) {
        gate.queues.add(queue);
      }
    }
    if (gate.slots == 0) {
      ask(callee, gate);
    } else if (!gate.isAsking) {
      gates.remove(callee);
    }
  }
}
