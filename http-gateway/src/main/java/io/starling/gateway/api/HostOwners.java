package io.starling.gateway.api;

import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.PathTable;
import io.starling.gateway.specification.Specification;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the realm that a host belongs to: the only realm whose APIs name it. An API of the master
 * realm on a tenant's host does not make that host shared.
 *
 * <p>Threads: immutable.
 */
final class HostOwners {

  private final Map<String, Set<Uri>> realmsByHost = new HashMap<>();
  private final Set<Specification.Key> confined = new HashSet<>();

  HostOwners(Collection<Specification> apis, Uri master) {
    for (Specification api : apis) {
      for (String host : api.hosts()) {
        realmsByHost.computeIfAbsent(host, _ -> new HashSet<>()).add(api.realm());
      }
      if (api.isConfined()) {
        confined.add(api.key());
      }
    }
    realmsByHost.remove(PathTable.ANY_HOST);
    realmsByHost.values().stream().filter(it -> it.size() > 1).forEach(it -> it.remove(master));
  }

  /** Returns null if the host is shared, or if no API names it. */
  @Nullable Uri ownerOf(String host) {
    Set<Uri> realms = realmsByHost.getOrDefault(host, Set.of());
    return realms.size() == 1 ? realms.iterator().next() : null;
  }

  boolean isNamed(String host) {
    return realmsByHost.containsKey(host);
  }

  /** Returns the hosts that several realms name. */
  Stream<String> shared() {
    return realmsByHost.keySet().stream().filter(host -> ownerOf(host) == null);
  }

  /** Returns whether an endpoint of an API without a host answers the requests to a host. */
  boolean answers(Endpoint endpoint, String host) {
    Uri owner = ownerOf(host.endsWith(".") ? host.substring(0, host.length() - 1) : host);
    return owner == null
        || owner.equals(endpoint.realm())
        || !confined.contains(new Specification.Key(endpoint.specification(), endpoint.realm()));
  }
}
