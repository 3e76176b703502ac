package io.starling.security.document;

import io.starling.router.port.RoutingSettings;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keys that a realm has both in the configuration and in a file of its own. */
@DocumentKeys(unknown = Unknown.WARNING)
public record RealmDeclaration(
    @Key(fallback = "\"\"", doc = "A human-readable description.") String description,
    @Key(
            fallback = "false",
            doc =
                "Makes the realm a [prototype](rights.md#share-settings-between-realms), from"
                    + " which other realms inherit. By default, clients cannot join it.")
        boolean isPrototype,
    @Key(unset = "none", doc = "URI of the prototype to inherit from.")
        @Nullable String prototypeUri,
    @Key(
            fallback = "false",
            doc =
                "Makes the realm a [single sign-on"
                    + " realm](rights.md#let-users-log-in-to-several-realms), which stores"
                    + " passwords and keys for other realms' users.")
        boolean isSsoRealm,
    @Key(unset = "none", doc = "URI of the single sign-on realm.") @Nullable String ssoRealmUri,
    @Key(
            unset = "inherited from the prototype, else true",
            doc =
                "Whether clients can join. For a prototype, this must be set to `true`"
                    + " explicitly.")
        @Nullable Boolean allowConnections,
    @Key(
            unset = "inherited from the prototype, else true",
            doc =
                "Requires clients to log in, and enforces grants. Without security, every"
                    + " client is anonymous and can do anything.")
        @Nullable Boolean securityEnabled,
    @Key(
            unset = "inherited from the prototype, else anonymous, password, wampcra, ticket",
            doc =
                "[Login methods](logins.md#choose-a-method) that clients can use, if a source"
                    + " admits them.")
        @Nullable List<String> authmethods,
    @Key(
            unset = "inherited from the prototype, else none",
            as = OAuthDocument.Issuer.class,
            doc =
                "[Issuers](tickets.md#external-token-issuers) whose tokens"
                    + " the method `oauth2` accepts.")
        @Nullable List<Map<String, Object>> oauth2Issuers,
    @Key(
            unset = "inherited from the prototype, else true",
            doc = "Closes an `oauth2` session when its token expires.")
        @Nullable Boolean oauth2CloseOnExpiry,
    @Key(
            unset = "inherited from the prototype, else true",
            doc = "Closes a `ticket` session when its ticket expires.")
        @Nullable Boolean ticketCloseOnExpiry,
    @Key(doc = "A procedure that checks logins in place of the realm's users.")
        Authenticator dynamicAuthenticator,
    @Key(doc = "A procedure that authorizes requests which no grant covers.")
        Authorizer dynamicAuthorizer,
    @Key(
            unset = "inherited from the prototype, else none",
            as = AuthorizationDocument.Keys.class,
            doc =
                "[Dynamic authorizers for single roles](rights.md#authorizers-for-single-roles), in"
                    + " place of `dynamic_authorizer`.")
        @Nullable List<Map<String, Object>> dynamicAuthorizers,
    @Key(
            unset = "inherited from the prototype, else deny",
            choices = {"deny", "most_specific"},
            doc =
                "Decides the outcome if a grant and a denial both match: `deny` or"
                    + " [`most_specific`](rights.md#let-the-most-specific-rule-win).")
        @Nullable String grantPrecedence,
    @Key(
            unset = "inherited from the prototype, else true",
            doc =
                "Applies the [denials of all of a user's groups](rights.md#denials-are-binding),"
                    + " even if a session or ticket has only some of these roles.")
        @Nullable Boolean bindingDenials,
    @Key(
            fallback = "{}",
            as = LimitsDocument.Keys.class,
            doc =
                "[Limits](limits.md) for the realm, its users and their sessions. They override"
                    + " the node's limits.")
        Map<String, Object> limits,
    @Key(
            fallback = "[]",
            as = UserDocument.Keys.class,
            doc = "[Users](security.md#secure-a-realm).")
        List<Map<String, Object>> users,
    @Key(fallback = "[]", as = GroupKeys.class, doc = "Groups of users.")
        List<Map<String, Object>> groups,
    @Key(
            fallback = "[]",
            as = SourceKeys.class,
            doc =
                "Rules for which users can log in, with which method and from which network."
                    + " Without a source, no client can join.")
        List<Map<String, Object>> sources,
    @Key(
            fallback = "[]",
            as = GrantDocument.Keys.class,
            doc = "[Permissions](rights.md) for users and groups.")
        List<Map<String, Object>> grants,
    @Key(
            unset = "none",
            doc =
                "Names of missing users or groups that the realm still refers to. `starling"
                    + " export` writes them [after a network"
                    + " partition](cluster.md#administer-a-cluster).")
        @Nullable List<String> unresolved) {

  /** The section {@code dynamic_authenticator}. */
  public record Authenticator(
      @Key(
              unset = "none",
              doc =
                  "Procedure that acts as the [dynamic"
                      + " authenticator](logins.md#dynamic-authentication).")
          @Nullable String procedure,
      @Key(unset = "the realm itself", doc = "Realm in which the procedure is registered.")
          @Nullable String realm,
      @Key(
              fallback = "[ticket, password]",
              doc = "Login methods that the procedure handles in place of the realm's users.")
          List<String> authmethods,
      @Key(
              fallback = "5s",
              min = "1ms",
              max = "1m",
              millis = true,
              doc = "Timeout for the procedure, after which the login fails.")
          Duration timeout) {}

  /** The section {@code dynamic_authorizer}. */
  public record Authorizer(
      @Key(
              unset = "none",
              doc =
                  "Procedure that acts as the [dynamic"
                      + " authorizer](rights.md#dynamic-authorization) for requests"
                      + " that are neither granted nor denied.")
          @Nullable String procedure,
      @Key(unset = "the realm itself", doc = "Realm in which the procedure is registered.")
          @Nullable String realm,
      @Key(
              fallback = "5s",
              min = "1ms",
              max = "1m",
              millis = true,
              doc = "Timeout for the procedure, after which the request is refused.")
          Duration timeout) {}

  /** A realm outside the configuration. */
  public record Standalone(
      @Key(doc = "The realm's URI, which clients send in HELLO.") String uri,
      @Key(inline = true) RealmDeclaration keys,
      @Key(inline = true) RoutingSettings routing) {}

  record GroupKeys(
      @Key(min = "1", doc = "Unique in the realm.") String name,
      @Key(fallback = "[]", doc = "The groups that it belongs to.") List<String> groups,
      @Key(
              fallback = "{}",
              as = LimitsDocument.GroupLimits.class,
              doc = "[Limits](limits.md#limits-for-groups) for its members.")
          Map<String, Object> limits,
      @Key(fallback = "{}", doc = "Your own data.") Map<String, Object> meta) {}

  record SourceKeys(
      @Key(doc = "Users, `all` or `anonymous`.") List<String> usernames,
      @Key(min = "1", doc = "The login method.") String authmethod,
      @Key(unset = "all", doc = "The clients' network. Required for `trust`.")
          @Nullable String cidr,
      @Key(fallback = "{}", doc = "Your own data.") Map<String, Object> meta,
      @Key(unset = "all", doc = "The listener that it applies to.") @Nullable String listener,
      @Key(unset = "all", doc = "The URL path on that listener.") @Nullable String path,
      @Key(unset = "none", doc = "The group of clients that are no stored users.")
          @Nullable String role,
      @Key(unset = "random", min = "1", doc = "The name of anonymous clients.")
          @Nullable String authid,
      @Key(unset = "none", doc = "A procedure that checks the login.")
          @Nullable Procedure authenticator) {}

  @DocumentKeys(unknown = Unknown.MISTAKE)
  record Procedure(@Key(inline = true) Authorizer call) {}
}
