package io.starling.security.oauth;

import io.starling.security.model.OAuthIssuer;
import io.starling.security.token.Token;
import io.starling.security.token.TokenException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies an issuer's {@code required_claims}, {@code groups_claim} and {@code role_mapping}. */
public final class ClaimRules {

  /** Explains a {@linkplain #hasGroupOverage group overage}. */
  public static final String GROUP_OVERAGE =
      "the provider has left the groups out of the token, because the user has too many (group"
          + " overage); use app roles, or let it send only the application's groups";

  /** The claims that have a {@code _verified} companion (OpenID Connect Core, section 5.1). */
  private static final List<String> VERIFIABLE = List.of("email", "phone_number");

  private ClaimRules() {}

  /**
   * Checks the claims that an issuer's tokens must have, and those that decide about access.
   *
   * @throws TokenException if one is missing, has another value, or {@link #isUnverified}
   */
  public static void checkRequired(OAuthIssuer issuer, Token token) throws TokenException {
    for (Map.Entry<String, Object> required : issuer.requiredClaims().entrySet()) {
      if (!has(token.claim(required.getKey()), required.getValue())) {
        throw new TokenException(
            "its claim " + required.getKey() + " does not have the required value");
      }
    }
    for (String claim : VERIFIABLE) {
      boolean decides =
          claim.equals(issuer.authidClaim())
              || claim.equals(issuer.groupsClaim())
              || issuer.requiredClaims().containsKey(claim);
      if (decides && isUnverified(token, claim)) {
        throw new TokenException("its " + claim + " is not verified");
      }
    }
  }

  /** Returns whether a token says that its user has not proven to own the value of a claim. */
  public static boolean isUnverified(Token token, String claim) {
    return VERIFIABLE.contains(claim) && isSame(token.claim(claim + "_verified"), false);
  }

  private static boolean has(@Nullable Object found, Object required) {
    return isSame(found, required)
        || (found instanceof List<?> list && list.stream().anyMatch(one -> isSame(one, required)));
  }

  /** Numbers of different types can be the same. Cognito writes Booleans as strings. */
  private static boolean isSame(@Nullable Object found, Object required) {
    return required.equals(found)
        || (required instanceof Boolean && required.toString().equals(found))
        || (required instanceof Number number
            && found instanceof Number other
            && number.longValue() == other.longValue()
            && number.doubleValue() == other.doubleValue());
  }

  /** Returns the values of a token's groups claim that the mapping has an entry for. */
  public static List<String> mappedValues(OAuthIssuer issuer, Token token) {
    String claim = issuer.groupsClaim();
    return claim == null
        ? List.of()
        : values(token, claim).filter(issuer.groups()::containsKey).distinct().toList();
  }

  /** Zitadel sends roles as the keys of an object, each with the organizations that grant it. */
  private static Stream<String> values(Token token, String claim) {
    return token.claim(claim) instanceof Map<?, ?> roles
        ? roles.entrySet().stream()
            .filter(role -> role.getValue() instanceof Map<?, ?> grantors && !grantors.isEmpty())
            .map(role -> String.valueOf(role.getKey()))
        : token.texts(claim).stream();
  }

  /** Returns whether a token only refers to its groups, as Entra's do above 200 groups. */
  public static boolean hasGroupOverage(OAuthIssuer issuer, Token token) {
    String claim = issuer.groupsClaim();
    return claim != null
        && token.claim(claim) == null
        && (token.claim("_claim_names." + claim) != null
            || (claim.equals("groups") && token.claim("hasgroups") != null));
  }

  /** Returns the groups that values of the groups claim are mapped to. */
  public static Set<String> groups(OAuthIssuer issuer, List<String> values) {
    return values.stream()
        .map(issuer.groups()::get)
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }
}
