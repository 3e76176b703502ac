package io.starling.security.document;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.starling.security.model.OAuth;
import io.starling.security.model.OAuthIssuer;
import io.starling.security.model.OAuthIssuer.Keys;
import io.starling.security.token.VerifyingKey;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import io.starling.wamp.message.Copies;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The issuers of tokens that a realm trusts, as documents. */
final class OAuthDocument {

  static final String ISSUERS = "oauth2_issuers";
  static final String CLOSE = "oauth2_close_on_expiry";
  private static final String REQUIRED = "required_claims";

  /** The scopes are sent in a header. */
  private static final int SCOPES_MAX = 1_024;

  @DocumentKeys(unknown = Unknown.WARNING)
  record Issuer(
      @Key(min = "1", doc = "The tokens' claim `iss`.") String issuer,
      @Key(unset = "discovered", doc = "The URL of the signing keys.") @Nullable String jwksUri,
      @Key(unset = "none", doc = "The signing keys themselves.") @Nullable Object jwks,
      @Key(fallback = "[]", doc = "Tokens must be issued for one of these.") List<String> audiences,
      @Key(fallback = OAuthIssuer.AUDIENCE, doc = "The claim with the audience.")
          String audienceClaim,
      @Key(fallback = "[]", doc = "The scopes that agents request.") List<String> agentScopes,
      @Key(fallback = "sub", doc = "The claim with the authid.") String authidClaim,
      @Key(unset = "none", doc = "The claim with the groups.") @Nullable String groupsClaim,
      @Key(unset = "none", doc = "An alias of `groups_claim`.") @Nullable String roleClaim,
      @Key(fallback = "{}", doc = "The group for each value of that claim.")
          Map<String, Object> roleMapping,
      @Key(fallback = "[]", doc = "Restricts the signature algorithms.") List<String> algorithms,
      @Key(fallback = "{}", doc = "Claims that tokens must have.")
          Map<String, Object> requiredClaims) {}

  private OAuthDocument() {}

  /** Reads a realm's OAuth settings; null if it has none. */
  static @Nullable OAuth read(RealmDeclaration keys, Location realm) {
    Boolean close = keys.oauth2CloseOnExpiry();
    if (!realm.has(ISSUERS) && close == null) {
      return null;
    }
    List<OAuthIssuer> issuers = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (Location section : realm.child(ISSUERS).children()) {
      OAuthIssuer issuer = issuer(section.bind(Issuer.class), section);
      if (issuer != null && !names.add(issuer.name())) {
        section.error("issuer", "'" + issuer.name() + "' is listed twice");
      } else if (issuer != null) {
        issuers.add(issuer);
      }
    }
    return new OAuth(issuers, close == null || close);
  }

  private static @Nullable OAuthIssuer issuer(Issuer given, Location section) {
    String name = given.issuer();
    if (name.contains("{tenantid}")) {
      section.report(
          Severity.MISTAKE,
          "issuer",
          "list one issuer for each allowed tenant, with its id in place of {tenantid}");
    }
    Keys keys = keys(given, section);
    Set<String> audiences = Copies.ofSet(given.audiences());
    if (audiences.isEmpty()) {
      section.error("audiences", "missing: the audience that tokens must be issued for");
    }
    Set<String> algorithms =
        Copies.ofSet(section.convert("algorithms", given.algorithms(), OAuthDocument::algorithm));
    if (section.has("groups_claim") && section.has("role_claim")) {
      section.error("role_claim", "is an alias of groups_claim; set only one of them");
    }
    String groupsClaim = given.groupsClaim();
    Map<String, String> groups = new LinkedHashMap<>();
    given
        .roleMapping()
        .forEach(
            (role, group) -> {
              if (group instanceof String text) {
                groups.put(role, text);
              } else {
                section.error("role_mapping", "'" + role + "': expected the name of a group");
              }
            });
    return name.isEmpty() || keys == null
        ? null
        : new OAuthIssuer(
            name,
            keys,
            audiences,
            given.authidClaim(),
            groupsClaim == null ? given.roleClaim() : groupsClaim,
            groups,
            algorithms.isEmpty() ? VerifyingKey.ALGORITHMS : algorithms,
            requiredClaims(given.requiredClaims(), section),
            given.audienceClaim(),
            agentScopes(given.agentScopes(), section));
  }

  private static List<String> agentScopes(List<String> scopes, Location section) {
    if (!scopes.stream().allMatch(OAuthIssuer::isScope)
        || String.join(" ", scopes).length() > SCOPES_MAX) {
      section.error(
          "agent_scopes",
          "expected a list of single words, with up to " + SCOPES_MAX + " characters in total");
    }
    return scopes;
  }

  /** Reports a claim without a value, which would otherwise be ignored. */
  private static Map<String, Object> requiredClaims(Map<String, Object> claims, Location section) {
    if (section.child(REQUIRED).children().size() > claims.size()) {
      section.report(
          Severity.MISTAKE,
          REQUIRED,
          "a claim has no value; write the value that tokens must have");
    }
    return claims;
  }

  private static String algorithm(String name) {
    String known = VerifyingKey.algorithm(name);
    if (!VerifyingKey.ALGORITHMS.contains(known)) {
      throw new IllegalArgumentException(
          "'"
              + name
              + "' is not allowed; allowed: "
              + String.join(", ", VerifyingKey.ALGORITHMS.stream().sorted().toList()));
    }
    return known;
  }

  private static @Nullable Keys keys(Issuer given, Location section) {
    if (section.has("jwks_uri") && section.has("jwks")) {
      section.error("jwks", "cannot be combined with jwks_uri; remove one of the two keys");
      return null;
    }
    if (section.has("jwks")) {
      return written(section);
    }
    String address = section.has("jwks_uri") ? given.jwksUri() : given.issuer();
    String key = section.has("jwks_uri") ? "jwks_uri" : "issuer";
    URI uri = address == null || address.isEmpty() ? null : uri(address);
    if (uri == null) {
      section.error(key, "'" + address + "' is not a valid https URL for fetching signing keys");
      return null;
    }
    return section.has("jwks_uri") ? new Keys.At(uri) : new Keys.Discovered();
  }

  private static @Nullable URI uri(String text) {
    try {
      URI uri = URI.create(text);
      boolean isWeb = "https".equals(uri.getScheme()) || "http".equals(uri.getScheme());
      return isWeb && uri.getHost() != null ? uri : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  private static @Nullable Keys written(Location section) {
    Object value = section.child("jwks").value();
    Map<String, Object> set = new LinkedHashMap<>();
    section.child("jwks").children().forEach(it -> set.compute(it.name(), (_, _) -> it.value()));
    String json = value instanceof String text ? text : JSONObjectUtils.toJSONString(set);
    try {
      if (VerifyingKey.readSet(json).isEmpty()) {
        section.error("jwks", "has no public key that can verify signatures");
        return null;
      }
      return new Keys.Written(json);
    } catch (IllegalArgumentException e) {
      section.error("jwks", String.valueOf(e.getMessage()));
      return null;
    }
  }

  static List<Map<String, Object>> write(OAuth oauth) {
    return oauth.issuers().stream().map(OAuthDocument::write).toList();
  }

  private static Map<String, Object> write(OAuthIssuer issuer) {
    Map<String, Object> form = new LinkedHashMap<>();
    form.put("issuer", issuer.name());
    switch (issuer.keys()) {
      case Keys.At(URI address) -> form.put("jwks_uri", address.toString());
      case Keys.Written(String json) -> form.put("jwks", json);
      case Keys.Discovered _ -> {}
    }
    form.put("audiences", sorted(issuer.audiences()));
    if (!issuer.audienceClaim().equals(OAuthIssuer.AUDIENCE)) {
      form.put("audience_claim", issuer.audienceClaim());
    }
    if (!issuer.agentScopes().isEmpty()) {
      form.put("agent_scopes", issuer.agentScopes());
    }
    form.put("authid_claim", issuer.authidClaim());
    if (issuer.groupsClaim() != null) {
      form.put("groups_claim", issuer.groupsClaim());
    }
    form.put("role_mapping", new TreeMap<>(issuer.groups()));
    form.put("algorithms", sorted(issuer.algorithms()));
    form.put(REQUIRED, new TreeMap<>(issuer.requiredClaims()));
    return form;
  }

  private static List<String> sorted(Set<String> names) {
    return names.stream().sorted().toList();
  }
}
