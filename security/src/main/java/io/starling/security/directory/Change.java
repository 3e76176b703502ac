package io.starling.security.directory;

import io.starling.security.model.User;
import io.starling.wamp.uri.Uri;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A change of a directory, reported after it has been applied. */
public sealed interface Change {

  Uri realm();

  /** A realm was added, with all its content. */
  record RealmAdded(Uri realm) implements Change {}

  /** A realm was removed. */
  record RealmRemoved(Uri realm) implements Change {}

  /** A realm's definition has changed. */
  record DefinitionChanged(Uri realm) implements Change {}

  /**
   * A user was added, changed or removed.
   *
   * @param before null for a new user
   * @param after null for a removed user
   * @param restated whether any new password records are for the same password
   */
  record UserChanged(
      Uri realm, String username, @Nullable User before, @Nullable User after, boolean restated)
      implements Change {

    /** Returns whether the user is deleted or disabled afterwards. */
    public boolean locksOut() {
      return after == null || !after.enabled();
    }

    /** Returns whether the user's tickets, refresh tokens and remembered logins end. */
    public boolean endsCredentials() {
      return locksOut() || changesCredentials();
    }

    /** Returns whether the user's password, keys or single sign-on realm have changed. */
    public boolean changesCredentials() {
      return before != null
          && after != null
          && !((restated || after.passwords().equals(before.passwords()))
              && after.authorizedKeys().equals(before.authorizedKeys())
              && Objects.equals(after.ssoRealmUri(), before.ssoRealmUri()));
    }
  }

  /** The groups or grants have changed. */
  record RulesChanged(Uri realm) implements Change {}

  /** The sources have changed. */
  record SourcesChanged(Uri realm) implements Change {}
}
