package io.starling.security.authentication;

import io.starling.router.heap.HeapSize;
import io.starling.router.port.Authenticator.Accept;
import io.starling.router.port.Authenticator.Attempt;
import io.starling.router.port.Authenticator.Deny;
import io.starling.router.port.Authenticator.Postpone;
import io.starling.router.port.Authenticator.RealmChoice;
import io.starling.router.port.Authenticator.Step;
import io.starling.router.port.Compatibility;
import io.starling.router.port.Origin;
import io.starling.router.port.Principal;
import io.starling.security.authorization.BindingDenials;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.DynamicAuthenticator;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.wamp.message.Authrole;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides the outcome of a claim: the identity and roles of an accepted client, or the error for a
 * refused one. Updates the counters, lock-outs and log.
 *
 * <p>Threads: safe for all.
 */
final class LoginPolicy {

  /** The {@code authprovider} of sessions. */
  static final String PROVIDER = "starling";

  private static final String ANONYMOUS = "anonymous";

  /** Bounds what an anonymous session keeps of its HELLO, in bytes of memory. */
  private static final int ANONYMOUS_AUTHEXTRA_MAX = 16 << 10;

  private static final String DENIED = "the login was refused";

  private final SecurityDirectory directory;
  private final Decoys decoys;
  private final Lockouts lockouts;
  private final @Nullable PasswordUpgrades passwordUpgrades;
  private final LoginCounters counters;
  private final LongSupplier nanoTime;
  private final LoginLog log;
  private final RightsCache rights = new RightsCache();

  /**
   * Creates a policy.
   *
   * @param passwordUpgrades null if password records are never upgraded
   * @param nanoTime the monotonic clock for lock-outs
   */
  LoginPolicy(
      SecurityDirectory directory,
      Decoys decoys,
      Lockouts lockouts,
      @Nullable PasswordUpgrades passwordUpgrades,
      LoginCounters counters,
      RefusedLogins refused,
      LongSupplier nanoTime) {
    this.directory = directory;
    this.decoys = decoys;
    this.lockouts = lockouts;
    this.passwordUpgrades = passwordUpgrades;
    this.counters = counters;
    this.nanoTime = nanoTime;
    this.log = new LoginLog(nanoTime, refused);
  }

  @Nullable Realm realm(Uri uri) {
    return directory.realm(uri);
  }

  LoginCounters counters() {
    return counters;
  }

  LoginLog log() {
    return log;
  }

  Lockouts lockouts() {
    return lockouts;
  }

  Decoys decoys() {
    return decoys;
  }

  /** Returns why a user may not log in even with a correct proof, or null. */
  static @Nullable String whyNot(Claim claim, Realm realm, Identity identity) {
    if (!identity.isEnabled()) {
      return "the user is disabled";
    }
    Role user = new Role.OfUser(identity.user().username());
    return claim.isRecovery()
            || Admission.isForUser(user, realm, claim.method(), claim.attempt().origin())
        ? null
        : Admission.whyNot(claim.method(), user, claim.attempt().origin());
  }

  boolean isLocked(Claim claim) {
    return claim.isGuessable() && lockouts.isLocked(claim.who(), nanoTime.getAsLong());
  }

  Step locked(Claim claim) {
    return refuse(
        claim.attempt(), claim.method(), Refusal.LOCKED, "too many logins have failed recently");
  }

  /** Makes the client retry, because the claim cannot be checked now. */
  Step postponed(Claim claim, Refusal refusal, String why) {
    refuse(claim.attempt(), claim.method(), refusal, why);
    return new Postpone();
  }

  /** Refuses a claim that could not be checked, where a retry would not help. */
  Step mishap(Claim claim, String why) {
    return refuse(claim.attempt(), claim.method(), Refusal.AUTHENTICATOR_FAILED, why);
  }

  /** Returns why a client cannot have the realm or the roles that an authenticator assigns. */
  @Nullable String whyNotAdmitted(DynamicDecision.Admitted admitted, Claim claim) {
    String obstacle = whyNotIn(admitted.realm(), claim);
    Realm realm = directory.realm(admitted.realm());
    if (obstacle != null || realm == null || !realm.compatibility().requiresKnownRoles()) {
      return obstacle;
    }
    for (String role : admitted.roles()) {
      if (!role.equals(ANONYMOUS) && realm.effectiveGroup(role) == null) {
        return "the authenticator assigns the role " + role + ", which is not a group of the realm";
      }
    }
    return null;
  }

  /**
   * Returns why a dynamic authenticator cannot put a client into a realm, or null if it can.
   * Another realm must name the same authenticator for this login, and must itself admit the
   * connection.
   */
  private @Nullable String whyNotIn(Uri assigned, Claim claim) {
    if (assigned.equals(claim.realm().uri())) {
      return null;
    }
    String problem = "the authenticator assigns the realm " + assigned + ", ";
    if (claim.attempt().choice() == RealmChoice.FIXED) {
      return problem + "but only the login of a new WAMP session can change the realm";
    }
    Origin origin = claim.attempt().origin();
    Realm realm = directory.realm(assigned);
    if (realm == null || !realm.allowsConnections() || !origin.admits(assigned)) {
      return problem + "which does not exist, or accepts no connections on this listener";
    }
    DynamicAuthenticator asked = claim.authenticator();
    DynamicAuthenticator trusted = Admission.authenticator(realm, claim.method(), origin);
    if (asked == null
        || trusted == null
        || !trusted.procedure().equals(asked.procedure())
        || !trusted.realmOr(assigned).equals(asked.realmOr(claim.realm().uri()))) {
      return problem + "which does not use this authenticator for " + claim.method();
    }
    return realm.effectiveMethods().contains(claim.method())
            && Admission.isForSome(realm, claim.method(), origin)
        ? null
        : problem + "whose authmethods or sources do not admit this login";
  }

  /** Accepts a client that a dynamic authenticator has admitted. */
  Step admitted(Claim claim, DynamicDecision.Admitted admitted, Proof proof) {
    Compatibility compatibility = claim.realm().compatibility();
    String asked = claim.attempt().hello().authrole();
    Set<String> roles = admitted.roles();
    if (asked != null && !Roles.isAll(asked)) {
      if (roles.contains(asked)) {
        roles = Set.of(asked);
      } else if (!compatibility.ignoresUnavailableRole()) {
        return refuse(claim.attempt(), claim.method(), Refusal.NO_ROLE, "asked for " + asked);
      }
    }
    accepted(claim);
    Uri realm = admitted.realm();
    Realm joined = Objects.requireNonNullElse(directory.realm(realm), claim.realm());
    Set<String> effective = new HashSet<>(BindingDenials.choose(joined, admitted.roles(), roles));
    if (!compatibility.assignsAnonymousRole()) {
      effective.remove(ANONYMOUS);
    }
    return new Accept(
        new Principal(
            admitted.authid(),
            Authrole.of(roles),
            claim.method().wireName(),
            "dynamic",
            admitted.extraWith(proof.authextra()),
            rights.ofVouched(realm, admitted.authid(), effective),
            null,
            directory.createdMillis(realm, admitted.authid()),
            admitted.extra()),
        null,
        realm.equals(claim.realm().uri()) ? null : realm);
  }

  /** Accepts an anonymous client, with the role that its source assigns. */
  Step anonymous(Claim claim) {
    String role = Objects.requireNonNullElse(claim.defaultRole(), ANONYMOUS);
    String asked = claim.attempt().hello().authrole();
    if (asked != null
        && !asked.isEmpty()
        && !asked.equals(role)
        && !claim.realm().compatibility().ignoresUnavailableRole()) {
      return refuse(claim.attempt(), claim.method(), Refusal.NO_ROLE, "asked for " + asked);
    }
    Map<String, Object> extra =
        claim.realm().compatibility().keepsAnonymousAuthextra()
            ? claim.attempt().hello().authExtra()
            : Map.of();
    if (HeapSize.of(extra) > ANONYMOUS_AUTHEXTRA_MAX) {
      return refuse(
          claim.attempt(),
          claim.method(),
          Refusal.DENIED,
          "the authextra of an anonymous client is limited to "
              + ANONYMOUS_AUTHEXTRA_MAX
              + " bytes of memory");
    }
    counters.accepted(claim.method());
    // A client with a fixed authid must not be mistaken for the user of that name.
    boolean isPlain =
        role.equals(ANONYMOUS) && claim.authid().equals(claim.attempt().randomAuthid());
    return new Accept(
        new Principal(
            claim.authid(),
            Authrole.of(role),
            ANONYMOUS,
            "static",
            extra,
            isPlain
                ? Principal.Rights.ANONYMOUS
                : rights.ofVouched(claim.realm().uri(), claim.authid(), Set.of(role)),
            null,
            0,
            extra));
  }

  private void accepted(Claim claim) {
    counters.accepted(claim.method());
    if (claim.isGuessable()) {
      lockouts.succeeded(claim.who());
    } else {
      lockouts.cameIn(claim.who());
    }
  }

  Step disproven(Claim claim, String why) {
    Step step = refuse(claim.attempt(), claim.method(), Refusal.DENIED, why);
    if (claim.isGuessable()) {
      lockouts
          .failed(claim.who(), nanoTime.getAsLong())
          .forEach(lock -> log.locked(claim.attempt(), lock));
    }
    return step;
  }

  /**
   * Refuses a proof that was once valid. This is not counted as a failure, or clients that
   * reconnect automatically would lock their users out.
   */
  Step outdated(Claim claim, String why) {
    return refuse(claim.attempt(), claim.method(), Refusal.OUTDATED, why);
  }

  /** Accepts a client with a correct proof, if its user may still log in. */
  Step proven(Claim claim, Proof proof) {
    Identity proven = claim.identity();
    Realm realm = directory.realm(claim.realm().uri());
    Identity identity =
        proven == null || realm == null ? null : Identity.find(realm, proven.user().username());
    if (proven == null || realm == null || identity == null) {
      return claim.disproven("the user was deleted");
    }
    String whyNot = whyNot(claim, realm, identity);
    if (whyNot != null) {
      return claim.disproven(whyNot);
    }
    if (!isSamePassword(proven.passwords(), identity.passwords())
        || !identity.authorizedKeys().equals(proven.authorizedKeys())) {
      return claim.disproven("the credentials were changed during the login");
    }
    User user = identity.user();
    Roles roles = Roles.of(realm, user, claim.attempt().hello().authrole(), proof.roles());
    if (roles == null && realm.compatibility().ignoresUnavailableRole()) {
      roles = Roles.of(realm, user, null, proof.roles());
    }
    if (roles == null) {
      return refuse(
          claim.attempt(),
          claim.method(),
          Refusal.NO_ROLE,
          "asked for " + claim.attempt().hello().authrole());
    }
    accepted(claim);
    return new Accept(
        new Principal(
            user.username(),
            roles.name(),
            claim.method().wireName(),
            PROVIDER,
            withMeta(proof.authextra(), user, realm.compatibility()),
            claim.isRecovery()
                ? Principal.Rights.RECOVERY
                : rights.of(realm.uri(), user.username(), roles.groups()),
            proof.credential(),
            directory.createdMillis(realm.uri(), user.username()),
            realm.compatibility().usesMetaAsAuthextra() ? user.meta() : Map.of(),
            proof.roles()),
        proof.expires());
  }

  /** Accepts a client without an account, with the realm's groups that an issuer vouches for. */
  Step vouched(Claim claim, Set<String> groups, Proof proof) {
    Realm realm = claim.realm();
    Set<String> found = new TreeSet<>(groups);
    found.removeIf(group -> realm.effectiveGroup(group) == null);
    String asked = claim.attempt().hello().authrole();
    if (found.isEmpty()) {
      return disproven(claim, "no such user, and none of the token's claims maps to a group");
    }
    if (!Admission.isForAll(realm, claim.method(), claim.attempt().origin())) {
      return disproven(claim, Admission.whyNot(claim.method(), Role.ALL, claim.attempt().origin()));
    }
    if (asked != null && !Roles.isAll(asked)) {
      if (!found.contains(asked)) {
        return refuse(claim.attempt(), claim.method(), Refusal.NO_ROLE, "asked for " + asked);
      }
      found.retainAll(Set.of(asked));
    }
    accepted(claim);
    return new Accept(
        new Principal(
            claim.authid(),
            Authrole.of(found),
            claim.method().wireName(),
            PROVIDER,
            proof.authextra(),
            rights.ofVouched(
                realm.uri(), claim.authid(), BindingDenials.choose(realm, groups, found)),
            proof.credential(),
            directory.createdMillis(realm.uri(), claim.authid())),
        proof.expires());
  }

  private boolean isSamePassword(List<PasswordRecord> then, List<PasswordRecord> now) {
    return then.equals(now) || (passwordUpgrades != null && passwordUpgrades.isUpgrade(then, now));
  }

  /** Considers a record upgrade after a login with a plain password. */
  void seen(Claim claim, String password) {
    Identity identity = claim.identity();
    if (passwordUpgrades != null && identity != null) {
      passwordUpgrades.consider(claim.realm(), identity, password);
    }
  }

  private static Map<String, Object> withMeta(
      Map<String, Object> authextra, User user, Compatibility compatibility) {
    if (user.meta().isEmpty()) {
      return authextra;
    }
    Map<String, Object> all = new LinkedHashMap<>(authextra);
    if (compatibility.usesMetaAsAuthextra()) {
      user.meta().forEach(all::putIfAbsent);
    } else {
      all.put("meta", user.meta());
    }
    return all;
  }

  /**
   * Refuses a login, and counts and logs it.
   *
   * @param why for the operator; the client sees only the kind of refusal
   */
  Step refuse(Attempt attempt, @Nullable AuthMethod method, Refusal refusal, String why) {
    counters.refused(refusal);
    log.refused(attempt, method == null ? null : method.wireName(), refusal, why);
    return switch (refusal) {
      case REALM_CLOSED ->
          new Deny(WampUris.AUTHENTICATION_FAILED, "this realm does not accept connections");
      case NO_METHOD -> noMethod(attempt.hello().authMethods());
      case DENIED, OUTDATED -> new Deny(WampUris.AUTHENTICATION_DENIED, DENIED);
      case NO_ROLE -> new Deny(WampUris.NO_SUCH_ROLE, "no such role");
      case BUSY -> new Postpone();
      case AUTHENTICATOR_FAILED ->
          new Deny(
              WampUris.AUTHENTICATION_FAILED, "the login could not be checked; try again later");
      case LOCKED ->
          new Deny(WampUris.AUTHENTICATION_FAILED, "too many failed logins; try again later");
    };
  }

  private static Step noMethod(List<String> offered) {
    Uri reason =
        offered.isEmpty() ? WampUris.AUTHENTICATION_REQUIRED : WampUris.NO_MATCHING_AUTH_METHOD;
    return new Deny(
        reason,
        offered.isEmpty()
            ? "this realm requires a login, but the client offered no authmethods"
            : "the realm accepts none of the authmethods " + offered + " from this client");
  }
}
