package io.starling.openid.provider;

import io.starling.kit.http.TokenSource;
import io.starling.kit.http.Upstreams;
import io.starling.settings.Secret;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A successful response of a token endpoint.
 *
 * @param lifetime of the access token
 */
public record Tokens(
    Secret access, @Nullable Secret refresh, @Nullable Secret id, Duration lifetime) {

  /** Returns the tokens in a JSON or form response, or null if it has none. */
  static @Nullable Tokens in(Upstreams.Response response) {
    TokenSource.Token access = TokenSource.Token.in(response);
    if (access == null) {
      return null;
    }
    Map<?, ?> fields = TokenSource.fieldsOf(response);
    return new Tokens(
        access.value(),
        secret(fields.get("refresh_token")),
        secret(fields.get("id_token")),
        access.lifetime());
  }

  private static @Nullable Secret secret(@Nullable Object value) {
    return value instanceof String token && !token.isBlank() ? Secret.of(token) : null;
  }
}
