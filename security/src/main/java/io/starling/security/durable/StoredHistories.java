package io.starling.security.durable;

import io.starling.router.port.HistoryList;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.RoutingSettings;
import io.starling.security.document.RoutingDocument;
import io.starling.security.model.Histories;
import io.starling.store.Cell;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.store.View;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores a realm's histories. The initial ones stay unchanged in the field {@link
 * EntryForms#ROUTING}. Each changed history overrides them with its own entry, so that two nodes
 * can change different histories concurrently.
 */
final class StoredHistories {

  /** The value that marks an initial history as deleted. */
  private static final byte[] GONE = Dicts.write(SerializerFormat.CBOR, Map.of());

  private StoredHistories() {}

  static Key key(Uri realm, String name) {
    return new Key(realm.text(), EntryForms.HISTORY, name);
  }

  /** Returns whether an entry marks a history that the realm was created with as deleted. */
  static boolean isDeletionMarker(Key key, Map<String, byte[]> fields) {
    return key.type().equals(EntryForms.HISTORY) && Arrays.equals(fields.get(Cell.WHOLE), GONE);
  }

  /**
   * Returns a realm's current histories.
   *
   * @param made its initial histories
   * @param entries the overriding entries, by history name
   */
  static HistoryList over(HistoryList made, Map<String, byte[]> entries) {
    HistoryList all = made;
    for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
      all = with(all, entry.getKey(), read(entry.getValue()));
    }
    return all;
  }

  /** Like the other method, for entries of the store. */
  static HistoryList over(HistoryList made, Stream<Entry> entries) {
    return over(made, entries.collect(Collectors.toMap(entry -> entry.key().id(), Entry::value)));
  }

  /**
   * Returns a realm's histories after one of them has changed in the store.
   *
   * @param realm the entry of the realm
   */
  static HistoryList updated(HistoryList before, View store, Entry realm, Key changed) {
    Entry entry = store.get(changed);
    return with(
        before,
        changed.id(),
        entry != null && EntryForms.isWhole(entry)
            ? read(entry.value())
            : EntryForms.definition(realm.key(), EntryForms.fields(realm), null)
                .histories()
                .find(changed.id()));
  }

  static HistoryList with(HistoryList all, String name, @Nullable HistorySettings history) {
    return history == null ? all.without(name) : all.with(history);
  }

  /** Decodes a history; null for a deletion marker. */
  static @Nullable HistorySettings read(byte[] value) {
    Map<String, Object> form = EntryForms.read(value);
    return form.isEmpty() ? null : RoutingDocument.history(form);
  }

  /**
   * Computes the entries that turn {@code before} into {@code after}.
   *
   * @param made the realm's initial histories
   * @param writer gets each entry's name and value; null deletes the entry
   */
  static void write(
      HistoryList made,
      HistoryList before,
      HistoryList after,
      BiConsumer<String, byte @Nullable []> writer) {
    for (HistoryList.Change change : after.changesSince(before)) {
      HistorySettings history = change.after();
      if (history != null) {
        writer.accept(change.name(), value(history));
      } else {
        writer.accept(change.name(), made.find(change.name()) == null ? null : GONE);
      }
    }
  }

  /** Returns the value of an entry; for null, that of a deleted history. */
  static byte[] value(@Nullable HistorySettings history) {
    return history == null
        ? GONE
        : Dicts.write(SerializerFormat.CBOR, RoutingDocument.history(history));
  }

  /**
   * Returns how a configuration changes the present histories. A history is edited if it differs
   * both from what this node last applied and from the last edit on any node.
   */
  static List<HistoryList.Change> edits(
      Store store, Key routing, List<HistorySettings> declared, HistoryList present) {
    Map<String, HistorySettings> own = noted(store.get(PastDeclarations.own(routing)));
    Map<String, HistorySettings> edit = noted(store.get(PastDeclarations.edit(routing)));
    Map<String, HistorySettings> said = Histories.byName(declared);
    return Stream.of(own, edit, said)
        .flatMap(some -> some.keySet().stream())
        .distinct()
        .filter(name -> !Objects.equals(said.get(name), own.get(name)))
        .filter(name -> !Objects.equals(said.get(name), edit.get(name)))
        .map(
            name -> {
              HistorySettings stored = present.find(name);
              HistorySettings wanted = said.get(name);
              if (wanted != null
                  && (onlySetsTime(wanted, own.get(name))
                      || onlySetsTime(wanted, edit.get(name)))) {
                wanted = stored == null ? null : stored.withExplicitTime();
              }
              return new HistoryList.Change(name, stored, wanted);
            })
        .toList();
  }

  /**
   * A note can lack the mark of an explicit time that equals the default. That difference must not
   * undo what was changed at run time.
   */
  private static boolean onlySetsTime(HistorySettings declared, @Nullable HistorySettings noted) {
    return noted != null && declared.equals(noted.withExplicitTime());
  }

  /** Returns a history as the last edit of any node has it; null if that has none. */
  static @Nullable HistorySettings lastDeclared(Store store, Uri realm, String name) {
    Key routing = new Key(realm.text(), EntryForms.ROUTING, "");
    return noted(store.get(PastDeclarations.edit(routing))).get(name);
  }

  private static Map<String, HistorySettings> noted(@Nullable Entry note) {
    RoutingSettings routing = EntryForms.notedRouting(note);
    return routing == null ? Map.of() : Histories.byName(routing.eventHistory());
  }
}
