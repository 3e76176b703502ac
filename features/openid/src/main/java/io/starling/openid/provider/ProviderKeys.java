package io.starling.openid.provider;

import io.netty.handler.codec.http.cookie.CookieHeaderNames.SameSite;
import io.starling.settings.DocumentKeys;
import io.starling.settings.Key;
import io.starling.settings.Key.Exposure;
import io.starling.settings.Secret;
import io.starling.settings.binding.Location;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keys of a provider. No error quotes a URL, which may hold a secret. */
@DocumentKeys(
    sentAsText = "[a-z]+_parameters/[^/]+",
    refused = {
      "authid_claim: is not supported: the authid is always derived from the issuer and the sub"
          + " claim; name_claim sets the displayed name",
      "auto_provision: is not supported: users of a provider are never stored; grant permissions to"
          + " groups",
      "role_claim_fallback: is not supported: name one claim in groups_claim",
      "ticket_expiry_secs: is not supported: set max_lifetime instead",
      "allow_unsafe_http: is not supported: set security.oauth2.allow-http in the node's"
          + " configuration"
    })
record ProviderKeys(
    @Key(
            pattern = "[a-z0-9][a-z0-9_-]{0,63}",
            expected = "up to 64 lower-case letters, digits, dashes and underscores",
            doc = "Unique in the realm.")
        String name,
    @Key(perRealm = true, doc = "The router reads this issuer's discovery document.") String issuer,
    @Key(doc = "The router's name at the provider.") String clientId,
    @Key(unset = "none", doc = "Omit it for a public client.") @Nullable Secret clientSecret,
    @Key(
            perRealm = true,
            exposure = Exposure.PUBLIC,
            doc = "The public address of the callback. Logins must start at the same host name.")
        String redirectUri,
    @Key(
            unset = "the origin of `redirect_uri`",
            perRealm = true,
            doc =
                "The pages to which the browser can be redirected after a login or logout. An entry"
                    + " that ends with `/` covers all paths below it.")
        @Nullable List<String> returnUrls,
    @Key(
            fallback = "[openid, profile, email]",
            doc = "Some providers issue refresh tokens only with `offline_access`.")
        List<String> scopes,
    @Key(unset = "none", doc = "As for a [token issuer](tickets.md#external-token-issuers).")
        @Nullable String groupsClaim,
    @Key(unset = "none", doc = "An alias of `groups_claim`.") @Nullable String roleClaim,
    @Key(fallback = "{}", doc = "The group for each value of that claim.")
        Map<String, String> roleMapping,
    @Key(fallback = "{}", needsValue = true, doc = "Claims that a user must have.")
        Map<String, Object> requiredClaims,
    @Key(unset = "all", needsValue = true, doc = "The accepted signature algorithms.")
        @Nullable List<String> algorithms,
    @Key(fallback = "[]", doc = "Groups that every user of this provider gets.")
        List<String> defaultGroups,
    @Key(
            unset = "`preferred_username`, `email` or `name`",
            doc = "The name in the audit log and in `authextra`.")
        @Nullable String nameClaim,
    @Key(
            unset = "none",
            choices = {"login", "consent", "select_account"},
            doc = "Makes the provider ask the user at every login.")
        @Nullable String prompt,
    @Key(fallback = "false", doc = "Refuses back-channel logout tokens not of type `logout+jwt`.")
        boolean strictLogoutTokens,
    @Key(fallback = "false", doc = "Sends the ID token to the [logout page](#log-out).")
        boolean idTokenHint,
    @Key(fallback = "false", doc = "Skips the provider's logout page.") boolean localLogout,
    @Key(
            fallback = "[]",
            needsValue = true,
            doc = "The tenants of an [Entra application](#several-entra-tenants).")
        List<String> allowedTenants,
    @Key(fallback = "5m", min = "10s", max = "400d", doc = "Time after which a login is refreshed.")
        Duration refreshInterval,
    @Key(
            fallback = "12h",
            min = "1m",
            max = "400d",
            doc = "[How long a login lasts](#how-long-a-login-lasts) at most.")
        Duration maxLifetime,
    @Key(fallback = "1h", min = "1m", max = "400d", doc = "How long an unused login lasts.")
        Duration idleTimeout,
    @Key(fallback = "1h", min = "10s", max = "400d", doc = "How long a login outlasts an outage.")
        Duration outageGrace,
    @Key(
            unset = "only the host",
            perRealm = true,
            doc = "Shares the cookie with subdomains, all of which you must trust.")
        @Nullable String cookieDomain,
    @Key(fallback = "lax", doc = "Use `none` if the page and the router are on different sites.")
        SameSite cookieSameSite,
    @Key(inline = true) Requests requests,
    Location at) {

  record Requests(
      @Key(fallback = "{}", max = "20", doc = "Added to the address of the login page.")
          Map<String, Location> authorizationParameters,
      @Key(
              fallback = "{}",
              max = "20",
              exposure = Exposure.PRIVATE,
              doc =
                  "Added to the requests that redeem a code or a refresh token. A value can be"
                      + " `{secret: NAME}`.")
          Map<String, Location> tokenParameters,
      @Key(
              fallback = "{}",
              max = "20",
              doc =
                  "Added to the address of the logout page. A parameter with the value"
                      + " `\"{return_to}\"` replaces `post_logout_redirect_uri`.")
          Map<String, Location> logoutParameters,
      @Key(inline = true) Urls urls,
      @Key(
              unset = "discovered",
              choices = {"client_secret_basic", "client_secret_post"},
              doc = "Try the latter if the provider refuses a correct secret.")
          @Nullable String tokenEndpointAuthMethod) {}

  record Urls(
      @Key(unset = "discovered", perRealm = true, doc = "The login page.")
          @Nullable String authorizationEndpoint,
      @Key(unset = "discovered", perRealm = true, doc = "Where codes are redeemed.")
          @Nullable String tokenEndpoint,
      @Key(
              unset = "discovered",
              perRealm = true,
              doc = "The keys. With all three, the router skips discovery.")
          @Nullable String jwksUri,
      @Key(unset = "discovered", perRealm = true, doc = "Further claims, or `none`.")
          @Nullable String userinfoEndpoint,
      @Key(unset = "discovered", perRealm = true, doc = "The logout page, or `none`.")
          @Nullable String endSessionEndpoint,
      @Key(unset = "discovered", perRealm = true, doc = "Where tokens are revoked, or `none`.")
          @Nullable String revocationEndpoint) {}
}
