package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.array;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.text;

import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.ObjectDocuments;
import io.starling.security.document.PasswordMaker;
import io.starling.security.model.Role;
import io.starling.security.password.MadePasswords;
import io.starling.wamp.uri.Uri;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The procedures that users and groups share. Both have a name in their realm, group memberships
 * and grants.
 *
 * @param <T> {@code User} or {@code Group}
 */
abstract class MemberProcedures<T> {

  final AdminContext context;
  private final String kind;
  private final String key;

  /** The named shape of a {@link #view}. */
  private final String shape;

  /**
   * Creates the procedures for one kind.
   *
   * @param kind {@code user} or {@code group}
   * @param key the document key that holds the name
   */
  MemberProcedures(AdminContext context, String kind, String key, String shape) {
    this.context = context;
    this.kind = kind;
    this.key = key;
    this.shape = shape;
  }

  abstract @Nullable T find(Realm realm, String name);

  abstract List<Map<String, @Nullable Object>> list(AdminCall call);

  abstract String nameOf(T member);

  abstract Role roleOf(T member);

  abstract Set<String> groupsOf(T member);

  abstract Map<String, @Nullable Object> view(T member);

  abstract T read(ObjectDocuments documents, Map<String, @Nullable Object> document);

  abstract T changed(ObjectDocuments documents, T member, Map<String, ?> changes);

  abstract T withGroups(ObjectDocuments documents, T member, Set<String> groups);

  abstract void put(SecurityDirectory draft, Uri realm, T member);

  abstract void remove(SecurityDirectory draft, Uri realm, String name);

  /** Throws if the caller may not make a change. Null stands for one that does not exist. */
  void authorize(AdminCall call, @Nullable T before, @Nullable T after) {}

  /** Returns the further keywords of {@code get} and {@code list}. */
  Argument[] readKeywords() {
    return new Argument[0];
  }

  /** Shows the member in the first argument. */
  Object get(AdminCall call) {
    return view(named(call));
  }

  /** Finds a member that the realm inherits, and therefore cannot change. */
  @Nullable T findInherited(Realm realm, String name) {
    return null;
  }

  /** Returns the list's filter: with the keyword {@code group}, only its direct members. */
  final Predicate<T> listed(AdminCall call) {
    String group = call.textKeyword("group");
    return member -> group == null || groupsOf(member).contains(group);
  }

  List<AdminProcedure> all() {
    String type = shape.substring(0, shape.indexOf(' '));
    String changed = kind + ".updated";
    String members = "/realms/{realm}/" + kind + "s";
    String member = members + "/{name}";
    return List.of(
        of("add", call -> add(call, call.dict(0)), object(kind))
            .accepts(type + "Document")
            .returns(type)
            .tells(kind + ".added")
            .at("POST " + members, key)
            .alsoInBondy("security.add_" + kind),
        of("get", this::get, text("name"))
            .returns(shape)
            .keywords(readKeywords())
            .at("GET " + member)
            .alsoInBondy("security.find_" + kind),
        of("list", this::list)
            .returns(type + "[]")
            .inPages()
            .keywords(text("group"))
            .keywords(readKeywords())
            .at("GET " + members)
            .alsoInBondy("security.list_" + kind + "s"),
        of("update", call -> update(call, call.dict(1)), text("name"), object("changes"))
            .accepts(type + "Changes {..." + type + "Document?}")
            .returns(type)
            .tells(changed)
            .at("PUT " + member)
            .alsoInBondy("security.update_" + kind),
        of("delete", this::delete, text("name"))
            .returnsNothing()
            .tells(kind + ".deleted")
            .at("DELETE " + member)
            .alsoInBondy("security.delete_" + kind),
        of("add_group", this::join, text("name"), text("group"))
            .returnsNothing()
            .tells(changed)
            .at("PUT " + member + "/groups/{group}"),
        of("add_groups", this::join, text("name"), array("groups")).returnsNothing().tells(changed),
        of("remove_group", this::leave, text("name"), text("group"))
            .returnsNothing()
            .tells(changed)
            .at("DELETE " + member + "/groups/{group}"),
        of("remove_groups", this::leave, text("name"), array("groups"))
            .returnsNothing()
            .tells(changed),
        of("grants", this::grants, text("name"))
            .returns("Grant[]")
            .inPagesBy("resources")
            .at("GET " + member + "/grants"));
  }

  private AdminProcedure of(String verb, AdminProcedure.Work work, Argument... arguments) {
    return ofRealm(kind + "." + verb, work, arguments);
  }

  private @Nullable Object join(AdminCall call) {
    return groups(call, groups -> with(groups, call));
  }

  private @Nullable Object leave(AdminCall call) {
    return groups(call, groups -> left(groups, call));
  }

  final T named(AdminCall call) {
    return named(call.realm(), call);
  }

  private T named(Realm in, AdminCall call) {
    T member = find(in, call.text(0));
    if (member == null) {
      throw new AdminException(
          "no_such_" + kind,
          findInherited(in, call.text(0)) == null
              ? "there is no " + kind + " " + call.text(0) + " in " + call.realm()
              : InheritedRules.unchangeable(in, "the " + kind + " " + call.text(0)));
    }
    return member;
  }

  /** Adds the user or group that a document describes. */
  Object add(AdminCall call, Map<String, @Nullable Object> document) {
    Realm realm = call.realm();
    T member = read(context.documents(call, realm), document);
    authorize(call, null, member);
    context
        .changes()
        .run(
            draft -> {
              if (find(call.realm(draft), nameOf(member)) != null) {
                throw new AdminException(
                    "already_exists", "the " + kind + " " + nameOf(member) + " already exists");
              }
              put(draft, realm.uri(), member);
            });
    return view(member);
  }

  /** Updates the member in the first argument from a document. */
  final Object update(AdminCall call, Map<String, @Nullable Object> document) {
    PasswordMaker passwords = new MadePasswords(context.maker());
    BiFunction<Realm, T, T> change =
        (in, member) -> changed(context.documents(call, in, passwords), member, document);
    // Hash passwords first: it is slow, and would block all other changes later.
    var _ = change.apply(call.realm(), named(call));
    return change(call, change);
  }

  /**
   * Changes the member in the first argument.
   *
   * @param change computes the new member, given the realm's state inside the change
   */
  final Object change(AdminCall call, BiFunction<Realm, T, T> change) {
    return view(
        context
            .changes()
            .call(
                draft -> {
                  Realm in = call.realm(draft);
                  T before = named(in, call);
                  T changed = change.apply(in, before);
                  authorize(call, before, changed);
                  put(draft, in.uri(), changed);
                  return changed;
                }));
  }

  @Nullable Object delete(AdminCall call) {
    context
        .changes()
        .run(
            draft -> {
              Realm in = call.realm(draft);
              T member = named(in, call);
              authorize(call, member, null);
              remove(draft, in.uri(), nameOf(member));
            });
    return null;
  }

  private @Nullable Object groups(AdminCall call, UnaryOperator<Set<String>> change) {
    change(
        call,
        (in, member) ->
            withGroups(context.documents(call, in), member, change.apply(groupsOf(member))));
    return null;
  }

  /** Removes the named groups. The member need not be in them, but they must exist. */
  private static Set<String> left(Set<String> groups, AdminCall call) {
    for (String name : call.texts(1)) {
      if (!groups.contains(name) && call.realm().effectiveGroup(name) == null) {
        throw new AdminException(
            "no_such_group", "there is no group " + name + " in " + call.realm());
      }
    }
    return without(groups, call);
  }

  static Set<String> with(Set<String> names, AdminCall call) {
    Set<String> more = new HashSet<>(names);
    more.addAll(call.texts(1));
    return more;
  }

  static Set<String> without(Set<String> names, AdminCall call) {
    Set<String> fewer = new HashSet<>(names);
    call.texts(1).forEach(fewer::remove);
    return fewer;
  }

  private Object grants(AdminCall call) {
    T inherited = findInherited(call.realm(), call.text(0));
    return RightsProcedures.grantsOf(
        call.realm(), roleOf(inherited == null ? named(call) : inherited));
  }
}
