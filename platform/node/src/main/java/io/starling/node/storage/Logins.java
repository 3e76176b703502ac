package io.starling.node.storage;

import io.starling.kit.Condition;
import io.starling.kit.http.IssuerClient;
import io.starling.node.config.Configuration;
import io.starling.router.Router;
import io.starling.router.port.Authenticator;
import io.starling.router.port.Origin;
import io.starling.security.authentication.CookieLogins;
import io.starling.security.authentication.ListenerPolicy;
import io.starling.security.authentication.LoginServices;
import io.starling.security.authentication.NodeLogins;
import io.starling.security.authentication.RealmAuthenticator;
import io.starling.security.authorization.Enforcement;
import io.starling.security.document.OpenTrust;
import io.starling.security.oauth.Issuers;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How a node authenticates clients: its authenticator, and the client for token issuers.
 *
 * <p>Threads: created by the thread that starts the node.
 */
public final class Logins {
  private final NodeLogins internal = new NodeLogins();
  private final Administration administration;
  private final Issuers issuers;
  private final RealmAuthenticator authenticator;

  Logins(Configuration configuration, Administration administration, IssuerClient issuerClient) {
    this.administration = administration;
    this.issuers = new Issuers(configuration.security().oauth2(), issuerClient);
    this.authenticator =
        new RealmAuthenticator(
            administration.directory(),
            configuration.security().authentication(),
            Clock.systemUTC(),
            administration.loginSecret(),
            new LoginServices(
                administration.recordUpgrade(),
                administration.tickets(),
                issuers,
                administration.revokedTokens()),
            System::nanoTime);
    Map<String, ListenerPolicy> policies = new HashMap<>();
    configuration.listeners().forEach((name, listener) -> policies.put(name, listener.logins()));
    authenticator.setListeners(policies);
  }

  public RealmAuthenticator authenticator() {
    return authenticator;
  }

  /** Returns the router's authenticator, which also admits the node and the bootstrap token. */
  public Authenticator port() {
    return internal.guard(
        administration.bootstrap().guard(authenticator, authenticator::beginRecovery));
  }

  /** Returns the origin of the node's own clients, which need no credentials. */
  public Origin origin() {
    return internal.origin();
  }

  /** Returns the alarm conditions for unreachable token issuers, and for unsafe sources. */
  public List<Condition> conditions() {
    return List.of(
        new Condition("issuer_away", Condition.Severity.WARNING, issuers::away),
        new Condition(
            "trust_without_cidr",
            Condition.Severity.WARNING,
            () -> OpenTrust.alarms(administration.directory())));
  }

  /** Connects the authenticator to a router, and ends sessions whose login is no longer valid. */
  public void serve(Router router, CookieLogins cookies) {
    administration.onRealmRemoved(authenticator::removeRealm);
    authenticator.callBy(router.client()::call);
    authenticator.acceptCookies(cookies);
    router.tellRefusedLogins(authenticator.refused()::views);
    Enforcement enforcement = new Enforcement(administration.directory(), router);
    administration.directory().onChange(enforcement);
    enforcement.follow(administration.tickets());
    enforcement.follow(administration.revokedTokens());
  }
}
