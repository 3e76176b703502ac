package io.starling.security.model;

import io.starling.router.port.DynamicAuthorizer;
import io.starling.router.port.HistoryList;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.Quotas;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.TrustLevels;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A realm's own settings. A null setting is inherited from the prototype, or else has a default:
 * {@link io.starling.security.directory.Realm} has the effective values.
 *
 * @param uri its unique name
 * @param description free text
 * @param prototype whether it exists for other realms to inherit from; a prototype has no prototype
 *     itself, and accepts no connections by default
 * @param prototypeUri the realm it inherits from, or null
 * @param ssoRealm whether it stores the credentials of other realms' users
 * @param ssoRealmUri the realm that keeps the credentials of its users, or null
 * @param allowConnections whether clients may join
 * @param authmethods the methods that clients may use, if a source admits them too
 * @param securityEnabled whether clients log in and need grants; otherwise all are anonymous and
 *     may do everything
 * @param routing the router's other settings
 * @param limits unset limits come from the prototype, and then from the node
 * @param oauth the trusted token issuers
 * @param ticketCloseOnExpiry whether a session is closed when its login ticket expires
 * @param authenticator the dynamic authenticator, or null
 * @param authorizer decides requests that are neither granted nor denied, or null
 * @param authorization the precedence of grants, and the authorizers of single roles
 */
public record RealmDefinition(
    Uri uri,
    String description,
    boolean prototype,
    @Nullable Uri prototypeUri,
    boolean ssoRealm,
    @Nullable Uri ssoRealmUri,
    @Nullable Boolean allowConnections,
    @Nullable List<AuthMethod> authmethods,
    @Nullable Boolean securityEnabled,
    RealmSettings routing,
    Quotas limits,
    @Nullable OAuth oauth,
    @Nullable Boolean ticketCloseOnExpiry,
    @Nullable DynamicAuthenticator authenticator,
    @Nullable DynamicAuthorizer authorizer,
    Authorization authorization) {

  /** Creates a realm that inherits its limits, token settings, authenticator and authorizers. */
  public RealmDefinition(
      Uri uri,
      String description,
      boolean prototype,
      @Nullable Uri prototypeUri,
      boolean ssoRealm,
      @Nullable Uri ssoRealmUri,
      @Nullable Boolean allowConnections,
      @Nullable List<AuthMethod> authmethods,
      @Nullable Boolean securityEnabled,
      RealmSettings routing) {
    this(
        uri,
        description,
        prototype,
        prototypeUri,
        ssoRealm,
        ssoRealmUri,
        allowConnections,
        authmethods,
        securityEnabled,
        routing,
        Quotas.NONE,
        null,
        null,
        null,
        null,
        Authorization.INHERITED);
  }

  public RealmDefinition {
    authmethods = authmethods == null ? null : List.copyOf(authmethods);
  }

  /** Returns a realm with default settings. */
  public static RealmDefinition of(Uri uri) {
    return new RealmDefinition(
        uri, "", false, null, false, null, null, null, null, RealmSettings.lenient(uri));
  }

  /** Returns this realm, with {@link #securityEnabled} set. */
  public RealmDefinition withSecurityEnabled(boolean enabled) {
    return with(copy -> copy.securityEnabled = enabled);
  }

  /** Returns this realm, with {@link #allowConnections} set to false. */
  public RealmDefinition withoutConnections() {
    return with(copy -> copy.allowConnections = false);
  }

  /** Returns this realm, with {@link #authmethods} set. */
  public RealmDefinition withAuthmethods(AuthMethod... methods) {
    return with(copy -> copy.authmethods = List.of(methods));
  }

  /** Returns the warning for something in a prototype that other realms do not inherit. */
  public static String notInherited(String prototype, String key) {
    return "realms do not inherit '"
        + key
        + "' from the prototype "
        + prototype
        + "; define it in each realm that needs it";
  }

  /** Returns this realm, with {@link #prototypeUri} set. */
  public RealmDefinition withPrototype(Uri realm) {
    return with(copy -> copy.prototypeUri = realm);
  }

  /** Returns this realm, with {@link #routing} set. */
  public RealmDefinition withRouting(RealmSettings other) {
    return with(copy -> copy.routing = other);
  }

  /** Returns the topics and patterns whose events are remembered. */
  public HistoryList histories() {
    return HistoryList.of(routing.histories());
  }

  /** Returns this realm, with {@link #histories} set. */
  public RealmDefinition withHistories(List<HistorySettings> others) {
    return withRouting(routing.withHistories(others));
  }

  /** Returns this realm, with edited trust levels. */
  public RealmDefinition withTrustLevels(UnaryOperator<TrustLevels> edit) {
    TrustLevels edited = edit.apply(routing.trustLevels());
    return edited.equals(routing.trustLevels())
        ? this
        : withRouting(
            new RealmSettings(
                routing.uri(), routing.routing().withTrustLevels(edited), routing.quotas()));
  }

  /** Returns this realm, with {@link #limits} set. */
  public RealmDefinition withLimits(Quotas said) {
    return with(copy -> copy.limits = said);
  }

  /** Returns this realm, with {@link #oauth} set. */
  public RealmDefinition withOAuth(OAuth trusted) {
    return with(copy -> copy.oauth = trusted);
  }

  /** Returns this realm, with {@link #authenticator} set. */
  public RealmDefinition withAuthenticator(DynamicAuthenticator other) {
    return with(copy -> copy.authenticator = other);
  }

  /** Returns this realm, with {@link #authorizer} set. */
  public RealmDefinition withAuthorizer(DynamicAuthorizer other) {
    return with(copy -> copy.authorizer = other);
  }

  private RealmDefinition with(Consumer<Copy> change) {
    Copy copy = new Copy(this);
    change.accept(copy);
    return new RealmDefinition(
        uri,
        description,
        prototype,
        copy.prototypeUri,
        ssoRealm,
        ssoRealmUri,
        copy.allowConnections,
        copy.authmethods,
        copy.securityEnabled,
        copy.routing,
        copy.limits,
        copy.oauth,
        ticketCloseOnExpiry,
        copy.authenticator,
        copy.authorizer,
        copy.authorization);
  }

  /** A mutable copy of the settings that can change. */
  private static final class Copy {

    @Nullable Uri prototypeUri;
    @Nullable Boolean allowConnections;
    @Nullable List<AuthMethod> authmethods;
    @Nullable Boolean securityEnabled;
    RealmSettings routing;
    Quotas limits;
    @Nullable OAuth oauth;
    @Nullable DynamicAuthenticator authenticator;
    @Nullable DynamicAuthorizer authorizer;
    Authorization authorization;

    Copy(RealmDefinition of) {
      this.prototypeUri = of.prototypeUri;
      this.allowConnections = of.allowConnections;
      this.authmethods = of.authmethods;
      this.securityEnabled = of.securityEnabled;
      this.routing = of.routing;
      this.limits = of.limits;
      this.oauth = of.oauth;
      this.authenticator = of.authenticator;
      this.authorizer = of.authorizer;
      this.authorization = of.authorization;
    }
  }
}
