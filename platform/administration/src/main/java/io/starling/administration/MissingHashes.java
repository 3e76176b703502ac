package io.starling.administration;

import io.starling.security.directory.Changes;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.DynamicAuthenticator;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.security.password.Passwords;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the users whom a source admits by a method for which their password has no hash. A password
 * is hashed only for the methods that its realm has when it is set.
 */
record MissingHashes(Changes changes) {

  /**
   * A method that a user cannot use.
   *
   * @param keeper the realm that stores the password
   */
  record Gap(AuthMethod method, Realm keeper) {

    String remedy() {
      return (keeper.effectiveMethods().contains(method)
              ? ""
              : "add " + method + " to the authmethods of " + keeper + ", and ")
          + "set a new password with `starling user password "
          + keeper
          + " USER`";
    }
  }

  /** Returns the methods that fail for a user, even with the right password. */
  static List<Gap> of(Realm realm, User user) {
    Realm keeping = realm.keeperRealm(user);
    User keeper = realm.keeper(user);
    if (keeping == null || keeper == null || !realm.isSecurityEnabled()) {
      return List.of();
    }
    return realm.effectiveMethods().stream()
        .filter(method -> Passwords.lacksHash(keeper.passwords(), method))
        .filter(method -> checksPassword(realm, user, method))
        .map(method -> new Gap(method, keeping))
        .toList();
  }

  private static boolean checksPassword(Realm realm, User user, AuthMethod method) {
    return realm.effectiveSources(new Role.OfUser(user.username())).stream()
        .anyMatch(source -> source.method() == method && !isDynamic(realm, source));
  }

  private static boolean isDynamic(Realm realm, Source source) {
    DynamicAuthenticator authenticator =
        Optional.ofNullable(source.authenticator()).orElse(realm.authenticator());
    return authenticator != null && authenticator.methods().contains(source.method());
  }

  /** Returns one warning for each method that some of a realm's users cannot use. */
  List<String> warnings(Realm realm) {
    return warnings(realm, realm.users().stream());
  }

  private List<String> warnings(Realm realm, Stream<User> users) {
    Map<Gap, List<String>> names = new LinkedHashMap<>();
    users.forEach(
        user -> {
          for (Gap gap : of(realm, user)) {
            if (changes.keeps(realm.uri(), user.username())) { // A bootstrap token is no password.
              names.computeIfAbsent(gap, _ -> new ArrayList<>()).add(user.username());
            }
          }
        });
    return names.entrySet().stream()
        .map(
            it ->
                realm
                    + ": the passwords of these users have no hash for "
                    + it.getKey().method()
                    + ": "
                    + PartialDocument.some(it.getValue())
                    + "; their logins with that method fail until you "
                    + it.getKey().remedy())
        .toList();
  }

  /** Makes a change of a realm, and adds the warnings that it causes to its call. */
  void warnOfChange(AdminCall call, SecurityDirectory directory, Uri uri, Runnable change) {
    List<String> before = withHeirs(directory, uri).toList();
    change.run();
    withHeirs(directory, uri).filter(it -> !before.contains(it)).forEach(call::warn);
  }

  private Stream<String> withHeirs(SecurityDirectory directory, Uri uri) {
    Realm realm = directory.realm(uri);
    if (realm == null) {
      return Stream.empty();
    }
    Stream<Realm> affected =
        realm.definition().prototype()
            ? directory.realms().stream()
                .filter(heir -> Objects.equals(uri, heir.definition().prototypeUri()))
            : Stream.of(realm);
    return affected.flatMap(each -> warnings(each).stream());
  }

  /** Warns of the users whom new sources admit. A source for one user visits no other user. */
  void warnOfSources(AdminCall call, SecurityDirectory directory, List<Source> added) {
    if (added.stream().noneMatch(source -> Passwords.needsHash(source.method()))) {
      return;
    }
    Realm realm = call.realm();
    if (added.stream().anyMatch(source -> source.who().equals(Role.ALL))) {
      withHeirs(directory, realm.uri()).forEach(call::warn);
    } else {
      Stream<User> named = added.stream().map(source -> realm.user(source.username()));
      call.remark(warnings(realm, named.filter(Objects::nonNull)));
    }
  }
}
