package io.starling.gateway.api;

import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.PathTable;
import io.starling.gateway.specification.Specification;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the realm that a host belongs to: the only realm whose APIs name it. An API of the master
 * realm does not make a tenant's host shared, and no API does if the host has the tenant's name.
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
    realmsByHost.replaceAll((host, realms) -> namesake(host, realms).map(Set::of).orElse(realms));
  }

  /** Returns the realm whose URI comes first among a host's subdomains. */
  static Optional<Uri> namesake(String host, Collection<Uri> realms) {
    int domain = host.lastIndexOf('.', host.lastIndexOf('.') - 1);
    String subdomains = "." + host.substring(0, domain + 1);
    Comparator<Uri> byPosition = Comparator.comparing(realm -> subdomains.indexOf(labels(realm)));
    return realms.stream()
        .filter(realm -> subdomains.contains(labels(realm)))
        .min(byPosition.thenComparing(realm -> -realm.text().length()));
  }

  private static String labels(Uri realm) {
    return "." + realm.text().toLowerCase(Locale.ROOT) + ".";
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
