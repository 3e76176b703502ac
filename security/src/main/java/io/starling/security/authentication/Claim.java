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
 * The identity that a client claims, while a method verifies it. For an unknown user, the method
 * gets decoy credentials, so that it treats all users alike. The claim fails only at the end,
 * whatever the proof, if the user is unknown or disabled, or if no source admits the user with this
 * method and address.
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
   * Returns whether the proof could be a guess. Lock-outs neither count nor block other proofs, or
   * a program with an old key would lock out everyone at its address.
   */
  boolean isGuessable() {
    return isGuessable;
  }

  /** Returns whether the claim needs no source of the realm. */
  boolean isRecovery() {
    return isRecovery;
  }

  /** Returns the authid as the client sent it. */
  String authid() {
    return authid;
  }

  /** Returns the dynamic authenticator, or null if the realm's users are used. */
  @Nullable DynamicAuthenticator authenticator() {
    return isRecovery ? null : Admission.authenticator(realm, method, attempt.origin());
  }

  /** Returns the role of a client to which the dynamic authenticator assigns none, or null. */
  @Nullable String defaultRole() {
    ListenerLogin login = Admission.login(realm, method, attempt.origin());
    return login == null ? null : login.role();
  }

  /** Returns the keys under which failures are counted. */
  Lockouts.Who who() {
    return who;
  }

  @Nullable Identity identity() {
    return identity;
  }

  /** Returns whether the claimed user exists and may log in without a proof. */
  boolean needsNoProof() {
    return identity != null && LoginPolicy.whyNot(this, realm, identity) == null;
  }

  /**
   * Returns the user's password record of a kind, or a decoy if there is none. The decoy is always
   * computed, so that both cases take the same time.
   */
  <T extends PasswordRecord> T password(Class<T> kind) {
    T mock =
        decision == null
            ? policy.decoys().password(realm, authid, kind)
            : policy.decoys().decided(realm, authid, kind);
    return stored(kind).orElse(mock);
  }

  /** Returns the password record that is cheapest to verify, or a decoy. */
  PasswordRecord anyPassword() {
    PasswordRecord mock = policy.decoys().anyPassword(realm, authid);
    return Passwords.cheapest(passwords()).orElse(mock);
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

  /** Accepts a client whose proof is correct, if the claimed user may log in. */
  Step proven(Map<String, Object> authextra) {
    return proven(Proof.with(authextra));
  }

  /** Accepts a client whose proof is correct, and may expire or be revoked. */
  Step proven(Proof proof) {
    if (decision == null) {
      return policy.proven(this, proof);
    }
    DynamicDecision.Admitted admitted = decision.admitted();
    return admitted == null ? disproven("") : policy.admitted(this, admitted, proof);
  }

  /** Returns a copy with the dynamic authenticator's decision. */
  Claim decided(DynamicDecision decided) {
    return new Claim(
        policy, attempt, realm, method, address, authid, null, decided, isGuessable, isRecovery);
  }

  /** Returns a guessable copy, for a proof that has turned out to be a password. */
  Claim byPassword() {
    return new Claim(
        policy, attempt, realm, method, address, authid, identity, decision, true, isRecovery);
  }

  /** Returns a copy for the user that the proof names. */
  Claim of(String name) {
    return new Claim(policy, attempt, realm, method, address, name, Identity.find(realm, name));
  }

  /** Accepts a client that has a correct proof but no account, with the given groups. */
  Step vouched(Set<String> groups, Proof proof) {
    return policy.vouched(this, groups, proof);
  }

  /**
   * Refuses a wrong proof.
   *
   * @param why for the operator
   */
  Step disproven(String why) {
    if (decision != null) {
      return policy.disproven(this, decision.admitted() == null ? decision.whyNot() : why);
    }
    return policy.disproven(this, identity == null ? "no such user" : why);
  }

  /** Refuses a proof that does not match the {@link #password} of a kind, which may be a decoy. */
  Step disproven(Class<? extends PasswordRecord> kind, String why) {
    boolean hasHash = stored(kind).isPresent() && !Passwords.lacksHash(passwords(), method);
    return disproven(
        hasHash ? why : "the user has no password hash for " + method + "; set a new password");
  }

  /** Like {@link #disproven(String)}, for a client that needs no account. */
  Step disprovenWithoutAccount(String why) {
    return policy.disproven(this, why);
  }

  /** Refuses an invalid or outdated token, whether or not the claimed user exists. */
  Step disproven(TokenException refusal, String why) {
    if (refusal.isUndecided()) {
      return policy.postponed(this, Refusal.AUTHENTICATOR_FAILED, why);
    }
    if (decision != null) {
      return disproven(why);
    }
    return refusal.isOutdated() ? policy.outdated(this, why) : policy.disproven(this, why);
  }

  /** Reports the plain password of a successful login, so that its records can be upgraded. */
  void seen(String password) {
    policy.seen(this, password);
  }

  /** Returns whether a lock-out applies. */
  boolean isLocked() {
    return policy.isLocked(this);
  }

  /** Refuses the login because of a lock-out. */
  Step locked() {
    return policy.locked(this);
  }

  /** Returns whether the user has logged in from this address before. */
  boolean isKnown() {
    return policy.lockouts().isKnown(who);
  }

  /**
   * Returns the login's owner in the fair queue. Logins are grouped by address, unless that is
   * trusted or unknown, and then by user or token.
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
   * Postpones the login because the queue is full.
   *
   * @param limit the setting to raise, for the operator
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

  /** Refuses the login after an internal error. */
  Step failed() {
    return policy.mishap(this, "an internal error occurred during this login");
  }

  Realm realm() {
    return realm;
  }
}
