package io.starling.kit.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.log.LocalLog.Numbering;
import io.starling.store.disk.SimulatedDisk.PowerLost;
import io.starling.store.disk.SimulatedFolder;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalKeys;
import io.starling.store.log.LogFailedException;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Two nodes, one of which publishes and sends its events to the other during its own sync. The
 * power of either is cut ten times in each of 100 seeds, or {@code -Dseeds=100000} that change from
 * run to run; {@code -Dseed=} replays one.
 */
class PowerCutLogTest {

  private static final LogPolicy BOUNDS = new LogPolicy(0, 1 << 18, Duration.ZERO, 2, false);

  private static final int SEEDS = 100;
  private static final int CUTS_OF_SEED = 10;

  @Test
  @Sweep
  void whatPublishersWereToldIsOnBothNodesInItsOrder() {
    AtomicLong replicasAhead = new AtomicLong();
    Seeds.sweep(SEEDS, seed -> replicasAhead.addAndGet(run(seed)));
    if (Seeds.isWholeSweep(SEEDS)) {
      assertThat(replicasAhead).as("cuts that left the replica ahead").hasPositiveValue();
    }
  }

  private static int run(long seed) throws IOException {
    Nodes nodes = new Nodes(new Random(seed));
    for (int i = 0; i < CUTS_OF_SEED; i++) {
      nodes.liveUntilCut();
    }
    return nodes.replicasAhead;
  }

  /** The ids of events are their numbers, so that each can be told wherever it is. */
  private static final class Nodes {

    private final RandomGenerator random;
    private SimulatedFolder own;
    private SimulatedFolder other;
    private boolean isOwnCut;
    private int replicasAhead;

    /** The last event whose publisher was told that it is safe. */
    private long told;

    /** Of the events that publishers were told of; 0 before the first. */
    private long sequence;

    /** The last event that was cleared, or may have been. */
    private long cleared;

    Nodes(RandomGenerator random) {
      this.random = random;
      this.own = new SimulatedFolder(random);
      this.other = new SimulatedFolder(random);
    }

    private void cutPower() {
      (isOwnCut ? own : other).open().losePowerAfter(random.nextInt(150));
    }

    void liveUntilCut() throws IOException {
      isOwnCut = random.nextBoolean();
      cutPower();
      try {
        while (true) {
          live();
        }
      } catch (PowerLost | LogFailedException cut) {
        if (cut instanceof LogFailedException) { // The replica has lost power during a send.
          assertThat(cut).hasRootCauseInstanceOf(PowerLost.class);
        }
        if (isOwnCut) {
          own = own.restart();
        } else {
          other = other.restart();
        }
      }
    }

    /** From the start of both nodes until both are killed or stopped. */
    private void live() throws IOException {
      LocalLog log =
          LocalLog.open(new LogFiles(own, JournalKeys.NONE), BOUNDS, Numbering.OWN, random);
      Numbering numbers = new Numbering(log.sequence(), log.oldest());
      LocalLog copy = LocalLog.open(new LogFiles(other, JournalKeys.NONE), BOUNDS, numbers, random);
      assertThat(log.sequence())
          .as("nothing looks like damage")
          .isEqualTo(sequence == 0 ? log.sequence() : sequence);
      check(log);
      check(copy);
      if (copy.latest() > log.latest()) {
        assertThat(log.isInDoubt()).as("it knows that the replica may be ahead").isTrue();
        replicasAhead++;
        beginSequence();
        return;
      }
      log.clearDoubt();
      for (int turns = random.nextInt(30); turns >= 0; turns--) {
        publish(log, copy);
        while (copy.latest() < log.latest()) {
          long next = copy.latest() + 1;
          copy.follow(next, log.page(next));
        }
        told = log.latest();
        sequence = log.sequence();
        if (random.nextInt(50) == 0) {
          cleared = told;
          log.evictBefore(told + 1);
        }
        log.trim(BOUNDS, 0);
        copy.evictBefore(log.oldest());
      }
      if (random.nextInt(4) == 0) {
        log.close();
      }
    }

    /** The old logs have been checked, and are never written again. */
    private void beginSequence() {
      own = new SimulatedFolder(random);
      other = new SimulatedFolder(random);
      told = 0;
      sequence = 0;
      cleared = 0;
      cutPower();
    }

    private void publish(LocalLog log, LocalLog copy) throws IOException {
      List<JournalEntry> events = new ArrayList<>();
      for (long id = log.latest() + 1 + random.nextInt(4); id > log.latest(); id--) {
        events.addFirst(new JournalEntry(id, id, new byte[random.nextInt(10) == 0 ? 20_000 : 150]));
      }
      long first = log.latest() + 1;
      log.append(
          events,
          () -> {
            try {
              copy.follow(first, events);
            } catch (IOException failure) {
              throw new AssertionError(failure);
            }
          });
    }

    private void check(LocalLog log) throws IOException {
      assertThat(log.latest()).isGreaterThanOrEqualTo(told);
      assertThat(log.bytes() > 1 << 16 || log.oldest() <= cleared + 1).isTrue(); // Or too many.
      long next = log.oldest();
      while (next <= log.latest()) {
        for (JournalEntry event : log.page(next)) {
          if (event.id() != next++) { // There are millions: no object for each.
            throw new AssertionError("event " + event.id() + " has the number " + (next - 1));
          }
        }
      }
    }
  }
}
