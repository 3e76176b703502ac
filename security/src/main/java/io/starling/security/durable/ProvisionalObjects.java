package io.starling.security.durable;

import io.starling.store.Cell;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.store.StoreException;
import io.starling.store.Transaction;
import io.starling.store.View;
import io.starling.wamp.uri.Uri;
import java.util.Iterator;
import java.util.Objects;
import java.util.concurrent.CompletionException;

/**
 * The realms, users and groups that a node has declared while it waited for its cluster. They lose
 * to every namesake, even a younger one, because only the namesake can have been administered.
 * Those that remain get an ordinary {@link Incarnation} before the node serves clients.
 */
final class ProvisionalObjects {

  private static final int CHUNK_BYTES = 2 << 20;

  private ProvisionalObjects() {}

  /** Renumbers all provisional objects, and blocks until that is on disk. */
  static void confirm(Store store) {
    while (true) {
      try {
        confirm(store, store.view(), Incarnation.yielding());
        return;
      } catch (CompletionException failure) {
        if (!(failure.getCause() instanceof StoreException.Conflict)) {
          throw failure;
        }
      }
    }
  }

  private static void confirm(Store store, View view, long number) {
    Iterator<Entry> objects = view.entries().filter(ProvisionalObjects::isProvisional).iterator();
    while (objects.hasNext()) {
      Transaction transaction = new Transaction();
      int bytes = 0;
      while (objects.hasNext() && bytes < CHUNK_BYTES) {
        Entry object = objects.next();
        long old = Objects.requireNonNull(Incarnation.of(object.value(Cell.WHOLE)));
        bytes += renumber(transaction, object, old, number);
        Entry binding =
            object.key().type().equals(EntryForms.REALM)
                ? view.get(StoredBinding.key(object.key().realm()))
                : null;
        if (binding != null) {
          bytes += renumber(transaction, binding, old, number);
        }
      }
      store.commit(transaction).join();
    }
  }

  static boolean isProvisional(Store store, Uri realm) {
    Entry entry = store.get(new Key(realm.text(), EntryForms.REALM, ""));
    return entry != null && isProvisional(entry);
  }

  private static boolean isProvisional(Entry entry) {
    return switch (entry.key().type()) {
      case EntryForms.REALM, EntryForms.USER, EntryForms.GROUP ->
          Incarnation.isProvisional(entry.value(Cell.WHOLE));
      default -> false;
    };
  }

  /** Skips the fields that a namesake has left, and returns the number of bytes written. */
  private static int renumber(Transaction transaction, Entry entry, long old, long number) {
    transaction.expect(entry.key(), entry.version());
    int bytes = 0;
    for (String field : entry.fields()) {
      byte[] value = entry.value(field);
      if (value != null && Objects.equals(Incarnation.of(value), old)) {
        transaction.put(entry.key(), field, Incarnation.write(EntryForms.read(value), number));
        bytes += value.length;
      }
    }
    return bytes;
  }
}
