package io.starling.gateway.specification;

import static io.starling.settings.Severity.WARNING;
import static java.util.Objects.requireNonNullElse;

import io.starling.documents.DocumentBinder;
import io.starling.documents.Findings;
import io.starling.documents.expression.ExpressionException;
import io.starling.documents.expression.MemoryLimit;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.Endpoint.Media;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.gateway.endpoint.Endpoint.Security;
import io.starling.gateway.endpoint.PathPattern;
import io.starling.gateway.endpoint.PathTable;
import io.starling.gateway.endpoint.PathTable.Place;
import io.starling.gateway.endpoint.SecurityKeys;
import io.starling.gateway.endpoint.SignatureCheck;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a specification in the format of Bondy's gateway, and reports all errors.
 *
 * <p>Threads: each reader belongs to one thread.
 */
public final class SpecificationReader {

  /** The node's state that a specification depends on. */
  public interface Surroundings {

    /** Finds a realm by name, ignoring case; null if there is none. */
    @Nullable Uri realm(Uri name);

    /** Returns whether listeners serve a path themselves, such as the WebSocket path. */
    boolean isTaken(String path);

    /** Returns whether another feature may serve a path for any realm, as GraphQL does. */
    default boolean isShared(String path) {
      return false;
    }

    /** Returns a procedure's description, or an empty map. */
    default Map<?, ?> description(Uri realm, Uri procedure) {
      return Map.of();
    }

    /** For use without a node: every realm is assumed to exist. */
    static Surroundings unknown(Predicate<String> isTaken) {
      return new Surroundings() {
        @Override
        public Uri realm(Uri name) {
          return name;
        }

        @Override
        public boolean isTaken(String path) {
          return isTaken.test(path);
        }
      };
    }
  }

  private static final Pattern SLASHES = Pattern.compile("/+");
  private static final Pattern HOST = Pattern.compile("[a-z0-9]([a-z0-9.-]*[a-z0-9])?");

  private final Surroundings surroundings;
  private final Findings findings;
  private final List<Place> places = new ArrayList<>();
  private final List<PathPattern> bases = new ArrayList<>();
  private String id = "";
  private Uri realm = Uri.of("none");

  /** The pointer to the current path, for the error if the memory limit is reached. */
  private String reached = "";

  public SpecificationReader(Surroundings surroundings, Findings findings) {
    this.surroundings = surroundings;
    this.findings = findings;
  }

  /** Reads an API object; null if it has errors. */
  public @Nullable Specification read(Map<?, ?> object) {
    try {
      return read(object, new DocumentBinder(findings).locate(object));
    } catch (ExpressionException tooLarge) {
      findings.fault(
          reached, "with the variables substituted up to this point, " + tooLarge.text());
      return null;
    }
  }

  private @Nullable Specification read(Map<?, ?> object, Location at) {
    Level level =
        Level.builtIn(
                Compatibility.of(object).statusCodes(), findings, MemoryLimit.ofDocument(object))
            .below(at);
    ApiKeys api = level.bind(at, ApiKeys.class, "versions");
    realm = realm(api.realmUri(), at);
    id = id(api, at);
    List<String> hosts = hosts(api.host(), at);
    if (api.compatibility() != null && !api.compatibility().equals(Compatibility.OF_BONDY)) {
      at.report(
          WARNING, Compatibility.KEY, "the only supported value is bondy; this value is ignored");
    }
    boolean hasNoHost = api.host().equals(PathTable.ANY_HOST);
    if (api.confined() && !hasNoHost) {
      at.report(WARNING, Specification.CONFINED, "has no effect on an API with a host");
    }
    refuseMisplaced(api.security(), at, "into defaults");
    api.versions().values().forEach(version -> version(version, level.below(version)));
    level.reportUnreadDefaults();
    if (findings.hasFaults()) {
      return null;
    }
    Map<String, @Nullable Object> document = new LinkedHashMap<>();
    document.put("id", id);
    object.forEach((name, member) -> document.put(String.valueOf(name), member));
    document.putIfAbsent("id", id); // Replaces a null id.
    document.remove(Specification.REFUSED);
    if (!realm.text().equals(api.realmUri())) {
      document.put("realm_uri", realm.text());
    }
    return new Specification(
        id,
        realm,
        Instant.EPOCH,
        () -> document,
        hosts,
        api.confined() && hasNoHost ? Specification.Reach.CONFINED : Specification.Reach.FREE,
        List.copyOf(bases),
        List.copyOf(places));
  }

  /** The id defaults to the name, and then to the realm, because old Bondy files have none. */
  private String id(ApiKeys api, Location at) {
    String id = requireNonNullElse(api.id(), requireNonNullElse(api.name(), realm.text()));
    if (!at.names("id")) {
      at.report(WARNING, "id is missing, so it defaults to " + id);
    }
    if (id.isBlank()) {
      at.report(WARNING, "id", "id is empty, so commands cannot refer to this API; give it an id");
    }
    return id;
  }

  private Uri realm(@Nullable String name, Location at) {
    if (name == null) {
      at.error("realm_uri", "missing; name the realm, or list the API in the realm's 'apis'");
      return realm;
    }
    Uri found = surroundings.realm(Uri.of(name));
    at.require(found != null || !at.has("realm_uri"), "realm_uri", "there is no realm " + name);
    return requireNonNullElse(found, Uri.of(name));
  }

  /** Reports a {@code security} object that would protect nothing. */
  static void refuseMisplaced(Map<String, Object> security, Location at, String place) {
    if (!security.isEmpty()) {
      at.report(Severity.MISTAKE, "security", "has no effect here; it belongs " + place);
    }
  }

  private List<String> hosts(String host, Location at) {
    if (host.equals(PathTable.ANY_HOST)) {
      return List.of(host);
    }
    try {
      List<String> hosts = List.copyOf(PathPattern.variants(host.toLowerCase(Locale.ROOT)));
      if (hosts.stream().allMatch(name -> HOST.matcher(name).matches())) {
        return hosts;
      }
    } catch (IllegalArgumentException malformed) {
      // Reported below, like any other invalid host.
    }
    at.error("host", "must be '_' for all hosts, or a host name such as [www.]example.com");
    return List.of();
  }

  // ---------------------------------------------------------------------------- versions

  private void version(Location at, Level level) {
    ApiKeys.Version version = level.bind(at, ApiKeys.Version.class, "paths");
    String base = version.basePath();
    refuseMisplaced(version.security(), at, "into defaults");
    int before = places.size();
    for (Location path : version.paths().values()) {
      reached = DocumentBinder.pointer(path);
      path(shown(base, path.name()), path, level.below(path), version.languages());
    }
    TokenPaths.of(places.subList(before, places.size()))
        .forEach((path, endpoint) -> place(base + "/" + path, endpoint, at));
    if (!version.isActive()) {
      places.subList(before, places.size()).clear();
    }
    if (places.size() > before) {
      addBases(base);
    }
  }

  private void addBases(String base) {
    try {
      PathPattern.parse(base).stream().filter(PathPattern::beginsWithWord).forEach(bases::add);
    } catch (IllegalArgumentException malformed) {
      // Its paths have reported that, unless they close a bracket that it opens.
    }
  }

  // ---------------------------------------------------------------------------- paths

  private void path(String path, Location at, Level level, List<String> languages) {
    ApiKeys.PathKeys keys = level.bind(at, ApiKeys.PathKeys.class);
    ApiKeys.Access own = keys.access();
    ApiKeys.Access defaults = level.access();
    Set<String> schemes = Set.copyOf(either(own.schemes(), defaults.schemes()));
    Media media =
        new Media(
            either(own.accepts(), defaults.accepts()), either(own.provides(), defaults.provides()));
    Security security = security(requireNonNullElse(keys.security(), level.security()));
    OperationReader reader = new OperationReader(level, security, findings);
    Map<String, Operation> operations = new LinkedHashMap<>();
    for (ApiKeys.Method method : keys.methods()) {
      operations.put(method.at().name().toUpperCase(Locale.ROOT), reader.read(method));
    }
    if (operations.isEmpty()) {
      at.error("has no HTTP method; add one of delete, get, head, options, patch, post, put");
    }
    Endpoint endpoint =
        new Endpoint(
            id, realm, path, security, schemes, media, languages, level.statusCodes(), operations);
    place(path, endpoint, at);
    List<Endpoint> ofTasks = TaskPaths.below(endpoint, level);
    if (!ofTasks.isEmpty() && path.endsWith(PathPattern.REST)) {
      at.error("cannot end with [...], because wamp_task adds the status URL below it");
    } else {
      ofTasks.forEach(added -> place(added.path(), added, at));
    }
  }

  private static List<String> either(@Nullable List<String> own, @Nullable List<String> inherited) {
    return requireNonNullElse(own, requireNonNullElse(inherited, List.of()));
  }

  /** Joins a base path and a path, and normalizes the slashes. */
  public static String shown(@Nullable Object base, @Nullable Object path) {
    String whole = SLASHES.matcher(base + "/" + path).replaceAll("/");
    return whole.length() > 1 && whole.endsWith("/")
        ? whole.substring(0, whole.length() - 1)
        : whole;
  }

  private void place(String path, Endpoint endpoint, Location at) {
    try {
      for (PathPattern pattern : PathPattern.parse(path)) {
        if (surroundings.isTaken(pattern.toString())) {
          at.error("the path " + pattern + " is reserved for one of the listener's own endpoints");
        }
        places.add(new Place(pattern, endpoint));
      }
    } catch (IllegalArgumentException malformed) {
      at.error("the path " + path + " " + malformed.getMessage());
    }
  }

  private static Security security(Location at) {
    if (Map.of().equals(at.value())) {
      return new Security.Open();
    }
    SecurityKeys keys = SecurityKeys.of(at);
    return switch (keys.type()) {
      case "oauth2" ->
          new Security.OAuth2(
              keys.tokenPath(),
              keys.revokeTokenPath(),
              keys.flow().equals(SecurityKeys.PASSWORD_FLOW));
      case "basic" -> new Security.Basic();
      case "signature" -> new Security.Signed(SignatureCheck.read(at));
      case "api_key" -> new Security.ApiKey(keys.headerName().toLowerCase(Locale.ROOT));
      default -> new Security.Oidc(keys.provider(), keys.verifyPath());
    };
  }
}
