package io.starling.security.authentication;

import io.starling.router.port.Authenticator.Challenge;
import io.starling.router.port.Authenticator.Step;
import io.starling.security.oauth.AccessTokens;
import io.starling.security.oauth.ClaimRules;
import io.starling.security.token.TokenException;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * {@code oauth2}: the client sends a token signed by the realm or by a trusted issuer. The authid
 * is optional, but must match the token. A client without an account gets the groups that the
 * issuer's claims map to.
 */
final class OAuthMethod implements Method {

  private final LoginPool pool;
  private final AccessTokens tokens;
  private final LoginPool issuers;

  /**
   * Creates the method.
   *
   * @param pool verifies signatures
   * @param issuers waits for the keys of issuers
   */
  OAuthMethod(LoginPool pool, LoginPool issuers, AccessTokens tokens) {
    this.pool = pool;
    this.issuers = issuers;
    this.tokens = tokens;
  }

  @Override
  public void begin(Claim claim, Consumer<Step> next) {
    next.accept(
        new Challenge(
            claim.method().wireName(),
            Map.of(),
            (token, _, then) ->
                pool.judge(claim, token, then, () -> judgeAtOnce(claim, token, then))));
  }

  /** A token whose keys must be fetched waits in a separate pool, so that it blocks no others. */
  private void judgeAtOnce(Claim claim, String token, Consumer<Step> then) {
    AccessTokens.@Nullable Bearer bearer;
    try {
      bearer = tokens.verifyAtOnce(claim.realm(), token);
    } catch (TokenException refusal) {
      then.accept(refused(claim, refusal));
      return;
    }
    if (bearer != null) {
      if (!tokens.whileGood(claim.realm().uri(), bearer, () -> then.accept(judge(claim, bearer)))) {
        then.accept(refused(claim, TokenException.outdated("it was revoked")));
      }
    } else {
      issuers.judge(claim, token, then, () -> then.accept(judgeWithKeys(claim, token)));
    }
  }

  private Step judgeWithKeys(Claim claim, String token) {
    try {
      return judge(claim, tokens.verify(claim.realm(), token));
    } catch (TokenException refusal) {
      return refused(claim, refusal);
    }
  }

  private static Step refused(Claim claim, TokenException refusal) {
    return claim.disproven(refusal, "the token is refused: " + refusal.why());
  }

  private Step judge(Claim claim, AccessTokens.Bearer bearer) {
    String named = claim.attempt().hello().authid();
    Claim of = claim.of(bearer.authid());
    Identity identity = of.identity();
    if (named != null && !named.equals(bearer.authid()) && !isName(named, identity)) {
      return claim.disproven("the token was issued for " + bearer.authid());
    }
    if (identity == null && bearer.hasGroupOverage()) {
      return of.disprovenWithoutAccount(ClaimRules.GROUP_OVERAGE);
    }
    Proof proof =
        claim.realm().effectiveOAuth().closeOnExpiry()
            ? Proof.by(bearer.credential(), bearer.expires())
            : Proof.by(bearer.credential());
    boolean isOwn = bearer.own() != null;
    return identity == null
        ? of.vouched(isOwn ? Set.of() : bearer.groups(), proof)
        : of.proven(isOwn ? proof.limitedTo(bearer.groups()) : proof);
  }

  private static boolean isName(String named, @Nullable Identity identity) {
    return identity != null
        && (identity.user().username().equals(named) || identity.user().aliases().contains(named));
  }
}
