package io.starling.router.dealer;

import io.starling.router.heap.HeapSize;
import io.starling.router.heap.RemoteRouteMemory;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Resource;
import io.starling.router.port.Route.Offering;
import io.starling.wamp.message.Feature;
import java.util.Set;

/** A callee whose session is on another node. */
final class RemoteCallee extends Callee {

  /** The attribute that marks the route of a detached callee. */
  static final String DETACHED = "x_detached";

  final RemoteNode node;

  /** When its registration's first callee registered, in milliseconds since 1970. */
  final long created;

  private final long session;
  private final Set<Feature> features;
  private final RemoteRouteMemory memory;

  /** Guarded by the realm's write section. */
  private long charged;

  RemoteCallee(RemoteNode node, Offering offering, RemoteRouteMemory memory) {
    super(offering.registration(), offering.order(), offering.uri(), offering.options());
    this.node = node;
    this.created = offering.created();
    this.session = offering.session();
    this.features = offering.features();
    this.memory = memory;
    update(offering);
  }

  /** Updates the description and the detached flag from a new announcement. */
  @SuppressWarnings("ReferenceEquality") // A later description is kept in addition to the first.
  void update(Offering offering) {
    description = described(offering.options());
    isDetached = offering.options().attributes().containsKey(DETACHED);
    release();
    charged =
        Resource.REGISTRATIONS.memory(uri.byteLength())
            + HeapSize.of(options.attributes())
            + (description == described(options) ? 0 : HeapSize.of(description));
    memory.add(charged);
  }

  /** Releases its memory. Further calls have no effect. */
  void release() {
    memory.add(-charged);
    charged = 0;
  }

  @Override
  long session() {
    return session;
  }

  @Override
  Party party() {
    return new Party(node.name(), session, "", null);
  }

  @Override
  boolean has(Feature feature) {
    return features.contains(feature);
  }
}
