package io.starling.security.authorization;

import io.starling.router.GoodbyeNotice;
import io.starling.router.Router;
import io.starling.router.port.Principal;
import io.starling.security.directory.Change;
import io.starling.security.directory.Changer;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.User;
import io.starling.security.oauth.OwnToken;
import io.starling.security.oauth.RevokedTokens;
import io.starling.security.ticket.Tickets;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Applies directory changes to a router. It ends subscriptions and registrations that are no longer
 * allowed, closes removed realms, and closes the sessions of users who were removed or disabled or
 * whose credentials changed. It must listen after the {@link DirectoryAuthorizer}, which has to see
 * a change before the router asks again.
 *
 * <p>A session that changes its own password or keys stays open. If any other change closes the
 * session that made it, that session gets its response first.
 *
 * <p>Threads: safe for all; the router acts asynchronously.
 */
public final class Enforcement implements Consumer<Change> {

  /** The close reason for sessions of a removed user. */
  public static final Uri USER_DELETED = Uri.of("starling.user.deleted");

  /** The close reason for sessions of a disabled user. */
  public static final Uri USER_DISABLED = Uri.of("starling.user.disabled");

  /** The close reason after a change of the user's password or keys. */
  public static final Uri CREDENTIALS_CHANGED = Uri.of("starling.user.credentials_changed");

  /** The close reason for sessions of a revoked ticket. */
  public static final Uri TICKET_REVOKED = Uri.of("starling.ticket.revoked");

  /** The close reason for sessions of a revoked access token. */
  public static final Uri TOKEN_REVOKED = Uri.of("starling.token.revoked");

  private final SecurityDirectory directory;
  private final Router router;

  /** Creates a listener for {@link SecurityDirectory#onChange}. */
  public Enforcement(SecurityDirectory directory, Router router) {
    this.directory = directory;
    this.router = router;
  }

  /** Closes a ticket's sessions when it is revoked. */
  public void follow(Tickets tickets) {
    tickets.onSessionsRevoked(
        (realm, which) ->
            close(realm, which, GoodbyeNotice.of(TICKET_REVOKED, "the ticket was revoked")));
  }

  /** Closes an access token's sessions when it is revoked. */
  public void follow(RevokedTokens tokens) {
    tokens.onEnded(
        (realm, which) ->
            close(
                realm,
                who -> {
                  OwnToken token = OwnToken.of(who);
                  return token != null && which.test(token);
                },
                GoodbyeNotice.of(TOKEN_REVOKED, "the access token was revoked")));
  }

  @Override
  public void accept(Change change) {
    switch (change) {
      case Change.RealmAdded(Uri realm) -> {}
      case Change.SourcesChanged(Uri realm) -> {}
      case Change.RealmRemoved(Uri realm) -> {
        router.closeRealm(realm, GoodbyeNotice.of(WampUris.CLOSE_REALM, "the realm was removed"));
        directory.inheriting(realm).forEach(heir -> router.rightsChanged(heir.uri()));
      }
      case Change.DefinitionChanged(Uri realm) -> {
        router.settingsChanged(realm);
        directory.inheriting(realm).forEach(heir -> router.settingsChanged(heir.uri()));
        sweepWithHeirs(realm);
      }
      case Change.RulesChanged(Uri realm) -> sweepWithHeirs(realm);
      case Change.UserChanged user -> changed(user);
    }
  }

  private void changed(Change.UserChanged change) {
    Uri realm = change.realm();
    User before = change.before();
    User after = change.after();
    if (before == null) {
      return; // A new user has no sessions.
    }
    if (after == null) {
      close(realm, before, GoodbyeNotice.of(USER_DELETED, "the user was removed"));
    } else if (!after.enabled()) {
      close(realm, before, GoodbyeNotice.of(USER_DISABLED, "the user was disabled"));
    } else {
      if (DirectoryAuthorizer.changesRights(before, after)) {
        router.rightsChanged(realm);
      }
      if (change.changesCredentials()) {
        Changer changer = Changer.present();
        close(
            realm,
            after,
            new GoodbyeNotice(
                CREDENTIALS_CHANGED,
                "the password or the keys were changed",
                changer == null ? 0 : changer.session()));
      }
    }
  }

  /** Closes a user's sessions, including those in realms that use this one for single sign-on. */
  private void close(Uri realm, User user, GoodbyeNotice goodbyeNotice) {
    Predicate<Principal> isHe = who -> who.authid().equals(user.username());
    close(realm, isHe, goodbyeNotice);
    for (Realm other : directory.relyingOn(realm, user.username())) {
      close(other.uri(), isHe, goodbyeNotice);
    }
  }

  /** The session that makes the change is closed after its response, unless it is exempt. */
  private void close(Uri realm, Predicate<Principal> whose, GoodbyeNotice goodbyeNotice) {
    Changer changer = Changer.present();
    if (changer != null && changer.session() > 0 && changer.session() != goodbyeNotice.exempt()) {
      router.closeSessions(
          realm,
          whose,
          new GoodbyeNotice(goodbyeNotice.reason(), goodbyeNotice.message(), changer.session()));
      changer.afterwards(() -> router.closeSessions(realm, whose, goodbyeNotice));
    } else {
      router.closeSessions(realm, whose, goodbyeNotice);
    }
  }

  private void sweepWithHeirs(Uri realm) {
    router.rightsChanged(realm);
    for (Realm heir : directory.inheriting(realm)) {
      router.rightsChanged(heir.uri());
    }
  }
}
