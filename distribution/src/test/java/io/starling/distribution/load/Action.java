package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.node.NodeInternals;
import io.starling.node.host.NodeException;
import io.starling.simulator.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.BiPredicate;

/** A fault, or a procedure of the operations manual, with one host as its subject. */
enum Action {
  WRITE(
      16,
      Action::runs,
      (site, host) -> {
        site.beforeChange();
        site.items.tryWriteAt(host, site.items.kinds());
      }),
  DELETE(
      6,
      Action::runs,
      (site, host) -> {
        site.beforeChange();
        site.items.tryDeleteAt(host);
      }),
  WAIT(5, Action::always, (_, _) -> Thread.sleep(Duration.ofSeconds(10))),

  /** Long enough to drop tombstones, and to rebuild the replicas of a missing member. */
  WAIT_LONG(
      1,
      (site, host) -> !host.isRunning() || site.withSnapshot.contains(host),
      (_, _) -> Thread.sleep(Duration.ofSeconds(330))),
  SETTLE(1, Action::always, (site, _) -> site.settle()),
  KILL(3, (_, host) -> host.isUp(), (_, host) -> host.kill()),
  STOP(2, Action::runs, (_, host) -> host.stop()),
  FREEZE(3, Action::runs, (_, host) -> host.freeze()),
  START(24, (_, host) -> !host.isRunning(), Site::start),
  ISOLATE(2, Action::always, (site, host) -> others(site, host).forEach(it -> site.cut(host, it))),
  CUT_LINK(1, Action::always, (site, host) -> site.cut(host, others(site, host).getFirst())),
  HEAL(2, Action::always, (site, _) -> site.healNetwork()),
  FILL_DISK(2, Action::runs, Site::fillDisk),
  STALL_DISK(1, Action::runs, DiskStall::onOne),
  STALL_ALL_DISKS(1, Action::runs, DiskStall::onAll),
  CRAWL_DISK(1, Action::runs, DiskStall::crawlOnOne),
  RECOVER_ONE_DISK_FIRST(
      1,
      (site, host) -> runs(site, host) && site.running().size() > 2,
      DiskStall::withUnevenRecovery),
  CLOCK_AHEAD(1, Action::always, (_, host) -> host.skewClock(Duration.ofSeconds(90))),
  CLOCK_BACK(1, Action::always, (_, host) -> host.skewClock(Duration.ofMinutes(-10))),
  RELOAD(1, Action::runs, (site, host) -> site.tryCall(host, "config.reload")),
  SUSPEND(1, Action::runs, Action::suspend),
  SNAPSHOT(
      6,
      Action::always,
      (site, host) -> {
        host.takeSnapshot();
        site.withSnapshot.add(host);
      }),

  /** Leaves the node down, so that it can start during later faults. */
  REVERT(
      12,
      (site, host) -> site.withSnapshot.contains(host),
      (site, host) -> {
        discardDisk(site, host);
        host.restoreSnapshot();
      }),

  /** Starts a copy of a running node's disk on another machine. */
  CLONE(
      1,
      Action::always,
      (site, host) -> {
        site.settle();
        Host clone = site.spare();
        clone.copyDiskOf(host);
        runByMistake(clone);
      }),
  REPLACE(
      3,
      Action::always,
      (site, host) -> {
        discardDisk(site, host);
        site.start(host);
      }),

  /** Starts an empty node that listens, but cannot reach its cluster. */
  REPLACE_ISOLATED(
      3,
      Action::always,
      (site, host) -> {
        discardDisk(site, host);
        ISOLATE.take(site, host);
        site.start(host);
      }),
  /** Replaces a node with an empty one of another name. */
  RENAME(
      1,
      Action::canGrow,
      (site, host) -> {
        discardDisk(site, host);
        site.remove(host);
        site.add(site.newMachine());
        site.settle();
        forgetAll(site, host);
      }),

  /** Moves a data directory to a machine with another name and address. */
  MOVE(
      1,
      Action::canGrow,
      (site, host) -> {
        site.settle();
        host.stop();
        site.remove(host);
        Host next = site.newMachine();
        next.copyDiskOf(host);
        site.add(next);
        site.settle();
        forgetAll(site, host);
      }),
  ADD(
      1,
      Action::canGrow,
      (site, _) -> {
        site.settle();
        site.add(site.newMachine());
      }),
  LEAVE(
      2,
      (site, host) -> host.isRunning() && site.hosts.size() > 2 && !site.isSplit,
      (site, host) -> {
        if (site.tryCall(host, "cluster.leave").isPresent()) {
          host.stop();
          site.remove(host);
          site.isFragile = true;
        }
      }),

  /** Removes all members that are down, without force. Discards the disks if the node agrees. */
  FORGET(3, (site, host) -> isInformed(site, host) && site.hasUnusedMachine(), Action::forgetDown),

  /** Removes a member, which then brings its disk back. */
  REJOIN(1, Action::always, Action::rejoin),
  BACKUP(4, Action::isInformed, Action::backUp),

  /** Loads the backup on one node of a living cluster, and then follows the alarm's remedy. */
  RESTORE_ONE(
      3,
      Action::hasBackup,
      (site, host) -> {
        discardDisk(site, host);
        host.load(site.backup.file());
        runByMistake(host);
        site.start(host);
      }),

  /** Restores the backup on a spare after a disaster, from which the old nodes then return. */
  RESTORE_ASIDE(
      2,
      Action::hasBackup,
      (site, _) -> {
        site.settle();
        site.hosts.forEach(Host::kill);
        Host restored = site.spare();
        restored.load(site.backup.file());
        restored.start();
        site.hosts.forEach(Action::tryStart);
        runByMistake(restored);
      }),

  /** Runs {@code backup restore}, which rolls back the users and keeps all messages. */
  RESTORE_REALM(2, Action::hasBackup, Action::restoreRealm),
  RESTORE_ALL(3, Action::hasBackup, Action::restoreAll),
  DRILL(
      2,
      Action::hasBackup,
      (site, _) -> {
        Host copy = site.spare();
        copy.load(site.backup.file(), "--drill");
        copy.start();
        site.cluster.call(
            copy,
            CallRequest.to("starling.realm.delete")
                .withArgs(REALM)
                .withKwargs(Map.of("force", true)));
        runByMistake(copy);
      });

  private interface Effect {
    void apply(Site site, Host host) throws Exception;
  }

  /** How often it is drawn, relative to the other possible actions. */
  final int weight;

  private final BiPredicate<Site, Host> precondition;
  private final Effect effect;

  Action(int weight, BiPredicate<Site, Host> precondition, Effect effect) {
    this.weight = weight;
    this.precondition = precondition;
    this.effect = effect;
  }

  boolean isPossible(Site site, Host host) {
    return precondition.test(site, host);
  }

  void take(Site site, Host host) throws Exception {
    effect.apply(site, host);
  }

  private static boolean always(Site site, Host host) {
    return true;
  }

  private static boolean runs(Site site, Host host) {
    return host.isRunning();
  }

  private static boolean canGrow(Site site, Host host) {
    return site.hasUnusedMachine();
  }

  private static boolean hasBackup(Site site, Host host) {
    return site.backup != null;
  }

  /** No node can vouch for what a missing member has accepted alone. */
  private static boolean isInformed(Site site, Host host) {
    return host.isRunning() && !site.isFragile;
  }

  private static List<Host> others(Site site, Host host) {
    return site.hosts.stream().filter(it -> it != host).toList();
  }

  private static void discardDisk(Site site, Host host) throws Exception {
    site.settle();
    host.kill();
    host.wipe();
    site.isFragile = true;
  }

  private static void suspend(Site site, Host host) {
    try (WampClient root =
        site.cluster.join(host, "starling.master", "root", new SessionListener() {})) {
      root.call("starling.listener.suspend").join();
      root.call("starling.listener.resume").join();
    }
  }

  /** Gives a node the time to do harm, unless it refuses to start, and then empties it. */
  private static void runByMistake(Host host) throws Exception {
    tryStart(host);
    Thread.sleep(Duration.ofSeconds(10));
    host.kill();
    host.wipe();
  }

  private static void tryStart(Host host) {
    try {
      host.start();
    } catch (CompletionException refused) {
      assertThat(refused).hasCauseInstanceOf(NodeException.class);
      Simulation.current().log(host + " does not start: " + refused.getMessage());
    }
  }

  /** Removes the members that have had the name of a host. */
  private static void forgetAll(Site site, Host gone) throws InterruptedException {
    Host at = site.running().getFirst();
    site.await(
        () ->
            site.idsOf(gone, at).stream()
                .filter(id -> site.tryCall(at, "cluster.forget", id).isEmpty())
                .map(id -> id + " cannot be removed")
                .toList());
  }

  private static void forgetDown(Site site, Host host) throws Exception {
    for (Host other : others(site, host)) {
      if (!other.isUp()
          && site.idsOf(other, host).size() == 1
          && site.tryCall(host, "cluster.forget", other.toString()).isPresent()) {
        site.remove(other);
        site.isFragile = true;
      }
    }
    if (site.hosts.size() == 1) {
      site.add(site.newMachine());
    }
  }

  private static void rejoin(Site site, Host host) throws Exception {
    site.settle();
    host.kill();
    forgetAll(site, host);
    site.withSnapshot.remove(host);
    site.start(host.with("rejoin: " + NodeInternals.id(host.node())));
    site.settle();
  }

  private static void restoreRealm(Site site, Host host) throws Exception {
    site.settle();
    Path file = host.backup("realm.backup");
    Files.createDirectories(file.getParent());
    Files.copy(site.backup.file(), file, StandardCopyOption.REPLACE_EXISTING);
    site.call(host, "backup.restore", Map.of("filename", "realm.backup", "realms", List.of(REALM)));
    site.items.rollBack(ItemKind.STORE, site.backup.promises());
  }

  private static void backUp(Site site, Host host) throws IOException {
    Object name =
        site.tryCall(host, "backup.create", Map.of("events", true))
            .map(it -> it.get("filename"))
            .orElse(null);
    if (name != null
        && ((Map<?, ?>) site.call(host, "backup.status", name)).get("status").equals("whole")) {
      Path file =
          Files.move(
              host.backup((String) name),
              site.folder.resolve("whole-backup"),
              StandardCopyOption.REPLACE_EXISTING);
      site.backup = new Site.WholeBackup(file, site.items.promises());
    }
  }

  private static void restoreAll(Site site, Host host) throws Exception {
    site.healNetwork();
    for (Host each : site.hosts) {
      each.kill();
      each.wipe();
    }
    site.withSnapshot.clear();
    host.load(site.backup.file());
    site.items.rollBack(site.backup.promises());
    site.start(host);
    site.settle();
  }
}
