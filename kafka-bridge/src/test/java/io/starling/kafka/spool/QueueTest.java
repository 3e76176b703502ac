package io.starling.kafka.spool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.starling.store.disk.SimulatedDisk;
import io.starling.store.disk.SimulatedDisk.PowerLost;
import io.starling.store.log.JournalSettings;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@FullTier
class QueueTest {

  private static final int LIVES = 400;
  private static final JournalSettings SETTINGS =
      new JournalSettings(2_000, 0, 1 << 20, Duration.ofDays(10_000), true, new UUID(1, 2));

  /** The next number that somebody wants to queue. */
  private long tried;

  private final Set<Long> acknowledged = new HashSet<>();
  private final Set<Long> arrived = new HashSet<>();

  /**
   * Kafka gets each entry, in their order but for what comes again, wherever the node is killed.
   */
  @Test
  void nothingIsMissingWhereverTheNodeIsKilled() throws IOException {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    SimulatedDisk disk = new SimulatedDisk(random);
    for (int life = 0; life < LIVES; life++) {
      disk.losePowerAfter(random.nextInt(150));
      try {
        while (true) {
          live(Queue.open(disk, SETTINGS), random);
        }
      } catch (PowerLost cut) {
        disk = disk.restart();
      }
    }
    Queue queue = Queue.open(disk, SETTINGS);
    read(queue, Integer.MAX_VALUE).forEach(entry -> arrived.add(numberIn(entry)));

    assertThat(acknowledged).hasSizeGreaterThan(LIVES);
    acknowledged.removeAll(arrived);
    assertThat(acknowledged).as("missing with -Dseed=" + seed).isEmpty();
  }

  private void live(Queue queue, Random random) throws IOException {
    List<Spool.Entry> underWay = new ArrayList<>();
    for (int turns = random.nextInt(30); turns > 0; turns--) {
      switch (random.nextInt(6)) {
        case 0, 1 -> {
          List<byte[]> some = some(random);
          queue.append(some);
          acknowledge(some);
        }
        case 2 -> {
          if (queue.isRead()) {
            List<byte[]> some = some(random);
            underWay.addAll(queue.appendRead(some));
            acknowledge(some);
          }
        }
        case 3 -> underWay.addAll(read(queue, random.nextInt(10)));
        case 4 -> {
          for (int i = random.nextInt(10); i > 0 && !underWay.isEmpty(); i--) {
            Spool.Entry entry = underWay.remove(random.nextInt(underWay.size()));
            arrived.add(numberIn(entry));
            queue.confirm(entry);
          }
        }
        default -> queue.tidy();
      }
    }
    queue.close();
  }

  private List<byte[]> some(Random random) {
    List<byte[]> entries = new ArrayList<>();
    for (int i = random.nextInt(5); i >= 0; i--) {
      entries.add(ByteBuffer.allocate(8 + random.nextInt(300)).putLong(0, ++tried).array());
    }
    return entries;
  }

  private void acknowledge(List<byte[]> entries) {
    entries.forEach(entry -> acknowledged.add(ByteBuffer.wrap(entry).getLong()));
  }

  private static long numberIn(Spool.Entry entry) {
    return ByteBuffer.wrap(entry.bytes()).getLong();
  }

  private static List<Spool.Entry> read(Queue queue, int most) throws IOException {
    List<Spool.Entry> read = new ArrayList<>();
    while (read.size() < most) {
      Spool.Entry next = queue.next(lost -> fail("%d entries are damaged", lost));
      if (next == null) {
        break;
      }
      if (!read.isEmpty()) {
        assertThat(numberIn(next)).isGreaterThan(numberIn(read.getLast()));
      }
      read.add(next);
    }
    return read;
  }
}
