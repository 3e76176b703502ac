package io.starling.administration;

import io.starling.router.port.CallOutcome;
import io.starling.security.directory.Realm;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the groups of users that a token, a certificate or a dynamic authenticator admits. The
 * realm does not store them, so they come from the administrator, or from the user's open sessions.
 *
 * <p>Threads: safe for all, except event loops.
 */
public record ExternalUsers(MetaApi meta) {

  /** The keyword with which an administrator states an external user's groups. */
  public static final Argument GROUPS = Argument.array("groups");

  private static final Uri SESSIONS_OF_USER = Uri.of("starling.nodes.subscribers");

  /** The procedure needs a topic, which does not affect the sessions that it returns. */
  private static final String ANY_TOPIC = "any";

  /** Returns whether a realm can have such users. */
  public static boolean canExistIn(Realm realm) {
    return !realm.authenticators().isEmpty()
        || !realm.effectiveOAuth().issuers().isEmpty()
        || realm.effectiveSources(Role.ALL).stream()
            .anyMatch(Source::admitsCertificatesWithoutAccount)
        || realm.effectiveMethods().contains(AuthMethod.COOKIE);
  }

  /**
   * Returns the groups in a call's keyword {@link #GROUPS}, or else {@link #groupsInSessions}.
   *
   * @throws AdminException if the keyword is invalid
   */
  public List<Set<String>> groupsFor(AdminCall call, String user) {
    Object given = call.call().kwargs().get("groups");
    return given == null
        ? groupsInSessions(call.realm(), user)
        : List.of(parse(call.realm(), given));
  }

  /** Returns each distinct set of groups that a user's external logins have, on all nodes. */
  List<Set<String>> groupsInSessions(Realm realm, String user) {
    if (!realm.isSecurityEnabled() || !canExistIn(realm)) {
      return List.of();
    }
    CallOutcome outcome =
        meta.call(realm.uri(), SESSIONS_OF_USER, List.of(ANY_TOPIC, user), Map.of());
    if (outcome instanceof CallOutcome.Failure failure) {
      throw AdminException.of(failure);
    }
    return Untyped.list(((Map<?, ?>) outcome.args().getFirst()).get("sessions")).stream()
        .<Map<?, ?>>map(session -> (Map<?, ?>) session)
        .filter(session -> user.equals(session.get("authid")))
        .filter(session -> Boolean.TRUE.equals(session.get("is_external")))
        .map(ExternalUsers::groupsOf)
        .distinct()
        .toList();
  }

  private static Set<String> groupsOf(Map<?, ?> session) {
    return Untyped.list(session.get("groups")).stream()
        .map(String::valueOf)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> parse(Realm realm, Object given) {
    if (!canExistIn(realm)) {
      throw AdminException.invalid(
          "groups: "
              + realm
              + " has no external users, because it has neither token issuers nor a dynamic"
              + " authenticator");
    }
    Set<String> groups = new TreeSet<>();
    for (Object item : Untyped.list(given)) {
      if (!(item instanceof String group) || realm.effectiveGroup(group) == null) {
        throw AdminException.invalid("groups: there is no group " + item + " in " + realm);
      }
      groups.add(group);
    }
    if (groups.isEmpty()) {
      throw AdminException.invalid("groups: expected a list of at least one group");
    }
    return groups;
  }
}
