package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.text;

import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.DocumentProblem;
import io.starling.security.document.ObjectDocuments;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.settings.OddCharacter;
import io.starling.wamp.auth.DeviceSecret;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.user.*}. */
final class UserProcedures extends MemberProcedures<User> {

  private final Uri masterRealm;

  UserProcedures(AdminContext context, Uri masterRealm) {
    super(context, "user", "username", Views.USER_SHAPE);
    this.masterRealm = masterRealm;
  }

  @Override
  List<AdminProcedure> all() {
    String user = "/realms/{realm}/users/{name}";
    List<AdminProcedure> all = new ArrayList<>(super.all());
    all.add(
        ofRealm("user.enable", call -> enable(call, true), text("name"))
            .returnsNothing()
            .tells("user.updated")
            .at("PUT " + user + "/enabled"));
    all.add(
        ofRealm("user.disable", call -> enable(call, false), text("name"))
            .returnsNothing()
            .tells("user.updated")
            .at("DELETE " + user + "/enabled"));
    all.add(
        ofRealm("user.is_enabled", call -> named(call).enabled(), text("name"))
            .returns("boolean")
            .at("GET " + user + "/enabled"));
    all.add(
        ofRealm(
                "user.change_password",
                this::changePassword,
                text("username"),
                text("new_password").secret(),
                text("old_password").secret().optional())
            .returnsNothing()
            .tells("user.credentials_changed")
            .at("POST " + user + "/change_password")
            .at("POST /realms/{realm}/services/change_password")
            .alsoInBondy("security.change_password"));
    all.add(
        ofRealm(
                "user.add_alias",
                call -> aliases(call, aliases -> with(aliases, call)),
                text("name"),
                text("alias"))
            .returnsNothing()
            .tells("user.updated")
            .at("POST " + user + "/aliases")
            .at("PUT " + user + "/aliases/{alias}"));
    all.add(
        ofRealm(
                "user.remove_alias",
                call -> aliases(call, aliases -> without(aliases, call)),
                text("name"),
                text("alias"))
            .returnsNothing()
            .tells("user.updated")
            .at("DELETE " + user + "/aliases/{alias}"));
    return all;
  }

  /** Over WAMP, a name with a colon works. HTTP's Basic scheme ends the name at the colon. */
  @Override
  Object add(AdminCall call, Map<String, @Nullable Object> document) {
    if (call.realm().uri().equals(masterRealm)
        && document.get("username") instanceof String name
        && name.contains(":")) {
      call.warn(
          "a name with a colon cannot log in to the console or over HTTP with a password; choose"
              + " another name, or add an alias without a colon");
    }
    return super.add(call, document);
  }

  @Override
  @Nullable User find(Realm realm, String name) {
    return realm.user(name);
  }

  @Override
  List<Map<String, @Nullable Object>> list(AdminCall call) {
    return Pages.ofOrdered(
        call,
        name -> call.realm().usersBehind(name).stream().filter(listed(call)),
        User::username,
        Views::user);
  }

  @Override
  String nameOf(User user) {
    return user.username();
  }

  @Override
  Role roleOf(User user) {
    return new Role.OfUser(user.username());
  }

  @Override
  Set<String> groupsOf(User user) {
    return user.groups();
  }

  @Override
  Map<String, @Nullable Object> view(User user) {
    return Views.user(user);
  }

  @Override
  User read(ObjectDocuments documents, Map<String, @Nullable Object> document) {
    return documents.user(document);
  }

  @Override
  User changed(ObjectDocuments documents, User user, Map<String, ?> changes) {
    User changed = documents.user(user, changes);
    boolean setsPassword =
        !changed.passwords().isEmpty() && !changed.passwords().equals(user.passwords());
    boolean setsKeys =
        !changed.authorizedKeys().isEmpty()
            && !changed.authorizedKeys().equals(user.authorizedKeys());
    if (setsPassword || setsKeys) {
      checkKeptHere(changed);
    }
    return changed;
  }

  /** Goes through the document parser, so that its validation applies. */
  @Override
  User withGroups(ObjectDocuments documents, User user, Set<String> groups) {
    return documents.user(user, Map.of("groups", List.copyOf(groups)));
  }

  @Override
  void put(SecurityDirectory draft, Uri realm, User user) {
    Realm in = draft.realm(realm);
    String name = user.username();
    if (in != null && in.user(name) == null && context.directory().createdMillis(realm, name) > 0) {
      // A deletion can leave the level, for example if it is concurrent with an edit of the realm.
      draft.define(in.definition().withTrustLevels(levels -> levels.without(Set.of(name))));
    }
    draft.putUser(realm, user);
  }

  @Override
  void remove(SecurityDirectory draft, Uri realm, String name) {
    draft.removeUser(realm, name);
  }

  private @Nullable Object enable(AdminCall call, boolean enabled) {
    change(call, (in, user) -> user.withEnabled(enabled));
    return null;
  }

  private @Nullable Object changePassword(AdminCall call) {
    context.checkOwner(call, call.text(0), "password");
    User user = named(call);
    boolean isOwn = context.isAboutTheCaller(call, user.username());
    if (!isOwn) {
      checkKeptHere(user);
    }
    Realm keeping = call.realm().keeperRealm(user);
    User keeper = call.realm().keeper(user);
    if (keeping == null || keeper == null) {
      throw new AdminException(
          "no_such_user", "there is no user " + user.username() + " in " + user.ssoRealmUri());
    }
    if (call.has(2) && !context.checker().isPasswordOf(keeper, call.text(2))) {
      throw new AdminException("bad_password", "the old password is wrong");
    }
    if (isOwn && !call.has(2) && !keeper.passwords().isEmpty()) {
      throw AdminException.invalid(
          "users who change their own password must also provide the old one");
    }
    if (!call.has(2) && !context.reaches(call, Set.of())) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "a credential with limited roles cannot set a password, which would have all roles");
    }
    OddCharacter.in(call.text(1))
        .ifPresent(odd -> call.remark(new DocumentProblem("password", odd)));
    DeviceSecret.warningAbout(call.text(1))
        .ifPresent(warning -> call.remark(new DocumentProblem("password", warning)));
    var records = context.maker().make(call.text(1), methods(keeping, user.username()));
    context.changes().run(draft -> setPasswords(draft, keeping.uri(), user.username(), records));
    return null;
  }

  /** Returns the methods of all realms where a user logs in with the same password. */
  private List<AuthMethod> methods(Realm keeping, String username) {
    return Stream.concat(
            Stream.of(keeping), context.directory().relyingOn(keeping.uri(), username).stream())
        .flatMap(realm -> realm.effectiveMethods().stream())
        .distinct()
        .toList();
  }

  private void setPasswords(
      SecurityDirectory draft, Uri realm, String username, List<PasswordRecord> records) {
    Realm in = draft.realm(realm);
    User present = in == null ? null : in.user(username);
    if (present == null) {
      throw new AdminException("no_such_user", "there is no user " + username + " in " + realm);
    }
    put(draft, realm, present.withPasswords(records));
  }

  /** Refuses credentials for a single sign-on user, because they would have no effect here. */
  private static void checkKeptHere(User user) {
    if (user.ssoRealmUri() != null) {
      throw AdminException.invalid(
          "the password and keys of "
              + user.username()
              + " belong to the single sign-on realm "
              + user.ssoRealmUri()
              + "; change them there");
    }
  }

  private @Nullable Object aliases(AdminCall call, UnaryOperator<Set<String>> change) {
    change(
        call,
        (in, user) ->
            context
                .documents(call, in)
                .user(user, Map.of("aliases", List.copyOf(change.apply(user.aliases())))));
    return null;
  }
}
