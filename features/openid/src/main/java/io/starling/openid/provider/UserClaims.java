package io.starling.openid.provider;

import io.starling.documents.json.Json;
import io.starling.security.model.OAuthIssuer;
import io.starling.security.oauth.ClaimRules;
import io.starling.security.token.Token;
import io.starling.security.token.TokenException;
import io.starling.wamp.auth.Hashes;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The claims that one login or refresh has collected, and what the provider's rules make of them.
 *
 * <p>Many providers omit an empty claim, so a missing claim usually means that the user has lost
 * it. The exception is a refresh without an ID token: it says nothing about the claims that only ID
 * tokens have had, so their rules keep their last result.
 */
final class UserClaims {

  private static final List<String> NAME_CLAIMS = List.of("preferred_username", "email", "name");
  private static final int NAME_MAX = 256;

  private final ProviderSettings provider;
  private final OAuthIssuer issuer;
  private final Token all;
  private final Token others = token(Map.of());

  /** The claim that each rule reads, by an id that changes when the rule is edited. */
  private final Map<String, String> rules = new TreeMap<>();

  private final Set<String> inherited = new HashSet<>();
  private List<String> inheritedValues = List.of();

  UserClaims(ProviderSettings provider, Map<String, Object> ofIdToken) {
    this.provider = provider;
    this.issuer = provider.issuer();
    this.all = token(ofIdToken);
    issuer.requiredClaims().forEach((claim, value) -> rules.put(ruleId(claim, value), claim));
    String groups = issuer.groupsClaim();
    if (groups != null) {
      rules.put(ruleId(groups, null), groups);
    }
  }

  /** Adds the claims of an access token or the user info. Earlier claims take precedence. */
  void add(Map<?, ?> claims) {
    claims.forEach(
        (name, value) -> {
          all.claims().putIfAbsent(String.valueOf(name), value);
          others.claims().putIfAbsent(String.valueOf(name), value);
        });
  }

  /** Takes over the results that a refresh without an ID token cannot renew. */
  void inherit(Grant before, boolean hasUserInfo) {
    inherited.addAll(
        Objects.requireNonNullElse(
            before.idTokenRules(), hasUserInfo ? Set.<String>of() : rules.keySet()));
    inheritedValues = before.claimValues();
  }

  /** Returns whether all claims are present that decide about access. */
  boolean decideAccess() {
    return rules.values().stream().allMatch(claim -> all.claim(claim) != null);
  }

  /** Returns the ids of the rules whose claims were seen only in ID tokens. */
  List<String> idTokenRules() {
    return rules.entrySet().stream()
        .filter(rule -> others.claim(rule.getValue()) == null)
        .filter(rule -> all.claim(rule.getValue()) != null || inherited.contains(rule.getKey()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Checks the required claims, and returns the mapped values of the groups claim. */
  List<String> mappedValues() throws LoginRefused {
    Token known = token(all.claims());
    issuer
        .requiredClaims()
        .forEach(
            (claim, value) -> {
              if (isInherited(claim, value)) {
                known.claims().put(claim, value);
              }
            });
    try {
      ClaimRules.checkRequired(issuer, known);
    } catch (TokenException refusal) {
      throw new LoginRefused("the account is not allowed here: " + refusal.why());
    }
    if (provider.defaultGroups().isEmpty() && ClaimRules.hasGroupOverage(issuer, all)) {
      throw new LoginRefused(ClaimRules.GROUP_OVERAGE);
    }
    String groups = issuer.groupsClaim();
    return groups != null && isInherited(groups, null)
        ? inheritedValues
        : ClaimRules.mappedValues(issuer, all);
  }

  @Nullable String name() {
    String chosen = provider.nameClaim();
    return (chosen == null ? NAME_CLAIMS : List.of(chosen))
        .stream()
            .filter(claim -> !ClaimRules.isUnverified(all, claim))
            .map(all::text)
            .filter(name -> name != null && !name.isBlank() && name.length() <= NAME_MAX)
            .findFirst()
            .orElse(null);
  }

  private boolean isInherited(String claim, @Nullable Object required) {
    return all.claim(claim) == null && inherited.contains(ruleId(claim, required));
  }

  private static String ruleId(String claim, @Nullable Object required) {
    return Hashes.sha256Hex(claim + " " + Json.write(required)).substring(0, 12);
  }

  private static Token token(Map<String, Object> claims) {
    return new Token("", null, null, "", Instant.MAX, new HashMap<>(claims));
  }
}
