package io.starling.security.durable;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.router.port.HistoryList;
import io.starling.security.directory.Change;
import io.starling.security.directory.Changer;
import io.starling.security.directory.NameHistory;
import io.starling.security.directory.Realm;
import io.starling.security.directory.RealmUpdate;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.RealmDefinition;
import io.starling.security.token.SecretStore;
import io.starling.store.Cell;
import io.starling.store.Commit;
import io.starling.store.Dot;
import io.starling.store.Entry;
import io.starling.store.Hlc;
import io.starling.store.Key;
import io.starling.store.Listener;
import io.starling.store.Store;
import io.starling.store.Transaction;
import io.starling.store.View;
import io.starling.store.Write;
import io.starling.wamp.uri.Uri;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the store's commits to the directory, tickets and keys. Both local and remote writes
 * reach them only through this class.
 *
 * <p>Each changed object is read from the store's current state, which may be newer than the
 * commit. The order in which the writes of several nodes arrive therefore does not matter.
 *
 * <p>Threads: called on the store's writer thread, which must not block. No thread waits for the
 * store while it holds this object's lock.
 */
final class Follower implements Listener {

  private static final Logger LOG = LoggerFactory.getLogger(Follower.class);

  private final Store store;
  private final SecurityDirectory directory;
  private final SecurityDirectory.Following following;
  private final Predicate<Key> isKept;
  private final BiConsumer<Change, SecretStore.Writing> consequences;
  private final Consumer<List<Key>> overtaken;

  /** The directory's change events for the current commit. Guarded by this. */
  private final List<Change> told = new ArrayList<>();

  /** The incarnation of each realm in the directory. Each deletion raises it. */
  private final Map<Uri, Integer> incarnations = new HashMap<>();

  private final List<OfKind> secrets = new CopyOnWriteArrayList<>();

  /** The version of the last applied commit. */
  private volatile long taken;

  /** The session that makes this node's current change, or null. */
  private volatile @Nullable Changer changer;

  private record OfKind(String kind, SecretStore.Follower follower) {}

  Follower(
      Store store,
      SecurityDirectory directory,
      SecurityDirectory.Following following,
      Predicate<Key> isKept,
      BiConsumer<Change, SecretStore.Writing> consequences,
      Consumer<List<Key>> overtaken) {
    this.store = store;
    this.directory = directory;
    this.following = following;
    this.isKept = isKept;
    this.consequences = consequences;
    this.overtaken = overtaken;
    following.readNamesFrom(this::historyOf);
    directory.onChange(
        change -> {
          if (Thread.holdsLock(this)) { // Other callers change transient users.
            told.add(change);
          }
        });
  }

  private NameHistory historyOf(Uri realm, String username) {
    View view = store.view();
    Entry user = view.get(EntryForms.userKey(realm, username));
    long deleted = DeletedUsers.deletedMillis(view, realm, username);
    if (user == null) {
      return new NameHistory(0, deleted, 0);
    }
    long written = user.cells().stream().mapToLong(it -> Hlc.millis(it.hlc())).max().orElse(0);
    return new NameHistory(Incarnation.createdMillis(user.value(Cell.WHOLE)), deleted, written);
  }

  /** Loads all objects, and starts to follow changes. */
  synchronized void start() {
    View view = store.listen(this);
    Map<String, List<Entry>> realms = new LinkedHashMap<>();
    view.entries()
        .filter(entry -> EntryForms.isObject(entry.key()) && EntryForms.isWhole(entry))
        .forEach(
            entry ->
                realms.computeIfAbsent(entry.key().realm(), _ -> new ArrayList<>()).add(entry));
    realms.forEach(
        (realm, entries) -> {
          incarnations.put(Uri.of(realm), view.incarnation(realm));
          takeWhole(view, Uri.of(realm), entries);
        });
    taken = view.version();
  }

  /** Returns a store view that the directory has caught up with. Listeners must not call this. */
  View caughtUp() {
    View view = store.view();
    if (taken < view.version()) {
      // An empty commit completes only after all earlier commits have been reported.
      store.commit(new Transaction()).join();
    }
    return view;
  }

  /** Sets the session that makes this node's next change; null for none. */
  void expect(@Nullable Changer session) {
    changer = session;
  }

  @Override
  public synchronized void changed(Commit commit) {
    boolean isOurs = isOurs(commit);
    Changer by = isOurs ? changer : null;
    told.clear();
    if (by == null) {
      take(commit);
    } else {
      by.tell(() -> take(commit));
    }
    if (!isOurs) {
      noteSwallowed(commit);
      removeOvertaken();
      tellOfRemoved(commit);
    }
    taken = Math.max(taken, commit.version());
  }

  private boolean isOurs(Commit commit) {
    return !commit.writes().isEmpty() && isOurs(commit.writes().getFirst().dot());
  }

  private boolean isOurs(Dot dot) {
    return dot.actor().node().equals(store.self().node());
  }

  private void take(Commit commit) {
    Map<String, Map<Key, Commit.Change>> realms = new LinkedHashMap<>();
    for (Write write : commit.writes()) {
      if (write instanceof Write.OfDrop drop) {
        // The store decides. Two nodes can delete one realm, and its name can be in use again.
        realms.put(drop.realm(), new LinkedHashMap<>());
      }
    }
    for (Commit.Change change : commit.changes()) {
      if (EntryForms.isObject(change.key())) {
        realms
            .computeIfAbsent(change.key().realm(), _ -> new LinkedHashMap<>())
            .merge(
                change.key(),
                change,
                (first, last) -> new Commit.Change(first.key(), first.before(), last.after()));
      }
    }
    View view = store.view();
    realms.forEach((realm, changes) -> take(view, Uri.of(realm), changes.values()));
    secrets.forEach(of -> tell(of, commit));
  }

  // ---------------------------------------------------------------------------- the directory

  private void take(View view, Uri realm, Collection<Commit.Change> changes) {
    Integer known = incarnations.put(realm, view.incarnation(realm.text()));
    if (known != null && known < view.incarnation(realm.text())) {
      following.drop(realm); // It may have been recreated while this node was offline.
    }
    Entry definition = view.get(new Key(realm.text(), EntryForms.REALM, ""));
    Realm present = directory.realm(realm);
    if (definition == null || !EntryForms.isWhole(definition)) {
      following.drop(realm);
      incarnations.remove(realm);
    } else if (present == null) {
      takeWhole(
          view,
          realm,
          view.entries(realm.text())
              .filter(it -> EntryForms.isObject(it.key()) && EntryForms.isWhole(it))
              .toList());
    } else {
      RealmUpdate update = new RealmUpdate(realm);
      List<Key> ofDefinition =
          changes.stream().map(Commit.Change::key).filter(EntryForms::isOfDefinition).toList();
      if (!ofDefinition.isEmpty()) {
        update.define(redefined(present.definition(), view, definition, ofDefinition));
      }
      for (Commit.Change change : changes) {
        if (EntryForms.isOfDefinition(change.key())) {
          continue;
        }
        Entry now = view.get(change.key());
        Entry before = change.before();
        if (now != null && EntryForms.isWhole(now)) {
          put(update, before, now);
        } else if (before != null && EntryForms.isWhole(before)) {
          remove(update, before);
        }
      }
      following.take(update);
    }
  }

  /** Reads only the changed histories, unless another part of the definition has changed too. */
  private static RealmDefinition redefined(
      RealmDefinition before, View view, Entry realm, List<Key> changed) {
    if (changed.stream().anyMatch(key -> !key.type().equals(EntryForms.HISTORY))) {
      return EntryForms.definition(realm, view);
    }
    HistoryList histories = before.histories();
    for (Key key : changed) {
      histories = StoredHistories.updated(histories, view, realm, key);
    }
    return before.withHistories(histories);
  }

  /** Loads a whole realm. */
  private void takeWhole(View view, Uri realm, List<Entry> entries) {
    RealmUpdate update = new RealmUpdate(realm);
    for (Entry entry : entries) {
      if (entry.key().type().equals(EntryForms.REALM)) {
        update.define(EntryForms.definition(entry, view));
      } else if (!EntryForms.isOfDefinition(entry.key())) {
        put(update, null, entry);
      }
    }
    following.take(update);
  }

  private void put(RealmUpdate update, @Nullable Entry before, Entry now) {
    if (isKept.test(now.key())) {
      EntryForms.put(update, before, now);
    }
  }

  private void remove(RealmUpdate update, Entry before) {
    if (isKept.test(before.key())) {
      EntryForms.remove(update, before);
    }
  }

  // ---------------------------------------------------------------------------- secrets

  /**
   * Completes another node's change of a user. That node removed the dependent entries that it
   * knew. This node removes those that it wrote concurrently, such as a ticket.
   */
  private void removeOvertaken() {
    Transaction transaction = new Transaction();
    boolean[] isAny = new boolean[1];
    SecretStore.Writing removing =
        new SecretStore.Writing() {
          @Override
          public void put(SecretStore.Entry entry) {
            // The node that made the change has already written these entries.
          }

          @Override
          public void remove(Uri realm, String kind, String id) {
            Key key = new Key(realm.text(), kind, id);
            Entry entry = store.get(key);
            if (entry != null && isOurs(entry.cells().getFirst().dot())) {
              transaction.remove(key);
              isAny[0] = true;
            }
          }
        };
    List.copyOf(told).forEach(change -> consequences.accept(change, removing));
    if (isAny[0]) {
      var _ =
          store
              .commit(transaction)
              .whenComplete(
                  (_, failure) -> {
                    if (failure != null) {
                      LOG.atError()
                          .setCause(failure)
                          .log("a revocation from another node could not be applied on this node");
                    }
                  });
    }
  }

  private void noteSwallowed(Commit commit) {
    Transaction notes = LostChanges.notes(commit, store.view());
    if (notes != null) {
      var _ =
          store
              .commit(notes)
              .whenComplete(
                  (_, failure) -> {
                    if (failure != null) {
                      LOG.atWarn()
                          .setCause(failure)
                          .log("cannot report the effects of a deletion on another node");
                    }
                  });
    }
  }

  /**
   * Handles objects that this node declared while isolated, and that the cluster had already
   * removed. They are removed here too, unless another node has written them.
   */
  private void tellOfRemoved(Commit commit) {
    View view = store.view();
    List<Key> removed =
        commit.changes().stream()
            .map(PastDeclarations::removed)
            .filter(Objects::nonNull)
            .filter(key -> isOnlyOurs(view.get(key)))
            .toList();
    if (!removed.isEmpty()) {
      overtaken.accept(removed);
    }
  }

  private boolean isOnlyOurs(@Nullable Entry entry) {
    return entry != null && entry.cells().stream().allMatch(cell -> isOurs(cell.dot()));
  }

  /** Reports all entries of a kind to a follower, and then their changes. */
  synchronized void follow(String kind, SecretStore.Follower follower) {
    secrets.add(new OfKind(kind, follower));
    List<Entry> entries =
        store.view().entries().filter(entry -> entry.key().type().equals(kind)).toList();
    tell(kind, follower, decoded(entries, entry -> new SecretStore.Kept(null, secret(entry))));
  }

  SecretStore.@Nullable Entry find(Uri realm, String kind, String id) {
    return secret(store.get(new Key(realm.text(), kind, id)));
  }

  private static void tell(OfKind of, Commit commit) {
    List<Commit.Change> changes = new ArrayList<>();
    for (Commit.Change change : commit.changes()) {
      if (change.key().type().equals(of.kind)) {
        changes.add(change);
      }
    }
    if (!changes.isEmpty()) {
      tell(
          of.kind,
          commit.known() == null ? of.follower : of.follower::caughtUp,
          decoded(changes, it -> new SecretStore.Kept(secret(it.before()), secret(it.after()))));
    }
  }

  /** Decodes each item when it is read, because a copy of all values may not fit into the heap. */
  private static <T> List<SecretStore.Kept> decoded(
      List<T> items, Function<T, SecretStore.Kept> decode) {
    return new AbstractList<>() {
      @Override
      public SecretStore.Kept get(int index) {
        return decode.apply(items.get(index));
      }

      @Override
      public int size() {
        return items.size();
      }
    };
  }

  /** An entry from a newer version that cannot be read does not block the others. */
  private static void tell(
      String kind, SecretStore.Follower follower, List<SecretStore.Kept> kept) {
    try {
      follower.changed(kept);
    } catch (IllegalArgumentException unknown) {
      if (kept.size() > 1) {
        kept.forEach(each -> tell(kind, follower, List.of(each)));
        return;
      }
      LOG.atError()
          .setCause(unknown)
          .addKeyValue("kind", kind)
          .log("this version cannot read data that another node or version has written");
    }
  }

  private static SecretStore.@Nullable Entry secret(@Nullable Entry entry) {
    return entry == null
        ? null
        : new SecretStore.Entry(
            Uri.of(entry.key().realm()),
            entry.key().type(),
            entry.key().id(),
            new String(entry.value(), UTF_8),
            null);
  }
}
