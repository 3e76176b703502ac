package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.text;

import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Group;
import io.starling.security.model.User;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code starling.oauth2.client.*} and {@code starling.oauth2.resource_owner.*}.
 * Both kinds are ordinary users in a special group, which is created with its first member.
 */
final class OAuthProcedures {

  private final AdminContext context;
  private final UserProcedures users;

  /**
   * A kind of OAuth 2 user.
   *
   * @param name in procedures and topics
   * @param path in HTTP paths
   * @param group the group that marks these users
   * @param nameKey the document key for the user name
   * @param secretKey the document key for the password
   * @param error the error code for an unknown name
   */
  private record Kind(
      String name, String path, String group, String nameKey, String secretKey, String error) {}

  private static final Kind CLIENT =
      new Kind("client", "clients", "api_clients", "client_id", "client_secret", "no_such_client");

  private static final Kind RESOURCE_OWNER =
      new Kind(
          "resource_owner",
          "resource_owners",
          "resource_owners",
          "username",
          "password",
          "no_such_resource_owner");

  OAuthProcedures(AdminContext context, UserProcedures users) {
    this.context = context;
    this.users = users;
  }

  List<AdminProcedure> all() {
    return Stream.of(CLIENT, RESOURCE_OWNER).flatMap(kind -> all(kind).stream()).toList();
  }

  private List<AdminProcedure> all(Kind kind) {
    String name = "oauth2." + kind.name;
    String members = "/realms/{realm}/" + kind.path;
    String member = members + "/{name}";
    String document =
        "{...UserChanges, " + kind.nameKey + "?: string, " + kind.secretKey + "?: string}";
    AdminProcedure list =
        ofRealm(name + ".list", call -> list(kind, call))
            .returns("User[]")
            .inPages()
            .at("GET " + members)
            .alsoInBondy("api_gateway.list_" + kind.name + "s");
    if (kind.equals(RESOURCE_OWNER)) {
      list.alsoInBondy("oauth2.resource_owners.list");
    }
    return List.of(
        ofRealm(name + ".add", call -> add(kind, call), object(kind.name))
            .accepts(document)
            .returns("User")
            .tells(name + ".added")
            .at("POST " + members, "username")
            .alsoInBondy("api_gateway.add_" + kind.name),
        ofRealm(name + ".get", call -> Views.user(named(kind, call)), text("name"))
            .returns("User")
            .at("GET " + member)
            .alsoInBondy("api_gateway.fetch_" + kind.name),
        list,
        ofRealm(name + ".update", call -> update(kind, call), text("name"), object("changes"))
            .accepts(document)
            .returns("User")
            .tells(name + ".updated")
            .at("PUT " + member)
            .alsoInBondy("api_gateway.update_" + kind.name),
        ofRealm(name + ".delete", call -> delete(kind, call), text("name"))
            .returnsNothing()
            .tells(name + ".deleted")
            .at("DELETE " + member)
            .alsoInBondy("api_gateway.delete_" + kind.name));
  }

  private @Nullable Object delete(Kind kind, AdminCall call) {
    named(kind, call);
    return users.delete(call);
  }

  private static User named(Kind kind, AdminCall call) {
    User user = call.realm().user(call.text(0));
    if (user == null || !user.groups().contains(kind.group)) {
      throw new AdminException(
          kind.error, "there is no user " + call.text(0) + " in the group " + kind.group);
    }
    return user;
  }

  private Object add(Kind kind, AdminCall call) {
    Map<String, @Nullable Object> document = asUser(kind, call.dict(0));
    document.putIfAbsent("username", UUID.randomUUID().toString());
    if (document.get("password") == null) {
      throw AdminException.invalid(kind.secretKey + " is missing");
    }
    document.put("groups", groups(kind, document));
    if (document.get("username") instanceof String name) {
      call.about(name);
    }
    makeGroup(kind, call.realm());
    return users.add(call, document);
  }

  private void makeGroup(Kind kind, Realm realm) {
    if (realm.effectiveGroup(kind.group) == null) {
      context.changes().run(draft -> makeGroup(draft, realm.uri(), kind.group));
    }
  }

  /** Checks again, because a concurrent call may have created and filled the group. */
  private static void makeGroup(SecurityDirectory draft, Uri realm, String name) {
    Realm in = draft.realm(realm);
    if (in != null && in.effectiveGroup(name) == null) {
      draft.putGroup(realm, new Group(name, Set.of(), Map.of()));
    }
  }

  private static Object list(Kind kind, AdminCall call) {
    return Pages.of(
        call,
        call.realm().users().stream().filter(user -> user.groups().contains(kind.group)),
        User::username,
        Views::user);
  }

  private Object update(Kind kind, AdminCall call) {
    named(kind, call);
    Map<String, @Nullable Object> document = asUser(kind, call.dict(1));
    if (document.containsKey("groups")) {
      document.put("groups", groups(kind, document));
    }
    return users.update(call, document);
  }

  /** Renames the kind's keys to {@code username} and {@code password}. */
  private static Map<String, @Nullable Object> asUser(
      Kind kind, Map<String, @Nullable Object> said) {
    Map<String, @Nullable Object> document = new LinkedHashMap<>(said);
    if (document.containsKey(kind.nameKey)) {
      document.put("username", document.remove(kind.nameKey));
    }
    if (document.containsKey(kind.secretKey)) {
      document.put("password", document.remove(kind.secretKey));
    }
    return document;
  }

  private static List<Object> groups(Kind kind, Map<String, @Nullable Object> document) {
    Set<Object> groups = new LinkedHashSet<>();
    groups.add(kind.group);
    switch (document.get("groups")) {
      case null -> {}
      case List<?> said -> groups.addAll(said);
      case Object said -> groups.add(said);
    }
    return List.copyOf(groups);
  }
}
