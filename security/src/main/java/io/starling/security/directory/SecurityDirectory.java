package io.starling.security.directory;

import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The realms of a node with their users, groups, grants and sources.
 *
 * <pre>{@code
 * SecurityDirectory directory = new SecurityDirectory();
 * directory.onChange(change -> router.rightsChanged(change.realm()));
 * directory.merge(RealmContent.empty(RealmDefinition.of(Uri.of("com.example"))));
 * Realm realm = directory.realm(Uri.of("com.example"));
 * }</pre>
 *
 * <p>An invalid edit, such as a user in a missing group or a prototype with a prototype, changes
 * nothing and throws {@link IllegalArgumentException} with the reason.
 *
 * <p>A directory that {@linkplain #follow follows} a store accepts its data without validation, and
 * is edited through {@linkplain Following#draft drafts}.
 *
 * <p>Threads: safe for all. Reads never wait; writes happen one at a time.
 */
public final class SecurityDirectory implements RealmDirectory {

  /** The kind of the stored entries that record a user's deletion. Their id is the username. */
  public static final String DELETED_USER = "deleted_user";

  /** How long a deletion is recorded. Without an expiry, user churn would fill a realm's quota. */
  public static final Duration DELETED_USER_KEPT = Duration.ofDays(30);

  private final Map<Uri, Realm> realms = new ConcurrentHashMap<>();
  private final List<Consumer<Change>> listeners = new CopyOnWriteArrayList<>();
  private final EditRules editRules = new EditRules(this::realm);
  private final @Nullable Draft draft;
  private volatile BiFunction<Uri, String, NameHistory> names = (_, _) -> NameHistory.NONE;
  private boolean isFollowing;
  private long lastVersion;

  /** Creates an empty directory. */
  public SecurityDirectory() {
    this.draft = null;
  }

  private SecurityDirectory(Draft draft) {
    this.draft = draft;
  }

  // ---------------------------------------------------------------------------- reads

  /** Returns a realm, or null. */
  public @Nullable Realm realm(Uri uri) {
    Realm realm = realms.get(uri);
    return realm != null || draft == null ? realm : draft.take(uri, realms, this::realm);
  }

  /**
   * Returns since when a name has belonged to its present holder, in milliseconds since 1970: the
   * later of the user's creation and an earlier user's deletion. Returns 0 if neither is recorded.
   */
  public long createdMillis(Uri realm, String username) {
    return historyOf(realm, username).heldSinceMillis();
  }

  /** Returns whether the user who had a name and this {@link #createdMillis} has been deleted. */
  public boolean isDeleted(Uri realm, String username, long createdMillis) {
    return historyOf(realm, username).isNewerThan(createdMillis);
  }

  /** Returns the facts that decide whether a user's data is discarded, kept or taken over. */
  public NameHistory historyOf(Uri realm, String username) {
    return names.apply(realm, username);
  }

  /** Returns the realms, in no order. */
  public Collection<Realm> realms() {
    return draft == null ? Collections.unmodifiableCollection(realms.values()) : draft.with(realms);
  }

  @Override
  public @Nullable RealmSettings find(Uri uri) {
    Realm realm = realm(uri);
    return realm == null ? null : realm.effectiveRouting();
  }

  /** Returns a copy whose changes do not affect this directory. */
  public SecurityDirectory draft() {
    return draft(Edits.NONE);
  }

  /** Returns a draft that reports its changes. */
  public SecurityDirectory draft(Edits edits) {
    return new SecurityDirectory(Draft.of(this, edits));
  }

  /** Returns the realms that inherit from one. */
  public List<Realm> inheriting(Uri prototype) {
    return realms().stream()
        .filter(realm -> Objects.equals(prototype, realm.definition().prototypeUri()))
        .toList();
  }

  /** Returns the other realms whose user of this name has its credentials in {@code keeper}. */
  public List<Realm> relyingOn(Uri keeper, String username) {
    Realm keeping = realm(keeper);
    if (keeping == null || !keeping.definition().ssoRealm()) {
      return List.of();
    }
    return realms().stream()
        .filter(
            realm -> {
              User user = realm.user(username);
              return user != null
                  && user.ssoRealmUri() != null
                  && isAt(keeper, realm.keeperRealm(user));
            })
        .toList();
  }

  private static boolean isAt(Uri uri, @Nullable Realm realm) {
    return realm != null && realm.uri().equals(uri);
  }

  /**
   * Adds a listener, which gets all changes in order.
   *
   * @param listener called on the changing thread, while other changes wait; it may read this
   *     directory, but must not write to it or block
   */
  public void onChange(Consumer<Change> listener) {
    listeners.add(listener);
  }

  // ---------------------------------------------------------------------------- realms

  /**
   * Adds a realm, or merges into an existing one. The definition is replaced. Users, groups, grants
   * and sources are added, replacing those of the same name.
   */
  public synchronized void merge(RealmContent content) {
    editRules.check(content);
    edit(RealmUpdate.of(content));
  }

  /** Replaces a realm's definition. */
  public void define(RealmDefinition definition) {
    merge(RealmContent.empty(definition));
  }

  /**
   * Removes a realm with all that belongs to it.
   *
   * @return whether it was there
   */
  public synchronized boolean remove(Uri uri) {
    checkEditable();
    EditRules.checkFree(uri, realms());
    boolean isThere = realm(uri) != null;
    drop(uri);
    return isThere;
  }

  // ---------------------------------------------------------------------------- objects

  /** Adds or replaces a user. */
  public synchronized void putUser(Uri realm, User user) {
    EditRules.checkUser(existing(realm), user);
    edit(new RealmUpdate(realm).put(user));
  }

  /**
   * Replaces a user's password records with new ones for the same password, unless they differ from
   * {@code expected}. Sessions and tickets from that password stay valid.
   *
   * @return whether they were replaced
   */
  public synchronized boolean restatePasswords(
      Uri realm, String username, List<PasswordRecord> expected, List<PasswordRecord> forms) {
    Realm in = realm(realm);
    User user = in == null ? null : in.user(username);
    if (user == null || !user.passwords().equals(expected)) {
      return false;
    }
    edit(new RealmUpdate(realm).restate(user.withPasswords(forms)));
    return true;
  }

  /**
   * Removes a user with its grants and sources.
   *
   * @return whether the user existed
   */
  public synchronized boolean removeUser(Uri realm, String username) {
    boolean isThere = existing(realm).user(username) != null;
    removeUsers(realm, List.of(username));
    return isThere;
  }

  /** Removes several users, with one scan for their grants and sources. */
  public synchronized void removeUsers(Uri realm, Collection<String> usernames) {
    Realm in = existing(realm);
    RealmUpdate update = new RealmUpdate(realm);
    Set<Role> gone = new HashSet<>();
    for (String username : usernames) {
      if (in.user(username) != null) {
        update.removeUser(username);
        gone.add(new Role.OfUser(username));
      }
    }
    Cascade.of(in, gone).removeBy(update);
    edit(update);
  }

  /** Adds or replaces a group. */
  public synchronized void putGroup(Uri realm, Group group) {
    EditRules.checkGroup(existing(realm), group);
    edit(new RealmUpdate(realm).put(group));
  }

  /**
   * Removes a group, its grants and all memberships in it.
   *
   * @return whether it was there
   */
  public synchronized boolean removeGroup(Uri realm, String name) {
    boolean isThere = existing(realm).rules().groups().containsKey(name);
    removeGroups(realm, List.of(name));
    return isThere;
  }

  /** Removes several groups, with one scan for their members. */
  public synchronized void removeGroups(Uri realm, Collection<String> names) {
    Realm in = existing(realm);
    Realm prototype = in.prototype();
    RealmUpdate update = new RealmUpdate(realm);
    Set<Role> gone = new HashSet<>();
    Set<Role> hidingNoMore = new HashSet<>();
    for (String name : names) {
      if (in.rules().groups().containsKey(name)) {
        update.removeGroup(name);
        boolean stays = prototype != null && prototype.rules().groups().containsKey(name);
        (stays ? hidingNoMore : gone).add(new Role.OfGroup(name));
      }
    }
    Cascade.of(in, hidingNoMore).withoutMemberships().removeBy(update);
    Cascade.of(in, gone).removeBy(update);
    edit(update);
  }

  /** Adds grants; those that are there already change nothing. */
  public synchronized void addGrants(Uri realm, Collection<Grant> grants) {
    Realm in = existing(realm);
    grants.forEach(grant -> EditRules.checkRole(in, grant.role()));
    RealmUpdate update = new RealmUpdate(realm);
    grants.forEach(update::put);
    edit(update);
  }

  /** Removes grants. */
  public synchronized void removeGrants(Uri realm, Collection<Grant> grants) {
    existing(realm);
    RealmUpdate update = new RealmUpdate(realm);
    grants.forEach(update::remove);
    edit(update);
  }

  /** Replaces the sources of a realm. */
  public synchronized void setSources(Uri realm, List<Source> sources) {
    Realm in = existing(realm);
    Set<Source> present = new HashSet<>(in.sources());
    sources.stream()
        .filter(source -> !present.contains(source))
        .forEach(source -> EditRules.checkRole(in, source.who()));
    RealmUpdate update = new RealmUpdate(realm);
    in.sources().forEach(update::remove);
    sources.forEach(update::put);
    edit(update);
  }

  private Realm existing(Uri uri) {
    Realm realm = realm(uri);
    if (realm == null) {
      throw new IllegalArgumentException("there is no realm " + uri);
    }
    return realm;
  }

  // ---------------------------------------------------------------------------- changes

  /** Applies an administrator's validated edit. */
  private void edit(RealmUpdate update) {
    checkEditable();
    Realm present = realm(update.realm());
    if (present != null) {
      Cascade.ofNamesakes(present, update).removeBy(update);
    }
    take(update);
  }

  private void checkEditable() {
    if (isFollowing) {
      throw new IllegalStateException("this directory follows a store, and is edited by drafts");
    }
  }

  private synchronized void take(RealmUpdate update) {
    Uri uri = update.realm();
    Realm present = realm(uri);
    RealmDefinition definition = update.definition();
    RealmUpdate news = present == null ? update : update.against(present);
    if (news.isEmpty() || (present == null && definition == null)) {
      return; // Updates are ignored for a realm whose definition has not arrived, or is gone.
    }
    if (draft != null) {
      draft.edits().updated(news);
    }
    List<Change> changes = List.of(new Change.RealmAdded(uri));
    if (present == null) {
      Realm made = new Realm(Objects.requireNonNull(definition), this::realm);
      news.applyTo(made);
      made.changed(++lastVersion);
      realms.put(uri, made);
    } else {
      changes = news.applyTo(present);
      present.changed(++lastVersion);
    }
    changes.forEach(this::tell);
  }

  private synchronized void drop(Uri uri) {
    Realm present = realm(uri);
    if (present != null) {
      realms.remove(uri);
      lastVersion++;
      if (draft != null) {
        draft.removed(uri);
      }
      tell(new Change.RealmRemoved(uri));
    }
  }

  private void tell(Change change) {
    listeners.forEach(listener -> listener.accept(change));
  }

  // ---------------------------------------------------------------------------- following

  /** Makes this directory follow a store. From now on, only the returned handle can change it. */
  public synchronized Following follow() {
    isFollowing = true;
    return new Following(this);
  }

  /**
   * The write handle of a directory that follows a store.
   *
   * <p>Threads: safe for all.
   */
  public static final class Following {

    private final SecurityDirectory directory;

    private Following(SecurityDirectory directory) {
      this.directory = directory;
    }

    /** Applies an update without validation. References to missing objects have no effect. */
    public void take(RealmUpdate update) {
      directory.take(update);
    }

    /** Sets the source of {@link SecurityDirectory#historyOf}. */
    public void readNamesFrom(BiFunction<Uri, String, NameHistory> source) {
      directory.names = source;
    }

    /** Removes a realm. */
    public void drop(Uri realm) {
      directory.drop(realm);
    }

    /**
     * Returns an editable copy of the directory.
     *
     * @param edits receives the copy's changes
     */
    public SecurityDirectory draft(Edits edits) {
      return directory.draft(edits);
    }
  }
}
