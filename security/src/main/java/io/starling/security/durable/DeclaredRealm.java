package io.starling.security.durable;

import io.starling.router.port.RealmSettings;
import io.starling.security.directory.Realm;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.store.Key;
import io.starling.wamp.uri.Uri;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A realm's configured objects. */
record DeclaredRealm(
    Declared<RealmDefinition> definition,
    Declared<RealmSettings> routing,
    List<Declared<Group>> groups,
    List<Declared<User>> users,
    List<Declared<Grant>> grants,
    List<Declared<Source>> sources,
    Set<String> unresolved) {

  static DeclaredRealm of(RealmContent content) {
    RealmDefinition definition = content.definition();
    Uri uri = definition.uri();
    return new DeclaredRealm(
        new Declared<>(definition, EntryForms.of(definition)),
        new Declared<>(
            definition.routing(),
            new EntryForms.Form(
                new Key(uri.text(), EntryForms.ROUTING, ""),
                EntryForms.routing(definition.routing().routing()))),
        all(content.groups(), group -> EntryForms.of(uri, group)),
        all(content.users(), user -> EntryForms.of(uri, user)),
        all(content.grants(), grant -> EntryForms.of(uri, grant)),
        all(content.sources(), source -> EntryForms.of(uri, source)),
        content.unresolved());
  }

  private static <T> List<Declared<T>> all(List<T> objects, Function<T, EntryForms.Form> form) {
    return objects.stream().map(object -> new Declared<>(object, form.apply(object))).toList();
  }

  Uri uri() {
    return definition.object().uri();
  }

  /** Returns a copy with changed users, which keep their declared forms. */
  DeclaredRealm with(UnaryOperator<User> change) {
    return new DeclaredRealm(
        definition,
        routing,
        groups,
        users.stream()
            .map(user -> new Declared<>(change.apply(user.object()), user.form()))
            .toList(),
        grants,
        sources,
        unresolved);
  }

  /** Returns the users and groups among some keys that do not exist yet. */
  Set<Role> coming(Realm there, Set<Key> among) {
    Set<Role> coming = new HashSet<>();
    for (Declared<User> user : users) {
      String name = user.object().username();
      if (among.contains(user.key()) && there.user(name) == null) {
        coming.add(new Role.OfUser(name));
      }
    }
    for (Declared<Group> group : groups) {
      String name = group.object().name();
      if (among.contains(group.key()) && there.effectiveGroup(name) == null) {
        coming.add(new Role.OfGroup(name));
      }
    }
    return coming;
  }

  /** Returns the grants and sources of some roles, which are deleted and restored with them. */
  List<Key> rightsOf(Set<Role> some) {
    return Stream.concat(
            grants.stream().filter(grant -> some.contains(grant.object().role())),
            sources.stream().filter(source -> some.contains(source.object().who())))
        .map(Declared::key)
        .toList();
  }

  Stream<Declared<?>> objects() {
    return Stream.of(List.of(definition, routing), groups, users, grants, sources)
        .flatMap(List::stream);
  }

  long size() {
    return objects().mapToLong(Declared::size).sum();
  }

  /** A declared object with its store entry. */
  record Declared<T>(T object, EntryForms.Form form) {

    private static final int OBJECT_BYTES = 200;

    Key key() {
      return form.key();
    }

    /** Returns the estimated size of one copy in a transaction. */
    long size() {
      return (long) form.value().length + OBJECT_BYTES;
    }
  }
}
