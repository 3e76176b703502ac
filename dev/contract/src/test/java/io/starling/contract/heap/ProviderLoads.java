package io.starling.contract.heap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.starling.contract.node.Tenant;
import io.starling.contract.wire.HttpMessage;
import io.starling.contract.wire.Partner;
import io.starling.contract.wire.Wire;
import io.starling.documents.json.Json;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Browser logins at an OpenID provider, with each member of its responses made large in turn. */
final class ProviderLoads {

  private static final String LOGIN = "/openid/" + Tenant.REALM + "/company/";

  /** The members that a provider is free to choose, after the response that has them. */
  private static final List<String> MEMBERS =
      List.of(
          "discovery custom",
          "discovery end_session_endpoint",
          "discovery jwks_uri",
          "keys custom",
          "keys keys",
          "keys x5u",
          "token custom",
          "token access_token",
          "token refresh_token",
          "claims custom",
          "claims sub",
          "claims sid",
          "claims name",
          "claims groups",
          "userinfo custom",
          "userinfo email");

  /** This many large key sets fill the cache of a node with the default heap. */
  private static final int KEY_SETS = 80;

  private final Tenant tenant;
  private final String member;
  private final LargeFields large;
  private final KeyPair keys = newKeys();
  private final Partner server;
  private volatile int number;
  private volatile String nonce;

  private ProviderLoads(Tenant tenant, String member, LargeFields large) {
    this.tenant = tenant;
    this.member = member;
    this.large = large;
    server =
        new Partner(wire -> HttpMessage.response(200, respond(HttpMessage.read(wire))).write(wire));
    tenant.onEnd(server::close);
    tenant.call(
        "realm.update", Tenant.REALM, Map.of("authmethods", List.of("trust", "wampcra", "cookie")));
    tenant.call("source.add", Tenant.REALM, Map.of("usernames", "all", "authmethod", "cookie"));
  }

  static List<Load> all() {
    return MEMBERS.stream()
        .map(
            member ->
                new Load(
                    "provider " + member,
                    member.equals("keys keys") ? KEY_SETS : 2,
                    Set.of("OpenIdFeature:3"),
                    (tenant, large) -> new ProviderLoads(tenant, member, large)::logIn))
        .toList();
  }

  /** A node fetches these responses once for each issuer, so each login gets a new issuer. */
  private boolean changesIssuer() {
    return member.startsWith("discovery") || member.startsWith("keys");
  }

  private String issuer() {
    return "http://" + server.address() + "/" + (changesIssuer() ? number : 0);
  }

  private void logIn(int next) throws IOException {
    number = next;
    if (next == 1 || changesIssuer()) {
      tenant.force(
          "openid.load",
          Tenant.REALM,
          Map.of(
              "name",
              "company",
              "issuer",
              issuer(),
              "client_id",
              "starling",
              "redirect_uri",
              "https://127.0.0.1" + LOGIN + "callback",
              "groups_claim",
              "groups",
              "role_mapping",
              Map.of("n0", Tenant.STAFF)));
    }
    Map<String, String> redirect = get("login", Map.of());
    nonce = parameter(redirect, "nonce");
    get(
        "callback?code=1&state=" + parameter(redirect, "state"),
        Map.of("cookie", redirect.get("set-cookie").split(";", 2)[0]));
  }

  private static String parameter(Map<String, String> redirect, String name) {
    return redirect.get("location").replaceFirst(".*[?&]" + name + "=([^&]*).*", "$1");
  }

  private Map<String, String> get(String step, Map<String, String> headers) throws IOException {
    try (Wire wire = Wire.connect(tenant.node().address("http"))) {
      HttpMessage.request("GET", LOGIN + step, headers, new byte[0]).write(wire);
      HttpMessage response = HttpMessage.read(wire);
      Load.require(response.headers().containsKey("location"), response.text());
      return response.headers();
    }
  }

  private Object respond(HttpMessage request) {
    return switch (request.target().split("[/?]", -1)[2]) {
      case "keys" ->
          Map.of(
              "keys",
              IntStream.range(0, member.equals("keys keys") ? large.count(200) : 1)
                  .mapToObj(this::key)
                  .toList());
      case "token" ->
          grown(
              "token",
              Map.of(
                  "token_type",
                  "Bearer",
                  "access_token",
                  "a",
                  "refresh_token",
                  "r",
                  "id_token",
                  idToken()));
      case "userinfo" -> grown("userinfo", Map.of("sub", claims().get("sub"), "email", "e"));
      default ->
          grown(
              "discovery",
              Map.of(
                  "issuer",
                  issuer(),
                  "authorization_endpoint",
                  issuer() + "/auth",
                  "token_endpoint",
                  issuer() + "/token",
                  "userinfo_endpoint",
                  issuer() + "/userinfo",
                  "end_session_endpoint",
                  issuer() + "/logout",
                  "jwks_uri",
                  issuer() + "/keys?a",
                  "subject_types_supported",
                  List.of("public")));
    };
  }

  private Map<String, Object> key(int id) {
    byte[] encoded = keys.getPublic().getEncoded();
    String point = base64(Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length));
    return grown(
        "keys",
        Map.of("kty", "OKP", "crv", "Ed25519", "kid", "k" + id, "x", point, "x5u", issuer()));
  }

  private Map<String, Object> claims() {
    long now = Instant.now().getEpochSecond();
    return grown(
        "claims",
        Map.of(
            "iss",
            issuer(),
            "aud",
            "starling",
            "iat",
            now,
            "exp",
            now + 600,
            "nonce",
            nonce,
            "sub",
            "u" + number,
            "sid",
            "s",
            "name",
            "",
            "groups",
            List.of("n0")));
  }

  private Map<String, Object> grown(String response, Map<String, ?> ordinary) {
    Map<String, Object> grown = new HashMap<>(ordinary);
    grown.put("custom", Map.of());
    grown.replaceAll(
        (name, value) ->
            switch (value) {
              case Object _ when !member.equals(response + " " + name) -> value;
              case String text -> text + number + large.ascii();
              case List<?> _ -> large.names();
              default -> large.structure(number);
            });
    return grown;
  }

  private String idToken() {
    String signed =
        Stream.of(Map.of("alg", "EdDSA", "kid", "k0"), claims())
            .map(part -> base64(Json.write(part).getBytes(UTF_8)))
            .collect(joining("."));
    try {
      Signature signature = Signature.getInstance("Ed25519");
      signature.initSign(keys.getPrivate());
      signature.update(signed.getBytes(UTF_8));
      return signed + "." + base64(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static KeyPair newKeys() {
    try {
      return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
