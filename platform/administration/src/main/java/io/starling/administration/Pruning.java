package io.starling.administration;

import io.starling.security.directory.Realm;
import io.starling.security.model.RealmContent;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.wamp.message.Untyped;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the keywords {@code prune}, {@code keep_users} and {@code keep_groups} mean for a document.
 */
final class Pruning {
  static final String PRUNE = "prune";
  static final String KEEP_USERS = "keep_users";
  static final String KEEP_GROUPS = "keep_groups";

  private final boolean isOn;
  private final boolean keepsUsers;
  private final List<String> groupPrefixes;
  private final Set<String> listedUsers;
  private final Set<String> listedGroups;

  Pruning(AdminCall call, Map<String, ? extends @Nullable Object> document) {
    isOn = call.flagKeyword(PRUNE);
    keepsUsers = call.flagKeyword(KEEP_USERS);
    groupPrefixes = call.textsKeyword(KEEP_GROUPS);
    if (!isOn && (keepsUsers || !groupPrefixes.isEmpty())) {
      throw AdminException.invalid("keep_users and keep_groups work only together with prune");
    }
    for (String prefix : groupPrefixes) {
      if (prefix.contains("*") || prefix.contains(",")) {
        throw AdminException.invalid(
            "keep_groups: '"
                + prefix
                + "' is not a prefix; give each prefix separately, and without *");
      }
    }
    listedUsers = names(document.get("users"), "username");
    listedGroups = names(document.get("groups"), "name");
  }

  private static Set<String> names(@Nullable Object list, String key) {
    return PartialDocument.items(list).stream()
        .map(item -> String.valueOf(Untyped.dict(item).get(key)))
        .collect(Collectors.toSet());
  }

  boolean isOn() {
    return isOn;
  }

  /** Returns whether the document alone decides about a role, and about its grants and sources. */
  boolean covers(Role role) {
    return isOn
        && switch (role) {
          case Role.OfUser(String name) -> !keepsUsers || listedUsers.contains(name);
          case Role.OfGroup(String name) -> !keepsGroup(name);
          case Role.All _, Role.Anonymous _ -> true;
        };
  }

  boolean deletesUser(String name) {
    return isOn && !keepsUsers && !listedUsers.contains(name);
  }

  private boolean keepsGroup(String name) {
    return !listedGroups.contains(name) && groupPrefixes.stream().anyMatch(name::startsWith);
  }

  /** Lets the document's users stay in the groups that are kept. */
  RealmContent withKeptMemberships(RealmContent content, Realm present) {
    return groupPrefixes.isEmpty()
        ? content
        : content.withUsers(
            content.users().stream().map(user -> withKeptMemberships(user, present)).toList());
  }

  private User withKeptMemberships(User user, Realm present) {
    User stored = present.user(user.username());
    if (stored == null) {
      return user;
    }
    Set<String> groups = new HashSet<>(user.groups());
    stored.groups().stream()
        .filter(name -> keepsGroup(name) && present.rules().groups().containsKey(name))
        .forEach(groups::add);
    return user.withGroups(groups);
  }
}
