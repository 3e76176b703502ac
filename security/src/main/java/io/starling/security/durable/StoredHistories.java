package io.starling.security.durable;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.starling.router.port.HistorySettings;
import io.starling.security.document.RoutingDocument;
import io.starling.security.model.Histories;
import io.starling.store.Cell;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import io.starling.wamp.uri.Uri;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The histories of a realm in the store. Each change of one is an entry of its own, so that two
 * nodes can change different ones at once. Beneath are those that the realm was made with: they are
 * in the field {@link EntryForms#ROUTING}, where older versions have all of them, and stay there as
 * they are. Older versions pass over the entries, and keep them.
 */
final class StoredHistories {

  /** What an entry says of a history that the realm was made with, and that was deleted. */
  private static final byte[] GONE = Dicts.write(SerializerFormat.CBOR, Map.of());

  /** A change of one history reads all of its realm. Keys are compared by identity. */
  private static final LoadingCache<Entry, Optional<HistorySettings>> PARSED =
      Caffeine.newBuilder()
          .weakKeys()
          .executor(Runnable::run)
          .build(entry -> Optional.ofNullable(read(entry.value())));

  private StoredHistories() {}

  static Key key(Uri realm, String name) {
    return new Key(realm.text(), EntryForms.HISTORY, name);
  }

  /** Returns whether an entry marks a history that the realm was created with as deleted. */
  static boolean isDeletionMarker(Key key, Map<String, byte[]> fields) {
    return key.type().equals(EntryForms.HISTORY) && Arrays.equals(fields.get(Cell.WHOLE), GONE);
  }

  /**
   * Returns the histories that a realm has.
   *
   * @param made those that it was made with
   * @param entries what became of them and of others, by their names
   */
  static List<HistorySettings> over(List<HistorySettings> made, Map<String, byte[]> entries) {
    Map<String, HistorySettings> all = Histories.byName(made);
    entries.forEach((name, value) -> all.compute(name, (_, _) -> read(value)));
    return List.copyOf(all.values());
  }

  /** Like the other method, for entries of the store. */
  static List<HistorySettings> over(List<HistorySettings> made, Stream<Entry> entries) {
    Map<String, HistorySettings> all = Histories.byName(made);
    entries.forEach(
        entry -> all.compute(entry.key().id(), (_, _) -> PARSED.get(entry).orElse(null)));
    return List.copyOf(all.values());
  }

  /** Returns the history that an entry is; null when it is one that was deleted. */
  static @Nullable HistorySettings read(byte[] value) {
    Map<String, Object> form = EntryForms.read(value);
    return form.isEmpty() ? null : RoutingDocument.history(form);
  }

  /**
   * Tells which entries make some histories of others.
   *
   * @param made those that the realm was made with
   * @param writer gets the name and the value of each entry; null for one that goes
   */
  static void write(
      List<HistorySettings> made,
      List<HistorySettings> before,
      List<HistorySettings> after,
      BiConsumer<String, byte @Nullable []> writer) {
    int unchanged = 0; // A new history comes last, so the others need no names.
    while (unchanged < Math.min(before.size(), after.size())
        && before.get(unchanged).equals(after.get(unchanged))) {
      unchanged++;
    }
    Map<String, HistorySettings> old = Histories.byName(before.subList(unchanged, before.size()));
    Map<String, HistorySettings> now = Histories.byName(after.subList(unchanged, after.size()));
    now.forEach(
        (name, history) -> {
          if (!history.equals(old.get(name))) {
            writer.accept(
                name, Dicts.write(SerializerFormat.CBOR, RoutingDocument.history(history)));
          }
        });
    Set<String> gone = new HashSet<>(old.keySet());
    gone.removeAll(now.keySet());
    Set<String> beneath = Histories.byName(made).keySet();
    gone.forEach(name -> writer.accept(name, beneath.contains(name) ? GONE : null));
  }

  /**
   * Lays those of a configuration over the present ones. Each is an object for itself: it changes
   * when the configuration has it otherwise than this node laid it last, and than the last edit of
   * any node had it.
   */
  static List<HistorySettings> laid(
      Store store, Key routing, List<HistorySettings> declared, List<HistorySettings> present) {
    Map<String, HistorySettings> own = noted(store.get(PastDeclarations.own(routing)));
    Map<String, HistorySettings> edit = noted(store.get(PastDeclarations.edit(routing)));
    Map<String, HistorySettings> said = Histories.byName(declared);
    Map<String, HistorySettings> all = Histories.byName(present);
    Stream.of(own, edit, said)
        .flatMap(some -> some.keySet().stream())
        .distinct()
        .filter(name -> !Objects.equals(said.get(name), own.get(name)))
        .filter(name -> !Objects.equals(said.get(name), edit.get(name)))
        .forEach(
            name -> {
              HistorySettings history = said.get(name);
              if (history == null) {
                all.remove(name);
              } else {
                all.put(name, history);
              }
            });
    return List.copyOf(all.values());
  }

  private static Map<String, HistorySettings> noted(@Nullable Entry note) {
    return note == null || !EntryForms.isWhole(note) || note.value().length == 0
        ? Map.of()
        : Histories.byName(RoutingDocument.read(EntryForms.read(note.value())).eventHistory());
  }
}
