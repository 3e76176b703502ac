package io.starling.security.durable;

import static io.starling.security.directory.SecurityDirectory.DELETED_USER;
import static io.starling.security.directory.SecurityDirectory.DELETED_USER_KEPT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.security.token.SecretStore;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.View;
import io.starling.wamp.uri.Uri;
import java.time.Instant;

/**
 * Records when users were deleted. Stored events that were addressed to a name before then are
 * hidden from the name's next holder, even if that is a dynamic identity with no creation time.
 */
final class DeletedUsers {

  private DeletedUsers() {}

  /**
   * Returns the record of a deletion that happens now.
   *
   * @param clockLeadMillis how far the fastest clock in the cluster is ahead of this node's. Events
   *     carry the time of their publisher's node
   */
  static SecretStore.Entry record(Uri realm, String username, long clockLeadMillis) {
    Instant afterAllEvents = Instant.now().plusMillis(clockLeadMillis + 1);
    String value = Long.toString(afterAllEvents.toEpochMilli());
    return new SecretStore.Entry(
        realm, DELETED_USER, username, value, afterAllEvents.plus(DELETED_USER_KEPT));
  }

  /**
   * Like {@link #record}, for a user who was deleted in their single sign-on realm. The local entry
   * keeps its creation time, so the record must last until that entry is deleted too.
   */
  static SecretStore.Entry lastingRecord(Uri realm, String username, long clockLeadMillis) {
    return new SecretStore.Entry(
        realm, DELETED_USER, username, record(realm, username, clockLeadMillis).value(), null);
  }

  /**
   * Returns when a user of this name was last deleted, in milliseconds since 1970; 0 if unknown.
   */
  static long deletedMillis(View view, Uri realm, String username) {
    Entry entry = view.get(new Key(realm.text(), DELETED_USER, username));
    return entry == null ? 0 : Long.parseLong(new String(entry.value(), UTF_8));
  }
}
