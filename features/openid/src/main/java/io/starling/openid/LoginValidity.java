package io.starling.openid;

import io.starling.openid.BrowserLogin.OpenId;
import io.starling.openid.BrowserLogin.Remembered;
import io.starling.openid.provider.Grant;
import io.starling.openid.provider.ProviderSettings;
import io.starling.security.authentication.CookieLogins.Kind;
import io.starling.security.authentication.CookieLogins.Login;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.User;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a stored login is valid now, and with which groups. Each node decides by its own
 * clock and deletes nothing, so a wrong clock affects only that node.
 *
 * @param providers finds a realm's provider by name
 */
record LoginValidity(
    LoginTable table,
    SecurityDirectory directory,
    BiFunction<Uri, String, @Nullable ProviderSettings> providers,
    OpenIdSettings.Remember remember,
    InstantSource clock) {

  /** Returns a login's current identity and groups, or null if it has ended. */
  @Nullable Login resolve(BrowserLogin login) {
    Realm realm = directory.realm(login.realm());
    if (realm == null || hasPassed(login.expires())) {
      return null;
    }
    return switch (login.basis()) {
      case OpenId openId -> resolve(realm, login, openId);
      case Remembered remembered ->
          isValid(realm, login, remembered)
              ? new Login(
                  login.id(),
                  login.authid(),
                  remembered.isExternal() ? Kind.EXTERNAL_USER : Kind.STORED_USER,
                  remembered.roles(),
                  remembered.authextra())
              : null;
    };
  }

  boolean isValid(BrowserLogin login) {
    return resolve(login) != null;
  }

  /** Returns when a login ends at the latest, if it stays in use. */
  Instant endOf(BrowserLogin login) {
    ProviderSettings provider = providerOf(login);
    Grant.Terms grant = table.terms(login);
    return provider == null || grant == null
        ? login.expires()
        : endOf(login, grant, provider.lifetimes());
  }

  private static Instant endOf(
      BrowserLogin login, Grant.Terms grant, ProviderSettings.Lifetimes lifetimes) {
    Instant tokenEnd = grant.isRefreshable() ? Instant.MAX : grant.expires();
    return Collections.min(
        List.of(login.expires(), login.created().plus(lifetimes.max()), tokenEnd));
  }

  /** Returns whether the realm has lost the groups or the authenticator that a login needs. */
  boolean isOrphaned(BrowserLogin login) {
    Realm realm = directory.realm(login.realm());
    if (realm == null) {
      return false;
    }
    if (login.basis() instanceof Remembered remembered) {
      return remembered.isExternal() && !acceptsExternal(realm, remembered);
    }
    ProviderSettings provider = providerOf(login);
    Grant.Terms grant = table.terms(login);
    return provider != null && grant != null && groups(realm, provider, grant).isEmpty();
  }

  /** Returns a login's provider; null if it has none, or the provider no longer matches it. */
  @Nullable ProviderSettings providerOf(BrowserLogin login) {
    if (!(login.basis() instanceof OpenId openId)) {
      return null;
    }
    ProviderSettings provider = providers.apply(login.realm(), openId.provider());
    return provider != null
            && provider.fingerprint().equals(openId.fingerprint())
            && provider.tenants().allows(openId.tenant())
        ? provider
        : null;
  }

  /** Returns the groups that a grant's claim values map to, and that exist in the realm. */
  static Set<String> groups(Realm realm, ProviderSettings provider, Grant.Terms grant) {
    Set<String> groups = provider.groups(grant.claimValues());
    groups.removeIf(group -> realm.effectiveGroup(group) == null);
    return groups;
  }

  private @Nullable Login resolve(Realm realm, BrowserLogin login, OpenId openId) {
    ProviderSettings provider = providerOf(login);
    Grant.Terms grant = table.terms(login);
    if (provider == null || grant == null || hasExpired(login, grant, provider.lifetimes())) {
      return null;
    }
    Set<String> groups = groups(realm, provider, grant);
    Map<String, Object> authextra = new HashMap<>();
    authextra.put("provider", provider.name());
    authextra.put("issuer", provider.tenants().issuerOf(openId.tenant()));
    authextra.put("sub", openId.subject());
    authextra.put("name", openId.name());
    Instant authenticated = openId.authenticated();
    if (authenticated != null) {
      authextra.put("auth_time", authenticated.getEpochSecond());
    }
    return groups.isEmpty()
        ? null
        : new Login(login.id(), login.authid(), Kind.OPENID_USER, groups, authextra);
  }

  private boolean hasExpired(
      BrowserLogin login, Grant.Terms grant, ProviderSettings.Lifetimes lifetimes) {
    return hasPassed(endOf(login, grant, lifetimes))
        || hasPassed(table.lastUse(login).plus(lifetimes.idle()))
        || hasPassed(grant.expires().plus(grace(login, lifetimes)));
  }

  /** Gives each login 50% to 100% of the grace period, so that an outage ends them gradually. */
  private static Duration grace(BrowserLogin login, ProviderSettings.Lifetimes lifetimes) {
    int permille = 500 + Math.floorMod(login.id().hashCode(), 501);
    return Duration.ofMillis(lifetimes.outageGrace().toMillis() * permille / 1000);
  }

  private boolean isValid(Realm realm, BrowserLogin login, Remembered remembered) {
    if (!remember.realms().contains(login.realm())
        || hasPassed(login.created().plus(remember.lifetime()))
        || directory.createdMillis(login.realm(), login.authid())
            != remembered.userCreated().toEpochMilli()) {
      return false;
    }
    if (remembered.isExternal()) {
      return acceptsExternal(realm, remembered);
    }
    User user = realm.user(login.authid());
    return user != null && realm.isEnabled(user);
  }

  private static boolean acceptsExternal(Realm realm, Remembered remembered) {
    return !realm.authenticators().isEmpty()
        && remembered.roles().stream().allMatch(group -> realm.effectiveGroup(group) != null);
  }

  private boolean hasPassed(Instant deadline) {
    return !clock.instant().isBefore(deadline);
  }
}
