package io.starling.security.authentication;

import io.starling.router.port.Authenticator;
import io.starling.router.port.ChannelBindings;
import io.starling.router.port.Origin;
import io.starling.router.port.Principal;
import io.starling.router.port.Principal.Rights;
import io.starling.security.authorization.BindingDenials;
import io.starling.security.directory.Realm;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.wamp.auth.ChannelBinding;
import io.starling.wamp.message.Authrole;
import io.starling.wamp.message.Copies;
import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets parts of the node join realms without credentials, to serve procedures there. They are
 * recognized by an origin that no external connection can have.
 *
 * <p>Threads: safe for all.
 */
public final class NodeLogins {

  private static final String NAME = "starling";

  /** Members of {@code authextra} by which a part of the node gives up the router's rights. */
  private static final String AS_BRIDGE = "as_bridge";

  private static final String AS_USER_WITH_ROLE = "as_user_with_role";

  private static final String AS_EXTERNAL_USER = "as_external_user_with_groups";

  private static final String USER_CREATED = "user_created";

  private static final String ENDPOINT = "endpoint";

  /** Equal only to itself, which makes the origin unique. */
  private static final class Own implements ChannelBindings {

    @Override
    public @Nullable ChannelBinding of(String type) {
      return null;
    }
  }

  private final Origin origin =
      new Origin(NAME, "local", null, Set.of(), true, null, Map.of(), new Own());

  /** Creates a unique origin. */
  public NodeLogins() {}

  /** Returns the origin of the node's own sessions. */
  public Origin origin() {
    return origin;
  }

  /** Returns the {@code authextra} of a session that has {@link Rights#BRIDGE}. */
  public static Map<String, Object> asBridge() {
    return Map.of(AS_BRIDGE, true);
  }

  /**
   * Returns the {@code authextra} of a session that has the permissions of the user named by its
   * authid. The session may do nothing while that user is missing or disabled.
   *
   * @param createdMillis hides the stored events that were addressed to an earlier user of that
   *     name
   */
  public static Map<String, Object> asUser(
      @Nullable Realm realm, String username, long createdMillis) {
    User user = realm == null ? null : realm.user(username);
    Roles roles = realm == null || user == null ? null : Roles.of(realm, user, null);
    return Map.of(
        AS_USER_WITH_ROLE, roles == null ? NAME : roles.name(), USER_CREATED, createdMillis);
  }

  /**
   * Returns the {@code authextra} of a session that has the permissions of a user whom a token
   * issuer or a dynamic authenticator has admitted with some groups.
   */
  public static Map<String, Object> asExternalUser(Set<String> groups, long createdMillis) {
    return Map.of(AS_EXTERNAL_USER, groups.stream().sorted().toList(), USER_CREATED, createdMillis);
  }

  /**
   * Returns the {@code authextra} of an HTTP endpoint's session, which has the permissions of a
   * role.
   *
   * @param endpoint becomes the session's credential, and so tells apart endpoints with one authid
   */
  public static Map<String, Object> asEndpoint(String role, String endpoint) {
    return Map.of(AS_EXTERNAL_USER, List.of(role), ENDPOINT, endpoint);
  }

  /** Returns whether the node's own sessions use an authmethod. */
  public static boolean isOwn(String authmethod) {
    return authmethod.equals(NAME);
  }

  /** Returns an authenticator that accepts the node's own sessions, and delegates all others. */
  public Authenticator guard(Authenticator others) {
    return new Authenticator() {
      @Override
      public void begin(Attempt attempt, Consumer<Step> next) {
        if (attempt.origin().equals(origin)) {
          next.accept(new Accept(principal(attempt.hello())));
        } else {
          others.begin(attempt, next);
        }
      }

      @Override
      public Principal current(Uri realm, Principal principal) {
        return others.current(realm, principal);
      }

      @Override
      public @Nullable Uri defaultRealm(Origin from) {
        return others.defaultRealm(from);
      }

      @Override
      public void loggedOut(Uri realm, Principal principal) {
        others.loggedOut(realm, principal);
      }
    };
  }

  private static Principal principal(HelloDetails hello) {
    String authid = hello.authid() == null ? NAME : hello.authid();
    long created = hello.authExtra().get(USER_CREATED) instanceof Long millis ? millis : 0;
    if (hello.authExtra().get(AS_EXTERNAL_USER) instanceof List<?> given) {
      List<String> groups = given.stream().map(String::valueOf).toList();
      boolean isAnonymous = groups.equals(List.of(Role.ANONYMOUS.toString())); // A reserved name.
      Rights rights = isAnonymous ? Rights.ANONYMOUS : Rights.vouched(authid, Copies.ofSet(groups));
      String role = Authrole.of(BindingDenials.chosen(groups));
      String endpoint = (String) hello.authExtra().get(ENDPOINT);
      return new Principal(authid, role, NAME, NAME, Map.of(), rights, endpoint, created);
    }
    if (hello.authExtra().get(AS_USER_WITH_ROLE) instanceof String role) {
      Rights rights = new Rights(authid, Set.of("all"));
      return new Principal(authid, role, NAME, NAME, Map.of(), rights, null, created);
    }
    Rights rights = hello.authExtra().containsKey(AS_BRIDGE) ? Rights.BRIDGE : Rights.ROUTER;
    return new Principal(authid, NAME, NAME, NAME, Map.of(), rights);
  }
}
