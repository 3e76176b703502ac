package io.starling.node.features;

import io.starling.administration.backup.BackupRotation;
import io.starling.administration.backup.BackupSchedule;
import io.starling.settings.FileTrouble;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when this node creates the cluster's scheduled backup.
 *
 * <p>The only stored state is the files, so a missed or interrupted backup is simply still due. The
 * nodes that have a schedule exchange their {@link #state}. The one whose last failure is oldest
 * takes the turn, so a broken folder does not stop the backups. Each side of a network partition
 * tries.
 *
 * <p>Threads: one calls {@link #tick}; the other methods are safe for all.
 */
final class BackupScheduler {

  private static final Logger LOG = LoggerFactory.getLogger(BackupScheduler.class);

  static final Duration RETRY = Duration.ofMinutes(10);

  /** A node that was only catching up, as after a restore, tries again this often in a row. */
  private static final int QUICK_RETRIES = 3;

  /** How often the nodes look for deleted files while no backup is due. */
  private static final Duration RECHECK = Duration.ofMinutes(1);

  /** Times that are further in the future come from a wrong clock, and are ignored. */
  private static final Duration SKEW = Duration.ofMinutes(5);

  private record Candidate(
      String node, Instant newest, Instant failed, String failure, boolean isRunning) {
    static Candidate of(Map.Entry<String, Object> answer, Instant limit) {
      List<?> state = (List<?>) answer.getValue();
      return new Candidate(
          answer.getKey(),
          time(state.get(0), limit),
          time(state.get(1), limit),
          (String) state.get(2),
          (Boolean) state.get(3));
    }

    private static Instant time(Object millis, Instant limit) {
      Instant time = Instant.ofEpochMilli(((Number) millis).longValue());
      return time.isAfter(limit) ? Instant.EPOCH : time;
    }
  }

  private final String node;
  private final BackupSchedule schedule;
  private final BackupRotation rotation;
  private final Supplier<Map<String, Object>> states;
  private final InstantSource clock;
  private final Instant started;

  /** The nodes that had the newest backup at their last answer. A stopped node keeps its files. */
  private final Map<String, Instant> holders = new HashMap<>();

  private Instant checked = Instant.EPOCH;
  private int quickRetries;

  /** Outlasts its file, so a job that moves the files away causes neither backups nor the alarm. */
  private volatile Instant lastCreated = Instant.EPOCH;

  private volatile Instant newest = Instant.EPOCH;
  private volatile Instant failed = Instant.EPOCH;
  private volatile String failure = "";
  private volatile String clusterFailure = "";
  private volatile String progress = "this node is waiting for the cluster's data";
  private volatile boolean isRunning;

  /**
   * Creates a scheduler.
   *
   * @param states collects the {@link #state} of each node, including this one
   */
  BackupScheduler(
      String node,
      BackupSchedule schedule,
      BackupRotation rotation,
      Supplier<Map<String, Object>> states,
      InstantSource clock) {
    this.node = node;
    this.schedule = schedule;
    this.rotation = rotation;
    this.states = states;
    this.clock = clock;
    this.started = clock.instant();
  }

  /** Returns what the other nodes need to know, as JSON values. */
  Object state() {
    boolean wasRunning = isRunning; // Read first, or a backup that ends now would be missed.
    return List.of(newestHere().toEpochMilli(), failed.toEpochMilli(), failure, wasRunning);
  }

  private Instant newestHere() {
    try {
      return rotation.newest(clock.instant().plus(SKEW)).orElse(Instant.EPOCH);
    } catch (IOException _) {
      return Instant.EPOCH; // The next attempt reports the cause.
    }
  }

  /** Creates a backup if one is due and it is this node's turn. */
  void tick() {
    Instant now = clock.instant();
    if (lastCreated.isAfter(now.plus(SKEW))) {
      lastCreated = Instant.EPOCH;
      holders.clear();
    }
    if (!isDue(now) && Duration.between(checked, now).abs().compareTo(RECHECK) < 0) {
      return;
    }
    if (!isTurnOfThisNode(now)) {
      return;
    }
    // Nodes that start together can each miss the other's state. Each therefore announces its
    // backup before it asks again, so that at least one of them sees the other.
    isRunning = true;
    try {
      if (isTurnOfThisNode(now)) {
        create(now);
      }
    } finally {
      isRunning = false;
    }
  }

  /** Asks all nodes, and notes their states. */
  private boolean isTurnOfThisNode(Instant now) {
    List<Candidate> all =
        states.get().entrySet().stream()
            .map(answer -> Candidate.of(answer, now.plus(SKEW)))
            .sorted(Comparator.comparing(Candidate::failed).thenComparing(Candidate::node))
            .toList();
    checked = now;
    findNewest(all);
    Optional<String> writer =
        all.stream()
            .filter(it -> it.isRunning && !it.node.equals(node))
            .map(Candidate::node)
            .findFirst();
    String next = all.getFirst().node;
    progress =
        writer
            .map(BackupScheduler::writing)
            .orElse("node " + next + " has yet to start the next backup");
    Candidate last = all.getLast();
    clusterFailure = last.failed.isAfter(lastCreated) ? last.failure : "";
    return isDue(now)
        && next.equals(node)
        && writer.isEmpty()
        && !now.isBefore(last.failed.plus(RETRY));
  }

  private void findNewest(List<Candidate> all) {
    for (Candidate candidate : all) {
      rotation.accept(candidate.newest);
      holders.put(candidate.node, candidate.newest);
    }
    newest = holders.values().stream().max(Comparator.naturalOrder()).orElseThrow();
    holders.values().removeIf(newest::isAfter);
    if (newest.isAfter(lastCreated)) {
      lastCreated = newest;
    }
  }

  private static String writing(String node) {
    return "node " + node + " is still writing a backup";
  }

  private boolean isDue(Instant now) {
    return lastCreated.isBefore(schedule.lastDue(now));
  }

  private void create(Instant now) {
    progress = writing(node);
    try {
      rotation.create(now);
      newest = now;
      lastCreated = now;
      clusterFailure = "";
      quickRetries = 0;
      LOG.atInfo().log("a scheduled backup was created");
    } catch (IOException | RuntimeException e) {
      if (wasBehind(e) && quickRetries < QUICK_RETRIES) {
        quickRetries++;
        progress = "node " + node + " is catching up with the other members";
        return;
      }
      quickRetries = 0;
      failure = "the last attempt failed on node " + node + ": " + FileTrouble.withFile(e);
      failed = clock.instant();
      clusterFailure = failure;
      LOG.atError().addKeyValue("error", FileTrouble.withFile(e)).log("a scheduled backup failed");
    }
  }

  private static boolean wasBehind(Exception failure) {
    return failure instanceof BackupRotation.Incomplete backup
        && backup.hasGap(CheckedArchive.BEHIND);
  }

  /** Returns the age of the cluster's newest complete backup, if there is one. */
  Optional<Duration> age() {
    Instant time = newest;
    return time.equals(Instant.EPOCH)
        ? Optional.empty()
        : Optional.of(Duration.between(time, clock.instant()));
  }

  /** Returns the alarm's text, if the newest complete backup is too old. */
  Optional<String> overdue() {
    Instant limit = clock.instant().minus(schedule.overdueAfter());
    Instant last = lastCreated;
    boolean hasNone = last.equals(Instant.EPOCH);
    if (!last.isBefore(limit) || (hasNone && clusterFailure.isEmpty() && started.isAfter(limit))) {
      return Optional.empty();
    }
    String age =
        hasNone
            ? "no reachable node has a complete scheduled backup"
            : "the newest complete scheduled backup is from " + last;
    String cause = clusterFailure;
    return Optional.of(age + "; " + (cause.isEmpty() ? progress : cause));
  }
}
