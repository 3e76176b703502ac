package io.starling.gateway.endpoint;

import io.netty.handler.codec.http.HttpHeaders;
import io.starling.kit.http.WebhookSignature;
import io.starling.settings.Secret;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How a service signs its webhooks. The named schemes are presets of what {@code hmac} configures.
 *
 * @param timestamp null if a signature never expires
 * @param idHeader the header with the delivery id; null if there is none
 * @param idField the member of the body with the delivery id; null if there is none
 * @param signedPrefix what is signed before the body, with {@code {id}} and {@code {timestamp}}
 */
public record SignatureScheme(
    Name name,
    HeaderPart signature,
    Algorithm algorithm,
    Encoding encoding,
    @Nullable HeaderPart timestamp,
    @Nullable String idHeader,
    @Nullable String idField,
    String signedPrefix) {

  private static final String BODY = "{body}";
  private static final String ID = "{id}";
  private static final String TIMESTAMP = "{timestamp}";
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{[^{}]*+}");
  private static final String SVIX = "svix-";

  /** The values of the key {@code scheme}. */
  enum Name {
    STANDARD,
    GITHUB,
    STRIPE,
    SLACK,
    SHOPIFY,
    HMAC
  }

  /** The hash function of the HMAC. */
  enum Algorithm {
    SHA1,
    SHA256,
    SHA512
  }

  /** How a signature is written. */
  enum Encoding {
    HEX,
    BASE64;

    /** Returns no bytes for a malformed signature. */
    byte[] decode(String text) {
      try {
        return this == HEX ? HexFormat.of().parseHex(text) : Base64.getDecoder().decode(text);
      } catch (IllegalArgumentException malformed) {
        return new byte[0];
      }
    }
  }

  /** The values that follow a prefix in a header, as in {@code t=1798275600,v1=5257a8}. */
  public record HeaderPart(String header, Pattern value) {

    static HeaderPart of(String header, String prefix) {
      return new HeaderPart(
          header, Pattern.compile("(?<![^ ,;])" + Pattern.quote(prefix) + "([^ ,;]++)"));
    }

    List<String> valuesIn(HttpHeaders headers) {
      return value
          .matcher(String.join(" ", headers.getAll(header)))
          .results()
          .map(found -> found.group(1))
          .toList();
    }
  }

  /** Returns a named scheme. */
  static SignatureScheme preset(Name name) {
    return switch (name) {
      case STANDARD -> standard("webhook-");
      case GITHUB ->
          untimed(
              name,
              HeaderPart.of("x-hub-signature-256", "sha256="),
              Encoding.HEX,
              "x-github-delivery");
      case SHOPIFY ->
          untimed(
              name,
              HeaderPart.of("x-shopify-hmac-sha256", ""),
              Encoding.BASE64,
              "x-shopify-webhook-id");
      case STRIPE ->
          timed(
              name,
              HeaderPart.of("stripe-signature", "v1="),
              HeaderPart.of("stripe-signature", "t="),
              "id",
              "{timestamp}.");
      case SLACK ->
          timed(
              name,
              HeaderPart.of("x-slack-signature", "v0="),
              HeaderPart.of("x-slack-request-timestamp", ""),
              "event_id",
              "v0:{timestamp}:");
      case HMAC -> throw new IllegalStateException("hmac is no preset");
    };
  }

  private static SignatureScheme standard(String headerPrefix) {
    return new SignatureScheme(
        Name.STANDARD,
        HeaderPart.of(headerPrefix + "signature", "v1,"),
        Algorithm.SHA256,
        Encoding.BASE64,
        HeaderPart.of(headerPrefix + "timestamp", ""),
        headerPrefix + "id",
        null,
        "{id}.{timestamp}.");
  }

  private static SignatureScheme untimed(
      Name name, HeaderPart signature, Encoding encoding, String idHeader) {
    return new SignatureScheme(
        name, signature, Algorithm.SHA256, encoding, null, idHeader, null, "");
  }

  private static SignatureScheme timed(
      Name name, HeaderPart signature, HeaderPart timestamp, String idField, String signedPrefix) {
    return new SignatureScheme(
        name, signature, Algorithm.SHA256, Encoding.HEX, timestamp, null, idField, signedPrefix);
  }

  static SignatureScheme configured(SecurityKeys.Hmac keys, Location at) {
    String signed = keys.signed();
    String start =
        signed.endsWith(BODY) ? signed.substring(0, signed.length() - BODY.length()) : BODY;
    if (PLACEHOLDER.matcher(start.replace(ID, "").replace(TIMESTAMP, "")).find()) {
      at.error("signed", "must end with {body}, and can contain {timestamp} and {id} before it");
    }
    String timeHeader = header(keys.timestampHeader(), at, "timestamp_header");
    String idHeader = header(keys.idHeader(), at, "id_header");
    at.require(keys.header() != null, "header", "header is missing");
    if (timeHeader == null && at.has("timestamp_prefix")) {
      at.report(Severity.WARNING, "timestamp_prefix", "has no effect without timestamp_header");
    }
    if (start.contains(TIMESTAMP) != (timeHeader != null)) {
      at.error("set both timestamp_header and {timestamp} in 'signed', or neither");
    }
    if (start.contains(ID) && idHeader == null) {
      at.error("{id} in 'signed' needs id_header");
    }
    return new SignatureScheme(
        Name.HMAC,
        HeaderPart.of(String.valueOf(header(keys.header(), at, "header")), keys.prefix()),
        keys.algorithm(),
        keys.encoding(),
        timeHeader == null ? null : HeaderPart.of(timeHeader, keys.timestampPrefix()),
        idHeader,
        null,
        start);
  }

  private static @Nullable String header(@Nullable String name, Location at, String key) {
    if (name != null && !name.matches("[\\w-]{1,128}")) {
      at.error(key, "must be the name of a header, such as X-Signature");
    }
    return name == null ? null : name.toLowerCase(Locale.ROOT);
  }

  /** Returns the variant that a request uses. Svix sends standard headers under its own name. */
  SignatureScheme usedBy(HttpHeaders headers) {
    boolean isSvix =
        name == Name.STANDARD
            && !headers.contains(signature.header())
            && headers.contains(SVIX + "signature");
    return isSvix ? standard(SVIX) : this;
  }

  /** Returns what a sender signs before the body. */
  byte[] signedStart(String id, String time) {
    return signedPrefix.replace(TIMESTAMP, time).replace(ID, id).getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the signature that a secret gives. */
  byte[] sign(Secret secret, byte[] start, byte[] body) {
    byte[] key =
        name == Name.STANDARD
            ? WebhookSignature.parseKey(secret.reveal())
            : secret.reveal().getBytes(StandardCharsets.UTF_8);
    return WebhookSignature.hmac("Hmac" + algorithm, key, start, body);
  }
}
