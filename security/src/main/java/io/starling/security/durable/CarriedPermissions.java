package io.starling.security.durable;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.security.directory.RealmUpdate;
import io.starling.security.document.StoredObjects;
import io.starling.security.model.Grant;
import io.starling.store.Cell;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Transaction;
import io.starling.store.View;
import io.starling.wamp.uri.Uri;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Keeps the edit of a grant from undoing a concurrent revocation.
 *
 * <p>A grant's key contains its permissions, so an edit writes a new entry, and concurrent edits
 * never meet in {@link MergeRules}. They meet in a <em>witness</em> instead: an entry for one role,
 * resource and permission. An edit marks the permissions that it only carries over, and writes
 * their witnesses. A revocation removes the witness, and in the store a removal wins. A carried
 * permission without a witness is therefore revoked.
 *
 * <p>Denials have neither marks nor witnesses: see {@link OverruledDenials}.
 */
final class CarriedPermissions {

  /** It sorts before the grants, so whatever copies a store copies the witnesses first. */
  static final String WITNESS = "carried_permission";

  /**
   * The prefix of a grant's fields that mark its carried permissions. Each holds its witness's id.
   */
  static final String MARK = "carried/";

  private static final byte[] NO_VALUE = {};

  private final View seen;
  private final Uri realm;
  private final Map<Grant, Boolean> changes;

  // The permissions before the change, by witness: all, the unrevoked, and those of untouched
  // grants.
  private final Set<Key> held = new HashSet<>();
  private final Set<Key> valid = new HashSet<>();
  private final Set<Key> remaining = new HashSet<>();

  /**
   * Examines a change of a realm's grants.
   *
   * @param changes true for each added grant, and false for each removed one
   */
  CarriedPermissions(View seen, Uri realm, List<Grant> before, Map<Grant, Boolean> changes) {
    this.seen = seen;
    this.realm = realm;
    this.changes = changes;
    var roles = changes.keySet().stream().map(Grant::role).collect(Collectors.toSet());
    var resources = changes.keySet().stream().map(Grant::resource).collect(Collectors.toSet());
    before.stream()
        .filter(grant -> roles.contains(grant.role()) && resources.contains(grant.resource()))
        .forEach(this::addPresent);
  }

  private void addPresent(Grant grant) {
    Entry entry = seen.get(EntryForms.key(realm, grant));
    if (entry == null) {
      return;
    }
    Set<String> revoked = revokedIn(seen, entry);
    for (String permission : allowedBy(grant)) {
      Key witness = witness(grant, permission);
      held.add(witness);
      if (!revoked.contains(permission)) {
        valid.add(witness);
      }
      if (changes.getOrDefault(grant, true)) {
        remaining.add(witness);
      }
    }
  }

  /**
   * Writes the marks and witnesses.
   *
   * @param revokes false if the change only repeats the removals of other nodes
   */
  void write(Transaction transaction, boolean revokes) {
    Set<Key> revoked = new TreeSet<>(held);
    revoked.removeAll(remaining);
    for (Grant grant : changes.keySet()) {
      Key key = EntryForms.key(realm, grant);
      if (!changes.getOrDefault(grant, false) || seen.get(key) != null) {
        continue;
      }
      for (String permission : allowedBy(grant)) {
        Key witness = witness(grant, permission);
        revoked.remove(witness);
        if (valid.contains(witness)) {
          transaction.put(witness, NO_VALUE);
        }
        if (held.contains(witness)) {
          transaction.put(key, MARK + permission, witness.id().getBytes(UTF_8));
        }
      }
    }
    if (revokes) { // The store records no removal of an entry that does not exist.
      revoked.forEach(witness -> transaction.put(witness, NO_VALUE).remove(witness));
    }
  }

  /** Returns an update that takes the revoked permissions out of a realm's grants. */
  static RealmUpdate withoutRevoked(View view, Uri realm) {
    RealmUpdate update = new RealmUpdate(realm);
    for (Entry entry : view.entries(realm.text(), EntryForms.GRANT).toList()) {
      Set<String> revoked = revokedIn(view, entry);
      if (!revoked.isEmpty() && EntryForms.isWhole(entry)) {
        Grant grant = StoredObjects.grant(EntryForms.read(entry.value()));
        update.remove(grant);
        grant
            .without(revoked)
            .filter(rest -> view.get(EntryForms.key(realm, rest)) == null)
            .ifPresent(update::put);
      }
    }
    return update;
  }

  /**
   * Returns a grant's carried permissions that have no witness. It skips marks that the store's
   * clock does not cover, because their witnesses may not have arrived yet.
   */
  private static Set<String> revokedIn(View view, Entry entry) {
    Set<String> revoked = new HashSet<>();
    for (Cell cell : entry.cells()) {
      if (cell.field().startsWith(MARK) && view.clock().has(cell.dot())) {
        String witness = new String(Objects.requireNonNull(cell.value()), UTF_8);
        if (view.get(new Key(entry.key().realm(), WITNESS, witness)) == null) {
          revoked.add(cell.field().substring(MARK.length()));
        }
      }
    }
    return revoked;
  }

  private static List<String> allowedBy(Grant grant) {
    return grant.effect() == Grant.Effect.ALLOW
        ? grant.permissions().stream().sorted().toList()
        : List.of();
  }

  private Key witness(Grant grant, String permission) {
    return new Key(realm.text(), WITNESS, grant.role() + " " + permission + " " + grant.resource());
  }
}
