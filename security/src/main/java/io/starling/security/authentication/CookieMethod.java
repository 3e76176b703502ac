package io.starling.security.authentication;

import io.starling.router.port.Authenticator.Accept;
import io.starling.router.port.Authenticator.Step;
import io.starling.router.port.LoginCookies;
import io.starling.router.port.Principal;
import io.starling.security.authentication.CookieLogins.Kind;
import io.starling.security.authentication.CookieLogins.Login;
import io.starling.security.authorization.BindingDenials;
import io.starling.security.directory.Realm;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Role;
import io.starling.security.ticket.RevokedCredentials;
import io.starling.security.token.TokenException;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * {@code cookie}: the client's HTTP request carries a login cookie, so there is no challenge. A
 * login that another node has just created gets half a second to replicate to this node.
 */
final class CookieMethod implements Method {

  /** The retry delays, in milliseconds, for a login that may still be replicating. */
  private static final List<Integer> RETRIES = List.of(50, 450);

  private final LoginPolicy policy;
  private final RevokedCredentials revoked;
  private volatile CookieLogins logins = CookieLogins.NONE;

  CookieMethod(LoginPolicy policy, RevokedCredentials revoked) {
    this.revoked = revoked;
    this.policy = policy;
  }

  void use(CookieLogins source) {
    logins = source;
  }

  /** Without a valid cookie, the client's next method is tried. */
  @Override
  public boolean fits(Claim claim) {
    try {
      logins.use(claim.realm().uri(), claim.attempt().origin().cookies(), _ -> {});
      return true;
    } catch (TokenException refusal) {
      return refusal.isEarly();
    }
  }

  @Override
  public void begin(Claim claim, Consumer<Step> next) {
    begin(claim, next, RETRIES);
  }

  private void begin(Claim claim, Consumer<Step> next, List<Integer> retries) {
    try {
      logins.use(
          claim.realm().uri(),
          claim.attempt().origin().cookies(),
          login -> next.accept(admit(claim, login)));
    } catch (TokenException refusal) {
      if (refusal.isEarly() && !retries.isEmpty()) {
        CompletableFuture.delayedExecutor(retries.getFirst(), TimeUnit.MILLISECONDS)
            .execute(() -> begin(claim, next, retries.subList(1, retries.size())));
      } else {
        next.accept(claim.disproven(refusal, "the cookie is refused: " + refusal.why()));
      }
    }
  }

  private Step admit(Claim anonymous, Login login) {
    Claim claim = anonymous.of(login.authid());
    String role = claim.attempt().hello().authrole();
    String credential =
        login.kind() == Kind.STORED_USER
            ? markedCredential(claim, login.authid(), login.id())
            : CookieLogins.CREDENTIAL_PREFIX
                + login.id()
                + (role == null || Roles.isAll(role) ? "" : " " + role);
    Proof proof = new Proof(login.authextra(), credential, null, Set.of());
    if (login.kind() == Kind.STORED_USER) {
      return claim.proven(proof.limitedTo(login.roles()));
    }
    if (login.kind() == Kind.OPENID_USER) {
      if (claim.identity() != null) {
        return policy.disproven(
            claim,
            "the OpenID name " + login.authid() + " already belongs to a stored user of the realm");
      }
      if (!isAdmittedAsOpenId(claim)) {
        return policy.disproven(
            claim, Admission.whyNot(AuthMethod.OIDCRP, Role.ALL, claim.attempt().origin()));
      }
    }
    return claim.vouched(login.roles(), proof);
  }

  /** A realm that lists {@code oidcrp} limits OpenID logins with the sources of that method. */
  private static boolean isAdmittedAsOpenId(Claim claim) {
    return !claim.realm().effectiveMethods().contains(AuthMethod.OIDCRP)
        || Admission.isForAll(claim.realm(), AuthMethod.OIDCRP, claim.attempt().origin());
  }

  /** Remembers a login by a password or key. Tickets and tokens have lifetimes of their own. */
  Step remember(Claim claim, Step step) {
    LoginCookies cookies = claim.attempt().origin().cookies();
    if (cookies.issued().isEmpty()
        || claim.method() == AuthMethod.OAUTH2
        || !(step instanceof Accept accept)
        || accept.principal().credential() != null
        || accept.expires() != null
        || accept.realm() != null) {
      return step;
    }
    String id = logins.remember(claim.realm(), cookies, accept.principal());
    Principal who = accept.principal();
    return id == null
        ? step
        : new Accept(who.withCredential(markedCredential(claim, who.authid(), id)));
  }

  /** The reset mark replaces the requested role, which is read only for OpenID logins. */
  private String markedCredential(Claim claim, String authid, String login) {
    return CookieLogins.CREDENTIAL_PREFIX
        + login
        + " "
        + revoked.resets().mark(claim.realm().uri(), authid);
  }

  /**
   * Returns an OpenID session's principal with its login's current groups, or with the last ones if
   * the login has ended.
   */
  Principal current(Uri realm, Principal principal) {
    String id = CookieLogins.idOf(principal);
    Login login = id == null ? null : logins.find(realm, id);
    if (id == null || (login != null && login.kind() != Kind.OPENID_USER)) {
      return principal;
    }
    if (login == null) {
      return withGroups(principal, revoked.remainingGroups(realm, principal));
    }
    Set<String> groups = new TreeSet<>(login.roles());
    String[] idAndRole = String.valueOf(principal.credential()).split(" ", 2);
    if (idAndRole.length == 2) {
      groups.retainAll(Set.of(idAndRole[1]));
    }
    Realm present = policy.realm(realm);
    return withGroups(
        principal,
        present == null ? groups : BindingDenials.choose(present, login.roles(), groups));
  }

  private static Principal withGroups(Principal principal, Set<String> groups) {
    return groups.equals(principal.rights().roles())
        ? principal
        : principal.withRights(Principal.Rights.vouched(principal.authid(), groups));
  }

  void loggedOut(Uri realm, Principal principal) {
    String id = CookieLogins.idOf(principal);
    if (id != null) {
      logins.logOut(realm, id);
    }
  }
}
