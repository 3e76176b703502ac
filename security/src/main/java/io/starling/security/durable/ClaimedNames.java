package io.starling.security.durable;

import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.User;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The names that the configuration gives to the users of a realm. Others may have got them at run
 * time: an alias goes over to the declared user, and a user keeps the name that is their own.
 */
final class ClaimedNames {

  private static final Logger LOG = LoggerFactory.getLogger(ClaimedNames.class);

  /** Names and aliases of declared users, and whose they are. */
  private final Map<String, String> owners = new HashMap<>();

  ClaimedNames(List<User> declared) {
    for (User user : declared) {
      owners.put(user.username(), user.username());
      user.aliases().forEach(alias -> owners.put(alias, user.username()));
    }
  }

  /** Takes the aliases from other users that are declared to be somebody's names. */
  void takeFromOthers(SecurityDirectory draft, Uri realm) {
    Realm in = draft.realm(realm);
    for (User user : in == null ? List.<User>of() : List.copyOf(in.users())) {
      Set<String> left = new HashSet<>(user.aliases());
      left.removeIf(alias -> !owners.getOrDefault(alias, user.username()).equals(user.username()));
      if (left.size() < user.aliases().size()) {
        draft.putUser(realm, user.withAliases(left));
      }
    }
  }

  /** Returns a declared user without the aliases that are other users' own names. */
  User leftTo(User declared, Realm in) {
    Set<String> left = new HashSet<>(declared.aliases());
    left.removeIf(alias -> in.user(alias) != null);
    if (left.size() < declared.aliases().size()) {
      LOG.atWarn()
          .addKeyValue("realm", in.uri())
          .addKeyValue("user", declared.username())
          .log("a user's alias is ignored because another user has that name");
    }
    return declared.withAliases(left);
  }
}
