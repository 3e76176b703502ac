package io.starling.node.features;

import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.Periodic;
import io.starling.node.cluster.NodeReports;
import io.starling.node.data.Readiness;
import io.starling.node.storage.StorageStage;
import io.starling.router.Router;
import io.starling.store.disk.DiskTimer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises {@code disk_stalled} while writes or syncs hang or crawl, and ends the process if most
 * other members' disks work. A stalled node still answers heartbeats, so it would keep the tasks
 * and consumers that it cannot run.
 *
 * <p>The stalled node asks the others to test their disks. They also raise the alarm for it, so
 * that the alarm outlives the exit.
 *
 * <p>Threads: safe for all. It has two platform threads, because blocked writes can occupy all
 * carriers of virtual threads. The check waits neither for other nodes nor for the log.
 */
final class DiskStallWatch implements Feature {

  private static final Logger LOG = LoggerFactory.getLogger(DiskStallWatch.class);
  private static final Metrics METRICS = new Metrics("starling.disk");
  private static final Metric OPERATIONS =
      METRICS.counter(
          "operations", "Finished writes, syncs and other file operations, except reads.");
  private static final Metric OPERATION_SECONDS =
      METRICS.counter("operation.seconds", "Time that the finished disk operations took.");
  private static final Metric WAIT_SECONDS =
      METRICS.gauge("wait.seconds", "Age of the oldest unfinished disk operation, or 0.");

  private static final String REPORT = "node.disk_works";
  private static final String ASKER = "stalled";
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final int ALARM_SECONDS = 10;

  /** Disks that have stalled together get this long to follow those that recover first. */
  private static final int EVIDENCE_SECONDS = 15;

  /** A member that is up and has stopped asking for this long has recovered. */
  private static final int RECOVERY_SECONDS = 15;

  private final String node;
  private final DiskTimer timer;
  private final DiskProbe probe;
  private final NodeReports reports;
  private final Readiness readiness;
  private final StalledSeconds stalledSeconds;

  /** Zero if the node never exits. */
  private final int exitSeconds;

  private final ScheduledExecutorService threads =
      new ScheduledThreadPoolExecutor(
          2,
          Thread.ofPlatform().daemon().name("starling-disk-stalls").factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  /** The seconds until each stalled member counts as recovered, by name. */
  private final Map<String, Integer> stalledMembers = new ConcurrentHashMap<>();

  private volatile int waitSeconds;
  private volatile boolean isStalled;
  private volatile boolean anotherDiskWorks;
  private volatile boolean mostDisksWork;
  private int evidenceSeconds;

  DiskStallWatch(StorageStage storage, NodeReports reports, Readiness readiness) {
    this.node = storage.nodeName();
    this.timer = storage.directory().timer();
    this.probe = new DiskProbe(storage.path());
    this.reports = reports;
    this.readiness = readiness;
    this.exitSeconds = (int) storage.configuration().node().exitOnDiskStall().toSeconds();
    this.stalledSeconds = new StalledSeconds(Math.max(ALARM_SECONDS, exitSeconds));
    reports.addQuery(REPORT, query -> answer(String.valueOf(query.get(ASKER))));
  }

  @Override
  public void start(Router router) {
    Future<?> _ = Periodic.on(threads, "starling-disk-stalls", SECOND, SECOND, this::check);
    Future<?> _ = Periodic.on(threads, "starling-disk-peers", SECOND, SECOND, this::checkOthers);
  }

  /** Returns whether this node's disk has stalled, and a serving node's disk works. */
  boolean turnsClientsAway() {
    return isStalled && anotherDiskWorks;
  }

  private void check() {
    waitSeconds = timer.tick();
    stalledSeconds.tick(waitSeconds);
    isStalled = stalledSeconds.reach(ALARM_SECONDS);
    if (!isStalled) {
      evidenceSeconds = 0;
    } else if (mostDisksWork) {
      evidenceSeconds++;
      if (evidenceSeconds >= EVIDENCE_SECONDS && hasStalledTooLong()) {
        exit();
      }
    }
  }

  private boolean hasStalledTooLong() {
    return exitSeconds > 0
        && waitSeconds >= StalledSeconds.SLOW_SECONDS
        && stalledSeconds.reach(exitSeconds);
  }

  /** The last answer stands if the stall has also blocked the event loop that would ask. */
  private void checkOthers() {
    stalledMembers.replaceAll((name, seconds) -> isDown(name) ? seconds : seconds - 1);
    stalledMembers.values().removeIf(seconds -> seconds <= 0);
    int working =
        isStalled && !ownDiskWorks()
            ? Collections.frequency(
                reports.ask(REPORT, Map.of(ASKER, node)).byNode().values(), true)
            : 0;
    anotherDiskWorks = working > 0;
    mostDisksWork = working > 0 && 2 * working > reports.memberNames().size() - 1;
  }

  /** A stall stays in the window after the disk has recovered, so only a write can tell. */
  private boolean ownDiskWorks() {
    return waitSeconds == 0 && probe.succeeds();
  }

  private boolean isDown(String name) {
    return reports.members().stream()
        .anyMatch(member -> member.name().equals(name) && !member.up() && !member.replaced());
  }

  private boolean answer(String asker) {
    if (asker.equals(node)) {
      return false;
    }
    stalledMembers.put(asker, RECOVERY_SECONDS);
    return readiness.state().isServing() && ownDiskWorks();
  }

  /** Does not drain, because that needs the disk. The log can be on that disk too. */
  private static void exit() {
    try {
      Thread.ofPlatform()
          .start(() -> LOG.error("the disk has stalled; exiting so that other nodes take over"))
          .join(SECOND);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      Runtime.getRuntime().halt(1);
    }
  }

  @Override
  public List<Condition> conditions() {
    return List.of(new Condition("disk_stalled", Condition.Severity.CRITICAL, this::stalledNodes));
  }

  private Map<String, String> stalledNodes() {
    Map<String, String> stalled = new TreeMap<>();
    stalledMembers.keySet().forEach(name -> stalled.put(name, alarmText(name)));
    if (isStalled) {
      stalled.put(node, alarmText(node));
    }
    return stalled;
  }

  private static String alarmText(String name) {
    return "writes have waited "
        + ALARM_SECONDS
        + " s out of "
        + 2 * ALARM_SECONDS
        + " s for the disk of node "
        + name
        + ": repair or replace the disk, and start the node if it has exited";
  }

  @Override
  public List<Measure> measures() {
    return List.of(
        OPERATIONS.of(timer.operations()),
        OPERATION_SECONDS.of(timer.totalTime().toMillis() / 1000.0),
        WAIT_SECONDS.of(waitSeconds));
  }

  @Override
  public void close() {
    threads.shutdown();
  }
}
