package io.starling.bridge.crossing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The custom option {@code x_via}: the ids of the realms that an event or a call has passed. If a
 * bridge of the first realm forwarded it, the list starts with that node's {@link RunIds run id}.
 */
record Route(List<?> elements) {

  static final String OPTION = "x_via";

  /** Ends a loop through routers that do not pass the option on. */
  private static final int HOPS_MAX = 8;

  static Route of(Map<String, Object> attributes) {
    return new Route(attributes.get(OPTION) instanceof List<?> via ? via : List.of());
  }

  boolean contains(Object realm) {
    return elements.contains(realm);
  }

  boolean isTooLong() {
    return elements.size() - (hasRunId() ? 1 : 0) >= HOPS_MAX;
  }

  /** Returns whether it names a realm only as its origin, and with another cluster's run id. */
  boolean startsInCloneOf(Object realm, RunIds own) {
    return hasRunId()
        && realm.equals(elements.get(1))
        && Collections.frequency(elements, realm) == 1
        && !own.contain(elements.getFirst());
  }

  /** Returns the route after a further realm; {@code runId} is used if that is the first one. */
  Route through(Object realm, Optional<String> runId) {
    List<Object> longer = new ArrayList<>(elements);
    if (longer.isEmpty()) {
      runId.ifPresent(longer::add);
    }
    longer.add(realm);
    return new Route(longer);
  }

  private boolean hasRunId() {
    return elements.size() > 1 && RunIds.isRunId(elements.getFirst());
  }
}
