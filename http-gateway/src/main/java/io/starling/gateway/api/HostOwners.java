package io.starling.gateway.api;

import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.PathPattern;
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
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds a host's owners among the realms whose APIs name the host. If the host is named after one
 * of these realms, that realm owns it. Otherwise the owners are the realms that use more than
 * {@linkplain #staysBelowRealmUri the paths with their URI}. The master realm counts only if no
 * tenant names the host.
 *
 * <p>Threads: immutable.
 */
final class HostOwners {

  private final Map<String, Set<Uri>> realmsByHost = new HashMap<>();
  private final Map<String, Set<Uri>> ownersByHost = new HashMap<>();
  private final Map<Specification.Key, Specification> withoutHost = new HashMap<>();
  private final Predicate<Specification> isConfined;

  HostOwners(Collection<Specification> apis, Uri master, Predicate<Specification> isConfined) {
    this.isConfined = isConfined;
    for (Specification api : apis) {
      if (api.hasNoHost()) {
        withoutHost.put(api.key(), api);
        continue;
      }
      for (String host : api.hosts()) {
        realmsByHost.computeIfAbsent(host, _ -> new HashSet<>()).add(api.realm());
        if (!staysBelowRealmUri(api)) {
          ownersByHost.computeIfAbsent(host, _ -> new HashSet<>()).add(api.realm());
        }
      }
    }
    realmsByHost.forEach(
        (host, realms) -> {
          if (realms.size() > 1) {
            realms.remove(master);
            ownersByHost.getOrDefault(host, new HashSet<>()).remove(master);
          }
          namesake(host, realms).ifPresent(realm -> ownersByHost.put(host, Set.of(realm)));
        });
  }

  /** Returns whether each base path of an API has its realm's URI as a fixed segment. */
  static boolean staysBelowRealmUri(Specification api) {
    return !api.bases().isEmpty()
        && api.bases().stream().allMatch(base -> hasSegment(base, api.realm()))
        && api.places().stream().allMatch(place -> hasSegment(place.pattern(), api.realm()));
  }

  private static boolean hasSegment(PathPattern path, Uri realm) {
    return BasePaths.fixedSegments(path).anyMatch(realm.text()::equals);
  }

  /** Returns the realm whose URI comes first among a host's subdomains. */
  static Optional<Uri> namesake(String host, Collection<Uri> realms) {
    int domain = host.lastIndexOf('.', host.lastIndexOf('.') - 1);
    String subdomains = "." + host.substring(0, domain + 1);
    Comparator<Uri> byPosition =
        Comparator.comparingInt(realm -> subdomains.indexOf(labels(realm)));
    return realms.stream()
        .filter(realm -> subdomains.contains(labels(realm)))
        .min(byPosition.thenComparingInt(realm -> -realm.text().length()));
  }

  private static String labels(Uri realm) {
    return "." + realm.text().toLowerCase(Locale.ROOT) + ".";
  }

  /** Returns no realm if the host is shared, or if no API names it. */
  Set<Uri> of(String host) {
    return ownersByHost.getOrDefault(host, Set.of());
  }

  boolean isNamedBy(Uri realm, String host) {
    return realmsByHost.getOrDefault(host, Set.of()).contains(realm);
  }

  /** Returns the named hosts on which a realm's confined APIs answer. */
  Stream<String> openTo(Uri realm) {
    return realmsByHost.keySet().stream().filter(host -> isOpenTo(realm, host));
  }

  private boolean isOpenTo(Uri realm, String host) {
    return of(host).isEmpty() || of(host).contains(realm);
  }

  /** Returns whether another realm names a host, or has a confined API that may be using it. */
  boolean isUsedByOthers(Uri realm, String host) {
    return realmsByHost.getOrDefault(host, Set.of()).stream().anyMatch(it -> !it.equals(realm))
        || withoutHost.values().stream()
            .anyMatch(api -> !api.realm().equals(realm) && isConfined.test(api));
  }

  /** Returns whether an API without a host answers the requests to a host. */
  boolean answers(Specification api, String host) {
    return isOpenTo(api.realm(), host) || !isConfined.test(api);
  }

  /** Like {@link #answers(Specification, String)}, for the host as a request spells it. */
  boolean answers(Endpoint endpoint, String host) {
    Specification api =
        withoutHost.get(new Specification.Key(endpoint.specification(), endpoint.realm()));
    return api != null
        && answers(api, host.endsWith(".") ? host.substring(0, host.length() - 1) : host);
  }
}
