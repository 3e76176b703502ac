package io.starling.gateway.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpHeaders;
import io.starling.documents.Fields;
import io.starling.documents.Findings;
import io.starling.documents.expression.Expression;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.http.WebhookSignature;
import io.starling.kit.session.Credential;
import io.starling.settings.Secret;
import io.starling.wamp.uri.Uri;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the HMAC signatures of incoming webhooks. Immutable.
 *
 * @param secrets the current one, and during a rotation the previous one
 * @param user who a verified request acts as; null for an anonymous client
 */
record SignatureCheck(Scheme scheme, List<Secret> secrets, @Nullable User user) {

  /** The keys whose values are named secrets. */
  static final List<String> SECRET_KEYS = List.of("secret", "previous_secret", "password");

  private static final long TOLERANCE_SECONDS = 300;
  private static final int ID_MAX = 256;

  /** A way to sign, with the headers that carry the signature and the delivery id. */
  enum Scheme {
    STANDARD(WebhookSignature.SIGNATURE, WebhookSignature.ID),
    GITHUB("x-hub-signature-256", "x-github-delivery");

    final String signatureHeader;
    final String idHeader;

    Scheme(String signatureHeader, String idHeader) {
      this.signatureHeader = signatureHeader;
      this.idHeader = idHeader;
    }
  }

  record User(String name, Secret password) {}

  /** Reads a {@code security} object whose secrets have been resolved. */
  static SignatureCheck read(Fields security, Findings findings) {
    String name = security.text("scheme", "standard");
    if (!List.of("standard", "github").contains(name)) {
      findings.fault(security.pointer("scheme"), "must be standard or github, found " + name);
    }
    Scheme scheme = name.equals("github") ? Scheme.GITHUB : Scheme.STANDARD;
    List<Secret> secrets = new ArrayList<>(List.of(secret(security, "secret", findings)));
    if (security.find("previous_secret") != null) {
      secrets.add(secret(security, "previous_secret", findings));
    }
    boolean hasUser = security.find("user") != null;
    User user =
        hasUser || security.find("password") != null
            ? new User(security.text("user", null), secret(security, "password", findings))
            : null;
    if (user == null) {
      findings.warn(
          security.pointer(),
          "without user and password, requests are anonymous, and repeated deliveries are not"
              + " recognised");
    }
    security.ignore("description");
    security.warnOfOthers();
    return new SignatureCheck(scheme, secrets, user);
  }

  private static Secret secret(Fields security, String key, Findings findings) {
    if (security.find(key) instanceof Expression.Constant(Secret secret)) {
      return secret;
    }
    findings.fault(security.pointer(), key + " is missing; write " + key + ": {secret: NAME}");
    return Secret.of("missing");
  }

  Credential credential(Uri realm) {
    return user == null
        ? Credential.anonymous(realm)
        : Credential.password(realm, user.name, user.password.reveal());
  }

  /** Returns the id that the sender repeats in each attempt of a delivery. */
  String deliveryId(HttpHeaders headers) {
    String id = headers.get(scheme.idHeader, "");
    if (id.isEmpty() || id.length() > ID_MAX) {
      throw refusal("the header " + scheme.idHeader + " is missing or too long");
    }
    return id;
  }

  /**
   * Checks a request's body, as it was sent.
   *
   * @throws ApiError unless one of its signatures is valid
   */
  void verify(HttpHeaders headers, byte[] body, Instant now) {
    String id = deliveryId(headers);
    String timestamp = headers.get(WebhookSignature.TIMESTAMP, "");
    if (scheme == Scheme.STANDARD
        && !(timestamp.matches("\\d{1,12}")
            && Math.abs(Long.parseLong(timestamp) - now.getEpochSecond()) <= TOLERANCE_SECONDS)) {
      throw refusal("webhook-timestamp must be within five minutes of the node's time");
    }
    for (Secret secret : secrets) {
      byte[] expected = signature(secret, id, timestamp, body).getBytes(UTF_8);
      for (String given : headers.get(scheme.signatureHeader, "").split(" ", -1)) {
        if (MessageDigest.isEqual(expected, given.getBytes(UTF_8))) {
          return;
        }
      }
    }
    throw refusal("the header " + scheme.signatureHeader + " has no valid signature");
  }

  private String signature(Secret secret, String id, String timestamp, byte[] body) {
    return switch (scheme) {
      case STANDARD ->
          WebhookSignature.standard(
              WebhookSignature.parseKey(secret.reveal()), id, timestamp, body);
      case GITHUB -> WebhookSignature.github(secret.reveal().getBytes(UTF_8), body);
    };
  }

  private static ApiError refusal(String text) {
    return new ApiError(401, "authentication_denied", text);
  }
}
