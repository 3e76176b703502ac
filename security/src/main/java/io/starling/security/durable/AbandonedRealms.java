package io.starling.security.durable;

import io.starling.security.directory.Change;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a realm without security when an edit takes it out of the configuration. Otherwise it
 * would admit everyone, although no file shows it. A secured realm stays open, so that a wrong file
 * cannot stop production.
 *
 * <p>A shared note records each removal, so that it has its effect only once. The note is stored
 * outside the realm, and so also protects a later realm of the same name.
 */
final class AbandonedRealms {

  private static final Logger LOG = LoggerFactory.getLogger(AbandonedRealms.class);

  private static final String TYPE = "abandoned";

  /** The removal has set {@code allow_connections: false}, and no one has changed that since. */
  private static final byte[] CLOSED = {1};

  private static final byte[] SETTLED = {};

  private final Store store;

  AbandonedRealms(Store store) {
    this.store = store;
  }

  static Key noteOf(Uri realm) {
    return new Key("", TYPE, realm.text());
  }

  /** Returns whether a realm's removal from the configuration has had its effect. */
  boolean isNoted(Uri realm) {
    return store.get(noteOf(realm)) != null;
  }

  /** Returns whether a realm admits no one only because it left the configuration. */
  boolean isClosed(Uri realm) {
    Entry note = store.get(noteOf(realm));
    return note != null && Arrays.equals(note.value(), CLOSED);
  }

  /**
   * Applies a realm's removal, and returns the value of its note. A prototype stays as it is,
   * because other realms inherit from it.
   */
  byte[] apply(Uri uri, SecurityDirectory draft, Proposal proposal) {
    Realm realm = draft.realm(uri);
    if (realm == null
        || realm.definition().prototype()
        || realm.isSecurityEnabled()
        || !realm.allowsConnections()) {
      return SETTLED;
    }
    draft.define(realm.definition().withoutConnections());
    proposal.afterCommit(
        () ->
            LOG.atWarn()
                .addKeyValue("realm", uri)
                .log(
                    "a realm without security was removed from the configuration, and admits no"
                        + " one; to open it, define it there again, or use 'starling apply'"));
    return CLOSED;
  }

  /** Deletes the note of a realm that is in the configuration again. */
  void declared(Uri realm, Proposal proposal) {
    if (isNoted(realm)) {
      proposal.remove(noteOf(realm));
    }
  }

  /** Once an administrator has opened or deleted a realm, a later closure is their own. */
  void changed(Change change, SecurityDirectory draft, Proposal proposal) {
    if ((change instanceof Change.DefinitionChanged || change instanceof Change.RealmRemoved)
        && isClosed(change.realm())) {
      Realm realm = draft.realm(change.realm());
      if (realm == null || !Boolean.FALSE.equals(realm.definition().allowConnections())) {
        proposal.put(noteOf(change.realm()), SETTLED);
      }
    }
  }
}
