package io.starling.openid.provider;

import io.starling.kit.document.Reading;
import io.starling.openid.provider.ProviderSettings.Logout;
import io.starling.security.model.OAuthIssuer;
import io.starling.security.token.VerifyingKey;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import io.starling.wamp.auth.Hashes;
import io.starling.wamp.message.Copies;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Builds a provider from its keys, and checks what their declarations cannot. */
final class ProviderBuilder {

  private static final URI INVALID_URL = URI.create("https://invalid/");
  private static final Pattern CALLBACK = Pattern.compile("/openid/([^/]+)/[^/]+/callback$");
  private static final int ITEMS_MAX = 1_000;
  private static final int TEXT_MAX = 1_024;

  private final ProviderKeys keys;
  private final Location at;

  ProviderBuilder(ProviderKeys keys) {
    this.keys = keys;
    this.at = keys.at();
  }

  ProviderSettings build(Map<String, @Nullable Object> document, Reading reading) {
    at.children().forEach(ProviderBuilder::checkSize);
    Messages.Client client = client();
    checkRealmOf(client.redirectUri(), reading);
    Tenants tenants = Tenants.of(keys, at);
    Endpoints endpoints = Endpoints.of(keys.requests(), at);
    OAuthIssuer issuer = issuer(tenants, endpoints);
    if (issuer.groups().isEmpty() && keys.defaultGroups().isEmpty()) {
      at.error(
          "role_mapping",
          "every login would be refused; set groups_claim and role_mapping, or default_groups");
    }
    OpenSignUp.check(keys, tenants, reading.findings());
    return new ProviderSettings(
        keys.name(),
        issuer,
        tenants,
        endpoints,
        client,
        RequestParameters.of(keys, reading),
        Hashes.sha256Hex(issuer.name() + " " + client.id() + endpoints.fingerprint())
            .substring(0, 16),
        returnUrls(client.redirectUri()),
        keys.nameClaim(),
        Copies.ofSet(keys.defaultGroups()),
        new ProviderSettings.Lifetimes(keys.maxLifetime(), keys.idleTimeout(), keys.outageGrace()),
        keys.refreshInterval(),
        cookie(client.redirectUri()),
        keys.strictLogoutTokens(),
        logout(),
        document);
  }

  /** All keys have the same limits. */
  static void checkSize(Location at) {
    if (at.value() instanceof String text && (text.isBlank() || text.length() > TEXT_MAX)) {
      at.error("expected a string of 1 to " + TEXT_MAX + " characters");
    } else if (List.of().equals(at.value()) || at.children().size() > ITEMS_MAX) {
      at.error("expected 1 to " + ITEMS_MAX + " items");
    } else if (at.value() instanceof List) {
      at.children().forEach(ProviderBuilder::checkSize);
    }
  }

  static boolean isScalar(@Nullable Object value) {
    return value instanceof String || value instanceof Number || value instanceof Boolean;
  }

  private Logout logout() {
    if (!keys.localLogout()) {
      return keys.idTokenHint() ? Logout.WITH_ID_TOKEN : Logout.AT_PROVIDER;
    }
    for (String key : List.of("logout_parameters", Endpoints.END_SESSION, "id_token_hint")) {
      if (at.has(key) && !Boolean.FALSE.equals(at.child(key).value())) {
        at.error(key, "has no effect with local_logout; remove one of the two");
      }
    }
    return Logout.LOCAL;
  }

  private Messages.Client client() {
    List<String> scopes = keys.scopes();
    if (!scopes.contains("openid") || !scopes.stream().allMatch(OAuthIssuer::isScope)) {
      at.error("scopes", "expected a list of single words that includes openid");
    }
    URI redirect = browserUrl("redirect_uri", keys.redirectUri());
    if (!redirect.equals(INVALID_URL) && !redirect.getRawPath().endsWith("/callback")) {
      at.report(
          Severity.WARNING,
          "redirect_uri",
          "should be the URL of /openid/REALM/NAME/callback on one of the router's listeners");
    }
    return new Messages.Client(
        keys.clientId(), keys.clientSecret(), redirect, scopes, keys.prompt());
  }

  /** A provider that was copied from another tenant would send its logins there. */
  private void checkRealmOf(URI redirect, Reading reading) {
    Matcher callback = CALLBACK.matcher(redirect.getPath());
    if (reading.source() == Reading.Source.LOAD
        && callback.find()
        && !callback.group(1).equals(reading.realm().text())) {
      at.report(
          Severity.WARNING,
          "redirect_uri",
          "names the realm " + callback.group(1) + "; write {realm} for the provider's own realm");
    }
  }

  private OAuthIssuer issuer(Tenants tenants, Endpoints endpoints) {
    URI url = WebUrls.parse(tenants.authority());
    if (url == null || url.getRawQuery() != null || url.getRawFragment() != null) {
      at.error(
          "issuer", "expected a URL such as https://login.example.com, without a user or a query");
    } else if (keys.issuer().contains("/.well-known/")) {
      at.error("issuer", "leave out /.well-known/openid-configuration, which the router adds");
    }
    Set<String> algorithms =
        keys.algorithms() == null ? VerifyingKey.ALGORITHMS : Copies.ofSet(keys.algorithms());
    if (!VerifyingKey.ALGORITHMS.containsAll(algorithms)) {
      at.error(
          "algorithms", "allowed: " + String.join(", ", new TreeSet<>(VerifyingKey.ALGORITHMS)));
    }
    if (keys.groupsClaim() != null && keys.roleClaim() != null) {
      at.error("role_claim", "is an alias of groups_claim; set only one of them");
    }
    String claim = keys.groupsClaim() == null ? keys.roleClaim() : keys.groupsClaim();
    if (claim == null && !keys.roleMapping().isEmpty()) {
      at.error("role_mapping", "has no effect without groups_claim");
    }
    at.child("required_claims").children().stream()
        .filter(required -> !isScalar(required.value()))
        .forEach(required -> required.error("expected a string, a number, true or false"));
    return new OAuthIssuer(
        keys.issuer(),
        endpoints.keys(),
        Set.of(keys.clientId()),
        "sub",
        claim,
        keys.roleMapping(),
        algorithms,
        keys.requiredClaims(),
        OAuthIssuer.AUDIENCE,
        List.of());
  }

  private List<URI> returnUrls(URI redirect) {
    return Objects.requireNonNullElse(keys.returnUrls(), List.of(WebUrls.originOf(redirect) + "/"))
        .stream()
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
      at.error(
          key,
          "expected an https URL that contains no user name, '*' or '#'; http is allowed only for"
              + " localhost");
    }
    return INVALID_URL;
  }

  private CookieScope cookie(URI redirect) {
    String domain = keys.cookieDomain();
    if (domain != null
        && !("." + redirect.getHost()).endsWith("." + domain.replaceFirst("^\\.", ""))) {
      at.error("cookie_domain", "must be the host of redirect_uri, or one of its parent domains");
    }
    return new CookieScope(domain, keys.cookieSameSite());
  }
}
