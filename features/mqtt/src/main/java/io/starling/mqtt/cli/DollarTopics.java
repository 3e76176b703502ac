package io.starling.mqtt.cli;

import static io.starling.mqtt.cli.MosquittoImport.ALL;

import io.starling.security.model.Permission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * In Mosquitto's ACL, a rule that starts with a wildcard covers no topic that starts with {@code
 * $}. The equivalent grant does, so its roles need a denial. A denial also overrides grants for
 * such topics, so a role that has one of those gets none.
 */
final class DollarTopics {

  private static final String ALL_SYSTEM_TOPICS = "$SYS/#";

  private record Rule(String role, String permission, String filter) {

    boolean appliesTo(String name, String wanted) {
      return permission.equals(wanted) && (role.equals(name) || role.equals(ALL));
    }
  }

  private final List<Rule> wildcards = new ArrayList<>();
  private final List<Rule> explicit = new ArrayList<>();

  /** Adds a rule that allows something. */
  void add(String role, String permission, String filter) {
    if (filter.startsWith("#") || filter.startsWith("+")) {
      wildcards.add(new Rule(role, permission, filter));
    } else if (filter.startsWith("$")) {
      explicit.add(new Rule(role, permission, filter));
    }
  }

  /** Returns the roles to deny a permission, and reports those that a denial cannot restrict. */
  List<String> deniedRoles(
      String permission,
      Collection<String> roles,
      Consumer<String> errors,
      Consumer<String> warnings) {
    if (!filtersOf(wildcards, ALL, permission).isEmpty()
        && explicit.stream().noneMatch(rule -> rule.permission().equals(permission))) {
      return List.of(ALL);
    }
    List<String> denied = new ArrayList<>();
    for (String role : roles) {
      if (filtersOf(wildcards, role, permission).isEmpty()) {
        continue;
      }
      List<String> named = filtersOf(explicit, role, permission);
      if (named.isEmpty()) {
        denied.add(role);
      } else if (permission.equals(Permission.SUBSCRIBE) && !named.contains(ALL_SYSTEM_TOPICS)) {
        errors.accept(
            role
                + " can read "
                + named.getFirst()
                + " and also has a rule that starts with a wildcard. In Starling, the two rules"
                + " together would allow all of "
                + ALL_SYSTEM_TOPICS
                + ". Replace the wildcard with the topic levels that it stands for, or allow "
                + ALL_SYSTEM_TOPICS);
      } else {
        warnings.accept(
            role
                + " also gets "
                + permission
                + " on $ topics other than "
                + String.join(", ", named));
      }
    }
    return denied;
  }

  private static List<String> filtersOf(List<Rule> rules, String role, String permission) {
    return rules.stream().filter(it -> it.appliesTo(role, permission)).map(Rule::filter).toList();
  }
}
