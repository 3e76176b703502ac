package io.starling.security.model;

import io.starling.wamp.message.Copies;
import java.util.List;
import java.util.Set;

/**
 * A realm with all its content, as a document describes it.
 *
 * @param users without duplicates
 * @param groups without duplicates
 * @param unresolved names that may be dangling or ambiguous, because concurrent changes on two
 *     nodes have left them so
 */
public record RealmContent(
    RealmDefinition definition,
    List<User> users,
    List<Group> groups,
    List<Source> sources,
    List<Grant> grants,
    Set<String> unresolved) {

  /** Creates content without unresolved names. */
  public RealmContent(
      RealmDefinition definition,
      List<User> users,
      List<Group> groups,
      List<Source> sources,
      List<Grant> grants) {
    this(definition, users, groups, sources, grants, Set.of());
  }

  public RealmContent {
    users = List.copyOf(users);
    groups = List.copyOf(groups);
    sources = List.copyOf(sources);
    grants = List.copyOf(grants);
    unresolved = Copies.ofSet(unresolved);
  }

  /** Returns this content with other unresolved names. */
  public RealmContent withUnresolved(Set<String> names) {
    return new RealmContent(definition, users, groups, sources, grants, names);
  }

  /** Returns this content with other users. */
  public RealmContent withUsers(List<User> others) {
    return new RealmContent(definition, others, groups, sources, grants, unresolved);
  }

  public static RealmContent empty(RealmDefinition definition) {
    return new RealmContent(definition, List.of(), List.of(), List.of(), List.of());
  }
}
