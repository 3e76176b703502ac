package io.starling.security.token;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The claims of a verified token (RFC 7519, "Registered Claim Names").
 *
 * @param issuer {@code iss}
 * @param subject {@code sub}, or null
 * @param id {@code jti}, or null
 * @param keyId the key that it was signed with
 * @param expires {@code exp}
 * @param claims all claims as JSON values; times are {@link java.util.Date}s
 */
public record Token(
    String issuer,
    @Nullable String subject,
    @Nullable String id,
    String keyId,
    Instant expires,
    Map<String, Object> claims) {

  /**
   * Returns a claim, or null. Dots lead into nested objects, as in {@code realm_access.roles}. A
   * key that itself contains dots, such as a URL, takes precedence.
   */
  public @Nullable Object claim(String path) {
    return find(claims, path);
  }

  private static @Nullable Object find(Map<?, ?> object, String path) {
    Object value = object.get(path);
    for (int dot = path.lastIndexOf('.');
        value == null && dot > 0;
        dot = path.lastIndexOf('.', dot - 1)) {
      if (object.get(path.substring(0, dot)) instanceof Map<?, ?> nested) {
        value = find(nested, path.substring(dot + 1));
      }
    }
    return value;
  }

  /** Returns a string claim, or null. */
  public @Nullable String text(String claim) {
    return claim(claim) instanceof String text ? text : null;
  }

  /** Returns a string claim or a list of strings as a list; empty for anything else. */
  public List<String> texts(String claim) {
    return textsOf(claim(claim));
  }

  static List<String> textsOf(@Nullable Object value) {
    return switch (value) {
      case String text -> List.of(text);
      case List<?> list ->
          list.stream().filter(String.class::isInstance).map(String.class::cast).toList();
      case null, default -> List.of();
    };
  }
}
