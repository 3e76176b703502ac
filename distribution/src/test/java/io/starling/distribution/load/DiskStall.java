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

  private static void stall(Site site, Host writer, List<Host> stalled)
      throws InterruptedException {
    stalled.forEach(DiskStall::begin);
    site.isFragile = true;
    site.items.tryWriteAt(writer, site.items.kinds());
    Thread.sleep(TAKEOVER);
    stalled.forEach(DiskStall::end);
  }
}
