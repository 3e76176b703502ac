package io.starling.security.durable;

import io.starling.router.port.RealmSettings;
import io.starling.security.document.RoutingDocument;
import io.starling.security.document.StoredObjects;
import io.starling.store.Cell;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.store.Transaction;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes anew what older versions have written in other forms: users as one value each, and realms
 * without what the router has to know of them. It may be cut off at any time; the next start goes
 * on with it.
 *
 * <p>Threads: that which opens the store, before anybody reads or writes objects.
 */
final class Migration {

  private static final Logger LOG = LoggerFactory.getLogger(Migration.class);

  /** In {@link StoredDocuments#FORMS}, when all is in the present forms. */
  private static final String DONE = "forms";

  /** What an older version reads first, takes for the URI of a realm, and tells. */
  private static final String TOLD =
      "this data was written by a newer version of Starling: start that version";

  private static final int CHUNK_BYTES = 2 << 20;

  private final Store store;
  private final int chunkBytes;
  private Transaction transaction = new Transaction();
  private int bytes;
  private long count;

  private Migration(Store store, int chunkBytes) {
    this.store = store;
    this.chunkBytes = chunkBytes;
  }

  /**
   * Brings all into the present forms.
   *
   * @param routing what the router has to know of a realm, where that is not in the store
   */
  static void run(Store store, Function<Uri, RealmSettings> routing) {
    run(store, routing, CHUNK_BYTES);
  }

  static void run(Store store, Function<Uri, RealmSettings> routing, int chunkBytes) {
    Migration migration = new Migration(store, chunkBytes);
    Entry mark = store.get(StoredDocuments.FORMS);
    if (mark != null && EntryForms.read(mark.value()).containsKey(DONE)) {
      return;
    }
    migration.mark(Map.of("uri", TOLD));
    migration.commit();
    store.view().entries().forEach(entry -> migration.renew(entry, routing));
    migration.mark(Map.of("uri", TOLD, DONE, 2));
    migration.commit();
    if (migration.count > 0) {
      LOG.atInfo()
          .addKeyValue("objects", migration.count)
          .log("data written by an older version was migrated to the current format");
    }
  }

  private void renew(Entry entry, Function<Uri, RealmSettings> routing) {
    Key key = entry.key();
    if (!EntryForms.isObject(key) || !EntryForms.isWhole(entry)) {
      return;
    }
    Map<String, byte[]> fields = EntryForms.fields(entry);
    if (Incarnation.of(fields.get(Cell.WHOLE)) != null) {
      return;
    }
    Uri realm = Uri.of(key.realm());
    switch (key.type()) {
      case EntryForms.USER ->
          UserFields.write(
                  StoredObjects.user(realm, UserFields.read(fields)),
                  fields,
                  Incarnation.now(),
                  false)
              .forEach((field, value) -> put(key, field, value));
      case EntryForms.REALM -> {
        Map<String, Object> settings = RoutingDocument.write(routing.apply(realm).routing());
        long made = Incarnation.now();
        put(key, EntryForms.ROUTING, Incarnation.write(settings, made));
        put(key, Cell.WHOLE, Incarnation.write(EntryForms.document(key, fields), made));
      }
      case EntryForms.GROUP ->
          put(
              key,
              Cell.WHOLE,
              Incarnation.write(EntryForms.document(key, fields), Incarnation.now()));
      default -> {
        return; // Grants and sources are what their names say.
      }
    }
    count++;
    if (bytes > chunkBytes) {
      commit();
    }
  }

  private void mark(Map<String, Object> said) {
    put(StoredDocuments.FORMS, Cell.WHOLE, Dicts.write(SerializerFormat.CBOR, said));
  }

  private void put(Key key, String field, byte[] value) {
    transaction.put(key, field, value);
    bytes += value.length;
  }

  private void commit() {
    store.commit(transaction).join();
    transaction = new Transaction();
    bytes = 0;
  }
}
