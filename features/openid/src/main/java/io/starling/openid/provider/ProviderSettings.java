package io.starling.openid.provider;

import io.starling.security.model.OAuthIssuer;
import io.starling.security.oauth.ClaimRules;
import io.starling.wamp.auth.Hashes;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A parsed provider document.
 *
 * @param issuer its keys, and the rules that turn claims into groups
 * @param fingerprint identifies the issuer, the client and the endpoints, which a login is bound to
 * @param returnUrls where browsers can be sent after a login or a logout; at least one
 * @param defaultGroups the groups of everyone who logs in
 * @param refreshInterval the longest time between two refreshes of a login
 * @param hasStrictLogoutTokens whether a logout token must have the type {@code logout+jwt}
 * @param source the document as it was written
 */
public record ProviderSettings(
    String name,
    OAuthIssuer issuer,
    Tenants tenants,
    Endpoints endpoints,
    Messages.Client client,
    RequestParameters parameters,
    String fingerprint,
    List<URI> returnUrls,
    @Nullable String nameClaim,
    Set<String> defaultGroups,
    Lifetimes lifetimes,
    Duration refreshInterval,
    CookieScope cookie,
    boolean hasStrictLogoutTokens,
    Logout logout,
    Map<String, @Nullable Object> source) {

  /**
   * How long a login lasts.
   *
   * @param max from the login at the provider
   * @param idle without a request or an open session
   * @param outageGrace after its access token has expired, while it cannot be refreshed
   */
  public record Lifetimes(Duration max, Duration idle, Duration outageGrace) {}

  /** Where a logout sends the browser. */
  public enum Logout {
    /** Back to the application. */
    LOCAL,
    /** To the provider's logout page. */
    AT_PROVIDER,
    /** To the provider's logout page, with an {@code id_token_hint}. */
    WITH_ID_TOKEN
  }

  /** Returns the authid of a subject. It is valid in a URI if the subject is. */
  public String authid(@Nullable String tenant, String subject) {
    return subject + "@" + Hashes.sha256Hex(tenants.issuerOf(tenant)).substring(0, 12);
  }

  /** Returns the groups of a user with some values of the groups claim. */
  public Set<String> groups(List<String> claimValues) {
    Set<String> groups = new TreeSet<>(defaultGroups);
    groups.addAll(ClaimRules.groups(issuer, claimValues));
    return groups;
  }

  /** Returns all groups that a user of this provider can get. */
  public Set<String> possibleGroups() {
    return groups(List.copyOf(issuer.groups().keySet()));
  }

  /** Returns whether a web page can use the cookie. Null stands for a request without a page. */
  public boolean allowsPage(@Nullable String origin) {
    return origin == null || returnUrls.stream().map(WebUrls::originOf).anyMatch(origin::equals);
  }

  /**
   * Returns the address that a request asks to return to, or null if it is not allowed. The first
   * return URL replaces an allowed address that is too long or unusual for a redirect.
   */
  public @Nullable URI returnUrl(@Nullable String requested) {
    URI first = returnUrls.getFirst();
    if (requested == null || requested.isEmpty()) {
      return first;
    }
    String address =
        WebUrls.escape(
            requested.matches("/(?!/).*") ? WebUrls.originOf(first) + requested : requested);
    URI url = WebUrls.parse(address);
    if (url != null) {
      return covers(url) ? url : null;
    }
    URI start = WebUrls.parseStart(address);
    return start != null && covers(start) ? first : null;
  }

  private boolean covers(URI url) {
    return returnUrls.stream().anyMatch(entry -> WebUrls.isCoveredBy(url, entry));
  }

  /** Returns advice for the operator if the provider issues no refresh tokens. */
  public String refreshTokenRemedy() {
    if (!client.scopes().contains("offline_access")) {
      return "most providers issue one if you add offline_access to scopes";
    }
    return "consent".equals(client.prompt())
            || "consent".equals(parameters.authorization().get("prompt"))
        ? "allow refresh tokens for this client at the provider"
        : "set prompt: consent, because a provider may ignore offline_access without it";
  }
}
