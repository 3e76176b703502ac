package io.starling.security.model;

import io.starling.wamp.message.Copies;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A token issuer that a realm trusts, such as an OpenID provider.
 *
 * @param name the exact {@code iss} of its tokens
 * @param keys where its public keys are
 * @param audiences tokens must be meant for one of these ({@code aud})
 * @param authidClaim the claim that names the user
 * @param groupsClaim the claim that lists the user's groups, or null
 * @param groups maps the values of that claim to groups of the realm
 * @param algorithms the allowed signature algorithms
 * @param requiredClaims values that a token's claims must equal or, if they are lists, contain
 * @param audienceClaim the claim that has the audience
 * @param agentScopes the scopes that agents are told to request
 */
public record OAuthIssuer(
    String name,
    Keys keys,
    Set<String> audiences,
    String authidClaim,
    @Nullable String groupsClaim,
    Map<String, String> groups,
    Set<String> algorithms,
    Map<String, Object> requiredClaims,
    String audienceClaim,
    List<String> agentScopes) {

  /** The standard claim for the audience. */
  public static final String AUDIENCE = "aud";

  /** Where public keys are. */
  public sealed interface Keys {

    /** At the URL in the issuer's metadata. */
    record Discovered() implements Keys {}

    /** At a configured URL. */
    record At(URI address) implements Keys {}

    /**
     * Inline.
     *
     * @param json a JSON web key set (RFC 7517)
     */
    record Written(String json) implements Keys {}
  }

  public OAuthIssuer {
    audiences = Copies.ofSet(audiences);
    groups = Copies.ofMap(groups);
    algorithms = Copies.ofSet(algorithms);
    requiredClaims = Copies.ofMap(requiredClaims);
    agentScopes = List.copyOf(agentScopes);
  }

  /** Returns an issuer with the same rules. */
  public OAuthIssuer withName(String other) {
    return new OAuthIssuer(
        other,
        keys,
        audiences,
        authidClaim,
        groupsClaim,
        groups,
        algorithms,
        requiredClaims,
        audienceClaim,
        agentScopes);
  }

  /** Returns whether a string is a single scope (RFC 6749, section 3.3). */
  public static boolean isScope(String text) {
    return text.matches("[!#-\\[\\]-~]+");
  }
}
