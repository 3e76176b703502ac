package io.starling.security.authentication;

import io.starling.router.heap.HeapSize;
import io.starling.router.port.Authenticator.Attempt;
import io.starling.router.port.Authenticator.Step;
import io.starling.security.directory.Realm;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.DynamicAuthenticator;
import io.starling.security.model.ListenerLogin;
import io.starling.security.model.PasswordRecord;
import io.starling.security.password.DeviceSecretHash;
import io.starling.security.password.Passwords;
import io.starling.security.token.TokenException;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A client's claim to be somebody, while a method examines it. A method asks for what the user has
 * and gets it for a user who does not exist as well, made up, so that it treats both alike; the
 * claim of such a user fails at the end, whatever the proof, as does that of a user who is disabled
 * or whom no source admits by this method from here.
 */
final class Claim {

  /** The memory of a waiting login, without its messages. */
  private static final int LOGIN_BYTES = 2 << 10;

  /**
   * Methods that a lock-out does not refuse at HELLO, because their proof may be signed or a device
   * secret. If it turns out to be a password, {@link #byPassword} makes the claim guessable.
   */
  private static final Set<AuthMethod> MAYBE_UNGUESSABLE =
      Set.of(
          AuthMethod.COOKIE,
          AuthMethod.CRYPTOSIGN,
          AuthMethod.OAUTH2,
          AuthMethod.PASSWORD,
          AuthMethod.TICKET,
          AuthMethod.TLS);

  private final LoginPolicy policy;
  private final Attempt attempt;
  private final Realm realm;
  private final AuthMethod method;
  private final @Nullable InetAddress address;
  private final String authid;
  private final @Nullable Identity identity;
  private final @Nullable DynamicDecision decision;
  private final boolean isGuessable;
  private final boolean isRecovery;
  private final Lockouts.Who who;

  Claim(
      LoginPolicy policy,
      Attempt attempt,
      Realm realm,
      AuthMethod method,
      @Nullable InetAddress address,
      String authid,
      @Nullable Identity identity) {
    this(
        policy,
        attempt,
        realm,
        method,
        address,
        authid,
        identity,
        null,
        !MAYBE_UNGUESSABLE.contains(method)
            || Admission.authenticator(realm, method, attempt.origin()) != null,
        false);
  }

  /** Returns a claim for {@link RealmAuthenticator#beginRecovery}, whose secret is random. */
  static Claim ofRecovery(LoginPolicy policy, Attempt attempt, Realm realm, String authid) {
    return new Claim(
        policy,
        attempt,
        realm,
        AuthMethod.WAMPCRA,
        Admission.addressOf(attempt.origin()),
        authid,
        Identity.find(realm, authid),
        null,
        false,
        true);
  }

  private Claim(
      LoginPolicy policy,
      Attempt attempt,
      Realm realm,
      AuthMethod method,
      @Nullable InetAddress address,
      String authid,
      @Nullable Identity identity,
      @Nullable DynamicDecision decision,
      boolean isGuessable,
      boolean isRecovery) {
    this.policy = policy;
    this.attempt = attempt;
    this.realm = realm;
    this.method = method;
    this.address = address;
    this.authid = authid;
    this.identity = identity;
    this.decision = decision;
    this.isGuessable = isGuessable;
    this.isRecovery = isRecovery;
    this.who = policy.lockouts().who(realm.uri(), authid, address);
  }

  Attempt attempt() {
    return attempt;
  }

  AuthMethod method() {
    return method;
  }

  /**
   * Returns whether the proof may be a guess. Others neither count as guesses nor wait for the end
   * of a lock: a program with an old key would keep out all others at its address.
   */
  boolean isGuessable() {
    return isGuessable;
  }

  /** Returns whether the claim needs no source of the realm. */
  boolean isRecovery() {
    return isRecovery;
  }

  /** Returns who the client claims to be, in its own words. */
  String authid() {
    return authid;
  }

  /** Returns the procedure that decides on this claim, or null if the realm's users do. */
  @Nullable DynamicAuthenticator authenticator() {
    return isRecovery ? null : Admission.authenticator(realm, method, attempt.origin());
  }

  /** Returns the role of a client to which the dynamic authenticator assigns none, or null. */
  @Nullable String defaultRole() {
    ListenerLogin login = Admission.login(realm, method, attempt.origin());
    return login == null ? null : login.role();
  }

  /** Returns whose failures are counted. */
  Lockouts.Who who() {
    return who;
  }

  @Nullable Identity identity() {
    return identity;
  }

  /** Returns whether the claimed user exists and may come in without a proof. */
  boolean needsNoProof() {
    return identity != null && LoginPolicy.whyNot(this, realm, identity) == null;
  }

  /**
   * Returns the stored form of a password, of a kind; that of nobody when there is none. Nobody's
   * is made in any case, since that takes time.
   */
  <T extends PasswordRecord> T password(Class<T> kind) {
    T mock =
        decision == null
            ? policy.decoys().password(realm, authid, kind)
            : policy.decoys().decided(realm, authid, kind);
    return stored(kind).orElse(mock);
  }

  /** Returns the stored form of the password that is cheapest to verify a password against. */
  PasswordRecord anyPassword() {
    PasswordRecord mock = policy.decoys().anyPassword(realm, authid);
    return Passwords.cheapest(passwords()).orElse(mock);
  }

  /** Returns whether there is a stored form of a kind; for the operator, clients are not told. */
  boolean has(Class<? extends PasswordRecord> kind) {
    return stored(kind).isPresent();
  }

  private <T extends PasswordRecord> Optional<T> stored(Class<T> kind) {
    return passwords().stream().filter(kind::isInstance).map(kind::cast).findFirst();
  }

  /** Returns whether a device secret is the claimed user's. */
  boolean hasDeviceSecret(String secret) {
    return DeviceSecretHash.verify(secret, records());
  }

  /** To every other check, a user with a device secret looks like a user without a password. */
  private List<PasswordRecord> passwords() {
    return records().stream().filter(record -> !DeviceSecretHash.isIn(record)).toList();
  }

  private List<PasswordRecord> records() {
    return decision == null ? Identity.passwordsOf(realm, authid, identity) : decision.passwords();
  }

  Set<String> authorizedKeys() {
    if (decision != null) {
      return decision.keys();
    }
    return identity == null ? Set.of() : identity.authorizedKeys();
  }

  /** The proof is right: lets the client in, if it claims to be somebody who may come in. */
  Step proven(Map<String, Object> authextra) {
    return proven(Proof.with(authextra));
  }

  /** Does the same for a proof that may end. */
  Step proven(Proof proof) {
    if (decision == null) {
      return policy.proven(this, proof);
    }
    DynamicDecision.Admitted admitted = decision.admitted();
    return admitted == null ? disproven("") : policy.admitted(this, admitted, proof);
  }

  /** Returns the same claim, on which a procedure of a client has decided. */
  Claim decided(DynamicDecision decided) {
    return new Claim(
        policy, attempt, realm, method, address, authid, null, decided, isGuessable, isRecovery);
  }

  /** Returns the same claim, whose proof has turned out to be a password. */
  Claim byPassword() {
    return new Claim(
        policy, attempt, realm, method, address, authid, identity, decision, true, isRecovery);
  }

  /** Returns the same client's claim to be somebody else, whom its proof has named. */
  Claim of(String name) {
    return new Claim(policy, attempt, realm, method, address, name, Identity.find(realm, name));
  }

  /** The proof is right, and speaks of somebody who is no user: lets them in with some groups. */
  Step vouched(Set<String> groups, Proof proof) {
    return policy.vouched(this, groups, proof);
  }

  /**
   * The proof is wrong.
   *
   * @param why for the operator
   */
  Step disproven(String why) {
    if (decision != null) {
      return policy.disproven(this, decision.admitted() == null ? decision.whyNot() : why);
    }
    return policy.disproven(this, identity == null ? "no such user" : why);
  }

  /** Like {@link #disproven(String)}, for a client that needs no account. */
  Step disprovenWithoutAccount(String why) {
    return policy.disproven(this, why);
  }

  /** A token is not good any more, or never was: that counts, whoever it is said to be of. */
  Step disproven(TokenException refusal, String why) {
    if (refusal.isUndecided()) {
      return policy.postponed(this, Refusal.AUTHENTICATOR_FAILED, why);
    }
    if (decision != null) {
      return disproven(why);
    }
    return refusal.isOutdated() ? policy.outdated(this, why) : policy.disproven(this, why);
  }

  /** The client was let in by this password: its stored forms may be made better, later. */
  void seen(String password) {
    policy.seen(this, password);
  }

  /** Returns whether too many logins have failed lately. */
  boolean isLocked() {
    return policy.isLocked(this);
  }

  /** Too many logins have failed lately. */
  Step locked() {
    return policy.locked(this);
  }

  /** Returns whether the user has logged in from this address before. */
  boolean isKnown() {
    return policy.lockouts().isKnown(who);
  }

  /**
   * Returns this with whom the client shares its turn when many wait: with all of its address, if
   * it has its own, and there with the same user, or who has the same token.
   *
   * @param proof what the client has sent
   */
  FairQueue.Owner turn(String proof) {
    Object user = method == AuthMethod.OAUTH2 ? proof : who.userAndAddress();
    return new FairQueue.Owner(
        who.address() == null ? user : who.address(), user, memoryWith(proof));
  }

  /** Returns the bytes that the login takes while it waits for a thread. */
  private int memoryWith(String proof) {
    return LOGIN_BYTES + (int) HeapSize.of(Arrays.asList(attempt.hello(), proof, decision));
  }

  /** Returns the result of the dynamic authenticator, or null. */
  @Nullable DynamicDecision decision() {
    return decision;
  }

  /**
   * Too many wait already.
   *
   * @param limit what bounds them, for the operator
   */
  Step busy(String limit) {
    return policy.postponed(
        this,
        Refusal.BUSY,
        "too many logins are waiting; raise " + limit + " or security.waiting-size");
  }

  /** There is no memory for a login of this size, so the client has to retry. */
  Step tooLargeNow() {
    return policy.postponed(
        this,
        Refusal.BUSY,
        "too many large logins are still being checked after their clients have left");
  }

  /** The router has failed. */
  Step failed() {
    return policy.mishap(this, "an internal error occurred during this login");
  }

  Realm realm() {
    return realm;
  }
}
