package io.starling.router.dealer;

import io.starling.router.port.RemoteNode;
import io.starling.router.port.Route.Offering;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Remote callees that conflict with an older registration, such as a second {@code single} callee.
 * They get no calls, and their own node is about to withdraw them. They occur only after a network
 * partition.
 *
 * <p>Threads: belongs to the realm's write section.
 */
final class Contenders {

  private record Key(MatchPolicy match, boolean isLastResort, Uri uri) {

    Key(RegisterOptions options, Uri uri) {
      this(options.match(), options.isLastResort(), uri);
    }
  }

  private final Map<Key, List<RemoteCallee>> callees = new HashMap<>();

  void add(RemoteCallee callee) {
    callees
        .computeIfAbsent(new Key(callee.options, callee.uri), key -> new ArrayList<>(1))
        .add(callee);
  }

  void remove(RemoteNode owner, Offering offering) {
    callees.computeIfPresent(
        new Key(offering.options(), offering.uri()),
        (key, all) -> {
          drop(all, callee -> callee.node.equals(owner) && callee.session() == offering.session());
          return all.isEmpty() ? null : all;
        });
  }

  /** Removes and returns a procedure's contenders, oldest first. */
  List<RemoteCallee> take(RegisterOptions options, Uri uri) {
    List<RemoteCallee> taken = callees.isEmpty() ? null : callees.remove(new Key(options, uri));
    if (taken == null) {
      return List.of();
    }
    taken.sort(Comparator.comparingLong(callee -> callee.order));
    return taken;
  }

  List<RemoteCallee> all() {
    return callees.values().stream().flatMap(List::stream).toList();
  }

  void forget(RemoteNode owner) {
    callees.values().forEach(all -> drop(all, callee -> callee.node.equals(owner)));
    callees.values().removeIf(List::isEmpty);
  }

  private static void drop(List<RemoteCallee> all, Predicate<RemoteCallee> which) {
    all.stream().filter(which).forEach(RemoteCallee::release);
    all.removeIf(which);
  }
}
