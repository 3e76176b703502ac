package io.starling.node.cluster;

import io.starling.cluster.ClusterNode;
import io.starling.kit.data.DataReport.Risk;
import io.starling.node.storage.LocalData;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a stopping node's data to the other nodes, after its clients have left. One attempt can
 * block for minutes, so the attempts have their own thread, and a {@link DataSurvey} measures their
 * progress.
 *
 * <p>Threads: belongs to one thread, which it blocks. An instance runs once.
 */
public final class DataHandOver {
  private static final Logger LOG = LoggerFactory.getLogger(DataHandOver.class);

  /** Longer than a restart of the node that should take the data. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** Nodes that stop together usually take turns within this time, which needs no warning. */
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ClusterNode cluster;
  private final DataSurvey survey;
  private final LocalData data;

  /** Why the latest attempt has failed. */
  private volatile List<String> problems = List.of();

  private volatile boolean isOver;
  private List<Risk> lacking = List.of();
  private String loggedObstacle = "";

  public DataHandOver(ClusterNode cluster, DataSurvey survey, LocalData data) {
    this.cluster = cluster;
    this.survey = survey;
    this.data = data;
  }

  /**
   * Hands the data over, or gives up. Either way, it tells the cluster whether it needs the disk.
   */
  public void run(Duration limit) {
    survey.announceHandOver();
    CompletableFuture<Boolean> attempts =
        CompletableFuture.supplyAsync(this::retry, Thread::startVirtualThread);
    List<String> reasons = await(attempts, limit);
    isOver = true;
    if (reasons.isEmpty()) {
      survey.members().finishHandOver();
      cluster.awaitHolders();
      LOG.atInfo().log("the node has handed its data over");
      return;
    }
    LOG.atWarn()
        .addKeyValue("reason", String.join("; ", reasons))
        .log("not all data was copied to other nodes; keep this node's disk");
    if (survey.mayHoldOnlyCopy()) {
      survey.members().giveUpWithOnlyCopy();
      cluster.awaitHolders();
    }
  }

  /** Returns why the hand-over has failed, or nothing if it has succeeded. */
  private List<String> await(CompletableFuture<Boolean> attempts, Duration limit) {
    long begin = System.nanoTime();
    long progressNanos = begin;
    long fewest = Long.MAX_VALUE;
    while (true) {
      long left = limit.toNanos() - (System.nanoTime() - begin);
      Boolean hasSucceeded =
          attempts
              .copy()
              .completeOnTimeout(
                  null, Math.min(left, CHECK_INTERVAL.toNanos()), TimeUnit.NANOSECONDS)
              .join();
      if (hasSucceeded != null) {
        return hasSucceeded ? List.of() : problems;
      }
      if (left <= CHECK_INTERVAL.toNanos()) {
        return List.of("node.hand-over-on-stop has expired", obstacle());
      }
      measure();
      long replicas = lacking.stream().mapToLong(Risk::items).sum();
      if (replicas < fewest) {
        fewest = replicas;
        progressNanos = System.nanoTime();
      } else if (System.nanoTime() - progressNanos >= PATIENCE.toNanos()) {
        return List.of("no progress for " + PATIENCE.toSeconds() + " s", obstacle());
      } else {
        logObstacle();
      }
    }
  }

  /** Keeps the last result if the survey fails, which must not end the stop. */
  private void measure() {
    try {
      lacking = survey.replicasToHandOver();
    } catch (IllegalStateException _) {
      // The next check asks again.
    }
  }

  private String obstacle() {
    List<String> latest = problems;
    if (!latest.isEmpty()) {
      return String.join("; ", latest);
    }
    return "the other nodes have not confirmed "
        + (lacking.isEmpty()
            ? "this node's data"
            : String.join(", ", lacking.stream().map(it -> it.subject().toString()).toList()));
  }

  private void logObstacle() {
    String obstacle = obstacle();
    if (!obstacle.equals(loggedObstacle)) {
      loggedObstacle = obstacle;
      LOG.atWarn()
          .addKeyValue("reason", obstacle)
          .log("the hand-over of this node's data makes no progress; retrying");
    }
  }

  /**
   * Retries, because nodes that stop at the same time refuse each other's data. A node that has
   * failed accepts their replicas again, or each of two nodes could block one of the other's
   * folders. It refuses nothing until a trial round has succeeded, so it cannot disturb the node
   * that is ahead. The first attempt has no trial round, so that a broken folder holds back no
   * other.
   */
  private boolean retry() {
    problems = data.handOverConcurrently();
    while (!problems.isEmpty()
        && !isOver
        && cluster.members().stream().anyMatch(it -> it.up() && !it.self())) {
      data.suspendHandOver();
      LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(RETRY_NANOS));
      List<String> expected = data.prepareHandOver(_ -> {});
      problems = expected.isEmpty() ? data.handOverConcurrently() : expected;
    }
    return problems.isEmpty();
  }
}
