package io.starling.security.durable;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.router.port.HistoryList;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.RealmSettings;
import io.starling.security.directory.Edits;
import io.starling.security.directory.Realm;
import io.starling.security.directory.RealmUpdate;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.ObjectForms;
import io.starling.security.document.RoutingDocument;
import io.starling.security.model.Grant;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.User;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.SecretStore;
import io.starling.store.Cell;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Transaction;
import io.starling.store.View;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The store writes of one change. Its transaction commits only if no entry that it touches has
 * changed since it was read.
 *
 * <p>Threads: one.
 */
final class Proposal implements Edits, SecretStore.Writing {

  /** An entry's new value; null bytes delete it. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Value(byte @Nullable [] bytes, @Nullable Instant expires, boolean firstWins) {

    Value(byte @Nullable [] bytes, @Nullable Instant expires) {
      this(bytes, expires, false);
    }
  }

  private static final Value NOTHING = new Value(null, null);

  /**
   * A user's new state.
   *
   * @param user null if the user is removed
   * @param isNew whether it replaces a deleted user of the same name
   * @param isRestated whether any new password records are for the same password
   */
  private record EditedUser(@Nullable User user, boolean isNew, boolean isRestated) {}

  private final View seen;
  private final SecurityDirectory directory;
  private final Predicate<Key> isKept;
  private final Set<String> removedRealms = new LinkedHashSet<>();
  private final Map<Key, Value> entries = new LinkedHashMap<>();
  private final Map<Key, RealmDefinition> definitions = new LinkedHashMap<>();
  private final Map<Key, EditedUser> users = new LinkedHashMap<>();
  private final Map<Uri, Map<Grant, Boolean>> grants = new LinkedHashMap<>();
  private final List<RealmUpdate> unkept = new ArrayList<>();
  private final Set<Key> unmetered = new HashSet<>();
  private final Set<Key> denials = new HashSet<>();
  private final List<Runnable> afterCommit = new ArrayList<>();
  private LongSupplier incarnations = Incarnation::now;
  private boolean isDeletion;
  private boolean isRepair;

  /**
   * Creates an empty proposal.
   *
   * @param seen the store's state before the change
   * @param directory has applied everything in {@code seen}
   * @param isKept whether a user is stored, rather than transient
   */
  Proposal(View seen, SecurityDirectory directory, Predicate<Key> isKept) {
    this.directory = directory;
    this.seen = seen;
    this.isKept = isKept;
  }

  /** Sets the source of the {@link Incarnation} of each object that is created from now on. */
  void numberWith(LongSupplier numbers) {
    incarnations = numbers;
  }

  @Override
  public void updated(RealmUpdate update) {
    Uri uri = update.realm();
    RealmDefinition definition = update.definition();
    if (definition != null) {
      definitions.put(EntryForms.key(definition), definition);
    }
    update
        .users()
        .forEach(
            (name, user) -> {
              Key key = EntryForms.userKey(uri, name);
              if (isKept.test(key)) {
                edit(key, user, update.restates(name));
              } else {
                RealmUpdate here = new RealmUpdate(uri);
                unkept.add(
                    user == null
                        ? here.removeUser(name)
                        : update.restates(name) ? here.restate(user) : here.put(user));
              }
            });
    update
        .groups()
        .forEach(
            (name, group) -> {
              Key key = EntryForms.groupKey(uri, name);
              if (group == null) {
                remove(key);
              } else {
                put(key, Incarnation.write(ObjectForms.group(group), madeOf(key)));
              }
            });
    update
        .grants()
        .forEach(
            (grant, comes) -> {
              grants.computeIfAbsent(uri, _ -> new LinkedHashMap<>()).put(grant, comes);
              if (comes) {
                put(EntryForms.of(uri, grant));
                if (grant.effect() == Grant.Effect.DENY) {
                  denials.add(EntryForms.key(uri, grant));
                }
              } else {
                remove(EntryForms.key(uri, grant));
              }
            });
    update
        .sources()
        .forEach(
            (place, source) -> {
              if (source == null) {
                remove(EntryForms.key(uri, place));
              } else {
                put(EntryForms.of(uri, source));
              }
            });
  }

  @Override
  public void removed(Uri realm) {
    for (Map<Key, ?> all : List.of(entries, definitions, users)) {
      all.keySet().removeIf(key -> key.realm().equals(realm.text()));
    }
    unkept.removeIf(update -> update.realm().equals(realm));
    removedRealms.add(realm.text());
  }

  private void edit(Key key, @Nullable User user, boolean isRestated) {
    EditedUser last = users.get(key);
    boolean isNew =
        last == null ? removedRealms.contains(key.realm()) : last.isNew || last.user == null;
    users.put(key, new EditedUser(user, isNew, isRestated && (last == null || last.isRestated)));
  }

  /** Returns an object's incarnation, or a new one if it is missing or this change removed it. */
  private long madeOf(Key key) {
    Value last = entries.get(key);
    return madeOf(last == null ? fieldsOf(key).get(Cell.WHOLE) : last.bytes);
  }

  private long madeOf(byte @Nullable [] before) {
    Long number = Incarnation.of(before);
    if (number != null) {
      return number;
    }
    return incarnations.getAsLong();
  }

  private void put(EntryForms.Form form) {
    Dicts.requireStorable(SerializerFormat.CBOR, form.value());
    put(form.key(), form.value());
  }

  void put(Key key, byte[] value) {
    entries.put(key, new Value(value, null));
  }

  void remove(Key key) {
    entries.put(key, NOTHING);
  }

  @Override
  public void put(SecretStore.Entry entry) {
    entries.put(
        new Key(entry.realm().text(), entry.kind(), entry.id()),
        new Value(entry.value().getBytes(UTF_8), entry.expires()));
  }

  @Override
  public void putFirstWins(SecretStore.Entry entry) {
    entries.put(
        new Key(entry.realm().text(), entry.kind(), entry.id()),
        new Value(entry.value().getBytes(UTF_8), null, true));
  }

  @Override
  public void putUnmetered(SecretStore.Entry entry) {
    put(entry);
    unmetered.add(new Key(entry.realm().text(), entry.kind(), entry.id()));
  }

  boolean isMetered(Key key) {
    return !unmetered.contains(key) && !key.type().equals(CarriedPermissions.WITNESS);
  }

  @Override
  public void afterCommit(Runnable task) {
    afterCommit.add(task);
  }

  /** Runs the tasks that have waited for the commit. */
  void committed() {
    afterCommit.forEach(Runnable::run);
  }

  @Override
  public void remove(Uri realm, String kind, String id) {
    remove(new Key(realm.text(), kind, id));
  }

  /** Returns the updates of transient users. */
  List<RealmUpdate> unkept() {
    return unkept;
  }

  /** Exempts the change from the quota: it deletes something, even if it writes a marker. */
  void markAsDeletion() {
    isDeletion = true;
  }

  /** Says that the change repeats the removals of other nodes, and so revokes nothing itself. */
  void markAsRepair() {
    isRepair = true;
  }

  boolean isDeletion() {
    return isDeletion;
  }

  /** Returns whether the change writes nothing but denials, signing keys and erasures. */
  boolean onlyRestricts() {
    return users.isEmpty()
        && definitions.isEmpty()
        && entries.entrySet().stream()
            .filter(entry -> entry.getValue().bytes != null && isMetered(entry.getKey()))
            .map(Map.Entry::getKey)
            .allMatch(
                key ->
                    denials.contains(key)
                        || List.of(RealmKeys.KIND, SecretStore.ERASURE).contains(key.type()));
  }

  boolean changesDefinitions() {
    return !definitions.isEmpty();
  }

  /** Returns whether the change writes a metered entry with an expiry time. */
  boolean hasExpiringEntries() {
    return entries.keySet().stream().anyMatch(key -> expires(key) && isMetered(key));
  }

  /** Returns whether the change writes an entry with an expiry time under a key. */
  boolean expires(Key key) {
    return entries.getOrDefault(key, NOTHING).expires != null;
  }

  Set<String> removedRealms() {
    return removedRealms;
  }

  /** Returns the state of the store that the change starts from. */
  View seen() {
    return seen;
  }

  boolean isEmpty() {
    return removedRealms.isEmpty() && entries.isEmpty() && definitions.isEmpty() && users.isEmpty();
  }

  Transaction transaction() {
    Transaction transaction = new Transaction();
    for (String realm : removedRealms) {
      expect(transaction, new Key(realm, EntryForms.REALM, ""));
      transaction.dropRealm(realm);
    }
    definitions.forEach(
        (key, definition) -> {
          Map<String, byte[]> before = fieldsOf(key);
          long made = madeOf(before.get(Cell.WHOLE));
          RealmSettings last = EntryForms.routing(definition.uri(), before);
          List<HistorySettings> histories = // Durable ones always have entries of their own.
              last == null
                  ? definition.histories().stream().filter(one -> !one.durable()).toList()
                  : last.histories();
          Map<String, byte[]> fields = new LinkedHashMap<>();
          Map<String, Object> form = ObjectForms.definition(definition);
          writeBinding(
              transaction, StoredBinding.key(key.realm()), StoredBinding.takeFrom(form), made);
          fields.put(Cell.WHOLE, Incarnation.write(form, made));
          fields.put(
              EntryForms.ROUTING,
              Incarnation.write(
                  RoutingDocument.write(definition.withHistories(histories).routing().routing()),
                  made));
          write(transaction, key, before, fields);
          writeHistories(transaction, definition, HistoryList.of(histories));
        });
    users.forEach((key, edited) -> write(transaction, key, edited));
    entries.forEach(
        (key, value) -> {
          expect(transaction, key);
          if (value.bytes == null) {
            transaction.remove(key);
          } else if (value.firstWins) {
            transaction.putFirstWins(key, value.bytes);
          } else if (value.expires == null) {
            transaction.put(key, withEdits(key, Cell.WHOLE, value.bytes));
          } else {
            transaction.put(key, value.bytes, value.expires);
          }
          if (EntryForms.isObject(key)) {
            mark(transaction, key, value.bytes == null);
          }
        });
    grants.forEach(
        (uri, changes) -> {
          Realm realm = directory.realm(uri);
          if (realm != null && !removedRealms.contains(uri.text())) {
            new CarriedPermissions(seen, uri, realm.rules().grants(), changes)
                .write(transaction, !isRepair);
          }
        });
    return transaction;
  }

  private void writeBinding(Transaction transaction, Key key, Map<String, Object> form, long made) {
    Map<String, byte[]> before = fieldsOf(key);
    if (!form.isEmpty() || !before.isEmpty()) {
      write(transaction, key, before, Map.of(Cell.WHOLE, Incarnation.write(form, made)));
    }
  }

  /**
   * Writes the changed histories.
   *
   * @param made the histories that the realm was created with
   */
  private void writeHistories(
      Transaction transaction, RealmDefinition definition, HistoryList made) {
    Uri realm = definition.uri();
    StoredHistories.write(
        made,
        historiesBefore(definition, made),
        definition.histories(),
        (name, value) -> {
          Key key = StoredHistories.key(realm, name);
          expect(transaction, key);
          if (value == null) {
            transaction.remove(key);
          } else {
            transaction.put(key, value);
          }
        });
  }

  /**
   * The directory can be ahead of {@link #seen}. A history that differs for that reason has a newer
   * version in the store, so the transaction is refused and the change runs again.
   */
  private HistoryList historiesBefore(RealmDefinition definition, HistoryList made) {
    Realm realm = directory.realm(definition.uri());
    return realm == null || !fieldsOf(EntryForms.key(definition)).containsKey(Cell.WHOLE)
        ? made
        : realm.definition().histories();
  }

  private void write(Transaction transaction, Key key, EditedUser edited) {
    User user = edited.user;
    if (user == null || edited.isNew) {
      expect(transaction, key);
      transaction.remove(key);
    }
    if (user != null) {
      Map<String, byte[]> before = edited.isNew ? Map.of() : fieldsOf(key);
      write(
          transaction,
          key,
          before,
          UserFields.write(user, before, madeOf(before.get(Cell.WHOLE)), edited.isRestated));
    }
    mark(transaction, key, user == null);
  }

  /** Updates the removal mark in the note of a once-declared object. */
  private void mark(Transaction transaction, Key object, boolean isRemoved) {
    Key note = PastDeclarations.edit(object);
    Entry entry = seen.get(note);
    if (entry != null && PastDeclarations.isRemoved(entry) != isRemoved) {
      if (isRemoved) {
        transaction.put(note, PastDeclarations.REMOVED, PastDeclarations.GONE);
      } else {
        transaction.remove(note, PastDeclarations.REMOVED);
      }
    }
  }

  /** Returns an entry's fields before the change; empty if the change removes its realm. */
  private Map<String, byte[]> fieldsOf(Key key) {
    Entry entry = removedRealms.contains(key.realm()) ? null : seen.get(key);
    return entry == null ? Map.of() : EntryForms.plainFields(entry);
  }

  /** Writes only the changed fields, so that other nodes can change the rest concurrently. */
  private void write(
      Transaction transaction, Key key, Map<String, byte[]> before, Map<String, byte[]> after) {
    expect(transaction, key);
    after.forEach(
        (field, value) -> {
          byte[] last = before.get(field);
          if (last == null || !EntryForms.read(value).equals(EditedForm.withoutEdits(last))) {
            transaction.put(key, field, withEdits(key, field, value));
          }
        });
    before.keySet().stream()
        .filter(field -> !after.containsKey(field))
        .forEach(field -> transaction.remove(key, field));
  }

  private byte[] withEdits(Key key, String field, byte[] value) {
    byte[] before = EditedForm.isUsedFor(key, field) ? fieldsOf(key).get(field) : null;
    return before == null
        ? value
        : EditedForm.read(value).after(EditedForm.read(before), System.currentTimeMillis()).write();
  }

  private void expect(Transaction transaction, Key key) {
    Entry entry = seen.get(key);
    transaction.expect(key, entry == null ? 0 : entry.version());
  }
}
