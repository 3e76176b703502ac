package io.starling.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.plane.Effects;
import io.starling.cluster.plane.Plane;
import io.starling.cluster.simulation.Program;
import io.starling.cluster.simulation.SimulatedNode;
import io.starling.store.Clock;
import io.starling.store.Delta;
import io.starling.store.DiskSettings;
import io.starling.store.Key;
import io.starling.store.MerkleTree;
import io.starling.store.SimulatedStore;
import io.starling.store.StoreException;
import io.starling.store.StoreSettings;
import io.starling.store.Transaction;
import io.starling.store.View;
import io.starling.store.Write;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A node that keeps the durable state, on a disk that confirms after a while. */
class DurableProgram implements Program, Replica {

  /** What belongs to a single node here. */
  static final String UNSHARED = "declared";

  private static final int PART_BYTES = 300;
  private static final long SYNC_MAX = Duration.ofMillis(20).toNanos();

  private final int partBytes;
  private final SimulatedNode node;
  private final History history;
  private final SimulatedStore store;
  private final Replication replication;
  private final Encoded encoded;
  private @Nullable View checked;

  DurableProgram(SimulatedNode node, History history) {
    this(node, history, PART_BYTES);
  }

  /**
   * Starts with what the disk has.
   *
   * @param partBytes how much others get at once of what they are missing
   */
  DurableProgram(SimulatedNode node, History history, int partBytes) {
    this(
        node,
        history,
        new UUID(node.simulation().random().nextLong(), node.simulation().random().nextLong()),
        partBytes);
  }

  /**
   * Starts with what the disk has.
   *
   * @param drawn has to be another one for each start
   */
  DurableProgram(SimulatedNode node, History history, UUID drawn) {
    this(node, history, drawn, PART_BYTES);
  }

  private DurableProgram(SimulatedNode node, History history, UUID drawn, int partBytes) {
    this.partBytes = partBytes;
    this.node = node;
    this.history = history;
    boolean isNew = node.disk().used() == 0;
    node.disk().limit(Long.MAX_VALUE); // Who starts a node makes room before.
    StoreSettings settings =
        StoreSettings.defaults()
            .withSizes(8192, 1 << 16)
            .withDamage(DiskSettings.OnDamage.CUT_OFF)
            .withShared(key -> !key.type().equals(UNSHARED));
    try {
      store =
          SimulatedStore.open(
              node.disk(), settings, isNew ? node.identity().id() : drawn, node.clockMillis());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    store.listen(commit -> written(commit.writes()));
    replication = new Replication(store.self(), this, node.simulation().now());
    encoded = new Encoded(replication);
  }

  static DurableProgram of(SimulatedNode node) {
    return (DurableProgram) node.program();
  }

  SimulatedStore store() {
    return store;
  }

  Replication replication() {
    return replication;
  }

  /** How many bytes came from others. */
  long received() {
    return encoded.received();
  }

  /** An administrator changes something. */
  void commit(Transaction transaction) {
    unlessFull(() -> store.commit(transaction, node.clockMillis()));
  }

  /** Returns whether the disk has taken what was done. */
  private static boolean unlessFull(Runnable change) {
    try {
      change.run();
      return true;
    } catch (StoreException.NotWritten full) {
      return false;
    }
  }

  private void written(List<Write> writes) {
    List<Write> shared = writes.stream().filter(store::isShared).toList();
    shared.forEach(write -> history.saw(write, store.view().clock()));
    later(out -> replication.written(shared, now(), out));
  }

  private long now() {
    return node.simulation().now();
  }

  /** As {@link SimulatedNode#act}, unless the process has ended by then. */
  private void later(Consumer<Effects<DurableMessage>> action) {
    node.simulation()
        .after(
            node.simulation().random().nextLong(SYNC_MAX),
            () -> {
              if (node.isRunning() && node.program() == this) {
                node.act(0, action);
              }
            });
  }

  @Override
  public List<Plane<?>> planes() {
    return List.of(encoded);
  }

  @Override
  public void settled() {
    if (store.shortage() != null) {
      store.tick(node.clockMillis());
    }
    View view = store.view();
    if (view != checked) {
      checked = view;
      history.check(node, store);
    }
  }

  @Override
  public Clock clock() {
    return store.view().sharedClock();
  }

  @Override
  public Clock kept() {
    return store.kept();
  }

  @Override
  public Delta missing(Clock seen, @Nullable Key after) {
    return store.missing(seen, after, partBytes);
  }

  @Override
  public void apply(List<Write> writes) {
    store.apply(writes, node.clockMillis());
  }

  @Override
  public MerkleTree contents() {
    return store.contents();
  }

  @Override
  public void heal(List<Write> theirs, boolean areRight) {
    unlessFull(() -> store.heal(theirs, areRight, node.clockMillis()));
  }

  /** All nodes whose disks are not lost. */
  @Override
  public Set<UUID> others() {
    return node.simulation().nodes().stream()
        .filter(other -> other != node && !other.isRetired())
        .map(other -> other.identity().id())
        .collect(Collectors.toSet());
  }

  @Override
  public Clock agreed() {
    return store.view().settled();
  }

  @Override
  public void settle(Clock all) {
    if (!unlessFull(() -> store.settle(all, node.clockMillis()))) {
      replication.refused();
    }
  }

  @Override
  public void renew(Clock theirs, Clock forgotten) {
    store.renew(theirs, forgotten, node.clockMillis());
    later(out -> replication.merged(true, now(), out));
  }

  @Override
  public void adopt() {
    if (!unlessFull(() -> store.adopt(node.clockMillis()))) {
      replication.refused();
    }
  }

  @Override
  public void merge(Delta part, boolean replaces, Clock complete) {
    store.merge(part, replaces, complete, node.clockMillis());
    assertThat(store.view().clock().covers(complete)).isTrue();
    later(out -> replication.merged(true, now(), out));
  }
}
