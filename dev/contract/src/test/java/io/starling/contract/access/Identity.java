package io.starling.contract.access;

import static io.starling.contract.node.Tenant.READER;
import static io.starling.contract.node.Tenant.REALM;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.contract.wire.WebSocket;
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
import java.util.List;
import java.util.Map;

/** The kinds of credential. Each has only what {@link Application} gives it. */
enum Identity {
  PASSWORD,
  ANONYMOUS,
  TOKEN,

  /** A ticket of {@link Vault#OWNER}, without the role that owns the vault. */
  LIMITED_TICKET,
  /** A remembered login of {@link Vault#OWNER}, which had asked for the members' role. */
  COOKIE;

  static final String CONFIGURATION = "openid: {remember: {realms: [shop]}}\n";

  private static final String ISSUER = "https://issuer.example";
  private static final KeyPair KEYS = generateKeys();

  /** Makes the realm accept this kind. A refused credential must not pass as anonymous. */
  void admit(Tenant tenant) {
    byte[] encoded = KEYS.getPublic().getEncoded();
    Map<String, ?> key =
        Map.of(
            "kty",
            "OKP",
            "crv",
            "Ed25519",
            "kid",
            "one",
            "x",
            base64(Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length)));
    Map<String, ?> issuer =
        Map.of(
            "issuer",
            ISSUER,
            "audiences",
            List.of(REALM),
            "jwks",
            Map.of("keys", List.of(key)),
            "groups_claim",
            "roles",
            "role_mapping",
            Map.of("member", Application.MEMBERS));
    tenant.call(
        "realm.update",
        REALM,
        Map.of(
            "authmethods",
            List.of("wampcra", "password", "trust", "anonymous", "ticket", "oauth2", "cookie"),
            "oauth2_issuers",
            List.of(issuer)));
    for (String method :
        this == ANONYMOUS ? List.of("anonymous") : List.of("ticket", "oauth2", "cookie")) {
      tenant.call("source.add", REALM, Map.of("usernames", "all", "authmethod", method));
    }
  }

  Credential credential(Tenant tenant) throws IOException {
    return credential(tenant, 3600);
  }

  /** Returns a credential. A ticket or token expires after the given number of seconds. */
  Credential credential(Tenant tenant, int seconds) throws IOException {
    return switch (this) {
      case PASSWORD -> new Credential("password", READER, Testbed.PASSWORD);
      case ANONYMOUS -> new Credential("anonymous", "anonymous", "");
      case TOKEN -> new Credential("oauth2", "visitor", token(seconds));
      case COOKIE -> new Credential("cookie", Vault.OWNER, cookie(tenant));
      case LIMITED_TICKET ->
          new Credential(
              "ticket",
              Vault.OWNER,
              Vault.ticket(
                  tenant,
                  Map.of(
                      "roles",
                      List.of(Application.MEMBERS, "guests"),
                      "expiry_time_secs",
                      seconds)));
    };
  }

  /** Makes the realm refuse this kind's credential. Returns false if it cannot be revoked. */
  boolean revoke(Tenant tenant) {
    switch (this) {
      case PASSWORD -> tenant.call("user.disable", REALM, READER);
      case LIMITED_TICKET -> tenant.call("ticket.revoke_all", REALM, Vault.OWNER);
      case COOKIE -> tenant.call("openid.login.revoke", REALM, Vault.OWNER);
      case ANONYMOUS, TOKEN -> {
        return false;
      }
    }
    return true;
  }

  private static String cookie(Tenant tenant) throws IOException {
    Credential password = new Credential("password", Vault.OWNER, Testbed.PASSWORD);
    WebSocket socket = WampVisits.join(tenant, password, Map.of("authrole", Application.MEMBERS));
    try (Wire _ = socket.wire()) {
      tenant
          .await()
          .until(() -> tenant.call("openid.login.list", REALM).toString().contains(Vault.OWNER));
      return socket.handshake().headers().get("set-cookie").split(";", 2)[0];
    }
  }

  private static String token(int seconds) {
    Map<String, ?> claims =
        Map.of(
            "iss",
            ISSUER,
            "aud",
            REALM,
            "sub",
            "visitor",
            "roles",
            List.of("member"),
            "exp",
            Instant.now().getEpochSecond() + seconds);
    String signed = part(Map.of("alg", "EdDSA", "kid", "one")) + "." + part(claims);
    try {
      Signature signature = Signature.getInstance("Ed25519");
      signature.initSign(KEYS.getPrivate());
      signature.update(signed.getBytes(UTF_8));
      return signed + "." + base64(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String part(Map<String, ?> json) {
    return base64(Json.write(json).getBytes(UTF_8));
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static KeyPair generateKeys() {
    try {
      return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
