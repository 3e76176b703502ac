package io.starling.cluster.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The node has the id 0, and its links lead to the ids from 1 on. */
class RingMonitorTest {

  private static final Duration SILENCE = Duration.ofSeconds(2);

  private final RingMonitor monitor = new RingMonitor(new UUID(0, 0), 16, SILENCE);
  private final List<FakeLink> links = new ArrayList<>();
  private long now;

  /** A link whose other end replies at once, unless it is broken. */
  private final class FakeLink implements RingMonitor.Link {
    final int number = links.size() + 1;
    final Liveness liveness = new Liveness(SILENCE, now);
    final List<UUID> suspects = new ArrayList<>();
    boolean isUsed;
    boolean isBroken;
    int heartbeats;
    int batches;

    @Override
    public UUID id() {
      return new UUID(0, number);
    }

    @Override
    public Liveness liveness() {
      return liveness;
    }

    @Override
    public boolean wasUsed() {
      return isUsed;
    }

    @Override
    public boolean isClosed() {
      return false;
    }

    @Override
    public long roundTripNanos() {
      return 0;
    }

    @Override
    public void sendHeartbeat() {
      heartbeats++;
      if (!isBroken) {
        liveness.heard(now);
      }
    }

    @Override
    public void sendSuspects(List<Suspicion> suspicions) {
      batches++;
      suspicions.forEach(each -> suspects.add(each.node()));
    }
  }

  private void link(int nodes) {
    for (int i = 0; i < nodes; i++) {
      links.add(new FakeLink());
      monitor.add(links.getLast());
    }
    tick(3);
  }

  private void tick(int times) {
    for (int i = 0; i < times; i++) {
      now += Liveness.interval(SILENCE);
      monitor.tick(now);
    }
  }

  private FakeLink otherThanNeighbour() {
    return links.stream().filter(link -> !monitor.isNeighbour(link.id())).findFirst().orElseThrow();
  }

  private List<Integer> monitored() {
    links.forEach(link -> link.heartbeats = 0);
    tick(4);
    return links.stream().filter(link -> link.heartbeats == 4).map(link -> link.number).toList();
  }

  @Test
  void allLinksAreMonitoredUpToTheThreshold() {
    link(16);

    assertThat(monitored()).hasSize(16);
  }

  @Test
  void aboveItOnlyNeighboursAndLinksInUseAreMonitored() {
    link(40);
    FakeLink used = otherThanNeighbour();
    used.isUsed = true;

    assertThat(monitor.neighbours()).hasSizeBetween(6, 8);
    assertThat(monitored())
        .containsExactlyElementsOf(
            links.stream()
                .filter(link -> link == used || monitor.isNeighbour(link.id()))
                .map(link -> link.number)
                .toList());
  }

  @Test
  void aBrokenQuietLinkIsFoundInItsTurnAndNotReported() {
    link(40);
    FakeLink broken = otherThanNeighbour();
    broken.isBroken = true;

    tick(4 * 40 + 9);

    assertThat(links).filteredOn(link -> link.liveness.isDead(now)).containsExactly(broken);
    assertThat(links).allMatch(link -> link.suspects.isEmpty());
  }

  @Test
  void anOverdueNeighbourIsReportedOnceAndOnlyToNeighbours() {
    link(40);
    links.getFirst().isBroken = true;

    tick(6);

    List<UUID> report = List.of(links.getFirst().id());
    assertThat(links)
        .allMatch(
            link -> link.suspects.equals(monitor.isNeighbour(link.id()) ? report : List.of()));
  }

  @Test
  void aLossJustAfterAWrongSuspicionIsReportedLater() {
    link(40);
    FakeLink lost = links.getFirst();
    monitor.suspect(List.of(new Suspicion(lost.id(), 1)), now);

    monitor.remove(lost);
    monitor.reportLoss(lost.id(), now);
    tick(4);

    assertThat(links.getLast().suspects).containsExactly(lost.id(), lost.id());
  }

  @Test
  void aLateCopyOfAReportIsNotForwardedAgain() {
    link(40);
    UUID suspect = otherThanNeighbour().id();
    List<Suspicion> report = List.of(new Suspicion(suspect, 7));

    monitor.suspect(report, now);
    tick(8);
    monitor.suspect(report, now);

    assertThat(links.getFirst().suspects).containsExactly(suspect);
  }

  @Test
  void pathsAvoidAnOverdueNode() {
    link(40);
    FakeLink hung = links.getFirst();
    hung.isBroken = true;

    tick(4);

    for (FakeLink link : links.subList(1, 40)) {
      assertThat(monitor.pathTo(link.id())).endsWith(link.id()).doesNotContain(hung.id());
    }
  }

  @Test
  void aFloodOfWrongSuspicionsClosesNothingAndAddsAtMostAHeartbeatPerSecond() {
    link(40);
    links.forEach(link -> link.heartbeats = 0);

    for (int i = 0; i < 20; i++) {
      tick(1);
      links.forEach(it -> monitor.suspect(List.of(new Suspicion(it.id(), now + it.number)), now));
    }

    assertThat(links).allMatch(link -> link.heartbeats <= 30 && !link.liveness.isSilent(now));
    assertThat(links).allMatch(link -> link.batches <= 5 * 20);
  }
}
