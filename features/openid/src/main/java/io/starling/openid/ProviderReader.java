package io.starling.openid;

import io.netty.handler.codec.http.cookie.CookieHeaderNames.SameSite;
import io.starling.documents.expression.Compiler;
import io.starling.kit.document.Reading;
import io.starling.security.model.OAuthIssuer;
import io.starling.security.token.VerifyingKey;
import io.starling.settings.Durations;
import io.starling.settings.Suggestion;
import io.starling.settings.TextForm;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Parses one provider document. A missing or invalid value is reported at its line and replaced by
 * a placeholder, so that one pass finds all errors. No error quotes a URL, which may hold a secret.
 */
final class ProviderReader {

  private static final URI INVALID_URL = URI.create("https://invalid/");
  private static final int ITEMS_MAX = 1_000;
  private static final int TEXT_MAX = 1_024;
  private static final Duration DURATION_MAX = Duration.ofDays(400);
  private static final List<String> PROMPTS = List.of("login", "consent", "select_account");

  /** Bondy's keys that have no equivalent, and what to do instead. */
  static final Map<String, String> UNSUPPORTED =
      Map.of(
          "authid_claim",
              "the authid is always derived from the issuer and the sub claim; name_claim sets the"
                  + " displayed name",
          "auto_provision", "users of a provider are never stored; grant permissions to groups",
          "role_claim_fallback", "name one claim in groups_claim",
          "ticket_expiry_secs", "set max_lifetime instead",
          "allow_unsafe_http", "set security.oauth2.allow-http in the node's configuration");

  private final Map<String, @Nullable Object> document;
  private final Reading reading;
  private final Set<String> known = new LinkedHashSet<>();

  ProviderReader(Map<String, @Nullable Object> document, Reading reading) {
    this.document = document;
    this.reading = reading;
  }

  ProviderSettings read() {
    String name = requiredText("name");
    if (!name.isEmpty() && !name.matches("[a-z0-9][a-z0-9_-]{0,63}")) {
      fault("name", "expected up to 64 lower-case letters, digits, dashes and underscores");
    }
    Messages.Client client = client();
    OAuthIssuer issuer = issuer(client.id());
    Set<String> defaultGroups = Set.copyOf(texts("default_groups", List.of()));
    ProviderSettings settings =
        new ProviderSettings(
            name,
            issuer,
            client,
            Digests.of(issuer.name() + " " + client.id()).substring(0, 16),
            returnUrls(client.redirectUri()),
            text("name_claim"),
            defaultGroups,
            new ProviderSettings.Lifetimes(
                duration("max_lifetime", Duration.ofHours(12), Duration.ofMinutes(1)),
                duration("idle_timeout", Duration.ofHours(1), Duration.ofMinutes(1)),
                duration("outage_grace", Duration.ofHours(1), Duration.ofSeconds(10))),
            cookie(client.redirectUri()),
            flag("strict_logout_tokens"),
            logout(),
            document);
    if (issuer.groups().isEmpty() && defaultGroups.isEmpty()) {
      fault(
          "role_mapping",
          "every login would be refused; set groups_claim and role_mapping, or default_groups");
    }
    refuseOtherKeys();
    return settings;
  }

  private ProviderSettings.Logout logout() {
    boolean isLocal = flag("local_logout");
    if (!flag("id_token_hint")) {
      return isLocal ? ProviderSettings.Logout.LOCAL : ProviderSettings.Logout.AT_PROVIDER;
    }
    if (isLocal) {
      fault("id_token_hint", "has no effect with local_logout; remove one of the two");
    }
    return ProviderSettings.Logout.WITH_ID_TOKEN;
  }

  private Messages.Client client() {
    Object secret = get("client_secret");
    List<String> scopes = texts("scopes", List.of("openid", "profile", "email"));
    if (!scopes.contains("openid")
        || !scopes.stream().allMatch(scope -> scope.matches("[!#-\\[\\]-~]+"))) {
      fault("scopes", "expected a list of single words that includes openid");
    }
    URI redirect = browserUrl("redirect_uri", requiredText("redirect_uri"));
    if (!redirect.equals(INVALID_URL) && !redirect.getRawPath().endsWith("/callback")) {
      reading
          .findings()
          .warn(
              "/redirect_uri",
              "should be the URL of /openid/REALM/NAME/callback on one of the router's listeners");
    }
    String prompt = text("prompt");
    if (prompt != null && !PROMPTS.contains(prompt)) {
      fault("prompt", "expected one of " + String.join(", ", PROMPTS));
    }
    return new Messages.Client(
        requiredText("client_id"),
        secret == null ? null : reading.secret(secret, "/client_secret"),
        redirect,
        scopes,
        prompt);
  }

  private OAuthIssuer issuer(String clientId) {
    String name = requiredText("issuer");
    URI url = WebUrls.parse(name);
    if (!name.isEmpty()
        && (url == null || url.getRawQuery() != null || url.getRawFragment() != null)) {
      fault(
          "issuer", "expected a URL such as https://login.example.com, without a user or a query");
    } else if (name.contains("/.well-known/")) {
      fault("issuer", "leave out /.well-known/openid-configuration, which the router adds");
    }
    List<String> algorithms = texts("algorithms", List.copyOf(VerifyingKey.ALGORITHMS));
    if (!VerifyingKey.ALGORITHMS.containsAll(algorithms)) {
      fault("algorithms", "allowed: " + String.join(", ", new TreeSet<>(VerifyingKey.ALGORITHMS)));
    }
    String groupsClaim = groupsClaim();
    Map<String, String> mapping = new HashMap<>();
    members("role_mapping", "the name of a group", String.class::isInstance)
        .forEach((value, group) -> mapping.put(value, group.toString()));
    if (groupsClaim == null && !mapping.isEmpty()) {
      fault("role_mapping", "has no effect without groups_claim");
    }
    return new OAuthIssuer(
        name,
        new OAuthIssuer.Keys.Discovered(),
        Set.of(clientId),
        "sub",
        groupsClaim,
        mapping,
        Set.copyOf(algorithms),
        members(
            "required_claims",
            "a string, a number, true or false",
            value ->
                value instanceof String || value instanceof Number || value instanceof Boolean));
  }

  private @Nullable String groupsClaim() {
    String claim = text("groups_claim");
    String alias = text("role_claim");
    if (claim != null && alias != null) {
      fault("role_claim", "is an alias of groups_claim; set only one of them");
    }
    return claim == null ? alias : claim;
  }

  private List<URI> returnUrls(URI redirect) {
    return texts("return_urls", List.of(WebUrls.originOf(redirect) + "/")).stream()
        .map(text -> browserUrl("return_urls", text))
        .toList();
  }

  private URI browserUrl(String key, String text) {
    URI url = WebUrls.parse(text);
    if (url != null
        && WebUrls.isSecure(url)
        && url.getRawFragment() == null
        && !text.contains("*")) {
      return url;
    }
    if (!text.isEmpty()) {
      fault(
          key,
          "expected an https URL that contains no user name, '*' or '#'; http is allowed only for"
              + " localhost");
    }
    return INVALID_URL;
  }

  private CookieScope cookie(URI redirect) {
    String domain = text("cookie_domain");
    if (domain != null
        && !("." + redirect.getHost()).endsWith("." + domain.replaceFirst("^\\.", ""))) {
      fault("cookie_domain", "must be the host of redirect_uri, or one of its parent domains");
    }
    SameSite sameSite =
        switch (text("cookie_same_site")) {
          case null -> SameSite.Lax;
          case "lax" -> SameSite.Lax;
          case "strict" -> SameSite.Strict;
          case "none" -> SameSite.None;
          default -> {
            fault("cookie_same_site", "expected lax, strict or none");
            yield SameSite.Lax;
          }
        };
    return new CookieScope(domain, sameSite);
  }

  private @Nullable Object get(String key) {
    known.add(key);
    return document.get(key);
  }

  private String requiredText(String key) {
    if (get(key) == null) {
      fault(key, key + " is missing");
    }
    return Objects.requireNonNullElse(text(key), "");
  }

  private @Nullable String text(String key) {
    Object value = get(key);
    if (value == null || isText(value)) {
      return (String) value;
    }
    fault(
        key,
        "expected a string of 1 to "
            + TEXT_MAX
            + " characters"
            + (value instanceof Number ? "; put it in quotes" : ""));
    return null;
  }

  private boolean flag(String key) {
    Object value = get(key);
    if (value != null && !(value instanceof Boolean)) {
      fault(key, "expected true or false");
    }
    return Boolean.TRUE.equals(value);
  }

  private static boolean isText(@Nullable Object value) {
    return value instanceof String text && !text.isBlank() && text.length() <= TEXT_MAX;
  }

  private List<String> texts(String key, List<String> fallback) {
    Object value = get(key);
    if (value instanceof List<?> list
        && !list.isEmpty()
        && list.size() <= ITEMS_MAX
        && list.stream().allMatch(ProviderReader::isText)) {
      return list.stream().map(String::valueOf).toList();
    }
    if (value != null) {
      fault(key, "expected a list of 1 to " + ITEMS_MAX + " strings");
    }
    return fallback;
  }

  private Map<String, Object> members(
      String key, String expected, Predicate<@Nullable Object> isValid) {
    Map<String, Object> members = new HashMap<>();
    Object value = get(key);
    if (value instanceof Map<?, ?> map && map.size() <= ITEMS_MAX) {
      map.forEach(
          (name, member) -> {
            if (isValid.test(member)) {
              members.put(String.valueOf(name), member);
            } else {
              reading
                  .findings()
                  .fault(Compiler.pointer("/" + key, String.valueOf(name)), "expected " + expected);
            }
          });
    } else if (value != null) {
      fault(key, "expected an object with up to " + ITEMS_MAX + " keys");
    }
    return members;
  }

  private Duration duration(String key, Duration fallback, Duration min) {
    Object value = get(key);
    try {
      Duration given = value == null ? fallback : Durations.parse(String.valueOf(value));
      if (given.compareTo(min) >= 0 && given.compareTo(DURATION_MAX) <= 0) {
        return given;
      }
    } catch (IllegalArgumentException malformed) {
      // Reported like a value that is out of range.
    }
    fault(key, "expected a duration from " + TextForm.format(min) + " to 400d, such as 8h");
    return fallback;
  }

  private void refuseOtherKeys() {
    for (String key : document.keySet()) {
      if (UNSUPPORTED.containsKey(key)) {
        fault(key, "is not supported: " + UNSUPPORTED.get(key));
      } else if (!known.contains(key)) {
        fault(
            key,
            "unknown key; "
                + Suggestion.of(key, known).orElse("allowed here: " + String.join(", ", known)));
      }
    }
  }

  private void fault(String key, String text) {
    reading.findings().fault(document.containsKey(key) ? Compiler.pointer("", key) : "", text);
  }
}
