package io.starling.security.authentication;

import io.starling.router.port.AnonymousAuthenticator;
import io.starling.router.port.Authenticator;
import io.starling.router.port.OperatorEvents;
import io.starling.router.port.Origin;
import io.starling.router.port.Principal;
import io.starling.security.authentication.FairQueue.Room;
import io.starling.security.authorization.BindingDenials;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.DynamicAuthenticator;
import io.starling.security.model.ListenerLogin;
import io.starling.security.oauth.AccessTokens;
import io.starling.security.password.Improvement;
import io.starling.security.ticket.Tickets;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.net.InetAddress;
import java.time.Clock;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates a client against the users and sources of the realm that it wants to join.
 *
 * <p>It uses the client's first method that is among the realm's {@code authmethods}, and that a
 * source admits for some user at the client's address. A realm with security disabled accepts every
 * client as anonymous.
 *
 * <h2>Preventing user enumeration</h2>
 *
 * <p>The method, the challenge and the time taken do not reveal whether the user exists, is
 * disabled, or has a password, a key or its own source:
 *
 * <ul>
 *   <li>The method depends on HELLO, the realm's methods, and the sources for the address. A source
 *       for one user enables its method for all names, and other users then fail as with a wrong
 *       secret. A client is thus refused if its user has no credentials for the first method, even
 *       if a later one would work. Trying the user's own methods, as Bondy does, would reveal which
 *       names have keys. Only {@code trust} falls through to the next method, because it has no
 *       challenge and reveals who exists anyway.
 *   <li>A name without a password gets a fake record that resembles real ones: see {@link Decoys}.
 *   <li>Whether the user may log in is checked after the proof, and every failure returns {@code
 *       wamp.error.authentication_denied}. The log has the real reason.
 * </ul>
 *
 * <p>Remaining leaks: an alias shows the same salt as its user's name, which links the two; salts
 * that are not Base64 are not imitated; and a user's salt changes with the password.
 *
 * <p>A realm can delegate methods to a {@link DynamicAuthenticator}. Sources and lock-outs still
 * apply to those logins.
 *
 * <p>{@link Lockouts} slows down guessing. During a lock, correct and wrong secrets get the same
 * response. Signatures cannot be guessed, so they are exempt.
 *
 * <p>Threads: safe for all.
 */
public final class RealmAuthenticator implements Authenticator, AutoCloseable {

  /** The limit of concurrent calls to dynamic authenticators. Further logins wait. */
  static final int ASKED_AT_ONCE = 1_000;

  private final SecurityDirectory directory;
  private final Tickets tickets;
  private final LoginPool passwords;
  private final LoginPool signatures;
  private final LoginPool issuers;
  private final LoginPool procedures;
  private final Map<AuthMethod, Method> methods = new EnumMap<>(AuthMethod.class);
  private final DynamicMethod dynamic;
  private final CookieMethod cookies;
  private final Authenticator open = new AnonymousAuthenticator();
  private final RefusedLogins refused;
  private final Decoys decoys;
  private final LoginPolicy policy;
  private volatile Map<String, ListenerPolicy> listeners = Map.of();

  /**
   * Creates an authenticator, which must be closed.
   *
   * @param clock for the timestamps in challenges
   * @param secret the seed of decoys
   * @param loginServices further dependencies
   * @param nanoTime the monotonic clock for lock-outs
   */
  public RealmAuthenticator(
      SecurityDirectory directory,
      AuthenticationSettings settings,
      Clock clock,
      LoginSecret secret,
      LoginServices loginServices,
      LongSupplier nanoTime) {
    this.directory = directory;
    this.tickets = loginServices.tickets();
    int attempts = loginServices.issuers().settings().attempts();
    this.passwords =
        LoginPool.computing(
            "password",
            settings.hashingThreadsMax(),
            new Room(settings.hashingQueue(), settings.waitingMax()),
            "security.hashing-queue");
    this.signatures =
        LoginPool.computing(
            "signature",
            1,
            new Room(settings.signatureQueue(), settings.waitingMax()),
            "security.signature-queue");
    this.issuers =
        LoginPool.asking(
            "issuer",
            attempts,
            new Room(attempts, settings.waitingMax()),
            "security.oauth2.attempts");
    this.procedures =
        LoginPool.asking(
            "procedure",
            ASKED_AT_ONCE,
            new Room(ASKED_AT_ONCE, settings.waitingMax()),
            ASKED_AT_ONCE + " at procedures");
    LoginCounters counters = new LoginCounters();
    PasswordUpgrades passwordUpgrades =
        settings.upgradePasswords()
            ? new PasswordUpgrades(
                directory,
                new Improvement(settings.passwords()),
                loginServices.recordUpgrade(),
                passwords,
                counters)
            : null;
    this.refused = new RefusedLogins(settings.refusedLoginsKept(), clock);
    this.decoys = new Decoys(secret, settings.passwords());
    this.policy =
        new LoginPolicy(
            directory,
            decoys,
            new Lockouts(settings.lockout(), secret),
            passwordUpgrades,
            counters,
            refused,
            nanoTime);
    this.dynamic = new DynamicMethod(policy, procedures, methods, this::policyOf);
    PasswordMethod password = new PasswordMethod(passwords);
    this.cookies = new CookieMethod(policy, tickets.revoked());
    methods.put(AuthMethod.COOKIE, cookies);
    methods.put(AuthMethod.TRUST, new TrustMethod());
    methods.put(AuthMethod.PASSWORD, password);
    methods.put(AuthMethod.WAMPCRA, new WampCraMethod(clock));
    methods.put(AuthMethod.WAMP_SCRAM, new ScramMethod());
    if (settings.autobahnScram()) {
      methods.put(AuthMethod.SCRAM, new AutobahnScramMethod());
    }
    methods.put(AuthMethod.CRYPTOSIGN, new CryptosignMethod());
    methods.put(
        AuthMethod.TICKET,
        new TicketMethod(signatures, tickets, settings.passwordAsTicket() ? password : null));
    methods.put(AuthMethod.TLS, new TlsMethod());
    methods.put(
        AuthMethod.OAUTH2,
        new OAuthMethod(
            signatures,
            issuers,
            new AccessTokens(
                tickets.verifier(),
                tickets.keys(),
                loginServices.issuers(),
                loginServices.revoked(),
                tickets.revoked().resets())));
  }

  public LoginCounters counters() {
    return policy.counters();
  }

  /** The last logins that were refused. */
  public RefusedLogins refused() {
    return refused;
  }

  /** Drops the refused logins and decoy data of a deleted realm. */
  public void removeRealm(Uri realm) {
    refused.removeRealm(realm);
    decoys.removeRealm(realm);
  }

  /** Sets the caller of dynamic authenticators. Until then, their logins are refused. */
  public void callBy(ProcedureCaller router) {
    dynamic.callBy(router);
  }

  /** Sets the logins that the method {@code cookie} accepts. Until then it accepts none. */
  public void acceptCookies(CookieLogins logins) {
    cookies.use(logins);
  }

  /** Sets the login settings of the node's listeners, by name. */
  public void setListeners(Map<String, ListenerPolicy> policies) {
    listeners = Map.copyOf(policies);
  }

  private ListenerPolicy policyOf(Origin origin) {
    return listeners.getOrDefault(origin.listener(), ListenerPolicy.NONE);
  }

  @Override
  public @Nullable Uri defaultRealm(Origin origin) {
    return policyOf(origin).defaultRealm();
  }

  /** Sets where refused logins and lock-outs are published. */
  public void reportTo(OperatorEvents events) {
    policy.log().reportTo(events);
  }

  /** Returns how many logins wait for a dynamic authenticator. */
  public int waitingForProcedures() {
    return procedures.present();
  }

  public Lockouts lockouts() {
    return policy.lockouts();
  }

  /** Returns how many logins wait for their password to be checked. */
  public int waiting() {
    return passwords.waiting();
  }

  /** Returns how many logins wait for the signature of their ticket or token to be checked. */
  public int waitingForSignatures() {
    return signatures.waiting();
  }

  /** Stops the threads. Queued logins get no response. */
  @Override
  public void close() {
    passwords.close();
    signatures.close();
    issuers.close();
    procedures.close();
  }

  // ---------------------------------------------------------------------------- HELLO

  @Override
  public void begin(Attempt attempt, Consumer<Step> next) {
    Realm realm = directory.realm(attempt.realm());
    if (realm == null) {
      next.accept(new Deny(WampUris.NO_SUCH_REALM, "no such realm: " + attempt.realm()));
    } else if (!realm.allowsConnections()) {
      next.accept(policy.refuse(attempt, null, Refusal.REALM_CLOSED, "allow_connections is false"));
    } else if (!realm.isSecurityEnabled()) {
      String lured = Admission.lured(attempt.origin());
      if (lured == null) {
        open.begin(attempt, next);
      } else {
        next.accept(policy.refuse(attempt, null, Refusal.NO_METHOD, lured));
      }
    } else {
      choose(attempt, realm, next);
    }
  }

  /**
   * Like {@link #begin}, but accepts {@code wampcra} whatever the realm's settings, sources and
   * lock-outs are, and gives {@link Principal.Rights#RECOVERY}. Use it only for a user whose
   * password is a recovery token.
   */
  public void beginRecovery(Attempt attempt, Consumer<Step> next) {
    Realm realm = directory.realm(attempt.realm());
    String authid = attempt.hello().authid();
    if (realm != null
        && authid != null
        && attempt.hello().authMethods().contains(AuthMethod.WAMPCRA.wireName())) {
      Claim claim = Claim.ofRecovery(policy, attempt, realm, authid);
      methodOf(claim).begin(claim, next);
    } else {
      begin(attempt, next);
    }
  }

  private void choose(Attempt attempt, Realm realm, Consumer<Step> next) {
    InetAddress address = Admission.addressOf(attempt.origin());
    List<String> offered = attempt.hello().authMethods();
    List<String> whyNot = new ArrayList<>();
    Claim unfit = null;
    for (String name : offered.isEmpty() ? Set.of("anonymous") : new LinkedHashSet<>(offered)) {
      AuthMethod method = AuthMethod.of(name);
      if (method == null
          || !isAvailable(method, realm, name, whyNot)
          || isLured(method, attempt, whyNot)
          || isTrustOfProxy(method, attempt.origin(), whyNot)
          || !isAdmitted(method, realm, attempt.origin(), whyNot)) {
        continue;
      }

      Claim claim = claim(attempt, realm, method, address, whyNot);
      if (claim == null) {
        continue;
      }
      if (method == AuthMethod.ANONYMOUS && claim.authenticator() == null) {
        next.accept(policy.anonymous(claim));
        return;
      }
      if (methodOf(claim).fits(claim)) {
        begin(claim, next);
        return;
      }
      unfit = unfit == null ? claim : unfit;
    }
    if (unfit != null) {
      begin(unfit, next);
      return;
    }
    next.accept(policy.refuse(attempt, null, Refusal.NO_METHOD, String.join("; ", whyNot)));
  }

  private void begin(Claim claim, Consumer<Step> next) {
    if (policy.isLocked(claim)) {
      next.accept(policy.locked(claim));
      return;
    }
    methodOf(claim)
        .begin(
            claim,
            step ->
                next.accept(
                    step instanceof Challenge challenge
                        ? guarded(claim, challenge).keeping(challenge.answer().kept())
                        : step));
  }

  /** Checks the lock-out again at the answer, because a client can start many attempts at once. */
  private Challenge guarded(Claim claim, Challenge challenge) {
    return new Challenge(
        challenge.method(),
        challenge.extra(),
        (signature, extra, next) -> {
          if (policy.isLocked(claim)) {
            next.accept(policy.locked(claim));
          } else {
            challenge
                .answer()
                .judge(signature, extra, step -> next.accept(cookies.remember(claim, step)));
          }
        });
  }

  private boolean isAvailable(AuthMethod method, Realm realm, String name, List<String> whyNot) {
    if (method != AuthMethod.ANONYMOUS && !methods.containsKey(method)) {
      whyNot.add(name + " is not available on this node");
      return false;
    }
    if (!realm.effectiveMethods().contains(method)) {
      whyNot.add(name + " is not among the realm's authmethods " + realm.effectiveMethods());
      return false;
    }
    return true;
  }

  /** Returns whether an untrusted web page requests a method that relies only on the address. */
  private static boolean isLured(AuthMethod method, Attempt attempt, List<String> whyNot) {
    boolean needsNoProof = method == AuthMethod.ANONYMOUS || method == AuthMethod.TRUST;
    String lured = needsNoProof ? Admission.lured(attempt.origin()) : null;
    if (lured != null) {
      whyNot.add(lured);
    }
    return lured != null;
  }

  /** A source that trusts a proxy's address must not admit everyone who can reach that proxy. */
  private static boolean isTrustOfProxy(AuthMethod method, Origin origin, List<String> whyNot) {
    boolean isRefused = method == AuthMethod.TRUST && origin.isHiddenByProxy();
    if (isRefused) {
      whyNot.add(
          "trust needs the client's address, but the request has a forwarding header that no"
              + " trusted proxy confirms; set trusted-proxies and forwarded-header of the listener "
              + origin.listener());
    }
    return isRefused;
  }

  private static boolean isAdmitted(
      AuthMethod method, Realm realm, Origin origin, List<String> whyNot) {
    boolean admitted = Admission.isForSome(realm, method, origin);
    if (!admitted) {
      whyNot.add(Admission.whyNot(method, "anybody", origin));
    }
    return admitted;
  }

  private Method methodOf(Claim claim) {
    Method found = claim.authenticator() != null ? dynamic : methods.get(claim.method());
    if (found == null) {
      throw new IllegalStateException("no method " + claim.method());
    }
    return found;
  }

  private @Nullable Claim claim(
      Attempt attempt,
      Realm realm,
      AuthMethod method,
      @Nullable InetAddress address,
      List<String> whyNot) {
    if (method == AuthMethod.ANONYMOUS) {
      ListenerLogin login = Admission.login(realm, method, attempt.origin());
      String name =
          login == null || login.authid() == null ? attempt.randomAuthid() : login.authid();
      return new Claim(policy, attempt, realm, method, address, name, null);
    }
    String authid = attempt.hello().authid();
    String key = CryptosignMethod.announcedKey(attempt);
    if (authid == null && method == AuthMethod.CRYPTOSIGN && key != null) {
      Identity identity = Identity.findByKey(realm, key);
      return new Claim(policy, attempt, realm, method, address, key, identity);
    }
    if (method == AuthMethod.TLS) {
      String name = TlsMethod.nameIn(attempt);
      if (attempt.origin().certificate() == null) {
        whyNot.add("the method tls needs a client certificate");
        return null;
      }
      String claimed = authid != null ? authid : name == null ? "" : name;
      Identity identity = Identity.find(realm, claimed);
      return new Claim(policy, attempt, realm, method, address, claimed, identity);
    }
    if (method == AuthMethod.COOKIE || (authid == null && method == AuthMethod.OAUTH2)) {
      // The proof names the user. Until then, failures are counted for the address.
      return new Claim(
          policy, attempt, realm, method, address, method + "@" + Admission.text(address), null);
    }
    if (authid == null
        && method == AuthMethod.TICKET
        && realm.compatibility().leavesAuthidToAuthenticator()
        && Admission.authenticator(realm, method, attempt.origin()) != null) {
      return new Claim(policy, attempt, realm, method, address, attempt.randomAuthid(), null);
    }
    if (authid == null) {
      whyNot.add(method + " needs an authid");
      return null;
    }
    Identity identity = Identity.find(realm, authid);
    return new Claim(policy, attempt, realm, method, address, authid, identity);
  }

  /** The roles that a dynamic authenticator assigns need not be groups, and never change. */
  @Override
  public Principal current(Uri realm, Principal before) {
    Principal principal = cookies.current(realm, before);
    Realm present = directory.realm(realm);
    if (present == null) {
      return principal;
    }
    String current =
        principal.rights().isVouched() && !principal.authprovider().equals(LoginPolicy.PROVIDER)
            ? null
            : Roles.current(present, principal.rights().shared());
    return (current == null ? principal : principal.withAuthrole(current))
        .withBindingGroups(BindingDenials.groups(present, principal.rights()));
  }

  @Override
  public void loggedOut(Uri realm, Principal principal) {
    cookies.loggedOut(realm, principal);
    String id = principal.credential();
    if (id != null && principal.authmethod().equals(AuthMethod.TICKET.wireName())) {
      // This blocks until the revocation is stored, so it cannot run on an event loop.
      Thread.startVirtualThread(() -> tickets.logOut(realm, principal.authid(), id));
    }
  }
}
