package io.starling.events;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.store.disk.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time by which stored events expire. A wrong wall clock can delay expiry, but cannot bring it
 * forward.
 *
 * <p>The clock follows the slowest wall clock among this node and its reachable peers. It compares
 * that reading with the node's uptime, which is monotonic and is summed over restarts. When the
 * reading jumps forward, a history ignores the jump until its whole retention time has passed in
 * uptime. By then every event from before the jump has really expired. A node cannot tell downtime
 * from a jump, so downtime is handled like one.
 *
 * <p>Threads: safe for all. Only the constructor and {@link #save} wait for the disk.
 */
final class RetentionClock {

  private static final Logger LOG = LoggerFactory.getLogger(RetentionClock.class);

  /** Smaller jumps, such as clock corrections and quick restarts, take effect at once. */
  private static final long TOLERANCE_MILLIS = 60_000;

  private static final int JUMPS_MAX = 256;

  /**
   * A reading of the wall clock, in milliseconds.
   *
   * @param uptime when it was taken
   * @param offset the wall clock minus the uptime
   */
  private record Reading(long uptime, long offset) {

    static Reading parse(String line) {
      int space = line.indexOf(' ');
      return new Reading(
          Long.parseLong(line.substring(0, space)), Long.parseLong(line.substring(space + 1)));
    }

    String line() {
      return uptime + " " + offset + "\n";
    }
  }

  private final Path file;
  private final InstantSource wall;
  private final LongSupplier nanos;
  private final long startNanos;
  private final long earlierUptime;

  /** The last reading before each forward jump. Uptimes and offsets both ascend. */
  private final Deque<Reading> beforeJumps = new ArrayDeque<>();

  private Reading latest;
  private volatile long peerOffset;

  /**
   * Continues from the saved state.
   *
   * @param nanos a monotonic clock
   * @param lastWrite when events were last written; used if there is no saved state
   */
  RetentionClock(
      Path file, InstantSource wall, LongSupplier nanos, Supplier<OptionalLong> lastWrite) {
    this.file = file;
    this.wall = wall;
    this.nanos = nanos;
    this.startNanos = nanos.getAsLong();
    beforeJumps.addAll(load(file));
    this.latest =
        beforeJumps.isEmpty()
            ? new Reading(0, lastWrite.get().orElseGet(wall::millis))
            : beforeJumps.removeLast();
    this.earlierUptime = latest.uptime;
  }

  private static List<Reading> load(Path file) {
    try {
      return Files.readAllLines(file, US_ASCII).stream().map(Reading::parse).toList();
    } catch (NoSuchFileException _) {
      return List.of();
    } catch (IOException | NumberFormatException | IndexOutOfBoundsException damaged) {
      LOG.atWarn()
          .addKeyValue("file", file)
          .addKeyValue("error", damaged)
          .log("the retention clock cannot be read; it continues from the last stored event");
      return List.of();
    }
  }

  /** Sets how far the slowest clock of a reachable peer is ahead; negative if it is behind. */
  void setPeerOffset(long millis) {
    peerOffset = Math.min(0, millis);
  }

  /** Returns the current time for data with this retention time, in milliseconds since 1970. */
  synchronized long millis(Duration retention) {
    Reading now = read();
    long since = now.uptime - retention.toMillis();
    for (Reading before : beforeJumps) {
      if (before.uptime > since) {
        return now.uptime + before.offset; // The first has the lowest offset.
      }
    }
    return now.uptime + now.offset;
  }

  private Reading read() {
    long uptime = earlierUptime + TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - startNanos);
    long offset = wall.millis() + peerOffset - uptime;
    if (offset - latest.offset > TOLERANCE_MILLIS) {
      addJump(new Reading(uptime, latest.offset));
    }
    while (!beforeJumps.isEmpty() && beforeJumps.getLast().offset >= offset) {
      beforeJumps.removeLast(); // The clock was set back to before this jump.
    }
    latest = new Reading(uptime, offset);
    return latest;
  }

  private void addJump(Reading before) {
    if (beforeJumps.size() >= JUMPS_MAX) { // Merging the two oldest can only delay expiry.
      long offset = beforeJumps.removeFirst().offset;
      beforeJumps.addFirst(new Reading(beforeJumps.removeFirst().uptime, offset));
    }
    beforeJumps.add(before);
  }

  private synchronized String state() {
    Reading now = read();
    return Stream.concat(beforeJumps.stream(), Stream.of(now))
        .map(Reading::line)
        .collect(Collectors.joining());
  }

  /** Saves the state, and returns whether that succeeded. An outdated state only delays expiry. */
  boolean save() {
    try {
      SmallFile.write(file, state().getBytes(US_ASCII));
      return true;
    } catch (IOException failure) {
      LOG.atDebug().addKeyValue("error", failure).log("cannot save the retention clock");
      return false;
    }
  }
}
