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
 * What administrative procedures work with.
 *
 * @param directory the realms
 * @param changes carries changes out
 * @param maker makes stored forms of passwords in clear
 * @param checker judges passwords in clear
 * @param routing what the router has to know of a new realm
 * @param witness is told of what was changed, and of what was refused
 * @param uploads what is too long for one message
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

  /** Judges a password in clear. */
  @FunctionalInterface
  public interface PasswordChecker {

    /** Returns whether it is the user's. */
    boolean isPasswordOf(User user, String password);
  }

  /** Returns what distinguishes a realm from a document of it. */
  RealmDifference difference(
      SecurityDirectory from, RealmContent wanted, Predicate<Role> prunes, Set<String> replaced) {
    Uri uri = wanted.definition().uri();
    return new RealmDifference(
        from.realm(uri), wanted, prunes, replaced, user -> changes.keeps(uri, user.username()));
  }

  /** Reads documents of objects of a realm, for a call whose answer has the remarks on them. */
  ObjectDocuments documents(AdminCall call, Realm realm) {
    return documents(call, realm, maker);
  }

  ObjectDocuments documents(AdminCall call, Realm realm, PasswordMaker by) {
    return new ObjectDocuments(realm, by, call::remark);
  }

  /**
   * Returns whether a caller has been granted a procedure by name: a grant for all URIs, as
   * applications like to have it, does not make administrators.
   */
  boolean isAdministrator(Realm realm, Principal caller, Uri procedure) {
    Policy.Subject subject = Subjects.of(realm, ByName.of(realm), caller.rights());
    return subject != null && subject.allows(Permission.CALL, procedure, MatchPolicy.EXACT);
  }

  /**
   * Returns the user who a caller is; null for anonymous callers and for those whom somebody else
   * vouches for, though there may be a user of the same name.
   */
  @Nullable User userOf(ServiceCall call) {
    Realm own = directory.realm(call.realm());
    Principal.Rights rights = call.principal().rights();
    return own == null || rights.isVouched() ? null : own.user(rights.subject());
  }

  /** Returns whether a call is by the user whom it is about. */
  boolean isAboutTheCaller(AdminCall call, String username) {
    User caller = userOf(call.call());
    return caller != null
        && caller.username().equals(username)
        && call.call().realm().equals(call.realm().uri());
  }

  /**
   * Returns whether a caller may do for other users what all may be granted to do for themselves:
   * they could as well change those users, which is granted by name.
   */
  boolean mayForOthers(ServiceCall call) {
    Realm own = directory.realm(call.realm());
    Policy.Subject caller =
        own == null ? null : Subjects.of(own, ByName.of(own), call.principal().rights());
    return caller != null && ByName.allows(caller, UPDATE_USERS);
  }

  /**
   * Returns whether the caller's credential reaches something of their user that has these roles;
   * empty for all roles.
   */
  boolean reaches(AdminCall call, Set<String> roles) {
    return Roles.covers(call.realm(), call.call().principal(), roles) || mayForOthers(call.call());
  }

  /** Refuses a call that is about somebody else, unless the caller {@link #mayForOthers}. */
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
