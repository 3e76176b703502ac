package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;

/** The {@link Action}s in which syncs do not return, as on a troubled cloud volume. */
final class DiskStall {
  /** Long enough for a node to exit, and for the others to take over its work. */
  static final Duration TAKEOVER = Duration.ofSeconds(50);

  private DiskStall() {}

  static void begin(Host host) {
    host.process().setSyncDelay(Duration.ofDays(1));
  }

  static void end(Host host) {
    host.process().setSyncDelay(Duration.ZERO);
  }

  /** Adds to the other faults. It leaves the node down, if that has found a working disk. */
  static void onOne(Site site, Host host) throws InterruptedException {
    stall(site, host, List.of(host));
  }

  static void onAll(Site site, Host host) throws InterruptedException {
    List<Host> running = site.running();
    stall(site, host, running);
    assertThat(site.running()).as("the nodes after a stall of all disks").isEqualTo(running);
  }

  /** Shared storage recovers on one node long before the others. */
  static void withUnevenRecovery(Site site, Host first) throws InterruptedException {
    List<Host> running = site.running();
    running.forEach(DiskStall::begin);
    site.isFragile = true;
    site.items.tryWriteAt(first, site.items.kinds());
    Thread.sleep(Duration.ofSeconds(10));
    end(first);
    Thread.sleep(TAKEOVER);
    running.forEach(DiskStall::end);
    assertThat(site.running()).as("the nodes after an uneven recovery").isEqualTo(running);
  }

  /** Like {@link #onOne}, but each sync returns before it alone would end the node. */
  static void crawlOnOne(Site site, Host host) throws InterruptedException {
    site.isFragile = true;
    crawl(host, site.items, Duration.ofSeconds(20));
    end(host);
  }

  /** Slows each sync down, and keeps writing for as long as a takeover would need. */
  static void crawl(Host host, StoredItems items, Duration sync) throws InterruptedException {
    host.process().setSyncDelay(sync);
    long end = System.nanoTime() + TAKEOVER.plus(sync).toNanos();
    while (System.nanoTime() - end < 0) {
      if (host.isUp()) {
        items.tryWriteAt(host, items.kinds());
      }
      Thread.sleep(Duration.ofSeconds(1));
    }
  }

  private static void stall(Site site, Host writer, List<Host> stalled)
      throws InterruptedException {
    stalled.forEach(DiskStall::begin);
    site.isFragile = true;
    site.items.tryWriteAt(writer, site.items.kinds());
    Thread.sleep(TAKEOVER);
    stalled.forEach(DiskStall::end);
  }
}
