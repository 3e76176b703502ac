package io.starling.openid;

import io.starling.documents.json.Json;
import io.starling.openid.provider.StoredObject;
import io.starling.security.authentication.CookieLogins;
import io.starling.security.token.SecretStore;
import io.starling.wamp.auth.Hashes;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The part of a login that never changes.
 *
 * @param id a hash of the cookie's secret, so that the store contains no usable cookie
 * @param expires the end of its maximum lifetime
 */
record BrowserLogin(
    Uri realm, String id, String authid, Instant created, Instant expires, Basis basis) {

  /** How the user has logged in. */
  sealed interface Basis {}

  /**
   * A login at an OpenID provider.
   *
   * @param fingerprint see {@code ProviderSettings.fingerprint}
   * @param tenant null unless the provider has {@code Tenants}
   * @param sessionId the provider's {@code sid}, or null
   * @param name what people call the user
   * @param authenticated when the user last proved their identity to the provider; null if unknown
   */
  record OpenId(
      String provider,
      String fingerprint,
      @Nullable String tenant,
      String subject,
      @Nullable String sessionId,
      String name,
      @Nullable Instant authenticated)
      implements Basis {}

  /**
   * A WAMP login that is remembered.
   *
   * @param roles as in {@link CookieLogins.Login}
   * @param userCreated tells the user from a later user of the same name
   */
  record Remembered(
      boolean isExternal, Set<String> roles, Map<String, Object> authextra, Instant userCreated)
      implements Basis {}

  /** Returns the id of the login that a cookie's secret stands for. */
  static String idOf(String secret) {
    return Hashes.sha256Hex(secret).substring(0, 32);
  }

  static BrowserLogin read(SecretStore.Entry entry) {
    StoredObject stored = StoredObject.parse(entry.value());
    Basis basis =
        switch (stored.text("type")) {
          case "openid" ->
              new OpenId(
                  stored.text("provider"),
                  stored.text("fingerprint"),
                  stored.optionalText("tenant"),
                  stored.text("sub"),
                  stored.optionalText("sid"),
                  stored.text("name"),
                  stored.optionalTime("authenticated"));
          case "user", "external" ->
              new Remembered(
                  stored.text("type").equals("external"),
                  Set.copyOf(stored.texts("roles")),
                  stored.object("authextra"),
                  stored.time("user_created"));
          default -> throw new IllegalArgumentException("a stored login has an unknown type");
        };
    return new BrowserLogin(
        entry.realm(),
        entry.id(),
        stored.text("authid"),
        stored.time("created"),
        stored.time("expires"),
        basis);
  }

  /** Returns whether this is a login at a provider. */
  boolean isAt(String provider) {
    return basis instanceof OpenId openId && openId.provider.equals(provider);
  }

  /** Returns whether the provider has reported an authentication at or after some time. */
  boolean isAuthenticatedSince(Instant time) {
    Instant authenticated = basis instanceof OpenId openId ? openId.authenticated : null;
    return authenticated != null && !authenticated.isBefore(time);
  }

  String write() {
    Map<String, @Nullable Object> stored = new LinkedHashMap<>();
    stored.put("authid", authid);
    stored.put("created", created.toEpochMilli());
    stored.put("expires", expires.toEpochMilli());
    switch (basis) {
      case OpenId openId -> {
        stored.put("type", "openid");
        stored.put("provider", openId.provider);
        stored.put("fingerprint", openId.fingerprint);
        stored.put("tenant", openId.tenant);
        stored.put("sub", openId.subject);
        stored.put("sid", openId.sessionId);
        stored.put("name", openId.name);
        Instant authenticated = openId.authenticated;
        stored.put("authenticated", authenticated == null ? null : authenticated.toEpochMilli());
      }
      case Remembered remembered -> {
        stored.put("type", remembered.isExternal ? "external" : "user");
        stored.put("roles", List.copyOf(remembered.roles));
        stored.put("authextra", remembered.authextra);
        stored.put("user_created", remembered.userCreated.toEpochMilli());
      }
    }
    return Json.write(stored);
  }
}
