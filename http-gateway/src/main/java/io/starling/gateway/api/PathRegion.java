package io.starling.gateway.api;

import io.starling.gateway.endpoint.PathPattern;
import io.starling.gateway.endpoint.PathTable;
import io.starling.gateway.specification.Specification;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Encloses the paths of some APIs. An API outside the region cannot conflict with them, so a check
 * of one tenant's API need not build a table of all tenants' paths.
 *
 * @param start the segments that all paths begin with; {@link PathPattern#ANY} where they differ
 */
record PathRegion(Set<String> hosts, List<String> start) {

  static PathRegion around(List<Specification> apis) {
    return new PathRegion(
        apis.stream().flatMap(api -> api.hosts().stream()).collect(Collectors.toSet()),
        apis.stream()
            .flatMap(api -> api.places().stream())
            .map(place -> place.pattern().segments())
            .reduce(PathRegion::common)
            .orElse(List.of()));
  }

  private static List<String> common(List<String> one, List<String> other) {
    return IntStream.range(0, Math.min(one.size(), other.size()))
        .mapToObj(i -> one.get(i).equals(other.get(i)) ? one.get(i) : PathPattern.ANY)
        .toList();
  }

  /** Returns whether an API may serve a request in this region. */
  boolean touches(Specification api) {
    return api.hosts().stream().anyMatch(this::touchesHost)
        && api.places().stream().anyMatch(place -> touchesPath(place.pattern().segments()));
  }

  private boolean touchesHost(String host) {
    return host.equals(PathTable.ANY_HOST)
        || hosts.contains(PathTable.ANY_HOST)
        || hosts.contains(host);
  }

  private boolean touchesPath(List<String> segments) {
    for (int i = 0; i < Math.min(start.size(), segments.size()); i++) {
      String own = start.get(i);
      String other = segments.get(i);
      if (!own.equals(other) && !own.equals(PathPattern.ANY) && !other.equals(PathPattern.ANY)) {
        return false;
      }
    }
    return true;
  }
}
