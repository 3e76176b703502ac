package io.starling.node.cluster;

import io.starling.cluster.ClusterNode;
import io.starling.cluster.port.ClusterMember;
import io.starling.kit.data.ClusterContact;
import io.starling.kit.data.DataReport;
import io.starling.node.data.ReplicaWait;
import io.starling.node.storage.LocalData;
import io.starling.node.storage.NewDisk;
import io.starling.node.storage.StorageStage;
import io.starling.router.loop.GuardedWork;
import io.starling.router.port.RemoteRoutes;
import io.starling.wamp.text.FailureText;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a recent {@link DataReport}, requests repairs, and runs the {@link ReplicaWait} of a
 * starting node. Before that wait, it retries an unfinished {@link ClusterJoin}.
 *
 * <p>It collects a report when the members change, and at growing intervals while data is at risk.
 * A report opens a link to every node, so only the longest-running node does that in a large
 * cluster. In a small one, that node also checks once a minute.
 *
 * <p>Threads: the checks run one at a time. The other methods are safe for all.
 */
public final class DataMonitor {

  private static final Logger LOG = LoggerFactory.getLogger(DataMonitor.class);

  private static final Duration TICK = Duration.ofMillis(500);
  private static final Duration PAUSE_MAX_WHILE_JOINING = Duration.ofSeconds(2);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(30);
  private static final Duration ROUTINE = Duration.ofMinutes(1);
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(15);

  /** A report's size grows with the square of the members, so a large cluster collects fewer. */
  private static final Duration PAUSE_MIN_PER_MEMBER = Duration.ofMillis(250);

  /** A change in this view starts a check. Links between other members do not affect a report. */
  private record View(
      List<ClusterMember> members, List<ClusterMember> missing, boolean allowsRepair) {
    View {
      members = members.stream().map(it -> it.self() ? it : it.withAllLinks()).toList();
    }
  }

  private final ClusterNode cluster;
  private final LocalData data;
  private final DataSurvey survey;
  private final DownMembers members;
  private final NewDisk disk;
  private final ClusterJoin join;
  private final DataAlarms alarms;
  private final ReplicaWait wait;
  private final DiskAnnouncer room;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final GuardedWork ticks = new GuardedWork("starling-data-monitor");

  private volatile boolean isReady;
  private volatile boolean mayBeCutOff;
  private boolean hasJoined;
  private boolean hadContact;
  private @Nullable View view;
  private DataReport latest = DataReport.EMPTY;
  private Duration pause = TICK;
  private long checkedNanos;
  private long loggedNanos = System.nanoTime();

  DataMonitor(
      StorageStage storage,
      ClusterNode cluster,
      DataSurvey survey,
      ClusterJoin join,
      DataAlarms alarms) {
    this.cluster = cluster;
    this.data = storage.data();
    this.survey = survey;
    this.members = survey.members();
    this.disk = storage.disk();
    this.join = join;
    this.alarms = alarms;
    this.room = new DiskAnnouncer(storage, cluster);
    this.wait = new ReplicaWait(storage.nodeName(), disk.isNew());
    this.mayBeCutOff = !disk.hasMetMember();
  }

  /** Waits for the first check, so that a node with nothing to rebuild is ready at once. */
  public void start() {
    tick();
    Thread.ofVirtual().name("starling-data-monitor").start(this::run);
  }

  /** Returns whether the next node can be replaced, as far as this node's start is concerned. */
  public boolean isReady() {
    return isReady;
  }

  public ClusterContact contact() {
    return mayBeCutOff ? ClusterContact.POSSIBLE : ClusterContact.SETTLED;
  }

  public void stop() {
    closed.countDown();
  }

  private void run() {
    try {
      while (!closed.await(TICK.toMillis(), TimeUnit.MILLISECONDS)) {
        ticks.attempt(this::tick);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void tick() {
    try {
      room.check();
      hasJoined = join.tryToFinish();
      alarms.setJoinObstacle(join.obstacle());
      if (hasJoined && !disk.hasMetMember()) {
        updateContact();
      }
      members.update();
      cluster.release(members.released());
      View now = new View(members.all(), members.missing(), members.allowRepair());
      if (isReady && !isSmall(now) && !isLongestRunning(now)) {
        view = null;
        alarms.show(DataReport.EMPTY);
      } else if (isTooSoon(now)) {
        return;
      } else if (!now.equals(view)) {
        pause = TICK;
        check(now);
      } else if (isDue(now)) {
        pause =
            Collections.min(
                List.of(pause.multipliedBy(2), isReady ? PAUSE_MAX : PAUSE_MAX_WHILE_JOINING));
        check(now);
      }
    } catch (RuntimeException failure) {
      if (closed.getCount() > 0) {
        LOG.atWarn()
            .addKeyValue("error", FailureText.of(failure))
            .log("cannot check the replicas of stored data; retrying");
      }
    }
  }

  /**
   * The names in {@code join} can lead to other nodes later, even if they do not now. A link can
   * also break before the features have fetched their data.
   */
  private void updateContact() {
    if (cluster.hasCaughtUp()) {
      hadContact = true;
      mayBeCutOff = false;
      if (!data.isRebuilding()) {
        disk.markMet();
      }
    } else if (hadContact || cluster.members().size() == 1) {
      mayBeCutOff = cluster.mayHaveOthers();
    }
  }

  private boolean isTooSoon(View now) {
    Duration least =
        Collections.min(List.of(PAUSE_MIN_PER_MEMBER.multipliedBy(now.members.size()), PAUSE_MAX));
    return isReady && !isSmall(now) && System.nanoTime() - checkedNanos < least.toNanos();
  }

  private boolean isDue(View now) {
    long age = System.nanoTime() - checkedNanos;
    boolean isAtRisk = !isReady || !latest.unknown().isEmpty() || latest.hasRisks();
    if (isAtRisk || age < ROUTINE.toNanos()) {
      return isAtRisk && age >= pause.toNanos();
    }
    checkedNanos += age;
    return isSmall(now) && isLongestRunning(now) && data.hasPartialReplicas();
  }

  private static boolean isSmall(View now) {
    return RemoteRoutes.isSmallCluster(
        (int) now.members.stream().filter(it -> it.up() && !it.self()).count());
  }

  private static boolean isLongestRunning(View now) {
    return now.members.stream()
        .filter(ClusterMember::up)
        .min(
            Comparator.comparingLong(ClusterMember::startedMillis).thenComparing(ClusterMember::id))
        .filter(ClusterMember::self)
        .isPresent();
  }

  /**
   * Returns the report by which this node becomes ready. Only a node with a new disk waits for the
   * outcome of a hand-over, because its readiness lets an operator discard the old disk.
   */
  private DataReport awaited() {
    return disk.isNew() || isReady ? latest : DataSurvey.withoutHandOvers(latest);
  }

  private void check(View now) {
    boolean mayRepair = now.allowsRepair || (!isReady && wait.needsRepair(awaited()));
    boolean isShort =
        !latest.underReplicated().isEmpty()
            && (disk.isNew() || awaited().unknown().isEmpty() || !now.missing.isEmpty());
    latest = survey.report(mayRepair && isShort);
    view = now;
    checkedNanos = System.nanoTime();
    alarms.show(latest);
    if ((mayRepair || latest.hasPartialReplicas()) && members.markRebuilt(now.missing, latest)) {
      cluster.awaitHolders();
    }
    List<String> keptDisks = disk.isNew() ? members.downWithOnlyCopy() : List.of();
    if (!isReady
        && hasJoined
        && keptDisks.isEmpty()
        && wait.isOver(awaited(), mayRepair, checkedNanos)) {
      disk.markFilled();
      isReady = true;
    } else if (!isReady && hasJoined && checkedNanos - loggedNanos >= LOG_INTERVAL.toNanos()) {
      loggedNanos = checkedNanos;
      LOG.atInfo()
          .addKeyValue(
              "items", latest.underReplicated().stream().mapToLong(DataReport.Risk::items).sum())
          .addKeyValue("unknown", latest.unknown())
          .addKeyValue("down", latest.missing())
          .addKeyValue("only_copy_on", keptDisks)
          .log("this node is not ready until the cluster's data has all its replicas");
    }
  }
}
