package io.starling.openid.provider;

import io.starling.documents.json.Json;
import io.starling.settings.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A login's current tokens and claims from its provider. Each refresh replaces them.
 *
 * @param refreshToken null if the provider has issued none
 * @param idToken the newest ID token; null unless logouts send it to the provider
 * @param claimValues the values of the groups claim that were mapped when it was issued
 * @param idTokenRules see {@link UserClaims#idTokenRules}; null if a stored grant lacks it
 * @param expires when the access token expires
 */
public record Grant(
    @Nullable Secret refreshToken,
    @Nullable Secret idToken,
    List<String> claimValues,
    @Nullable List<String> idTokenRules,
    Instant refreshAt,
    Instant expires) {

  /** The part of a grant that nodes keep in memory. The tokens stay in the store. */
  public record Terms(
      boolean isRefreshable, List<String> claimValues, Instant refreshAt, Instant expires) {

    /** Returns the time of the next refresh, which is at most an interval after the last one. */
    public Instant dueAt(Duration interval) {
      Instant issued = expires.minus(Duration.between(refreshAt, expires).multipliedBy(4));
      return issued.plus(interval).isBefore(refreshAt) ? issued.plus(interval) : refreshAt;
    }
  }

  /** Interns the claim values, because most logins have the same ones. */
  public Terms terms() {
    return new Terms(
        refreshToken != null,
        claimValues.stream().map(String::intern).toList(),
        refreshAt,
        expires);
  }

  /** Returns a grant that is refreshed after three quarters of its lifetime. */
  static Grant of(
      @Nullable Secret refreshToken,
      @Nullable Secret idToken,
      List<String> claimValues,
      List<String> idTokenRules,
      Instant now,
      Duration lifetime) {
    return new Grant(
        refreshToken,
        idToken,
        claimValues,
        idTokenRules,
        now.plus(lifetime.multipliedBy(3).dividedBy(4)),
        now.plus(lifetime));
  }

  public static Grant read(String json) {
    StoredObject stored = StoredObject.parse(json);
    return new Grant(
        secret(stored.optionalText("refresh_token")),
        secret(stored.optionalText("id_token")),
        stored.texts("claim_values"),
        stored.members().get("id_token_rules") == null ? null : stored.texts("id_token_rules"),
        stored.time("refresh_at"),
        stored.time("expires"));
  }

  private static @Nullable Secret secret(@Nullable String token) {
    return token == null ? null : Secret.of(token);
  }

  public Grant withRefreshToken(Secret other) {
    return new Grant(other, idToken, claimValues, idTokenRules, refreshAt, expires);
  }

  public String write() {
    Map<String, @Nullable Object> stored = new LinkedHashMap<>();
    stored.put("refresh_token", refreshToken == null ? null : refreshToken.reveal());
    stored.put("id_token", idToken == null ? null : idToken.reveal());
    stored.put("claim_values", claimValues);
    stored.put("id_token_rules", idTokenRules);
    stored.put("refresh_at", refreshAt.toEpochMilli());
    stored.put("expires", expires.toEpochMilli());
    return Json.write(stored);
  }
}
