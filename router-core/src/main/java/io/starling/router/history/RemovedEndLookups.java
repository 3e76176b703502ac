package io.starling.router.history;

import io.starling.router.history.api.Place;
import io.starling.router.loop.Loop;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Lets the subscribers of a removed history share one lookup of its end. Results are not cached,
 * because an unreachable node can return with more events.
 *
 * <p>Callers must hold no {@link ReadMemory}, because a lookup waits for some. A query holds memory
 * from its start, so it does its own lookup.
 *
 * <p>Threads: belongs to one loop.
 */
final class RemovedEndLookups {

  private final Loop loop;
  private final Supplier<MetaProcedures> procedures;
  private final Histories histories;
  private final ReadMemory memory;

  /** The lookups that more subscribers can join, by {@link Place.Scope#history}. */
  private final Map<Long, Lookup> running = new HashMap<>();

  private record Waiter(Consumer<RemovedEnd> then, Consumer<Refusal> otherwise) {}

  RemovedEndLookups(
      Loop loop, Supplier<MetaProcedures> procedures, Histories histories, ReadMemory memory) {
    this.loop = loop;
    this.procedures = procedures;
    this.histories = histories;
    this.memory = memory;
  }

  /** Finds the end of a position's history. The callbacks run after the loop's current task. */
  void find(Place position, Consumer<RemovedEnd> then, Consumer<Refusal> otherwise) {
    long history = position.scope().history();
    Lookup lookup = running.get(history);
    if (lookup == null) {
      lookup = new Lookup(history);
      lookup.start(position);
      running.put(history, lookup);
    }
    lookup.waiters.add(new Waiter(then, otherwise));
  }

  /** Makes later subscribers start new lookups, because a history may have returned and grown. */
  void settingsChanged() {
    running.clear();
  }

  private final class Lookup {

    private final long history;
    private final List<Waiter> waiters = new ArrayList<>();

    Lookup(long history) {
      this.history = history;
    }

    /** The reservation limits concurrent lookups, since a client can name any history. */
    void start(Place position) {
      memory.forPage(
          reserved ->
              RemovedEnd.find(
                  loop,
                  procedures.get(),
                  histories,
                  position,
                  ReadMemory.closing(reserved, this::found),
                  ReadMemory.closing(reserved, this::failed)),
          this::failed);
    }

    /** Each waiter gets a task of its own, so that an exception affects no other subscriber. */
    private void found(RemovedEnd end) {
      running.remove(history, this);
      waiters.forEach(waiter -> HistoryPages.later(loop, end, waiter.then, waiter.otherwise));
    }

    private void failed(Refusal refusal) {
      running.remove(history, this);
      waiters.forEach(waiter -> loop.post(loop, () -> waiter.otherwise.accept(refusal), 0));
    }
  }
}
