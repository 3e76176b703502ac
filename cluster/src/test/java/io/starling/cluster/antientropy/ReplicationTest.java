package io.starling.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.antientropy.DurableMessage.Part;
import io.starling.cluster.antientropy.DurableMessage.Seen;
import io.starling.cluster.antientropy.DurableMessage.Wanted;
import io.starling.cluster.plane.Effects;
import io.starling.cluster.simulation.Simulation;
import io.starling.store.Clock;
import io.starling.store.Delta;
import io.starling.store.Key;
import io.starling.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The replication of one node, step by step. */
class ReplicationTest {

  private static final UUID OTHER = new UUID(7, 7);

  private final Simulation simulation = new Simulation(1);
  private final History history = new History();
  private final DurableProgram copy = newCopy();
  private final Replication replication = new Replication(copy.store().self(), copy, 0);
  private final Shell shell = new Shell();

  private final DurableProgram other = newCopy();

  /** What the other node has seen when it has written something. */
  private Clock ahead = Clock.EMPTY;

  private DurableProgram newCopy() {
    return DurableProgram.of(simulation.add(node -> new DurableProgram(node, history)));
  }

  /** Keeps what is sent, and wakes the replication as its contract says. */
  private final class Shell implements Effects<DurableMessage> {

    private final List<DurableMessage> sent = new ArrayList<>();
    private final List<UUID> asked = new ArrayList<>();
    private long alarm = Long.MAX_VALUE;

    @Override
    public void send(UUID node, DurableMessage message) {
      sent.add(message);
      if (message instanceof Wanted) {
        asked.add(node);
      }
    }

    @Override
    public void wake(long at) {
      alarm = Math.min(alarm, at);
    }

    void runUntil(long end) {
      while (alarm <= end) {
        long now = alarm;
        alarm = Long.MAX_VALUE;
        replication.woken(now, this);
      }
    }

    long wanted() {
      return sent.stream().filter(Wanted.class::isInstance).count();
    }
  }

  @BeforeEach
  void link() {
    other.commit(new Transaction().put(new Key("r", "user", "ann"), new byte[1]));
    ahead = other.clock();
    replication.woken(0, shell);
    replication.linked(OTHER, 0, shell);
    replication.received(OTHER, new Seen(Clock.EMPTY), 0, shell);
  }

  private static long millis(long millis) {
    return Duration.ofMillis(millis).toNanos();
  }

  @Test
  void aLostChangeIsAskedForSoonThoughSomethingElseIsDueBefore() {
    long justBeforeAComparison = millis(9_900);
    shell.runUntil(justBeforeAComparison);

    replication.received(OTHER, new Seen(ahead), justBeforeAComparison, shell);
    shell.runUntil(millis(10_900));

    assertThat(shell.wanted()).isEqualTo(1);
  }

  @Test
  void allOthersAreAskedInTurnWhenTheyHang() {
    List<UUID> others = List.of(OTHER, new UUID(7, 8), new UUID(7, 9));
    others.stream().skip(1).forEach(other -> replication.linked(other, 0, shell));
    others.forEach(other -> replication.received(other, new Seen(ahead), 0, shell));

    shell.runUntil(millis(11_000));
    assertThat(shell.asked).containsExactlyInAnyOrderElementsOf(others);
    assertThat(replication.isCatchingUp()).as("one may still answer").isTrue();

    shell.runUntil(millis(21_000));
    assertThat(replication.isCatchingUp()).isFalse();
  }

  @Test
  void whatOnlyThisNodeHasIsSafeBeforeItTakesOverAllOfAnother() {
    replication.received(OTHER, new Seen(ahead), 0, shell);
    shell.runUntil(millis(1_000));
    Delta part = new Delta(ahead, ahead, Map.of(), null, null, List.of());

    replication.received(OTHER, new Part(copy.clock().hash(), part), millis(1_000), shell);
    assertThat(shell.wanted()).as("questions while it is written").isEqualTo(1);

    replication.merged(true, millis(1_000), shell);
    assertThat(shell.sent.getLast()).isEqualTo(new Wanted(Clock.EMPTY, null));
  }

  @Test
  void betweenPartsOfWhatIsNewOtherWorkGetsItsTurn() {
    replication.received(OTHER, new Seen(ahead), 0, shell);
    shell.runUntil(millis(1_000));
    Delta first =
        new Delta(ahead, Clock.EMPTY, Map.of(), null, new Key("r", "user", "ann"), List.of());

    replication.received(OTHER, new Part(copy.clock().hash(), first), millis(1_000), shell);
    replication.merged(true, millis(1_040), shell);
    shell.runUntil(millis(1_079));
    assertThat(shell.wanted()).as("questions while it rests").isEqualTo(1);
    assertThat(replication.isCatchingUp()).isTrue();

    shell.runUntil(millis(1_080));
    assertThat(shell.wanted()).isEqualTo(2);
  }

  @Test
  void aNodeThatWasAwayDoesNotRest() {
    UUID third = new UUID(7, 9);
    replication.linked(third, 0, shell);
    replication.received(third, new Seen(ahead), 0, shell);
    Delta first =
        new Delta(ahead, Clock.EMPTY, Map.of(), null, new Key("r", "user", "ann"), List.of());

    replication.received(third, new Part(copy.clock().hash(), first), millis(100), shell);
    replication.merged(true, millis(140), shell);

    assertThat(shell.wanted()).isEqualTo(2);
  }

  @Test
  void whatTheDiskHasNotTakenIsTriedAgain() {
    Delta partWithoutTheRest = other.missing(Clock.EMPTY, null);
    copy.store().merge(partWithoutTheRest, false, Clock.EMPTY, 0);
    shell.runUntil(millis(15_000));
    assertThat(copy.clock()).as("nothing is to be done").isEqualTo(Clock.EMPTY);

    replication.refused();
    shell.runUntil(millis(30_000));

    assertThat(copy.clock().head(copy.store().self())).as("writes of its own").isPositive();
  }
}
