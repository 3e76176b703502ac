package io.starling.security.authentication;

import io.starling.router.port.Authenticator.Attempt;
import io.starling.router.port.Authenticator.Challenge;
import io.starling.router.port.Authenticator.Step;
import io.starling.security.token.Ed25519;
import io.starling.wamp.auth.ChannelBinding;
import io.starling.wamp.auth.RandomBytes;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * {@code cryptosign} (WAMP, "Cryptosign-based Authentication"): the client signs 32 random bytes
 * with one of the user's keys. The signed bytes must equal the challenge, which prevents replay. A
 * client without an authid is identified by its key.
 *
 * <p>If the client requests {@code tls-exporter} and the connection supports it, the client signs
 * the challenge XOR the channel binding. Otherwise the challenge names no binding, and the client
 * decides whether to continue.
 */
final class CryptosignMethod implements Method {

  private static final int CHALLENGE_BYTES = 32;
  private static final int SIGNATURE_DIGITS = 2 * Ed25519.SIGNATURE_BYTES;
  private static final int KEY_DIGITS = 2 * Ed25519.KEY_BYTES;

  /** Returns the key that a client announces, in lower case, or null when there is none. */
  static @Nullable String announcedKey(Attempt attempt) {
    return attempt.hello().authExtra().get("pubkey") instanceof String key
            && key.length() == KEY_DIGITS
            && isHex(key)
        ? key.toLowerCase(Locale.ROOT)
        : null;
  }

  private static boolean isHex(String text) {
    return text.chars().allMatch(HexFormat::isHexDigit);
  }

  @Override
  public boolean fits(Claim claim) {
    return announcedKey(claim.attempt()) != null;
  }

  @Override
  public void begin(Claim claim, Consumer<Step> next) {
    String key = announcedKey(claim.attempt());
    if (key == null) {
      next.accept(claim.disproven("HELLO needs authextra.pubkey, with 64 hexadecimal digits"));
      return;
    }
    byte[] challenge = RandomBytes.of(CHALLENGE_BYTES);
    String asked = HexFormat.of().formatHex(challenge);
    ChannelBinding binding = binding(claim);
    byte[] expected = binding == null ? challenge : binding.bind(challenge);
    Map<String, Object> extra = new LinkedHashMap<>();
    extra.put("challenge", asked);
    // Autobahn reads this key even if there is no binding.
    putNullable(extra, "channel_binding", binding == null ? null : binding.type());
    next.accept(
        new Challenge(
            claim.method().wireName(),
            extra,
            (signature, _, then) -> then.accept(judge(claim, key, expected, signature))));
  }

  @SuppressWarnings("NullAway") // A dict can have null values, which its type does not show.
  private static void putNullable(Map<String, Object> dict, String key, @Nullable Object value) {
    dict.put(key, value);
  }

  private static @Nullable ChannelBinding binding(Claim claim) {
    return ChannelBinding.TLS_EXPORTER.equals(
            claim.attempt().hello().authExtra().get("channel_binding"))
        ? claim.attempt().origin().bindings().of(ChannelBinding.TLS_EXPORTER)
        : null;
  }

  private static Step judge(Claim claim, String key, byte[] expected, String answer) {
    String wrong = whatIsWrong(key, expected, answer);
    if (wrong != null) {
      return claim.disproven(wrong);
    }
    return claim.authorizedKeys().contains(key)
        ? claim.proven(Map.of())
        : claim.disproven("the key does not belong to the user");
  }

  /** Returns why an answer is not the key's signature of the expected bytes, or null. */
  static @Nullable String whatIsWrong(String key, byte[] expected, String answer) {
    if (!isHex(answer)
        || (answer.length() != SIGNATURE_DIGITS
            && answer.length() != SIGNATURE_DIGITS + 2 * CHALLENGE_BYTES)) {
      return "the signature is not 128 or 192 hexadecimal digits";
    }
    HexFormat hex = HexFormat.of();
    byte[] signed = hex.parseHex(answer.substring(SIGNATURE_DIGITS));
    if (signed.length > 0 && !MessageDigest.isEqual(signed, expected)) {
      return "the signature is for another challenge or another connection";
    }
    boolean right =
        Ed25519.verify(
            hex.parseHex(key), expected, hex.parseHex(answer.substring(0, SIGNATURE_DIGITS)));
    return right ? null : "wrong signature";
  }
}
