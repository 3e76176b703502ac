package io.starling.events;

import io.starling.events.EventStorage.Name;
import io.starling.kit.log.LogNetwork;
import io.starling.router.history.api.HistoryStorage.Copier;
import io.starling.router.history.api.HistoryStorage.Copy;
import io.starling.router.port.RemoteNode;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries the messages of a history's log over the router's links.
 *
 * @param copier supplies null until the router is connected to a cluster
 */
record HistoryNetwork(
    Name name,
    Incarnation incarnation,
    BooleanSupplier hasCluster,
    Supplier<@Nullable Copier> copier)
    implements LogNetwork {

  @Override
  public boolean isClustered() {
    return hasCluster.getAsBoolean();
  }

  @Override
  public List<RemoteNode> reachable() {
    Copier present = copier.get();
    return present == null ? List.of() : present.nodes();
  }

  @Override
  public boolean isWhole() {
    Copier present = copier.get();
    return present == null || present.isWhole();
  }

  @Override
  public boolean keepsUp(RemoteNode node) {
    return node.keepsUp(name.realm());
  }

  @Override
  public void send(RemoteNode to, long generation, byte[] message, LongConsumer answer) {
    byte[] marked = incarnation.mark(message, generation);
    Objects.requireNonNull(copier.get())
        .copy(to, new Copy(name.realm(), name.match(), name.uri(), marked), answer);
  }
}
