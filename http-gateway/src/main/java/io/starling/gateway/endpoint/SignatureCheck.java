package io.starling.gateway.endpoint;

import io.netty.handler.codec.http.HttpHeaders;
import io.starling.documents.expression.Expression;
import io.starling.gateway.http.Bodies;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.report.LossCause;
import io.starling.kit.session.Credential;
import io.starling.settings.Secret;
import io.starling.settings.binding.Location;
import io.starling.wamp.uri.Uri;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the HMAC signatures of incoming webhooks. Immutable.
 *
 * @param secrets the current one, and during a rotation the previous one
 * @param user who a verified request acts as; null for an anonymous client
 */
public record SignatureCheck(SignatureScheme scheme, List<Secret> secrets, @Nullable User user) {

  /** The keys whose values are named secrets. */
  public static final List<String> SECRET_KEYS = List.of("secret", "previous_secret", "password");

  private static final long TOLERANCE_SECONDS = 300;
  private static final int ID_MAX = 256;

  private static final LossCause INVALID =
      LossCause.live(
          "bad_signature",
          "an incoming webhook had no valid signature",
          "compare the path's scheme and secret with the sender's settings");
  private static final LossCause EXPIRED =
      LossCause.live(
          "expired_signature",
          "an incoming webhook's timestamp differed from the node's time by more than"
              + " five minutes",
          "check the clocks of the sender and the node; if both are correct, the request"
              + " was a replay");

  /** A request is not from the webhook's sender, or is too old. */
  public static final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient LossCause lossCause;

    private Refusal(LossCause lossCause, String text) {
      super(text, null, false, false);
      this.lossCause = lossCause;
    }

    public LossCause lossCause() {
      return lossCause;
    }

    public ApiError error() {
      return new ApiError(401, "authentication_denied", String.valueOf(getMessage()));
    }
  }

  /**
   * A verified request.
   *
   * @param headerId the delivery id in its headers, or null
   * @param fingerprint is the same for each replay of the signed content
   */
  public record Delivery(SignatureScheme scheme, @Nullable String headerId, String fingerprint) {

    /**
     * Returns the deduplication id. It is null if a repeated delivery cannot be told from a second
     * event with the same body.
     */
    public @Nullable String id(@Nullable Object body) {
      if (headerId != null) {
        return headerId;
      }
      if (scheme.idField() != null
          && body instanceof Map<?, ?> fields
          && fields.get(scheme.idField()) instanceof String id
          && id.length() <= ID_MAX) {
        return id;
      }
      return scheme.timestamp() == null ? null : fingerprint;
    }

    /**
     * Returns whether a body has JSON in the form field {@code payload}, as GitHub's default is.
     */
    public boolean wrapsJson(String mediaType) {
      return scheme.name() == SignatureScheme.Name.GITHUB && mediaType.equals(Bodies.FORM);
    }

    /** Returns a reply to a successful request. Slack's commands need 200, even without a body. */
    public Endpoint.Reply acknowledgement(Endpoint.Reply reply) {
      return scheme.name() == SignatureScheme.Name.SLACK && reply.status() == null
          ? new Endpoint.Reply(
              new Expression.Constant(200L), reply.headers(), reply.body(), reply.uri())
          : reply;
    }

    /** Returns the value that Slack expects back when it checks a new URL, or null. */
    public @Nullable String challenge(@Nullable Object body) {
      return scheme.name() == SignatureScheme.Name.SLACK
              && body instanceof Map<?, ?> fields
              && "url_verification".equals(fields.get("type"))
              && fields.get("challenge") instanceof String challenge
          ? challenge
          : null;
    }
  }

  public record User(String name, Secret password) {}

  /** Reads a {@code security} object whose secrets have been resolved. */
  public static SignatureCheck read(Location at) {
    boolean isHmac =
        at.child("scheme").value() instanceof String name && name.equalsIgnoreCase("hmac");
    SecurityKeys.Hmac hmac = isHmac ? at.bind(SecurityKeys.Hmac.class) : null;
    SecurityKeys.Signed keys = hmac == null ? at.bind(SecurityKeys.Signed.class) : hmac.common();
    SignatureScheme scheme =
        hmac == null ? SignatureScheme.preset(keys.scheme()) : SignatureScheme.configured(hmac, at);
    List<Secret> secrets = new ArrayList<>(List.of(secret(keys.secret(), at, "secret")));
    if (keys.previousSecret() != null) {
      secrets.add(secret(keys.previousSecret(), at, "previous_secret"));
    }
    if (keys.user() != null) {
      User user = new User(keys.user(), secret(keys.password(), at, "password"));
      return new SignatureCheck(scheme, secrets, user);
    }
    at.require(keys.password() == null, "user", "user is missing");
    return new SignatureCheck(scheme, secrets, null);
  }

  private static Secret secret(@Nullable Expression value, Location at, String key) {
    if (value instanceof Expression.Constant(Secret secret)) {
      return secret;
    }
    at.error(key + " is missing; write " + key + ": {secret: NAME}");
    return Secret.of("missing");
  }

  public Credential credential(Uri realm) {
    return user == null
        ? Credential.anonymous(realm)
        : Credential.password(realm, user.name, user.password.reveal());
  }

  /**
   * Checks a request's body, as it was sent.
   *
   * @throws Refusal unless one of its signatures is valid
   */
  public Delivery verify(HttpHeaders headers, byte[] body, Instant now) {
    SignatureScheme used = scheme.usedBy(headers);
    String id = headerId(used.idHeader(), headers);
    String time = timestamp(used.timestamp(), headers);
    byte[] start = used.signedStart(Objects.requireNonNullElse(id, ""), time);
    List<byte[]> expected = secrets.stream().map(secret -> used.sign(secret, start, body)).toList();
    if (used.signature().valuesIn(headers).stream()
        .map(used.encoding()::decode)
        .noneMatch(given -> expected.stream().anyMatch(own -> MessageDigest.isEqual(own, given)))) {
      throw new Refusal(
          INVALID, "the header " + used.signature().header() + " has no valid signature");
    }
    if (!time.isEmpty() && Math.abs(seconds(time) - now.getEpochSecond()) > TOLERANCE_SECONDS) {
      throw new Refusal(EXPIRED, "the timestamp must be within five minutes of the node's time");
    }
    return new Delivery(used, id, UUID.nameUUIDFromBytes(expected.getFirst()).toString());
  }

  private static @Nullable String headerId(@Nullable String header, HttpHeaders headers) {
    String id = header == null ? null : headers.get(header, "");
    if (id != null && (id.isEmpty() || id.length() > ID_MAX)) {
      throw new Refusal(INVALID, "the header " + header + " is missing or too long");
    }
    return id;
  }

  /** Returns the timestamp as it was signed; empty if the scheme has none. */
  private static String timestamp(SignatureScheme.@Nullable HeaderPart part, HttpHeaders headers) {
    if (part == null) {
      return "";
    }
    return part.valuesIn(headers).stream()
        .findFirst()
        .filter(time -> time.matches("\\d{1,13}"))
        .orElseThrow(
            () -> new Refusal(INVALID, "the header " + part.header() + " has no timestamp"));
  }

  /** Some senders count milliseconds, which have 13 digits. */
  private static long seconds(String time) {
    return Long.parseLong(time) / (time.length() == 13 ? 1_000 : 1);
  }
}
