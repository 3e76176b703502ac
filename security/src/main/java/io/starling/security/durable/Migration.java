package io.starling.security.durable;

import io.starling.router.port.RealmSettings;
import io.starling.security.document.RoutingDocument;
import io.starling.security.document.StoredObjects;
import io.starling.store.Cell;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.store.Transaction;
import io.starling.store.View;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts old store entries to the current format: users stored as one value, realms without
 * routing settings, and notes of {@link PastDeclarations} inside realms. It may be interrupted at
 * any time; the next start continues it.
 *
 * <p>Threads: the one that opens the store, before any object is read or written.
 */
final class Migration {

  private static final Logger LOG = LoggerFactory.getLogger(Migration.class);

  /** Set in {@link StoredDocuments#FORMS} once all objects are migrated. */
  private static final String DONE = "forms";

  /** A build that reads {@link StoredDocuments#FORMS} as a realm stops, and prints this URI. */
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
   * Migrates a store.
   *
   * @param routing the routing settings of a realm that has none stored
   */
  static void run(Store store, Function<Uri, RealmSettings> routing) {
    run(store, routing, CHUNK_BYTES);
  }

  static void run(Store store, Function<Uri, RealmSettings> routing, int chunkBytes) {
    Migration migration = new Migration(store, chunkBytes);
    Entry mark = store.get(StoredDocuments.FORMS);
    if (mark == null || !EntryForms.read(mark.value()).containsKey(DONE)) {
      migration.renewObjects(routing);
    }
    migration.takeNotesOutOfRealms();
  }

  private void renewObjects(Function<Uri, RealmSettings> routing) {
    mark(Map.of("uri", TOLD));
    commit();
    store.view().entries().forEach(entry -> renew(entry, routing));
    mark(Map.of("uri", TOLD, DONE, 2));
    commit();
    if (count > 0) {
      LOG.atInfo()
          .addKeyValue("objects", count)
          .log("data written by an older version was migrated to the current format");
    }
  }

  /** A note must outlive its realm. A store that is marked as {@link #DONE} can have such notes. */
  private void takeNotesOutOfRealms() {
    View view = store.view();
    Optional<Entry> next = view.from(new Key("\0", "", "")).findFirst();
    while (next.isPresent()) {
      String realm = next.get().key().realm();
      view.entries(realm, PastDeclarations.OWN).forEach(this::takeOut);
      next = view.from(new Key(realm + '\0', "", "")).findFirst();
    }
    commit();
  }

  private void takeOut(Entry note) {
    String[] typeAndId = note.key().id().split(" ", 2);
    Key object = new Key(note.key().realm(), typeAndId[0], typeAndId[1]);
    put(PastDeclarations.own(object), Cell.WHOLE, note.value());
    transaction.remove(note.key());
    commitIfFull();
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
        return; // Grants and sources need no migration.
      }
    }
    count++;
    commitIfFull();
  }

  private void commitIfFull() {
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
