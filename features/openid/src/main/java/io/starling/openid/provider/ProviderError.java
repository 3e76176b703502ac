package io.starling.openid.provider;

import io.starling.kit.secret.SecretMask;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An OAuth error without the secrets that it may echo. A missing value is empty. */
public record ProviderError(String code, String description) {

  /** The codes that are about one user. Any other code is a fault of the client or the provider. */
  private static final Set<String> ABOUT_USER =
      Set.of(
          "access_denied",
          "account_selection_required",
          "admin_policy_enforced",
          "consent_required",
          "interaction_required",
          "invalid_grant",
          "login_required",
          "mfa_required",
          "unauthorized");

  private static final int READ_MAX = 4_096;
  private static final int SHOWN_MAX = 300;

  /** Longer than a word or a UUID, so it may be a part of a token. */
  private static final Pattern TOKEN_LIKE = Pattern.compile("[\\w+=%~-]{40,}");

  public static ProviderError of(Map<?, ?> fields, SecretMask mask) {
    String code = quote(fields.get("error"), mask);
    return new ProviderError(
        code.matches("[a-z_]{1,64}") ? code : "", quote(fields.get("error_description"), mask));
  }

  /** Returns a string from outside as one short line without secrets. */
  public static String quote(@Nullable Object value, SecretMask mask) {
    if (!(value instanceof String text) || text.length() > READ_MAX) {
      return "";
    }
    String line =
        TOKEN_LIKE
            .matcher(mask.hide(text))
            .replaceAll("(hidden)")
            .replaceAll("[\\p{C}\\s]+", " ")
            .strip();
    return line.codePointCount(0, line.length()) <= SHOWN_MAX
        ? line
        : line.substring(0, line.offsetByCodePoints(0, SHOWN_MAX)) + "...";
  }

  /** Status 401 is about the client: Auth0 answers a wrong client secret with access_denied. */
  boolean refusesUser(int status) {
    return status == 401
        ? code.equals("invalid_grant")
        : status < 500 && status != 429 && ABOUT_USER.contains(code);
  }

  /** Dex answers a revoked token with invalid_request. Entra uses that code for a wrong setup. */
  boolean refusesRefresh(int status) {
    return refusesUser(status)
        || (status == 400 && code.equals("invalid_request") && !description.startsWith("AADSTS"));
  }

  /** Returns the code and the description, to be appended to a sentence. */
  public String suffix() {
    return (code.isEmpty() ? "" : ": " + code) + (description.isEmpty() ? "" : ": " + description);
  }
}
