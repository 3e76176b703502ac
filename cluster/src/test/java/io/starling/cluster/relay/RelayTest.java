package io.starling.cluster.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.liveness.Liveness;
import io.starling.cluster.liveness.RingMonitor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Every parcel that a node is asked to forward is written or counted. */
class RelayTest {
  private static final Duration SILENCE = Duration.ofSeconds(2);
  private static final UUID SELF = new UUID(0, 1);
  private static final UUID NEXT = new UUID(0, 2);
  private static final Parcel<String> PARCEL =
      new Parcel<>(Parcel.Kind.MESSAGE, 1, List.of(new UUID(0, 0), SELF, NEXT), 0, 0, "routes");

  private final Connection connection = new Connection();
  private int dropped;
  private final Relay<String> relay =
      new Relay<>(
          SELF,
          Relay.Settings.of(SILENCE, SILENCE, SILENCE, String::length),
          new RingMonitor(SELF, 2, SILENCE),
          () -> {},
          parcels -> dropped += parcels);

  private OnDemandLink<String> link() {
    return relay.add(new OnDemandLink.Id(NEXT, 2, true), new Liveness(SILENCE, 0), connection);
  }

  @Test
  void parcelsForANodeWithoutALinkAreCounted() {
    OnDemandLink<String> link = link();
    relay.receive(List.of(PARCEL, PARCEL), 0);

    link.end();
    relay.receive(List.of(PARCEL), 0);

    assertThat(dropped).isEqualTo(3);
  }

  @Test
  void parcelsBeyondTheQueueAndTheConnectionAreCounted() {
    link();

    relay.receive(Collections.nCopies(10_000, PARCEL), 0);
    relay.flush();

    assertThat(connection.written).hasSize(Relay.BATCH_MAX);
    assertThat(dropped).isEqualTo(10_000 - Relay.BATCH_MAX);
  }

  /** Takes one batch, and is full then. */
  private static final class Connection implements Transport<String> {
    private final List<Parcel<String>> written = new ArrayList<>();

    @Override
    public void writeParcels(List<Parcel<String>> parcels) {
      written.addAll(parcels);
    }

    @Override
    public boolean isWritable() {
      return written.isEmpty();
    }

    @Override
    public boolean hasWaitingData() {
      return false;
    }

    @Override
    public boolean isInSameZone() {
      return false;
    }

    @Override
    public boolean isNeeded() {
      return true;
    }

    @Override
    public void write(String message) {}

    @Override
    public void connect() {}

    @Override
    public void drain() {}

    @Override
    public void endOutput() {}

    @Override
    public void deliver(String message) {}

    @Override
    public void fail(String reason) {}
  }
}
