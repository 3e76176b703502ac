package io.starling.security.oauth;

import io.starling.security.token.RealmKeys;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The realms' revoked access tokens. If a token's id has a dot, the part before it is the id of its
 * login, and revoking that login also revokes the token.
 *
 * <p>Threads: safe for all; revoking waits for the {@link SecretStore}.
 */
public final class RevokedTokens {

  private static final String KIND = "revoked_token";

  private record Name(Uri realm, String id) {}

  /** Receives the tokens of a realm that become invalid. It must not block. */
  @FunctionalInterface
  public interface Listener {

    /** Called whether or not the tokens have sessions. */
    void ended(Uri realm, Predicate<OwnToken> which);
  }

  private final SecretStore secrets;
  private final Clock clock;
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();
  private final List<BiConsumer<Uri, Set<String>>> idListeners = new CopyOnWriteArrayList<>();
  private final List<BiConsumer<SecretStore.Entry, SecretStore.Writing>> consequences =
      new CopyOnWriteArrayList<>();

  /** Logins take the read lock, so that a revocation never overlaps a login. */
  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  /** The original expiry time of each. */
  private final Map<Name, Instant> revoked = new ConcurrentHashMap<>();

  /** Follows the revocations of all nodes. */
  public RevokedTokens(SecretStore secrets, Clock clock) {
    this.secrets = secrets;
    this.clock = clock;
    secrets.follow(KIND, this::take);
  }

  private void take(List<SecretStore.Kept> together) {
    Map<Uri, Set<String>> ended = new HashMap<>();
    for (SecretStore.Kept kept : together) {
      SecretStore.Entry before = kept.before();
      SecretStore.Entry after = kept.after();
      if (after != null) {
        revoked.put(new Name(after.realm(), after.id()), Instant.parse(after.value()));
        ended.computeIfAbsent(after.realm(), _ -> new HashSet<>()).add(after.id());
      } else if (before != null) {
        revoked.remove(new Name(before.realm(), before.id()));
      }
    }
    ended.forEach(
        (realm, ids) ->
            tell(realm, token -> ids.contains(token.id()) || ids.contains(login(token.id()))));
    idListeners.forEach(ended::forEach);
  }

  static String login(String id) {
    int dot = id.indexOf('.');
    return dot > 0 ? id.substring(0, dot) : id;
  }

  /** Ends tokens when their signing key is revoked. */
  public void follow(RealmKeys keys) {
    keys.onRevoked((realm, keyId) -> tell(realm, token -> token.keyId().equals(keyId)));
  }

  /** Reports the tokens that end from now on. */
  public void onEnded(Listener listener) {
    listeners.add(listener);
  }

  /** Reports the ids of the tokens and logins that are revoked from now on. It must not wait. */
  public void onRevoked(BiConsumer<Uri, Set<String>> listener) {
    idListeners.add(listener);
  }

  /**
   * Registers a callback that adds writes to each local revocation of a token or a login. It gets
   * the revocation's entry, which has the revoked id.
   */
  public void alongWith(BiConsumer<SecretStore.Entry, SecretStore.Writing> consequence) {
    consequences.add(consequence);
  }

  void tell(Uri realm, Predicate<OwnToken> which) {
    lock.writeLock().lock(); // Waits until concurrent logins have their sessions.
    try {
      listeners.forEach(listener -> listener.ended(realm, which));
    } finally {
      lock.writeLock().unlock();
    }
  }

  /**
   * Runs a task if a condition holds, and returns whether it ran. The read lock keeps revocations
   * from being reported in between.
   */
  boolean whileUnchanged(BooleanSupplier condition, Runnable work) {
    lock.readLock().lock();
    try {
      boolean holds = condition.getAsBoolean();
      if (holds) {
        work.run();
      }
      return holds;
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Returns whether a token or its login was revoked. */
  public boolean contains(Uri realm, String id) {
    return revoked.containsKey(new Name(realm, id))
        || revoked.containsKey(new Name(realm, login(id)));
  }

  /** Returns whether a realm has at least a number of revocations that last beyond a time. */
  public boolean hasAtLeast(int count, Uri realm, Instant beyond) {
    return revoked.entrySet().stream()
            .filter(it -> it.getKey().realm.equals(realm) && it.getValue().isAfter(beyond))
            .limit(count)
            .count()
        == count;
  }

  /**
   * Revokes a token or a login.
   *
   * @param expires when all affected tokens have expired
   */
  public void revoke(Uri realm, String id, Instant expires) {
    secrets.change(
        writing -> {
          revoke(writing, realm, id, expires);
          return true;
        });
  }

  /** Revokes a token or a login as part of a change. */
  public void revoke(SecretStore.Writing writing, Uri realm, String id, Instant expires) {
    if (expires.isAfter(clock.instant())) {
      SecretStore.Entry entry = new SecretStore.Entry(realm, KIND, id, expires.toString(), expires);
      writing.put(entry);
      consequences.forEach(consequence -> consequence.accept(entry, writing));
    }
  }
}
