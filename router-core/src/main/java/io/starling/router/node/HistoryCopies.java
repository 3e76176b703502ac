package io.starling.router.node;

import io.starling.router.history.api.HistoryStorage;
import io.starling.router.history.api.HistoryStorage.Copy;
import io.starling.router.loop.Loop;
import io.starling.router.meta.NodeRequests;
import io.starling.router.port.RemoteNode;
import io.starling.router.protocol.NodeRequest.CopyEvents;
import io.starling.router.session.LocalRealm;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Replicates this node's durable histories to other nodes, and stores their replicas.
 *
 * <p>Threads: belongs to one loop.
 */
final class HistoryCopies {

  private final Loop loop;
  private final NodeRequests requests;
  private final Function<Uri, @Nullable LocalRealm> realms;
  private final Supplier<HistoryStorage> storage;

  HistoryCopies(
      Loop loop,
      NodeRequests requests,
      Function<Uri, @Nullable LocalRealm> realms,
      Supplier<HistoryStorage> storage) {
    this.loop = loop;
    this.requests = requests;
    this.realms = realms;
    this.storage = storage;
  }

  /** Returns the nodes that can store replicas now; from any thread. */
  List<RemoteNode> nodes() {
    return loop.nodes().nodes().stream().filter(RemoteNode::isReachable).toList();
  }

  /** Returns whether all members can be reached; from any thread. */
  boolean isWhole() {
    return loop.nodes().isWhole();
  }

  /** Sends events to a replica; see {@link HistoryStorage.Copier#copy}. */
  void copy(RemoteNode to, Copy copy, LongConsumer then) {
    requests
        .in(copy.realm())
        .ask(
            List.of(to),
            new CopyEvents(copy.match(), copy.uri(), copy.events()),
            replies -> {
              Long last = replies.getFirst().result();
              then.accept(last == null ? HistoryStorage.REFUSED : last);
            });
  }

  /** Stores replicated events from another node. */
  void keep(CopyEvents request, Sender from, Consumer<Long> reply) {
    if (realms.apply(from.realm()) == null) {
      reply.accept(HistoryStorage.REFUSED);
      return;
    }
    Copy copy = new Copy(from.realm(), request.match(), request.uri(), request.events());
    LongConsumer onLoop = last -> Loop.postFromOutside(loop, () -> reply.accept(last), 0);
    storage.get().keep(from.node().name(), copy, onLoop);
  }
}
