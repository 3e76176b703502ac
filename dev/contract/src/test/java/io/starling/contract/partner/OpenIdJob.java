package io.starling.contract.partner;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.client.WampClient;
import io.starling.contract.Member;
import io.starling.contract.wire.HttpMessage;
import io.starling.contract.wire.Wire;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** An OpenID provider, at which a browser logs in. */
final class OpenIdJob extends HttpJob {

  private static final KeyPair KEY = newKey();

  private volatile String nonce = "";

  OpenIdJob(Cell cell) throws IOException {
    super(cell);
  }

  @Override
  public void load(Member node) {
    String provider =
        """
        name: %s
        issuer: %s
        client_id: starling
        redirect_uri: http://127.0.0.1%s
        default_groups: [staff]
        """
            .formatted(cell.name(), route.url("http"), path("callback"));
    node.call("openid.load", Cell.REALM, provider).orFail();
  }

  private String path(String step) {
    return "/openid/shop/" + cell.name() + "/" + step;
  }

  @Override
  public void send(Member node, WampClient client) throws IOException {
    Map<String, String> redirect = get(node, "login", Map.of()).headers();
    String url = redirect.get("location");
    if (url != null) {
      nonce = parameter(url, "nonce");
      String cookie = redirect.get("set-cookie").split(";", -1)[0];
      String callback = "callback?code=granted&state=" + parameter(url, "state");
      if (get(node, callback, Map.of("cookie", cookie)).headers().containsKey("location")) {
        worked();
      }
    }
  }

  private static String parameter(String url, String name) {
    return url.replaceFirst(".*[?&]" + name + "=([^&]*).*", "$1");
  }

  private HttpMessage get(Member node, String step, Map<String, String> headers)
      throws IOException {
    URI listener = URI.create("//" + node.node().listeners().get("http").getFirst());
    try (Wire wire = Wire.connect(new InetSocketAddress(listener.getHost(), listener.getPort()))) {
      HttpMessage.request("GET", path(step), headers, new byte[0]).write(wire);
      return HttpMessage.read(wire);
    }
  }

  @Override
  HttpMessage respond(HttpMessage request, int status) {
    String issuer = route.url("http");
    if (status == 404) {
      return HttpMessage.response(status, Map.of());
    }
    return switch (request.target()) {
      case "/token" ->
          HttpMessage.response(
              status,
              status == 200
                  ? Map.of("access_token", "a", "token_type", "Bearer", "id_token", idToken(issuer))
                  : Map.of("error", status == 401 ? "invalid_client" : "unauthorized_client"));
      case "/keys" -> {
        String modulus = encode(((RSAPublicKey) KEY.getPublic()).getModulus().toByteArray());
        yield HttpMessage.response(
            200, Map.of("keys", List.of(Map.of("kty", "RSA", "e", "AQAB", "n", modulus))));
      }
      default ->
          HttpMessage.response(
              200,
              Map.of(
                  "issuer", issuer,
                  "authorization_endpoint", issuer + "/login",
                  "token_endpoint", issuer + "/token",
                  "jwks_uri", issuer + "/keys"));
    };
  }

  private String idToken(String issuer) {
    long now = Instant.now().getEpochSecond();
    String claims =
        """
        {"iss": "%s", "sub": "ada", "aud": "starling", "nonce": "%s", "iat": %d, "exp": %d}
        """
            .formatted(issuer, nonce, now, now + 600);
    String signed =
        encode("{\"alg\": \"RS256\"}".getBytes(UTF_8)) + "." + encode(claims.getBytes(UTF_8));
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(KEY.getPrivate());
      signature.update(signed.getBytes(UTF_8));
      return signed + "." + encode(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static KeyPair newKey() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
