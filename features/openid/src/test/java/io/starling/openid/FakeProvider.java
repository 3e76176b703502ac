package io.starling.openid;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpApi;
import io.starling.wamp.auth.Hashes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A provider that checks PKCE and the client's secret, and accepts each code and refresh token
 * once.
 */
final class FakeProvider implements AutoCloseable {

  static final String CLIENT = "starling";
  static final String SECRET = "marker-of-the-client-secret";
  static final Duration TOKEN_LIFETIME = Duration.ofMinutes(10);

  private static final String DISCOVERY = "/.well-known/openid-configuration";

  private record Code(Map<String, String> request, String subject, String sessionId) {}

  /**
   * A token response that can still be changed.
   *
   * @param login the parameters of the authorization request
   * @param form the parameters of the token request
   */
  record Draft(
      Map<String, String> login,
      Map<String, String> form,
      Map<String, Object> id,
      Map<String, Object> access,
      Map<String, Object> response) {

    boolean isRefresh() {
      return form.containsKey("refresh_token");
    }

    boolean hasScope(String scope) {
      return List.of(login.get("scope").split(" ")).contains(scope);
    }

    void refuse(int status, String error, String description) {
      response.clear();
      response.putAll(Map.of("status", status, "error", error, "error_description", description));
    }
  }

  volatile Consumer<Draft> onToken = _ -> {};
  volatile Consumer<Map<String, Object>> onDiscovery = _ -> {};

  /** Writes a response. */
  volatile Function<Map<String, Object>, String> encoding = Json::write;

  volatile String issuerPath = "";
  volatile boolean acceptsBasic = true;

  /** Changes the claims of ID tokens. */
  volatile Consumer<Map<String, Object>> idClaims = _ -> {};

  volatile List<String> roles = List.of("employee");
  volatile Map<String, Object> accessClaims = Map.of();
  volatile Map<String, Object> userInfo = Map.of();
  volatile ECKey signingKey;
  volatile boolean issuesRefreshTokens = true;
  volatile boolean isDown;
  volatile int refreshTokenPadding;
  volatile String newestIdToken = "";
  volatile String logoutType = "logout+jwt";
  final List<String> issued = new CopyOnWriteArrayList<>();
  final List<String> revoked = new CopyOnWriteArrayList<>();
  final AtomicInteger tokenRequests = new AtomicInteger();

  private final ECKey key = newKey();
  private final HttpServer server;
  private final Map<String, Code> codes = new ConcurrentHashMap<>();
  private final Map<String, Code> refreshTokens = new ConcurrentHashMap<>();
  private volatile String lastSubject = "";

  FakeProvider() throws IOException {
    signingKey = key;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  static ECKey newKey() {
    try {
      return new ECKeyGenerator(Curve.P_256).keyID("1").generate();
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
  }

  String issuer() {
    return origin() + issuerPath;
  }

  String origin() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Logs a user in, and returns the query of the callback. */
  String authorize(String loginUrl, String subject, String sessionId) {
    Map<String, String> request = form(URI.create(loginUrl).getRawQuery());
    String code = RandomText.next();
    codes.put(code, new Code(request, subject, sessionId));
    return "code=" + code + "&state=" + request.get("state") + "&iss=" + issuer();
  }

  void endAllSessions() {
    refreshTokens.clear();
  }

  String logoutToken(Consumer<Map<String, Object>> change) {
    Map<String, Object> claims = baseClaims();
    claims.put("events", Map.of("http://schemas.openid.net/event/backchannel-logout", Map.of()));
    change.accept(claims);
    return sign(logoutType, claims);
  }

  private void serve(HttpExchange exchange) throws IOException {
    Map<String, String> form =
        form(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
    Map<String, Object> answer =
        switch (exchange.getRequestURI().getPath()) {
          case String _ when isDown -> Map.of("error", SECRET, "error_description", SECRET + form);
          case String path when path.endsWith(DISCOVERY) -> metadata(path.replace(DISCOVERY, ""));
          case "/keys" -> new JWKSet(key).toJSONObject();
          case "/token" -> token(form, exchange.getRequestHeaders().getFirst("Authorization"));
          case "/me" -> withSubject(userInfo, lastSubject);
          default -> Map.of("revoked", revoked.add(form.get("token")));
        };
    byte[] body = encoding.apply(answer).getBytes(StandardCharsets.UTF_8);
    int status = SECRET.equals(answer.get("error")) ? 503 : answer.containsKey("error") ? 400 : 200;
    exchange.sendResponseHeaders((int) answer.getOrDefault("status", status), body.length);
    try (exchange) {
      exchange.getResponseBody().write(body);
    }
  }

  private Map<String, Object> metadata(String path) {
    Map<String, Object> metadata = new HashMap<>();
    metadata.put(
        "issuer",
        path.isEmpty() ? issuer() : origin() + path.replace("organizations", "{tenantid}"));
    metadata.put("authorization_endpoint", origin() + "/auth");
    metadata.put("token_endpoint", origin() + "/token");
    metadata.put("jwks_uri", origin() + "/keys");
    metadata.put("userinfo_endpoint", origin() + "/me");
    metadata.put("end_session_endpoint", origin() + "/logout");
    metadata.put("revocation_endpoint", origin() + "/revoke");
    metadata.put("authorization_response_iss_parameter_supported", true);
    onDiscovery.accept(metadata);
    return metadata;
  }

  private Map<String, Object> token(Map<String, String> form, String authorization) {
    tokenRequests.incrementAndGet();
    if (acceptsBasic
        ? !HttpApi.basic(CLIENT, SECRET).equals(authorization)
        : !SECRET.equals(form.get("client_secret"))) {
      return Map.of("error", "invalid_client");
    }
    boolean isCode = form.containsKey("code");
    Code code =
        isCode ? codes.remove(form.get("code")) : refreshTokens.remove(form.get("refresh_token"));
    if (code == null
        || (isCode
            && !challengeOf(form.get("code_verifier"))
                .equals(code.request.get("code_challenge")))) {
      return Map.of("error", "invalid_grant");
    }
    lastSubject = code.subject;
    Map<String, Object> id = withSubject(baseClaims(), code.subject);
    id.putAll(
        Map.of(
            "nonce",
            code.request.get("nonce"),
            "sid",
            code.sessionId,
            "roles",
            roles,
            "preferred_username",
            "ann"));
    idClaims.accept(id);
    Map<String, Object> access = withSubject(baseClaims(), code.subject);
    access.putAll(accessClaims);
    Map<String, Object> tokens = new HashMap<>(Map.of("access_token", access, "id_token", id));
    tokens.putAll(Map.of("token_type", "Bearer", "expires_in", TOKEN_LIFETIME.toSeconds()));
    if (issuesRefreshTokens) {
      tokens.put("refresh_token", RandomText.next() + "x".repeat(refreshTokenPadding));
    }
    onToken.accept(new Draft(code.request, form, id, access, tokens));
    newestIdToken = sign("JWT", id);
    tokens.replace("id_token", newestIdToken);
    tokens.replace("access_token", access, sign("at+jwt", access));
    if (tokens.getOrDefault("refresh_token", form.get("refresh_token")) instanceof String valid) {
      refreshTokens.put(valid, code);
    }
    Stream.of("access_token", "id_token", "refresh_token")
        .filter(tokens::containsKey)
        .forEach(name -> issued.add(tokens.get(name).toString()));
    return tokens;
  }

  private static String challengeOf(String verifier) {
    return RandomText.encode(HexFormat.of().parseHex(Hashes.sha256Hex(verifier)));
  }

  private static Map<String, Object> withSubject(Map<String, Object> claims, String subject) {
    Map<String, Object> all = new HashMap<>(Map.of("sub", subject));
    all.putAll(claims);
    return all;
  }

  private Map<String, Object> baseClaims() {
    long now = Instant.now().getEpochSecond();
    return new HashMap<>(Map.of("iss", issuer(), "aud", CLIENT, "iat", now, "exp", now + 600));
  }

  String sign(String type, Map<String, Object> claims) {
    JWSObject token =
        new JWSObject(
            new JWSHeader.Builder(JWSAlgorithm.ES256)
                .keyID("1")
                .type(new JOSEObjectType(type))
                .build(),
            new Payload(claims));
    try {
      token.sign(new ECDSASigner(signingKey));
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
    return token.serialize();
  }

  static Map<String, String> form(String text) {
    Map<String, String> form = new HashMap<>();
    new QueryStringDecoder(text, false)
        .parameters()
        .forEach((name, all) -> form.put(name, all.getFirst()));
    return form;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
