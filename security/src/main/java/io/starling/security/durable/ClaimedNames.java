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
 * Resolves conflicts between the names of configured users and names assigned at run time. A
 * configured user takes over another user's alias, but never another user's username.
 */
final class ClaimedNames {

  private static final Logger LOG = LoggerFactory.getLogger(ClaimedNames.class);

  /** Maps each declared name and alias to its username. */
  private final Map<String, String> owners = new HashMap<>();

  ClaimedNames(List<User> declared) {
    for (User user : declared) {
      owners.put(user.username(), user.username());
      user.aliases().forEach(alias -> owners.put(alias, user.username()));
    }
  }

  /** Removes the declared names from the aliases of other users. */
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
