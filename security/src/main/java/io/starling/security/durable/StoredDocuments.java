package io.starling.security.durable;

import io.starling.router.port.HistoryList;
import io.starling.router.port.RealmSettings;
import io.starling.security.directory.RealmUpdate;
import io.starling.security.document.DocumentException;
import io.starling.security.document.RealmDocuments;
import io.starling.store.Cell;
import io.starling.store.Key;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Builds realm documents from store entries, for example those in a backup. These entries have not
 * passed through {@link Migration}.
 */
public final class StoredDocuments {

  /**
   * The entry with the store's format version. If it is missing, the next start checks all objects.
   */
  public static final Key FORMS = new Key("", EntryForms.REALM, "");

  /** The list in a realm's document for each type of object. */
  private static final Map<String, String> LISTS =
      Map.of(
          EntryForms.USER,
          "users",
          EntryForms.GROUP,
          "groups",
          EntryForms.ANONYMOUS_GROUP,
          "groups",
          EntryForms.GRANT,
          "grants",
          EntryForms.SOURCE,
          "sources",
          EntryForms.COOKIE_SOURCE,
          "sources",
          EntryForms.LISTENER_SOURCE,
          "sources");

  private StoredDocuments() {}

  /**
   * Returns the documents of all realms that entries define.
   *
   * @param entries the fields of each entry; those that are not realm objects are skipped
   * @param routing the routing settings of a realm whose entries have none
   */
  public static List<RealmDocuments.Document> of(
      Map<Key, Map<String, byte[]>> entries, Function<Uri, RealmSettings> routing) {
    Map<String, Map<String, Object>> documents = new LinkedHashMap<>();
    Map<String, RealmSettings> settings = new HashMap<>();
    Map<String, Map<String, byte[]>> histories = new HashMap<>();
    entries.forEach(
        (key, fields) -> {
          if (!EntryForms.isObject(key)
              || !fields.containsKey(Cell.WHOLE)
              || key.type().equals(StoredBinding.NAME)) {
            return;
          }
          if (key.type().equals(EntryForms.HISTORY)) {
            histories
                .computeIfAbsent(key.realm(), _ -> new LinkedHashMap<>())
                .put(key.id(), Objects.requireNonNull(fields.get(Cell.WHOLE)));
            return;
          }
          Map<String, Object> realm = documents.computeIfAbsent(key.realm(), _ -> new HashMap<>());
          if (key.type().equals(EntryForms.REALM)) {
            byte[] binding =
                entries.getOrDefault(StoredBinding.key(key.realm()), Map.of()).get(Cell.WHOLE);
            realm.putAll(StoredBinding.document(key, fields, binding));
            RealmSettings stored = EntryForms.routing(Uri.of(key.realm()), fields);
            settings.put(key.realm(), stored == null ? routing.apply(Uri.of(key.realm())) : stored);
          } else {
            listOf(realm, String.valueOf(LISTS.get(key.type())))
                .add(EntryForms.document(key, fields));
          }
        });
    List<RealmDocuments.Document> all = new ArrayList<>();
    documents.forEach(
        (uri, document) -> {
          RealmSettings of = settings.get(uri);
          if (of != null) {
            all.add(
                new RealmDocuments.Document(
                    document,
                    of.withHistories(
                        StoredHistories.over(
                            HistoryList.of(of.histories()),
                            histories.getOrDefault(uri, Map.of())))));
          }
        });
    return all;
  }

  /**
   * Checks that an entry can be parsed, if it is an object of a realm.
   *
   * @throws IllegalArgumentException if this version could not have written it
   */
  public static void check(Key key, Map<String, byte[]> fields) {
    if (EntryForms.isObject(key) && fields.containsKey(Cell.WHOLE)) {
      try {
        EntryForms.put(new RealmUpdate(Uri.of(key.realm())), key, Map.of(), fields);
      } catch (DocumentException | ProtocolViolation | ClassCastException e) {
        throw new IllegalArgumentException(key + ": " + e.getMessage(), e);
      }
    }
  }

  @SuppressWarnings("unchecked") // Made here.
  private static List<Object> listOf(Map<String, Object> document, String list) {
    return (List<Object>) document.computeIfAbsent(list, _ -> new ArrayList<>());
  }
}
