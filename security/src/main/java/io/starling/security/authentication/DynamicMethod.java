package io.starling.security.authentication;

import io.starling.router.port.Authenticator.Challenge;
import io.starling.router.port.Authenticator.Deny;
import io.starling.router.port.Authenticator.RealmChoice;
import io.starling.router.port.Authenticator.Step;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.CallOutcome.Failure;
import io.starling.router.port.Origin;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.DynamicAuthenticator;
import io.starling.security.model.PasswordRecord;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Delegates logins to a dynamic authenticator. That procedure is called with realm, authid and
 * details, and returns a role or a dictionary: see {@link DynamicDecision}. An application error is
 * a refusal. Any other error or result fails the login, and is logged. If the procedure is
 * unavailable or times out, the client must retry.
 *
 * <p>For {@code ticket} and {@code password}, the procedure gets the client's secret. For methods
 * with a proof, it is called before the challenge and returns the credentials; the method then
 * continues as for a stored user. A refused client is still challenged, and fails at the end.
 *
 * <p>Threads: safe for all.
 */
final class DynamicMethod implements Method {

  /** The protocol errors that mean a refusal. All others mean that the procedure has failed. */
  private static final Set<Uri> REFUSALS =
      Set.of(
          WampUris.NOT_AUTHORIZED,
          WampUris.AUTHENTICATION_DENIED,
          WampUris.NO_SUCH_ROLE,
          Uri.of("wamp.error.no_such_principal"),
          Uri.of("wamp.error.authorization_denied"));

  /** Transient errors: the procedure is not registered yet, or is overloaded. */
  private static final Set<Uri> PASSING =
      Set.of(
          WampUris.NO_SUCH_PROCEDURE,
          WampUris.NO_AVAILABLE_CALLEE,
          WampUris.UNAVAILABLE,
          WampUris.TIMEOUT,
          WampUris.CANCELED,
          WampUris.NETWORK_FAILURE,
          WampUris.LIMIT_EXCEEDED,
          WampUris.RATE_LIMITED);

  private final LoginPolicy policy;
  private final LoginPool pool;
  private final Function<Origin, ListenerPolicy> listeners;
  private final Map<AuthMethod, Method> methods;
  private volatile @Nullable ProcedureCaller caller;

  /**
   * Creates the method.
   *
   * @param pool waits for procedures
   * @param methods check the proof after the procedure has decided
   */
  DynamicMethod(
      LoginPolicy policy,
      LoginPool pool,
      Map<AuthMethod, Method> methods,
      Function<Origin, ListenerPolicy> listeners) {
    this.listeners = listeners;
    this.policy = policy;
    this.pool = pool;
    this.methods = methods;
  }

  /** Sets the caller of the procedures. Until then, all logins are refused. */
  void callBy(ProcedureCaller router) {
    caller = router;
  }

  private static boolean isShown(Claim claim) {
    return claim.method() == AuthMethod.TICKET || claim.method() == AuthMethod.PASSWORD;
  }

  /** Returns whether there is nothing to prove, or it has been proven already. */
  private static boolean isWithoutChallenge(Claim claim) {
    return claim.method() == AuthMethod.TLS || claim.method() == AuthMethod.ANONYMOUS;
  }

  private Method proving(Claim claim) {
    Method found = methods.get(claim.method());
    if (found == null) {
      throw new IllegalStateException("no method " + claim.method());
    }
    return found;
  }

  @Override
  public boolean fits(Claim claim) {
    return isShown(claim) || isWithoutChallenge(claim) || proving(claim).fits(claim);
  }

  @Override
  public void begin(Claim claim, Consumer<Step> next) {
    if (isShown(claim)) {
      next.accept(
          new Challenge(
              claim.method().wireName(),
              Map.of(),
              (secret, _, then) ->
                  ask(claim, secret, then, decided -> then.accept(outcome(decided)))));
    } else {
      ask(claim, null, next, decided -> goOn(decided, next));
    }
  }

  private static Step outcome(Claim decided) {
    // This also fails a refused claim, with the procedure's reason.
    return decided.proven(Map.of());
  }

  private void goOn(Claim decided, Consumer<Step> next) {
    if (isWithoutChallenge(decided)) {
      next.accept(outcome(decided));
    } else {
      proving(decided).begin(decided, step -> next.accept(withDecision(step, decided)));
    }
  }

  /** A challenge keeps the procedure's result in memory until the client answers. */
  private static Step withDecision(Step step, Claim decided) {
    return step instanceof Challenge challenge ? challenge.keeping(decided.decision()) : step;
  }

  private void ask(
      Claim claim, @Nullable String secret, Consumer<Step> failed, Consumer<Claim> decided) {
    DynamicAuthenticator authenticator = claim.authenticator();
    ProcedureCaller router = caller;
    if (authenticator == null || router == null) {
      failed.accept(policy.mishap(claim, "the realm no longer has a dynamic authenticator"));
    } else {
      pool.judge(
          claim,
          secret == null ? "" : secret,
          failed,
          () -> {
            CallOutcome outcome = call(router, authenticator, claim, secret);
            answered(claim, authenticator, outcome, failed, decided);
          });
    }
  }

  private CallOutcome call(
      ProcedureCaller router,
      DynamicAuthenticator authenticator,
      Claim claim,
      @Nullable String secret) {
    CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();
    router.call(
        authenticator.realmOr(claim.realm().uri()),
        authenticator.procedure(),
        AuthenticatorArguments.of(claim, secret, listeners.apply(claim.attempt().origin())),
        authenticator.timeout(),
        outcome::complete);
    return outcome.join();
  }

  private void answered(
      Claim claim,
      DynamicAuthenticator authenticator,
      CallOutcome outcome,
      Consumer<Step> failed,
      Consumer<Claim> decided) {
    String procedure = authenticator.procedure().text();
    if (outcome instanceof Failure failure && !isRefusal(failure)) {
      String why = procedure + " could not be called: " + failure.text();
      failed.accept(
          PASSING.contains(failure.error())
              ? policy.postponed(claim, Refusal.AUTHENTICATOR_FAILED, why)
              : policy.mishap(claim, why));
      return;
    }
    if (outcome instanceof Failure failure && revealsErrors(claim)) {
      policy.disproven(claim, procedure + " refused: " + failure.text());
      Object message = failure.args().isEmpty() ? null : failure.args().getFirst();
      failed.accept(new Deny(failure.error(), message instanceof String text ? text : null));
      return;
    }
    DynamicDecision decision;
    try {
      decision =
          outcome instanceof Failure failure
              ? DynamicDecision.refused(procedure + " refused: " + failure.text())
              : withinReach(claim, DynamicDecision.of(claim, outcome));
    } catch (IllegalArgumentException e) {
      failed.accept(policy.mishap(claim, procedure + " returned " + e.getMessage()));
      return;
    }
    for (PasswordRecord record : decision.passwords()) {
      policy.decoys().learn(claim.realm(), record);
    }
    decided.accept(claim.decided(decision));
  }

  /** Other protocols cannot carry an application's error. */
  private static boolean revealsErrors(Claim claim) {
    return claim.realm().compatibility().revealsAuthenticatorErrors()
        && claim.attempt().choice() != RealmChoice.FIXED;
  }

  /** Refuses a client whom the authenticator gives a realm or role that it cannot have. */
  private DynamicDecision withinReach(Claim claim, DynamicDecision decision) {
    DynamicDecision.Admitted admitted = decision.admitted();
    String obstacle = admitted == null ? null : policy.whyNotAdmitted(admitted, claim);
    return obstacle == null ? decision : DynamicDecision.refused(obstacle);
  }

  private static boolean isRefusal(Failure failure) {
    String error = failure.error().text();
    return REFUSALS.contains(failure.error())
        || !(error.startsWith("wamp.error.") || error.startsWith("starling.error."));
  }
}
