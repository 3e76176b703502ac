package io.starling.gateway.api;

import io.starling.documents.expression.Compiler;
import io.starling.gateway.endpoint.SignatureCheck;
import io.starling.gateway.specification.ApiKeys;
import io.starling.gateway.specification.KeptApi;
import io.starling.gateway.specification.Specification;
import io.starling.gateway.specification.SpecificationReader;
import io.starling.gateway.specification.SpecificationReader.Surroundings;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentId;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.Reading;
import io.starling.kit.document.RealmPlaceholder;
import io.starling.kit.http.WebhookSignature;
import io.starling.kit.report.Subject;
import io.starling.settings.Key;
import io.starling.settings.Secret;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** API specifications as a kind of document. */
@Key(name = "apis", fallback = "[]", doc = "[APIs](gateway.md) to load at each start.")
final class ApiKind implements DocumentKind<Specification> {

  /** The status key of an API that serves no path, because it has no active version. */
  static final String INACTIVE = "inactive";

  private static final Set<String> USUAL_PATHS = Set.of("/ws", "/wamp/longpoll", "/wamp/sse");

  private final Surroundings surroundings;
  private final Predicate<Specification> isConfined;

  /** Creates the kind for use without a node, whose listeners have their default paths. */
  ApiKind() {
    this(Surroundings.unknown(USUAL_PATHS::contains));
  }

  ApiKind(Surroundings surroundings) {
    this(surroundings, api -> api.reach() == Specification.Reach.CONFINED);
  }

  ApiKind(Surroundings surroundings, Predicate<Specification> isConfined) {
    this.surroundings = surroundings;
    this.isConfined = isConfined;
  }

  /** Returns an API as the subject of its losses. */
  static Subject subject(Uri realm, String id) {
    return new Subject(realm, "api", id);
  }

  @Override
  public String name() {
    return "api";
  }

  @Override
  public Scope scope() {
    return Scope.REALM_IN_DOCUMENT;
  }

  @Override
  public Class<ApiKeys> declaration() {
    return ApiKeys.class;
  }

  @Override
  public Map<?, ?> inRealm(Map<?, ?> document, @Nullable Uri home) {
    Map<Object, @Nullable Object> api = new LinkedHashMap<>(document);
    if (home != null) {
      api.putIfAbsent("realm_uri", home.text());
    }
    return api.get("realm_uri") instanceof String realm
        ? RealmPlaceholder.filled(ApiKeys.class, api, realm)
        : api;
  }

  @Override
  public @Nullable Specification parse(Map<String, @Nullable Object> document, Reading reading) {
    Surroundings known =
        reading.source() == Reading.Source.STORE
            ? Surroundings.unknown(_ -> false)
            : seenBy(reading);
    Map<?, ?> resolved = withSecrets(document, "", reading);
    Specification api = new SpecificationReader(known, reading.findings()).read(resolved);
    return api == null ? null : api.writtenAs(document);
  }

  /**
   * Replaces each {@code {secret: NAME}} in the headers of a {@code forward} action, and in a
   * signature.
   */
  private static Map<?, ?> withSecrets(Map<?, ?> object, String pointer, Reading reading) {
    Map<Object, @Nullable Object> resolved = new LinkedHashMap<>(object);
    for (Map.Entry<?, ?> member : object.entrySet()) {
      String at = Compiler.pointer(pointer, String.valueOf(member.getKey()));
      if (isSignature(object) && SignatureCheck.SECRET_KEYS.contains(member.getKey())) {
        resolved.put(member.getKey(), signatureSecret(object, member.getKey(), at, reading));
      } else if (member.getValue() instanceof Map<?, ?> below) {
        boolean isHeaders =
            "forward".equals(object.get("type")) && member.getKey().equals("headers");
        resolved.put(
            member.getKey(),
            isHeaders ? headers(below, at, reading) : withSecrets(below, at, reading));
      }
    }
    return resolved;
  }

  private static boolean isSignature(Map<?, ?> object) {
    return "signature".equals(object.get("type")) && object.containsKey("secret");
  }

  private static Secret signatureSecret(
      Map<?, ?> signature, Object key, String pointer, Reading reading) {
    Secret secret = reading.secret(signature.get(key), pointer);
    boolean isStandard =
        Objects.toString(signature.get("scheme"), "standard").equalsIgnoreCase("standard");
    if (reading.hasSecrets() && isStandard && !key.equals("password")) {
      try {
        WebhookSignature.parseKey(secret.reveal());
      } catch (IllegalArgumentException malformed) {
        reading.findings().fault(pointer, String.valueOf(malformed.getMessage()));
      }
    }
    return secret;
  }

  private static Map<?, ?> headers(Map<?, ?> headers, String pointer, Reading reading) {
    Map<Object, @Nullable Object> resolved = new LinkedHashMap<>(headers);
    for (Map.Entry<?, ?> header : headers.entrySet()) {
      if (header.getValue() instanceof Map<?, ?> value && value.containsKey("secret")) {
        String at = Compiler.pointer(pointer, String.valueOf(header.getKey()));
        resolved.put(header.getKey(), reading.secret(value, at).reveal());
      }
    }
    return resolved;
  }

  /** Callers cannot find out whether a realm exists that they do not administer. */
  private Surroundings seenBy(Reading reading) {
    Predicate<Uri> administers = reading.administers();
    return new Surroundings() {
      @Override
      public @Nullable Uri realm(Uri name) {
        Uri found = name.equals(reading.realm()) ? name : surroundings.realm(name);
        if (found != null && administers.test(found)) {
          return found;
        }
        return administers.test(name) && !reading.hasRealm().test(name) ? null : name;
      }

      @Override
      public boolean isTaken(String path) {
        return surroundings.isTaken(path);
      }
    };
  }

  @Override
  public String id(Specification api) {
    return api.id();
  }

  @Override
  public Uri realm(Specification api, Uri addressed) {
    return api.realm();
  }

  @Override
  public Map<String, @Nullable Object> write(Specification api) {
    return (isConfined.test(api) ? api.confined() : api).document().get();
  }

  @Override
  public Map<DocumentId, String> conflicts(List<Document<Specification>> documents) {
    PathClaims claims = new PathClaims();
    Map<DocumentId, String> conflicts = new LinkedHashMap<>();
    for (Document<Specification> api : documents) {
      claims.add(api.content()).stream()
          .findFirst()
          .ifPresent(
              taken ->
                  conflicts.put(
                      DocumentId.of(api), taken.told(io.starling.gateway.api.Scope.NODE)));
    }
    return conflicts;
  }

  @Override
  public List<String> examples() {
    return List.of(
        """
        id: shop
        realm_uri: realm1
        versions:
          "1":
            base_path: /shop
            paths:
              /prices/:item:
                get:
                  action:
                    type: wamp_call
                    procedure: com.shop.price
                    args: ["{{request.bindings.item}}"]
        """);
  }

  @Override
  public String noun() {
    return "API";
  }

  @Override
  public String key() {
    return "id";
  }

  @Override
  public String argument() {
    return "specification";
  }

  @Override
  public String path() {
    return "/api_specs";
  }

  @Override
  public Map<String, String> bondyNames() {
    return Map.of(
        "load", "http_gateway.api.load",
        "list", "http_gateway.api.list",
        "get", "http_gateway.api.get",
        "delete", "http_gateway.api.delete");
  }

  @Override
  public List<String> columns() {
    return List.of("id", "name", "host", "realm_uri", INACTIVE, Specification.REFUSED);
  }

  @Override
  public Set<String> statusKeys() {
    return Set.of(INACTIVE);
  }

  @Override
  public boolean isPausable() {
    return false;
  }

  /** An API can contain the headers with which the node logs in to a service. */
  @Override
  public boolean isObservable() {
    return false;
  }

  @Override
  public String storeType() {
    return "api-specification";
  }

  @Override
  public String encode(Document<Specification> api) {
    return api.content().kept(api.content().since()).text();
  }

  @Override
  public Document<Specification> decode(String id, String value, Reading reading) {
    KeptApi kept = KeptApi.of(value);
    Specification api = reading.parse(this, kept.document()).keptAs(value, kept);
    return new Document<>(reading.realm(), id, api, false);
  }
}
