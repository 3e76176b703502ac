package io.starling.router.dealer;

import io.starling.wamp.message.RegisterOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The option {@code x_prefer}, with which a shared registration prefers callees near the caller.
 */
final class Locality {

  static final String OPTION = "x_prefer";

  private static final String NODE = "node";
  private static final String ZONE = "zone";

  private Locality() {}

  /** Returns why the option is invalid, or null if it is valid or absent. */
  static @Nullable String problem(RegisterOptions options) {
    Object value = options.attributes().get(OPTION);
    if (value == null) {
      return null;
    }
    if (!value.equals(NODE) && !value.equals(ZONE)) {
      return OPTION + " must be \"node\" or \"zone\"";
    }
    return switch (options.invoke()) {
      case ROUNDROBIN, RANDOM, QUEUE_LEAST_LOADED, QUEUE_LEAST_LOADED_SAMPLE -> null;
      case SINGLE, FIRST, LAST, JUMP_CONSISTENT_HASH ->
          OPTION
              + " needs an invocation policy that spreads calls, such as roundrobin; found "
              + options.invoke().wireName();
    };
  }

  /**
   * Returns the groups of callees to try before all others, nearest first. One callee with the
   * option is enough, so that the callees of a service can be updated one at a time.
   */
  static List<Callee[]> preferred(Callee[] callees) {
    boolean prefersNode = false;
    boolean prefersZone = false;
    for (Callee callee : callees) {
      Object value = callee.options.attributes().get(OPTION);
      prefersNode |= NODE.equals(value);
      prefersZone |= value != null;
    }
    if (!prefersZone) {
      return List.of();
    }
    List<Callee[]> groups = new ArrayList<>();
    if (prefersNode) {
      groups.add(
          Arrays.stream(callees).filter(LocalCallee.class::isInstance).toArray(Callee[]::new));
    }
    groups.add(Arrays.stream(callees).filter(Locality::isInZone).toArray(Callee[]::new));
    groups.removeIf(group -> group.length == 0 || group.length == callees.length);
    return groups;
  }

  private static boolean isInZone(Callee callee) {
    return !(callee instanceof RemoteCallee remote) || remote.node.isInSameZone();
  }
}
