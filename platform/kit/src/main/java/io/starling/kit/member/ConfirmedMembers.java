package io.starling.kit.member;

import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The names of the members for which some fact is confirmed. The replicated store keeps them, so a
 * member stays confirmed while it is down. Backups omit them.
 *
 * <p>Threads: safe for all.
 */
public final class ConfirmedMembers {

  private final SecretStore store;
  private final Uri masterRealm;
  private final String kind;
  private final Set<String> names = ConcurrentHashMap.newKeySet();

  /** Creates the set of one fact, whose entries in the store have the type {@code kind}. */
  public ConfirmedMembers(SecretStore store, Uri masterRealm, String kind) {
    this.store = store;
    this.masterRealm = masterRealm;
    this.kind = SecretStore.UNARCHIVED + kind;
  }

  /** Follows the store. */
  public void open() {
    store.follow(kind, changes -> changes.forEach(this::apply));
  }

  private void apply(SecretStore.Kept change) {
    SecretStore.Entry after = change.after();
    if (after == null) {
      names.remove(Objects.requireNonNull(change.before()).id());
    } else {
      names.add(after.id());
    }
  }

  /** Returns whether a member is confirmed. */
  public boolean contains(String member) {
    return names.contains(member);
  }

  /** Returns the members that are confirmed now. */
  public Set<String> all() {
    return Set.copyOf(names);
  }

  /** Returns whether no member is confirmed. */
  public boolean isEmpty() {
    return names.isEmpty();
  }

  /** Confirms a member as part of a transaction. */
  public void add(SecretStore.Writing writing, String member) {
    writing.putUnmetered(new SecretStore.Entry(masterRealm, kind, member, "{}", null));
  }

  /** Removes a member's confirmation, if it has one, as part of a transaction. */
  public void remove(SecretStore.Writing writing, String member) {
    if (contains(member)) {
      writing.remove(masterRealm, kind, member);
    }
  }
}
