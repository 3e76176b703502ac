package io.starling.settings;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Detects secrets such as <code>${PASSWORD}</code>. Environment variables are not expanded, so such
 * a secret is easy to guess.
 */
public final class Placeholder {

  private static final Pattern VARIABLE = Pattern.compile("\\s*\\$\\{[^}]*}\\s*");

  private Placeholder() {}

  /** Returns the error for a secret that is a placeholder; empty for any other. */
  public static Optional<String> in(String secret) {
    return VARIABLE.matcher(secret).matches()
        ? Optional.of(
            "variables are not expanded here, so the secret is the literal text '" + secret + "'")
        : Optional.empty();
  }
}
