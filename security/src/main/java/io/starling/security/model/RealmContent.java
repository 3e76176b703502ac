package io.starling.security.model;

import io.starling.wamp.message.Copies;
import java.util.List;
import java.util.Set;

/**
 * A realm with all that belongs to it, as a document describes it.
 *
 * @param users none twice
 * @param groups none twice
 * @param unresolved the names that all of this may use though they lead to nothing, or to several:
 *     changes that were made on two nodes at once have left them behind
 */
public record RealmContent(
    RealmDefinition definition,
    List<User> users,
    List<Group> groups,
    List<Source> sources,
    List<Grant> grants,
    Set<String> unresolved) {

  /** A realm whose names all lead somewhere. */
  public RealmContent(
      RealmDefinition definition,
      List<User> users,
      List<Group> groups,
      List<Source> sources,
      List<Grant> grants) {
    this(definition, users, groups, sources, grants, Set.of());
  }

  /** Copies its arguments. */
  public RealmContent {
    users = List.copyOf(users);
    groups = List.copyOf(groups);
    sources = List.copyOf(sources);
    grants = List.copyOf(grants);
    unresolved = Copies.ofSet(unresolved);
  }

  /** Returns the same, which may use some more names. */
  public RealmContent withUnresolved(Set<String> names) {
    return new RealmContent(definition, users, groups, sources, grants, names);
  }

  /** Returns this content with other users. */
  public RealmContent withUsers(List<User> others) {
    return new RealmContent(definition, others, groups, sources, grants, unresolved);
  }

  /** Returns a realm that nothing belongs to. */
  public static RealmContent empty(RealmDefinition definition) {
    return new RealmContent(definition, List.of(), List.of(), List.of(), List.of());
  }
}
