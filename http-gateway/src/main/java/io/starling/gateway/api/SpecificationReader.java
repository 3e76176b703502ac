package io.starling.gateway.api;

import static io.starling.documents.expression.Compiler.pointer;

import io.starling.documents.Fields;
import io.starling.documents.Findings;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import io.starling.documents.expression.MemoryLimit;
import io.starling.gateway.api.Endpoint.Media;
import io.starling.gateway.api.Endpoint.Operation;
import io.starling.gateway.api.Endpoint.Security;
import io.starling.gateway.api.PathTable.Place;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads specifications in the format of Bondy's gateway, and finds all faults.
 *
 * <p>Threads: one for each.
 */
final class SpecificationReader {

  /** What the node has that a specification depends on. */
  interface Surroundings {

    /** Returns the realm of a name, in whichever case it is written; null when there is none. */
    @Nullable Uri realm(Uri name);

    /** Returns whether listeners serve a path themselves, such as that of the WebSocket. */
    boolean isTaken(String path);

    /** Returns whether another feature may serve a path for any realm, as GraphQL does. */
    default boolean isShared(String path) {
      return false;
    }

    /** Returns what is known of a procedure of a realm; empty when nobody has described it. */
    default Map<?, ?> description(Uri realm, Uri procedure) {
      return Map.of();
    }

    /** Without a node: everything may be there. */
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

  private static final Set<String> METHODS =
      Set.of("get", "put", "post", "patch", "delete", "head", "options");
  private static final String PASSWORD_FLOW = "resource_owner_password_credentials";
  private static final Set<String> SCHEMES = Set.of("http", "https");
  private static final Pattern SLASHES = Pattern.compile("/+");
  private static final Pattern HOST = Pattern.compile("[a-z0-9]([a-z0-9.-]*[a-z0-9])?");

  private final Surroundings surroundings;
  private final Findings findings;
  private final List<Place> places = new ArrayList<>();
  private String id = "";
  private Uri realm = Uri.of("none");

  /** Where the reader is, should the memory end there. */
  private String reached = "";

  SpecificationReader(Surroundings surroundings, Findings findings) {
    this.surroundings = surroundings;
    this.findings = findings;
  }

  /**
   * Reads an API object.
   *
   * @param pointer where it stands in the text
   * @return null when it has faults
   */
  @Nullable Specification read(@Nullable Object value, String pointer) {
    if (!(value instanceof Map<?, ?> object)) {
      findings.fault(pointer, "must be an object with id, realm_uri and versions");
      return null;
    }
    reached = pointer;
    try {
      return read(object, pointer);
    } catch (ExpressionException tooLarge) {
      findings.fault(
          reached, "with the variables substituted up to this point, " + tooLarge.text());
      return null;
    }
  }

  private @Nullable Specification read(Map<?, ?> object, String pointer) {
    Level level =
        Level.builtIn(
                Compatibility.of(object).statusCodes(), findings, MemoryLimit.ofDocument(object))
            .below(object, pointer);
    Fields api = level.fields(object, pointer, Set.of("versions"));
    realm = realm(api);
    id = id(api);
    List<String> hosts = hosts(api);
    if (!api.text(Compatibility.KEY, Compatibility.OF_BONDY).equals(Compatibility.OF_BONDY)) {
      findings.warn(
          api.pointer(Compatibility.KEY),
          "the only supported value is bondy; this value is ignored");
    }
    api.misplaced("security", "into defaults");
    api.ignore("meta", "ts", "description", "info", Specifications.REFUSED);
    api.readElsewhere("versions");
    api.warnOfOthers();
    versions(object.get("versions"), level, pointer(pointer, "versions"));
    if (findings.hasFaults()) {
      return null;
    }
    Map<String, @Nullable Object> document = new LinkedHashMap<>();
    document.put("id", id);
    object.forEach((name, member) -> document.put(String.valueOf(name), member));
    document.remove(Specifications.REFUSED);
    if (!realm.text().equals(api.text("realm_uri", null))) {
      document.put("realm_uri", realm.text());
    }
    return new Specification(id, realm, Instant.EPOCH, () -> document, hosts, List.copyOf(places));
  }

  /** An API without an id, as in old files of Bondy, has its name or else its realm for one. */
  private String id(Fields api) {
    String name = api.text("name", realm.text());
    if (api.find("id") == null) {
      findings.warn(api.pointer(), "id is missing, so it defaults to " + name);
    }
    String id = api.text("id", name);
    if (id.isBlank()) {
      findings.warn(
          api.pointer("id"), "id is empty, so commands cannot refer to this API; give it an id");
    }
    return id;
  }

  private Uri realm(Fields api) {
    String name = api.text("realm_uri", null);
    Uri found = surroundings.realm(Uri.of(name));
    if (found != null) {
      return found;
    }
    if (!name.equals("null")) {
      findings.fault(api.pointer("realm_uri"), "there is no realm " + name);
    }
    return Uri.of(name);
  }

  private List<String> hosts(Fields api) {
    String host = api.text("host", PathTable.ANY_HOST);
    if (host.equals(PathTable.ANY_HOST)) {
      return List.of(host);
    }
    try {
      List<String> hosts = List.copyOf(PathPattern.variants(host.toLowerCase(Locale.ROOT)));
      if (hosts.stream().allMatch(name -> HOST.matcher(name).matches())) {
        return hosts;
      }
    } catch (IllegalArgumentException malformed) {
      // As one with other characters.
    }
    findings.fault(
        api.pointer("host"), "must be '_' for all hosts, or a host name such as [www.]example.com");
    return List.of();
  }

  // ---------------------------------------------------------------------------- versions

  private void versions(@Nullable Object value, Level above, String pointer) {
    if (!(value instanceof Map<?, ?> versions)) {
      findings.fault(pointer, "must be an object with the versions of the API");
      return;
    }
    versions.forEach(
        (name, version) -> {
          String place = pointer(pointer, String.valueOf(name));
          if (version instanceof Map<?, ?> object) {
            version(object, above.below(object, place), place);
          } else {
            findings.fault(place, "must be an object with base_path and paths");
          }
        });
  }

  private void version(Map<?, ?> object, Level level, String pointer) {
    Fields version = level.fields(object, pointer, Set.of("paths"));
    String base = version.text("base_path", null);
    boolean isActive = version.flag("is_active", true);
    List<String> languages = version.texts("languages", List.of("en"));
    version.misplaced("security", "into defaults");
    version.ignore("is_deprecated", "pool_size", "info");
    version.warnOfOthers();
    String place = pointer(pointer, "paths");
    if (!(object.get("paths") instanceof Map<?, ?> paths)) {
      findings.fault(place, "must be an object with the paths of the version");
      return;
    }
    int before = places.size();
    paths.forEach(
        (name, path) -> {
          String at = pointer(place, String.valueOf(name));
          reached = at;
          if (path instanceof Map<?, ?> described) {
            path(base + "/" + name, described, level.below(described, at), languages, at);
          } else {
            findings.fault(at, "must be an object with the methods of the path");
          }
        });
    TokenPaths.of(places.subList(before, places.size()))
        .forEach((path, endpoint) -> place(base + "/" + path, endpoint, pointer));
    if (!isActive) {
      places.subList(before, places.size()).clear();
    }
  }

  // ---------------------------------------------------------------------------- paths

  private void path(
      String path, Map<?, ?> object, Level level, List<String> languages, String pointer) {
    Fields fields = level.fields(object, pointer, Set.of());
    Fields defaults = level.defaults();
    List<String> schemes = fields.texts("schemes", level.defaultTexts("schemes"));
    if (!SCHEMES.containsAll(schemes)) {
      findings.fault(pointer, "'schemes' can contain only http and https");
    }
    Media media =
        new Media(
            fields.texts("accepts", level.defaultTexts("accepts")),
            fields.texts("provides", level.defaultTexts("provides")));
    Security security = security(fields, defaults);
    OperationReader reader = new OperationReader(level, security, findings);
    Map<String, Operation> operations = new LinkedHashMap<>();
    for (String method : METHODS) {
      Expression operation = fields.find(method);
      if (operation != null) {
        String place = pointer(pointer, method);
        operations.put(
            method.toUpperCase(Locale.ROOT), reader.read(Fields.of(operation, place, findings)));
      }
    }
    if (operations.isEmpty()) {
      findings.fault(
          pointer, "has no HTTP method; add one of " + String.join(", ", new TreeSet<>(METHODS)));
    }
    fields.ignore("is_collection", "summary", "description", "info");
    fields.warnOfOthers();
    String shown = shown(path, "");
    Endpoint endpoint =
        new Endpoint(
            id,
            realm,
            shown,
            security,
            Set.copyOf(schemes),
            media,
            languages,
            level.statusCodes(),
            operations);
    place(shown, endpoint, pointer);
  }

  /** Returns a path with its base path, as endpoints call it. */
  static String shown(@Nullable Object base, @Nullable Object path) {
    String whole = SLASHES.matcher(base + "/" + path).replaceAll("/");
    return whole.length() > 1 && whole.endsWith("/")
        ? whole.substring(0, whole.length() - 1)
        : whole;
  }

  private void place(String path, Endpoint endpoint, String pointer) {
    try {
      for (PathPattern pattern : PathPattern.parse(path)) {
        if (surroundings.isTaken(pattern.toString())) {
          findings.fault(
              pointer,
              "the path " + pattern + " is reserved for one of the listener's own endpoints");
        }
        places.add(new Place(pattern, endpoint));
      }
    } catch (IllegalArgumentException malformed) {
      findings.fault(pointer, "the path " + path + " " + malformed.getMessage());
    }
  }

  private Security security(Fields path, Fields defaults) {
    Fields said = path.find("security") == null ? defaults : path;
    Fields security = said.section("security");
    if (security.isEmpty()) {
      return new Security.Open();
    }
    String type = security.text("type", null);
    return switch (type) {
      case "oauth2" -> {
        security.ignore("schemes", "description");
        yield new Security.OAuth2(
            security.text("token_path", "/oauth/token"),
            security.text("revoke_token_path", "/oauth/revoke"),
            security.text("flow", PASSWORD_FLOW).equals(PASSWORD_FLOW));
      }
      case "basic" -> new Security.Basic();
      case "signature" -> new Security.Signed(SignatureCheck.read(security, findings));
      case "oidc" ->
          new Security.Oidc(
              security.text("provider", ""), security.text("verify_path", "/oidc/verify"));
      case "api_key" ->
          new Security.ApiKey(security.text("header_name", "x-api-key").toLowerCase(Locale.ROOT));
      default -> {
        findings.fault(
            security.pointer("type"),
            "must be oauth2, basic, api_key, signature or oidc, found " + type);
        yield new Security.Oidc(type, ""); // Never open.
      }
    };
  }
}
