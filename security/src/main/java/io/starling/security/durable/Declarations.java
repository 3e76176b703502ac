package io.starling.security.durable;

import io.starling.router.port.HistoryList;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RoutingSettings;
import io.starling.router.port.TrustLevels;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.RoutingDocument;
import io.starling.security.durable.DeclaredRealm.Declared;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.settings.ConfigException;
import io.starling.store.Cell;
import io.starling.store.Entry;
import io.starling.store.Hlc;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the configured realms to the store. Only an edit of the configuration changes anything.
 *
 * <p>An object counts as edited if it differs both from what this node last applied and from the
 * last edit on any node, or if it was added or removed. Each node therefore keeps private notes of
 * what it has applied, and all nodes share a note of each object's last edit. Notes are stored
 * outside the realms, so they outlive the object, its realm and their tombstones. A node with an
 * empty disk cannot know whether its configuration is older than the cluster's. It only adds
 * missing objects that no node has declared yet.
 *
 * <p>A node that declares {@link ProvisionalObjects} shares no note before they are confirmed. Its
 * objects may lose to the cluster's, and the other nodes would then skip an edit that never
 * applied.
 */
final class Declarations {

  private static final Logger LOG = LoggerFactory.getLogger(Declarations.class);

  /** The object bytes per transaction, which writes each object three times. */
  private static final long CHUNK_BYTES = 2 << 20;

  /** The overhead of a note, besides its value. */
  private static final long NOTE_BYTES = 200;

  private final DurableDirectory durable;
  private final Store store;
  private final AbandonedRealms abandoned;

  /** Whether this node has never declared anything. */
  private final boolean isFirst;

  /** Whether the store has realms but no notes, so that any missing object may be a deleted one. */
  private final boolean lacksNotes;

  Declarations(DurableDirectory durable, Store store, AbandonedRealms abandoned) {
    this.abandoned = abandoned;
    this.durable = durable;
    this.store = store;
    this.isFirst =
        !PastDeclarations.hasOwn(store.view()) || store.get(PastDeclarations.UNFINISHED) != null;
    this.lacksNotes =
        isFirst
            && !PastDeclarations.hasEdits(store.view())
            && durable.call(SecurityDirectory::realms).stream()
                .anyMatch(realm -> !ProvisionalObjects.isProvisional(store, realm.uri()));
  }

  /** Returns the realms that were once declared, but are not among these. */
  List<Uri> abandoned(Collection<RealmContent> realms, SecurityDirectory directory) {
    Set<String> present = urisOf(realms);
    return directory.realms().stream()
        .map(Realm::uri)
        .filter(uri -> !present.contains(uri.text()))
        .filter(uri -> hasLeftTheConfiguration(new Key(uri.text(), EntryForms.REALM, "")))
        .toList();
  }

  /**
   * Returns whether a realm was removed from the configuration. A realm that was created after that
   * edit is a different realm with the same name.
   */
  private boolean hasLeftTheConfiguration(Key realm) {
    Entry edit = store.get(PastDeclarations.edit(realm));
    Entry stored = store.get(realm);
    if (edit == null
        || stored == null
        || !Arrays.equals(edit.value(Cell.WHOLE), PastDeclarations.GONE)) {
      return false;
    }
    long created = Incarnation.createdMillis(stored.value(Cell.WHOLE));
    return edit.cells().stream()
        .anyMatch(cell -> cell.field().equals(Cell.WHOLE) && Hlc.millis(cell.hlc()) >= created);
  }

  /** Applies the removal of a realm from the configuration, unless a node has done so. */
  void abandon(Uri realm) {
    if (!abandoned.isNoted(realm)) {
      durable.call(
          (draft, proposal) -> {
            share(proposal, AbandonedRealms.noteOf(realm), abandoned.apply(realm, draft, proposal));
            return true;
          });
    }
  }

  private static Set<String> urisOf(Collection<RealmContent> realms) {
    return realms.stream()
        .map(realm -> realm.definition().uri().text())
        .collect(Collectors.toSet());
  }

  /** Applies all realms, and batches small ones into transactions. */
  void apply(Collection<RealmContent> realms) {
    if (isFirst && !realms.isEmpty()) {
      note(proposal -> proposal.put(PastDeclarations.UNFINISHED, PastDeclarations.GONE));
    }
    applyAll(realms);
    if (isFirst && !realms.isEmpty()) {
      note(proposal -> proposal.remove(PastDeclarations.UNFINISHED));
    }
  }

  private void note(Consumer<Proposal> note) {
    durable.call(
        (_, proposal) -> {
          note.accept(proposal);
          return true;
        });
  }

  private void applyAll(Collection<RealmContent> realms) {
    forgetOthers(realms);
    List<DeclaredRealm> some = new ArrayList<>();
    long bytes = 0;
    for (RealmContent content : realms) {
      DeclaredRealm realm = DeclaredRealm.of(content);
      if (bytes + realm.size() > CHUNK_BYTES) {
        applyTogether(some);
        some.clear();
        bytes = 0;
      }
      some.add(realm);
      bytes += realm.size();
    }
    applyTogether(some);
  }

  /** Deletes this node's notes of realms that are no longer declared. The realms stay. */
  private void forgetOthers(Collection<RealmContent> realms) {
    Set<String> present = urisOf(realms);
    for (String realm : PastDeclarations.realms(store.view())) {
      if (!present.contains(realm)) {
        Set<Key> gone = PastDeclarations.of(store.view(), Uri.of(realm)).own().keySet();
        for (List<Key> some : parts(gone, key -> NOTE_BYTES)) {
          durable.call(
              (_, proposal) -> {
                some.forEach(key -> noteGone(proposal, key));
                return true;
              });
        }
        abandon(Uri.of(realm));
      }
    }
  }

  /** A single realm may be large, and so can use several transactions. */
  private void applyTogether(List<DeclaredRealm> realms) {
    if (realms.size() == 1) {
      apply(realms.getFirst());
    } else {
      durable.run(together -> realms.forEach(this::apply));
    }
  }

  private void apply(DeclaredRealm realm) {
    Uri uri = realm.uri();
    PastDeclarations past = PastDeclarations.of(store.view(), uri);
    @Nullable Realm there = durable.call(draft -> draft.realm(uri));
    Set<Key> all = realm.objects().map(Declared::key).collect(Collectors.toSet());
    Set<Key> edited =
        realm
            .objects()
            .filter(it -> isFirst ? isUnknown(it.key(), past, there) : past.isEdit(it.form()))
            .map(Declared::key)
            .collect(Collectors.toCollection(HashSet::new));
    if (there == null) {
      create(realm, past, edited.isEmpty() ? edited : all);
      return;
    }
    edited.addAll(realm.rightsOf(realm.coming(there, edited)));
    note(realm, past, edited);
    if (isFirst) {
      warnOfDifferences(realm, past);
    }
    Set<Key> gone = new HashSet<>(past.own().keySet());
    gone.removeAll(all);
    Set<Key> goneUsers = new HashSet<>(gone);
    goneUsers.removeIf(key -> !key.type().equals(EntryForms.USER));
    gone.removeAll(goneUsers);
    remove(uri, past, goneUsers); // First, because others may take their names.
    try {
      put(realm, edited);
    } catch (IllegalArgumentException unsound) {
      LOG.atWarn()
          .addKeyValue("realm", uri)
          .addKeyValue("why", unsound.getMessage())
          .log("runtime changes conflict with the configuration; the configuration is applied");
      putOverOthers(realm, edited, all);
    }
    remove(uri, past, gone);
  }

  /** Returns whether an object was never declared, as far as a node with an empty disk knows. */
  private boolean isUnknown(Key key, PastDeclarations past, @Nullable Realm there) {
    if (there == null) {
      return store.view().incarnation(key.realm()) == 0; // A deleted realm has a higher one.
    }
    return !lacksNotes && !past.edits().containsKey(key) && !isThere(key);
  }

  private boolean isThere(Key key) {
    return key.type().equals(EntryForms.ROUTING) || store.get(key) != null;
  }

  /** Writes the notes of the declared objects that are not edited. */
  private void note(DeclaredRealm realm, PastDeclarations past, Set<Key> edited) {
    List<EntryForms.Form> notes = new ArrayList<>();
    realm
        .objects()
        .map(Declared::form)
        .filter(form -> !edited.contains(form.key()))
        .forEach(
            form -> {
              if (!past.isAsBefore(form)) {
                notes.add(new EntryForms.Form(PastDeclarations.own(form.key()), form.value()));
              }
              if (!past.edits().containsKey(form.key()) && !durable.declaresProvisionally()) {
                notes.add(new EntryForms.Form(PastDeclarations.edit(form.key()), form.value()));
              }
            });
    write(notes);
  }

  /** Shares the notes of what this node has declared provisionally, unless the cluster has some. */
  void shareWithheldNotes() {
    for (String realm : PastDeclarations.realms(store.view())) {
      PastDeclarations past = PastDeclarations.of(store.view(), Uri.of(realm));
      write(
          past.own().entrySet().stream()
              .filter(own -> !past.edits().containsKey(own.getKey()))
              .map(own -> new EntryForms.Form(PastDeclarations.edit(own.getKey()), own.getValue()))
              .toList());
    }
  }

  private void share(Proposal proposal, Key note, byte[] value) {
    if (!durable.declaresProvisionally()) {
      proposal.put(note, value);
    }
  }

  private void write(List<EntryForms.Form> notes) {
    for (List<EntryForms.Form> some : parts(notes, note -> NOTE_BYTES + note.value().length)) {
      durable.call(
          (_, proposal) -> {
            some.forEach(note -> proposal.put(note.key(), note.value()));
            return true;
          });
    }
  }

  /** Splits a list into transaction-sized parts, so that other changes can run in between. */
  private static <T> List<List<T>> parts(Collection<T> all, ToLongFunction<T> size) {
    List<List<T>> parts = new ArrayList<>();
    List<T> part = new ArrayList<>();
    long bytes = 0;
    for (T one : all) {
      part.add(one);
      bytes += size.applyAsLong(one);
      if (bytes > CHUNK_BYTES) {
        parts.add(part);
        part = new ArrayList<>();
        bytes = 0;
      }
    }
    if (!part.isEmpty()) {
      parts.add(part);
    }
    return parts;
  }

  /** Creates a declared realm. A deleted realm returns only if its configuration was edited. */
  private void create(DeclaredRealm realm, PastDeclarations past, Set<Key> wanted) {
    if (wanted.isEmpty()) {
      note(realm, past, wanted);
      LOG.atWarn()
          .addKeyValue("realm", realm.uri())
          .log(
              "a realm in the configuration was deleted at runtime; it stays deleted until you edit"
                  + " its configuration");
      return;
    }
    try {
      put(realm, wanted);
    } catch (IllegalArgumentException unsound) {
      throw refused(realm.uri(), unsound);
    }
  }

  private void putOverOthers(DeclaredRealm realm, Set<Key> edited, Set<Key> all) {
    Uri uri = realm.uri();
    ClaimedNames names = new ClaimedNames(realm.users().stream().map(Declared::object).toList());
    durable.run(draft -> names.takeFromOthers(draft, uri));
    Realm there = durable.call(draft -> present(draft, uri));
    DeclaredRealm declared = realm.with(user -> names.leftTo(user, there));
    Set<Key> needed = new HashSet<>(edited);
    realm.groups().stream()
        .filter(group -> !there.rules().groups().containsKey(group.object().name()))
        .forEach(group -> needed.add(group.key()));
    try {
      put(declared, needed);
    } catch (IllegalArgumentException unsound) {
      try {
        put(declared, all);
      } catch (IllegalArgumentException stillUnsound) {
        throw refused(uri, stillUnsound);
      }
    }
  }

  private static ConfigException refused(Uri realm, IllegalArgumentException unsound) {
    return ConfigException.of("realms", realm + ": " + unsound.getMessage());
  }

  /** Removes the objects that have left this configuration, unless another node has done so. */
  private void remove(Uri uri, PastDeclarations past, Set<Key> gone) {
    for (List<Key> some : parts(gone, key -> NOTE_BYTES)) {
      Set<Key> edited = new HashSet<>(some);
      edited.removeIf(past::isGone);
      durable.call(
          (draft, proposal) -> {
            remove(draft, uri, edited);
            some.forEach(key -> noteGone(proposal, key));
            return true;
          });
    }
  }

  private void noteGone(Proposal proposal, Key key) {
    proposal.remove(PastDeclarations.own(key));
    share(proposal, PastDeclarations.edit(key), PastDeclarations.GONE);
  }

  /** This configuration may be older than the cluster's. Run-time changes are ignored. */
  private static void warnOfDifferences(DeclaredRealm realm, PastDeclarations past) {
    List<String> others =
        realm
            .objects()
            .map(Declared::form)
            .filter(past::differsFromLastEdit)
            .map(form -> (form.key().type() + " " + form.key().id()).strip())
            .toList();
    if (!others.isEmpty()) {
      LOG.atWarn()
          .addKeyValue("realm", realm.uri())
          .addKeyValue("objects", others)
          .log(
              "this node's configuration differs from the other nodes' configuration; the cluster"
                  + " keeps using the other nodes' version");
    }
  }

  private void put(DeclaredRealm realm, Set<Key> wanted) {
    List<Declared<?>> ofRealm =
        Stream.of(realm.definition(), realm.routing())
            .filter(declared -> wanted.contains(declared.key()))
            .<Declared<?>>map(declared -> declared)
            .toList();
    List<Declared<Group>> groups =
        realm.groups().stream().filter(group -> wanted.contains(group.key())).toList();
    if (!ofRealm.isEmpty()) {
      // One transaction, because a realm must exist before its objects.
      List<Declared<?>> first = new ArrayList<>(ofRealm);
      first.addAll(groups);
      putDefinition(realm, wanted, first, objects(groups));
    } else {
      putAll(
          realm,
          groups,
          wanted,
          (said, some) -> new RealmContent(said, List.of(), some, List.of(), List.of()));
    }
    putAll(
        realm,
        realm.users(),
        wanted,
        (said, some) ->
            new RealmContent(
                withLevelsOfNewUsers(said, realm, some), some, List.of(), List.of(), List.of()));
    putAll(
        realm,
        realm.grants(),
        wanted,
        (said, some) -> new RealmContent(said, List.of(), List.of(), List.of(), some));
    putAll(
        realm,
        realm.sources(),
        wanted,
        (said, some) -> new RealmContent(said, List.of(), List.of(), some, List.of()));
  }

  private void putDefinition(
      DeclaredRealm realm, Set<Key> wanted, List<Declared<?>> declared, List<Group> groups) {
    durable.call(
        (draft, proposal) -> {
          List<HistoryList.Change> edits = historyEdits(draft, realm, wanted);
          RealmDefinition definition = definition(draft, realm, wanted, edits);
          put(
              realm,
              _ -> new RealmContent(definition, List.of(), groups, List.of(), List.of()),
              declared);
          edits.forEach(edit -> durable.heldEdits().hold(realm.uri(), edit, proposal));
          return true;
        });
  }

  private List<HistoryList.Change> historyEdits(
      SecurityDirectory draft, DeclaredRealm declared, Set<Key> wanted) {
    Realm present = draft.realm(declared.uri());
    Key routing = declared.routing().key();
    return present == null || !wanted.contains(routing)
        ? List.of()
        : StoredHistories.edits(
            store,
            routing,
            declared.definition().object().histories(),
            present.definition().histories());
  }

  /**
   * Returns a realm's new definition. Its own settings, its routing and each of its histories are
   * edited independently.
   */
  private RealmDefinition definition(
      SecurityDirectory draft,
      DeclaredRealm declared,
      Set<Key> wanted,
      List<HistoryList.Change> edits) {
    RealmDefinition said = declared.definition().object();
    Realm present = draft.realm(declared.uri());
    if (present == null) {
      return said;
    }
    RealmDefinition now = present.definition();
    HistoryList histories = now.histories();
    for (HistoryList.Change edit : edits) {
      histories = StoredHistories.with(histories, edit.name(), HeldEdits.harmlessPart(edit));
    }
    Key routing = declared.routing().key();
    return (wanted.contains(declared.definition().key()) ? said : now)
        .withRouting(
            wanted.contains(routing) ? laid(routing, said.routing(), now.routing()) : now.routing())
        .withHistories(histories);
  }

  /** Restores the declared trust levels of re-created users. Deleting a user deletes the level. */
  private RealmDefinition withLevelsOfNewUsers(
      RealmDefinition definition, DeclaredRealm realm, List<User> users) {
    Realm there = durable.call(draft -> present(draft, realm.uri()));
    List<String> added =
        users.stream().map(User::username).filter(name -> there.user(name) == null).toList();
    TrustLevels declared = realm.definition().object().routing().trustLevels();
    return definition.withTrustLevels(levels -> levels.with(declared, added));
  }

  /** An edit of one key must not reset another one that an administrator has set. */
  private RealmSettings laid(Key key, RealmSettings declared, RealmSettings present) {
    RoutingSettings last = EntryForms.notedRouting(store.get(PastDeclarations.edit(key)));
    return last == null
        ? declared
        : new RealmSettings(
            declared.uri(), RoutingDocument.edited(present.routing(), last, declared.routing()));
  }

  private static <T> List<T> objects(List<Declared<T>> declared) {
    return declared.stream().map(Declared::object).toList();
  }

  /** Puts the wanted objects, in transaction-sized batches. */
  private <T> void putAll(
      DeclaredRealm realm,
      List<Declared<T>> objects,
      Set<Key> wanted,
      BiFunction<RealmDefinition, List<T>, RealmContent> content) {
    List<Declared<T>> put =
        objects.stream().filter(object -> wanted.contains(object.key())).toList();
    parts(put, Declared::size).forEach(some -> put(realm, content, some));
  }

  private <T> void put(
      DeclaredRealm realm,
      BiFunction<RealmDefinition, List<T>, RealmContent> content,
      List<Declared<T>> some) {
    put(
        realm,
        draft -> content.apply(present(draft, realm.uri()).definition(), objects(some)),
        some);
  }

  private void put(
      DeclaredRealm realm,
      Function<SecurityDirectory, RealmContent> part,
      List<? extends Declared<?>> declared) {
    durable.call(
        (draft, proposal) -> {
          if (durable.declaresProvisionally()) {
            proposal.numberWith(Incarnation::provisional);
          } else if (isFirst) {
            proposal.numberWith(Incarnation::yielding);
          }
          draft.merge(part.apply(draft).withUnresolved(realm.unresolved()));
          declared.forEach(
              it -> {
                proposal.put(PastDeclarations.own(it.key()), it.form().value());
                share(proposal, PastDeclarations.edit(it.key()), it.form().value());
              });
          if (declared.contains(realm.definition())) {
            abandoned.declared(realm.uri(), proposal);
          }
          return true;
        });
  }

  /** Removes objects from an existing realm. */
  static void remove(SecurityDirectory draft, Uri uri, Collection<Key> gone) {
    draft.removeUsers(uri, idsOf(gone, EntryForms.USER));
    draft.removeGroups(uri, idsOf(gone, EntryForms.GROUP));
    draft.removeGroups(uri, idsOf(gone, EntryForms.ANONYMOUS_GROUP));
    Realm realm = present(draft, uri);
    List<Grant> grants =
        realm.rules().grants().stream()
            .filter(grant -> gone.contains(EntryForms.key(uri, grant)))
            .toList();
    draft.removeGrants(uri, grants);
    List<Source> sources =
        realm.sources().stream()
            .filter(source -> !gone.contains(EntryForms.key(uri, source.place())))
            .toList();
    draft.setSources(uri, sources);
  }

  private static List<String> idsOf(Collection<Key> keys, String type) {
    return keys.stream().filter(key -> key.type().equals(type)).map(Key::id).toList();
  }

  private static Realm present(SecurityDirectory draft, Uri uri) {
    return Objects.requireNonNull(draft.realm(uri));
  }
}
