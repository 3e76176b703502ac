package io.starling.kit.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.RemoteNode;
import io.starling.store.disk.SimulatedFolder;
import io.starling.store.log.JournalEntry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

/** A log that wants more replicas than it has, beside a node whose link does not keep up. */
class CongestedLinkTest implements LogNetwork {

  private static final LogPolicy POLICY = new LogPolicy(0, 1 << 20, Duration.ZERO, 3, false);

  private final Random random = new Random(1);
  private final VirtualTime time = new VirtualTime(random);
  private final LogHost host = new LogHost(time.schedulerOf(Runnable::run), 1 << 20, 1 << 20);
  private final ReplicatedLog<JournalEntry> log =
      PlainEntries.open(host, new SimulatedFolder(random), POLICY, this);
  private final RemoteNode peer =
      new StubPeer(1) {
        @Override
        public boolean keepsUp() {
          return false;
        }
      };
  private boolean isLinked = true;
  private long stored;

  @Test
  void aNodeThatIsUpToDateGetsEachEntryBeforeItIsConfirmed() {
    for (long id = 1; id <= 3; id++) {
      assertThat(storedAtConfirmationOf(id)).isEqualTo(id);
    }
  }

  @Test
  void aNodeThatHasMissedEntriesDoesNotCatchUpYet() {
    isLinked = false;
    storedAtConfirmationOf(1);
    isLinked = true;

    assertThat(storedAtConfirmationOf(2)).isZero();
  }

  private long storedAtConfirmationOf(long id) {
    CompletableFuture<Long> confirmed = new CompletableFuture<>();
    log.append(new JournalEntry(id, time.millis(), new byte[1]));
    log.flush();
    log.whenReplicated(delay -> confirmed.complete(delay == null ? stored : REFUSED));
    time.advance(1_000);
    return confirmed.resultNow();
  }

  @Override
  public boolean isClustered() {
    return true;
  }

  @Override
  public List<RemoteNode> reachable() {
    return isLinked ? List.of(peer) : List.of();
  }

  @Override
  public boolean isWhole() {
    return isLinked;
  }

  @Override
  public void send(RemoteNode to, long generation, byte[] message, LongConsumer answer) {
    ReplicationBatch batch = ReplicationBatch.decode(ByteBuffer.wrap(message));
    if (!batch.entries().isEmpty()) {
      stored = batch.end() - 1;
    }
    answer.accept(stored);
  }
}
