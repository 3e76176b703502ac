package io.starling.gateway.endpoint;

import io.starling.documents.expression.Expression;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.Schema;
import io.starling.settings.Secret;
import io.starling.settings.Suggestion;
import io.starling.settings.binding.Location;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keys of a {@code security} object. A signature has further ones. */
@DocumentKeys(unknown = Unknown.ALLOWED)
public record SecurityKeys(
    @Key(
            choices = {"oauth2", "basic", "api_key", "signature", "oidc"},
            doc = "How clients log in.")
        String type,
    @Key(fallback = "/oauth/token", onlyFor = "oauth2", doc = "Where tokens are issued.")
        String tokenPath,
    @Key(fallback = "/oauth/revoke", onlyFor = "oauth2", doc = "Where tokens are revoked.")
        String revokeTokenPath,
    @Key(fallback = PASSWORD_FLOW, onlyFor = "oauth2", doc = "The OAuth 2.0 flow.") String flow,
    @Key(fallback = "\"\"", onlyFor = "oidc", doc = "The OpenID provider.") String provider,
    @Key(fallback = "/oidc/verify", onlyFor = "oidc", doc = "Where a login is verified.")
        String verifyPath,
    @Key(fallback = "x-api-key", onlyFor = "api_key", doc = "The header with the key.")
        String headerName) {

  public static final String PASSWORD_FLOW = "resource_owner_password_credentials";

  /**
   * Reads the keys. An unknown key is not reported as a typo if the similar key is also present.
   */
  public static SecurityKeys of(Location at) {
    List<String> set = Schema.of(SecurityKeys.class).names().stream().filter(at::names).toList();
    Map<?, ?> keys = new LinkedHashMap<>(at.value() instanceof Map<?, ?> map ? map : Map.of());
    boolean hasExtras =
        keys.keySet()
            .removeIf(
                key -> !set.contains(key) && Suggestion.of(String.valueOf(key), set).isPresent());
    return (hasExtras ? at.with(keys) : at).bind(SecurityKeys.class);
  }

  /** The keys of all types. */
  public record Any(@Key(inline = true) SecurityKeys login, @Key(inline = true) Hmac signature) {}

  @DocumentKeys(
      unknown = Unknown.WARNING,
      ignored = {"type", "description"})
  record Signed(
      @Key(fallback = "standard", verbatim = true, doc = "How the sender signs.")
          SignatureScheme.Name scheme,
      @Key(
              unset = "none; a signature needs it",
              as = Secret.class,
              doc = "The sender's signing key.")
          @Nullable Expression secret,
      @Key(unset = "none", as = Secret.class, doc = "A second key during a rotation.")
          @Nullable Expression previousSecret,
      @Key(
              unset = "anonymous",
              needsValue = true,
              doc = "The user that a verified request acts as.")
          @Nullable String user,
      @Key(unset = "none", as = Secret.class, doc = "For that user's login method `password`.")
          @Nullable Expression password) {}

  @DocumentKeys(
      unknown = Unknown.WARNING,
      ignored = {"type", "description"})
  record Hmac(
      @Key(inline = true) Signed common,
      @Key(
              unset = "none; `hmac` needs it",
              needsValue = true,
              doc = "The header with the signature. Spaces, commas or semicolons separate several.")
          @Nullable String header,
      @Key(fallback = "\"\"", doc = "The text before the signature.") String prefix,
      @Key(fallback = "sha256", verbatim = true, doc = "The hash function.")
          SignatureScheme.Algorithm algorithm,
      @Key(fallback = "hex", verbatim = true, doc = "The signature's format.")
          SignatureScheme.Encoding encoding,
      @Key(unset = "none", needsValue = true, doc = "Has seconds or milliseconds since 1970.")
          @Nullable String timestampHeader,
      @Key(fallback = "\"\"", doc = "The text before the timestamp.") String timestampPrefix,
      @Key(unset = "none", needsValue = true, doc = "The header with the delivery id.")
          @Nullable String idHeader,
      @Key(
              fallback = "\"{body}\"",
              doc = "The signed text. `{timestamp}` and `{id}` can precede `{body}`.")
          String signed) {}
}
