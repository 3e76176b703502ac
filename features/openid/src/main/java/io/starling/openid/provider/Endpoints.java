package io.starling.openid.provider;

import io.starling.openid.provider.Messages.Metadata;
import io.starling.security.model.OAuthIssuer;
import io.starling.settings.binding.Location;
import io.starling.settings.binding.Spelling;
import io.starling.transport.http.UrlEncoded;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The values with which a document overrides its provider's discovery document.
 *
 * @param overrides URLs or {@code none}, by their key in the discovery document
 * @param authMethod how the client's secret is sent; null to follow the discovery document
 */
record Endpoints(Map<String, String> overrides, @Nullable String authMethod) {

  static final String END_SESSION = "end_session_endpoint";
  private static final String AUTHORIZATION = "authorization_endpoint";
  private static final String TOKEN = "token_endpoint";
  private static final String KEYS = "jwks_uri";
  private static final String USER_INFO = "userinfo_endpoint";
  private static final String REVOCATION = "revocation_endpoint";
  private static final List<String> REQUIRED = List.of(AUTHORIZATION, TOKEN, KEYS);
  private static final String NONE = "none";
  private static final String AUTH_METHOD = "token_endpoint_auth_method";
  private static final String BASIC = "client_secret_basic";

  static Endpoints of(ProviderKeys.Requests keys, Location at) {
    Map<String, String> overrides = new TreeMap<>();
    for (Map.Entry<String, Object> url : Spelling.export(keys.urls()).entrySet()) {
      String value = url.getValue().toString();
      boolean isOptional = !REQUIRED.contains(url.getKey());
      if (isEndpoint(value) || (isOptional && value.equals(NONE))) {
        overrides.put(url.getKey(), value);
      } else {
        String expected = "a URL without a user, '#' or parameters that the router controls";
        at.error(url.getKey(), "expected " + (isOptional ? "none, or " : "") + expected);
      }
    }
    if (at.has(AUTH_METHOD) && !at.has("client_secret")) {
      at.error(AUTH_METHOD, "has no effect without client_secret");
    }
    return new Endpoints(overrides, keys.tokenEndpointAuthMethod());
  }

  private static boolean isEndpoint(String text) {
    URI url = WebUrls.parse(text);
    return url != null
        && url.getRawFragment() == null
        && UrlEncoded.names(Objects.requireNonNullElse(url.getRawQuery(), "")).stream()
            .noneMatch(RequestParameters::isReserved);
  }

  boolean needDiscovery() {
    return !overrides.keySet().containsAll(REQUIRED);
  }

  OAuthIssuer.Keys keys() {
    String url = overrides.get(KEYS);
    return url == null
        ? new OAuthIssuer.Keys.Discovered()
        : new OAuthIssuer.Keys.At(URI.create(url));
  }

  /** Returns the URLs that a login is bound to, so that an edit cannot redirect its tokens. */
  String fingerprint() {
    return overrides.entrySet().stream()
        .filter(entry -> !entry.getValue().equals(NONE))
        .map(entry -> " " + entry.getKey() + "=" + entry.getValue())
        .collect(Collectors.joining());
  }

  /** Reads only the values that the router uses, so a mistake in another one does no harm. */
  Metadata applyTo(Map<?, ?> discovered) throws IOException {
    URI authorization = url(AUTHORIZATION, discovered);
    URI token = url(TOKEN, discovered);
    if (authorization == null || token == null) {
      throw new IOException("its discovery document lacks an authorization or a token endpoint");
    }
    boolean offersBasic =
        !(discovered.get("token_endpoint_auth_methods_supported") instanceof List<?> methods)
            || methods.contains(BASIC);
    return new Metadata(
        authorization,
        token,
        url(USER_INFO, discovered),
        url(END_SESSION, discovered),
        url(REVOCATION, discovered),
        Boolean.TRUE.equals(discovered.get("authorization_response_iss_parameter_supported")),
        authMethod == null ? offersBasic : authMethod.equals(BASIC));
  }

  private @Nullable URI url(String key, Map<?, ?> discovered) throws IOException {
    Object value = overrides.containsKey(key) ? overrides.get(key) : discovered.get(key);
    try {
      return value instanceof String text && !text.isEmpty() && !text.equals(NONE)
          ? new URI(text)
          : null;
    } catch (URISyntaxException _) {
      throw new IOException("its discovery document has an invalid " + key);
    }
  }
}
