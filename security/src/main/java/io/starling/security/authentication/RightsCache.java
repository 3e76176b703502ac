package io.starling.security.authentication;

import io.starling.router.port.Principal;
import io.starling.wamp.message.Copies;
import io.starling.wamp.uri.Uri;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * Interns {@link Principal.Rights}, so that sessions of the same principal share the router's
 * cached decisions. Rights that no session uses are garbage collected.
 *
 * <p>Threads: safe for all.
 */
final class RightsCache {

  /** A key stays until the next login after a collection, so huge rights are not shared. */
  private static final long SHARED_BYTES_MAX = 32 << 10;

  private record Key(Uri realm, String subject, Set<String> roles, boolean isVouched) {}

  private static final class Entry extends WeakReference<Principal.Rights> {
    final Key key;

    Entry(Key key, Principal.Rights rights, ReferenceQueue<Principal.Rights> gone) {
      super(rights, gone);
      this.key = key;
    }
  }

  private final ConcurrentMap<Key, Entry> entries = new ConcurrentHashMap<>();
  private final ReferenceQueue<Principal.Rights> gone = new ReferenceQueue<>();

  /** Returns the rights of a user with these roles in a realm. */
  Principal.Rights of(Uri realm, String subject, Set<String> roles) {
    return of(new Key(realm, subject, Copies.ofSet(roles), false));
  }

  /** Returns the rights of a client that has these groups, but no account in the realm. */
  Principal.Rights ofVouched(Uri realm, String subject, Set<String> groups) {
    return of(new Key(realm, subject, Copies.ofSet(groups), true));
  }

  private Principal.Rights of(Key key) {
    forgetGone();
    Principal.Rights made = null;
    while (true) {
      Entry present = entries.get(key);
      Principal.Rights rights = present == null ? null : present.get();
      if (rights != null) {
        return rights;
      }
      made = made == null ? make(key) : made;
      if ((key.isVouched() && made.excessBytes() > SHARED_BYTES_MAX)
          || put(key, present, new Entry(key, made, gone))) {
        return made;
      }
    }
  }

  private static Principal.Rights make(Key key) {
    return key.isVouched()
        ? Principal.Rights.vouched(key.subject(), key.roles())
        : new Principal.Rights(key.subject(), key.roles());
  }

  private boolean put(Key key, @Nullable Entry old, Entry entry) {
    return old == null ? entries.putIfAbsent(key, entry) == null : entries.replace(key, old, entry);
  }

  private void forgetGone() {
    for (Object entry = gone.poll(); entry != null; entry = gone.poll()) {
      entries.remove(((Entry) entry).key, entry);
    }
  }
}
