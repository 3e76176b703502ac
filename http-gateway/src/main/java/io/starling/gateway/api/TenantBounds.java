package io.starling.gateway.api;

import io.starling.gateway.endpoint.PathPattern;
import io.starling.gateway.endpoint.PathTable;
import io.starling.gateway.specification.Specification;
import io.starling.kit.document.Document;
import io.starling.kit.document.Edit;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the APIs that a tenant loads away from the hosts and base paths of other realms. An API
 * keeps what it has already.
 *
 * <p>Threads: belongs to one load.
 */
final class TenantBounds {

  private static final String MASTER_ONLY = "; only administrators of the master realm may ";

  private final Uri tenant;
  private final List<Specification> existing;
  private final List<Uri> realms;
  private final HostOwners owners;
  private final Map<String, BasePaths> basesByHost = new HashMap<>();

  TenantBounds(Uri tenant, List<Specification> existing, HostOwners owners, List<Uri> realms) {
    this.tenant = tenant;
    this.existing = existing;
    this.owners = owners;
    this.realms = realms;
  }

  /** Returns the reasons why the tenant cannot load an API. */
  Stream<String> faults(Edit<Specification> edit) {
    Specification api = edit.document().content();
    Document<Specification> before = edit.before();
    return api.hosts().stream()
        .flatMap(
            host -> {
              if (before != null && before.content().hosts().contains(host)) {
                return pathFaults(api, host, paths(before.content()));
              }
              String fault = hostFault(host);
              return fault == null ? pathFaults(api, host, List.of()) : Stream.of(fault);
            })
        .distinct();
  }

  private @Nullable String hostFault(String host) {
    Uri owner =
        owners.isNamed(host)
            ? owners.ownerOf(host)
            : HostOwners.namesake(host, realms).orElse(null);
    if (owner != null) {
      return owner.equals(tenant)
          ? null
          : "the host " + host + " belongs to another realm" + MASTER_ONLY + "name it";
    }
    // Its first API takes a host from the confined APIs of all other realms.
    boolean displaces =
        !host.equals(PathTable.ANY_HOST)
            && !owners.isNamed(host)
            && existing.stream().anyMatch(it -> it.isConfined() && !it.realm().equals(tenant));
    return displaces
        ? "other realms may be using the host " + host + MASTER_ONLY + "load its first API"
        : null;
  }

  private Stream<String> pathFaults(Specification api, String host, List<PathPattern> before) {
    Set<PathPattern> kept = Set.copyOf(before);
    Stream<String> hosts =
        host.equals(PathTable.ANY_HOST)
            ? Stream.concat(Stream.of(host), owners.shared())
            : Stream.of(host);
    return hosts
        .map(each -> basesByHost.computeIfAbsent(each, this::basesOn))
        .flatMap(
            bases ->
                Stream.concat(
                    api.bases().stream().filter(base -> !bases.allowsBase(base)),
                    paths(api).stream().filter(it -> !kept.contains(it) && !bases.allowsPath(it))))
        .map(
            path ->
                "the path "
                    + path
                    + " overlaps the base path of another realm"
                    + MASTER_ONLY
                    + "load it");
  }

  private static List<PathPattern> paths(Specification api) {
    return api.places().stream().map(PathTable.Place::pattern).toList();
  }

  /** A tenant that names an unclaimed host may only have named the host that all realms use. */
  private BasePaths basesOn(String host) {
    boolean isOwn = HostOwners.namesake(host, realms).filter(tenant::equals).isPresent();
    boolean isShared = host.equals(PathTable.ANY_HOST) || owners.shared().anyMatch(host::equals);
    return new BasePaths(
        tenant,
        existing.stream()
            .filter(
                api ->
                    api.hosts().contains(host)
                        || (api.hasNoHost() && (isShared || !(isOwn || api.isConfined()))))
            .toList());
  }
}
