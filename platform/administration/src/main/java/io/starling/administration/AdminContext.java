package io.starling.administration;

import io.starling.router.port.Principal;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.ServiceCall;
import io.starling.security.authentication.Roles;
import io.starling.security.authorization.ByName;
import io.starling.security.authorization.Policy;
import io.starling.security.authorization.Subjects;
import io.starling.security.directory.Changes;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.ObjectDocuments;
import io.starling.security.document.PasswordMaker;
import io.starling.security.model.Permission;
import io.starling.security.model.RealmContent;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies of administrative procedures.
 *
 * @param directory the realms
 * @param changes applies changes
 * @param maker hashes plaintext passwords
 * @param checker verifies plaintext passwords
 * @param routing provides the routing settings of a new realm
 * @param witness observes changes and refusals
 * @param uploads holds documents and results that are too large for one message
 */
public record AdminContext(
    SecurityDirectory directory,
    Changes changes,
    PasswordMaker maker,
    PasswordChecker checker,
    Function<Uri, RealmSettings> routing,
    AdminAct.Witness witness,
    Uploads uploads) {

  private static final String UPDATE_USERS = "user.update";

  /** Verifies a plaintext password. */
  @FunctionalInterface
  public interface PasswordChecker {

    boolean isPasswordOf(User user, String password);
  }

  /** Compares a realm with a document that describes it. */
  RealmDifference difference(
      SecurityDirectory from, RealmContent wanted, Predicate<Role> prunes, Set<String> replaced) {
    Uri uri = wanted.definition().uri();
    return new RealmDifference(
        from.realm(uri), wanted, prunes, replaced, user -> changes.keeps(uri, user.username()));
  }

  /** Returns a parser for a realm's objects, which adds its warnings to the call's response. */
  ObjectDocuments documents(AdminCall call, Realm realm) {
    return documents(call, realm, maker);
  }

  ObjectDocuments documents(AdminCall call, Realm realm, PasswordMaker by) {
    return new ObjectDocuments(realm, by, call::remark);
  }

  /**
   * Returns whether a caller has a grant that names the procedure. A grant for all URIs, which is
   * common for applications, does not make an administrator.
   */
  boolean isAdministrator(Realm realm, Principal caller, Uri procedure) {
    Policy.Subject subject = Subjects.of(realm, ByName.of(realm), caller.rights());
    return subject != null && subject.allows(Permission.CALL, procedure, MatchPolicy.EXACT);
  }

  /**
   * Returns the caller's stored user. Returns null for anonymous and externally authenticated
   * callers, even if a user has the same name.
   */
  @Nullable User userOf(ServiceCall call) {
    Realm own = directory.realm(call.realm());
    Principal.Rights rights = call.principal().rights();
    return own == null || rights.isVouched() ? null : own.user(rights.subject());
  }

  /** Returns whether the caller is the given user of the target realm. */
  boolean isAboutTheCaller(AdminCall call, String username) {
    User caller = userOf(call.call());
    return caller != null
        && caller.username().equals(username)
        && call.call().realm().equals(call.realm().uri());
  }

  /**
   * Returns whether a caller may use self-service procedures for other users. That needs a grant
   * that names {@code user.update}, with which the caller could change those users anyway.
   */
  boolean mayForOthers(ServiceCall call) {
    Realm own = directory.realm(call.realm());
    Policy.Subject caller =
        own == null ? null : Subjects.of(own, ByName.of(own), call.principal().rights());
    return caller != null && ByName.allows(caller, UPDATE_USERS);
  }

  /**
   * Returns whether the caller may access a credential of their user that has these roles. An empty
   * set means all roles.
   */
  boolean reaches(AdminCall call, Set<String> roles) {
    return Roles.covers(call.realm(), call.call().principal(), roles) || mayForOthers(call.call());
  }

  /** Refuses a call about another user, unless the caller {@link #mayForOthers}. */
  void checkOwner(AdminCall call, String username, String what) {
    if (!isAboutTheCaller(call, username) && !mayForOthers(call.call())) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "the "
              + what
              + " of another user can be accessed only with a grant of wamp.call that names "
              + ByName.ADMINISTRATION.getFirst()
              + "."
              + UPDATE_USERS);
    }
  }
}
