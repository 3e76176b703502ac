package io.starling.wamp.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.security.SecureRandom;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * A generated password with 130 random bits. It cannot be guessed, so a router needs neither a slow
 * hash nor a lock-out for it.
 *
 * <p>A secret is {@code sds_}, 22 random letters and digits, and a checksum of 6 more. The checksum
 * keeps a password that a person chose from being taken for a secret. The length of 32 characters
 * fits the password fields of small devices.
 */
public final class DeviceSecret {

  private static final String PREFIX = "sds_";
  private static final String ALPHABET =
      "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
  private static final int RANDOM_CHARS = 22;
  private static final int CHECKSUM_CHARS = 6;
  private static final Pattern FORMAT =
      Pattern.compile(PREFIX + "[0-9A-Za-z]{" + (RANDOM_CHARS + CHECKSUM_CHARS) + "}");

  private DeviceSecret() {}

  /** Returns a new secret. */
  public static String generate() {
    return generate(new SecureRandom());
  }

  /** Returns a new secret from the given source of randomness. */
  public static String generate(SecureRandom random) {
    StringBuilder body = new StringBuilder(PREFIX);
    for (int i = 0; i < RANDOM_CHARS; i++) {
      body.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
    }
    return body + checksum(body.toString());
  }

  /** Returns whether a password has the format and the checksum of a device secret. */
  public static boolean isOne(String password) {
    return FORMAT.matcher(password).matches()
        && password.endsWith(checksum(password.substring(0, password.length() - CHECKSUM_CHARS)));
  }

  /** Returns a warning if a password only looks like a device secret. It omits the password. */
  public static Optional<String> warningAbout(String password) {
    if (!password.startsWith(PREFIX) || isOne(password)) {
      return Optional.empty();
    }
    return Optional.of(
        "starts with "
            + PREFIX
            + " but lacks the "
            + (FORMAT.matcher(password).matches() ? "checksum" : "format")
            + " of a device secret, so it is an ordinary password, with slow logins and lock-outs;"
            + " generate a secret with `starling user secret` or a client library");
  }

  /** Returns the CRC-32 in base 62, with the least significant digit first. */
  private static String checksum(String body) {
    CRC32 crc = new CRC32();
    crc.update(body.getBytes(US_ASCII));
    StringBuilder digits = new StringBuilder();
    for (long rest = crc.getValue(); digits.length() < CHECKSUM_CHARS; rest /= ALPHABET.length()) {
      digits.append(ALPHABET.charAt((int) (rest % ALPHABET.length())));
    }
    return digits.toString();
  }
}
