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
 * Keeps the APIs that a tenant loads away from the hosts and base paths of other realms. A reloaded
 * API keeps the hosts and paths that it already has.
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
              Specification old =
                  before != null && before.content().hosts().contains(host)
                      ? before.content()
                      : null;
              return Stream.concat(
                  Stream.ofNullable(hostFault(api, host, old)),
                  pathFaults(api, host, old == null ? List.of() : paths(old)));
            })
        .distinct();
  }

  private @Nullable String hostFault(Specification api, String host, @Nullable Specification old) {
    Set<Uri> hostOwners = owners.of(host);
    if (hostOwners.isEmpty()) {
      hostOwners = HostOwners.namesake(host, realms).map(Set::of).orElse(Set.of());
    }
    boolean hadWholeHost = old != null && !HostOwners.staysBelowRealmUri(old);
    if (api.hasNoHost() || hadWholeHost || hostOwners.contains(tenant)) {
      return null;
    }
    boolean takesHost = !HostOwners.staysBelowRealmUri(api);
    if (!hostOwners.isEmpty() && (takesHost || !owners.isNamedBy(tenant, host))) {
      return "the host " + host + " belongs to another realm" + MASTER_ONLY + "name it";
    }
    return takesHost && owners.isUsedByOthers(tenant, host)
        ? "other realms may be using the host "
            + host
            + MASTER_ONLY
            + "give it to a realm. To share it, use a base path such as /{realm}"
        : null;
  }

  private Stream<String> pathFaults(Specification api, String host, List<PathPattern> before) {
    Set<PathPattern> kept = Set.copyOf(before);
    Stream<String> hosts =
        host.equals(PathTable.ANY_HOST)
            ? Stream.concat(Stream.of(host), owners.openTo(tenant))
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

  /**
   * Returns the base paths on a host. They include those of hostless APIs that answer there, unless
   * the host is named after the tenant.
   */
  private BasePaths basesOn(String host) {
    boolean isOwn = HostOwners.namesake(host, realms).filter(tenant::equals).isPresent();
    return new BasePaths(
        tenant,
        existing.stream()
            .filter(
                api ->
                    api.hosts().contains(host)
                        || (api.hasNoHost() && !isOwn && owners.answers(api, host)))
            .toList());
  }
}
