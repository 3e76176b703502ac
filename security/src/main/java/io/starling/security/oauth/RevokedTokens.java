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
 * Access tokens of realms that were revoked before they have ended. A token whose id has a dot is
 * one of a login: it ends with that one, which is what stands before the dot.
 *
 * <p>Threads: safe for all; what revokes waits for the {@link SecretStore}.
 */
public final class RevokedTokens {

  private static final String KIND = "revoked_token";

  private record Name(Uri realm, String id) {}

  /** Is told which tokens of a realm are not good any more. It must not wait. */
  @FunctionalInterface
  public interface Listener {

    /** Some have come to an end, whether anybody has logged in with them or not. */
    void ended(Uri realm, Predicate<OwnToken> which);
  }

  private final SecretStore secrets;
  private final Clock clock;
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();
  private final List<BiConsumer<Uri, Set<String>>> idListeners = new CopyOnWriteArrayList<>();
  private final List<BiConsumer<SecretStore.Entry, SecretStore.Writing>> consequences =
      new CopyOnWriteArrayList<>();

  /** Logins with tokens read; who ends tokens writes, so that no login is in the middle then. */
  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  /** Until when each would have been good. */
  private final Map<Name, Instant> revoked = new ConcurrentHashMap<>();

  /** Follows what is revoked here and on other nodes. */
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

  /** Ends tokens with the key that has signed them. */
  public void follow(RealmKeys keys) {
    keys.onRevoked((realm, keyId) -> tell(realm, token -> token.keyId().equals(keyId)));
  }

  /** Tells what ends from now on. */
  public void onEnded(Listener listener) {
    listeners.add(listener);
  }

  /** Reports the ids of the tokens and logins that are revoked from now on. It must not wait. */
  public void onRevoked(BiConsumer<Uri, Set<String>> listener) {
    idListeners.add(listener);
  }

  /** Extends each change on this node that revokes a token or a login, whose id the entry has. */
  public void alongWith(BiConsumer<SecretStore.Entry, SecretStore.Writing> consequence) {
    consequences.add(consequence);
  }

  void tell(Uri realm, Predicate<OwnToken> which) {
    lock.writeLock().lock(); // Whoever was let in just before has a session then.
    try {
      listeners.forEach(listener -> listener.ended(realm, which));
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Does something if a condition holds, while no token ends; returns whether it did. */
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
   * @param expires when all of it has ended by itself
   */
  public void revoke(Uri realm, String id, Instant expires) {
    secrets.change(
        writing -> {
          revoke(writing, realm, id, expires);
          return true;
        });
  }

  /** The same as a part of a change. */
  public void revoke(SecretStore.Writing writing, Uri realm, String id, Instant expires) {
    if (expires.isAfter(clock.instant())) {
      SecretStore.Entry entry = new SecretStore.Entry(realm, KIND, id, expires.toString(), expires);
      writing.put(entry);
      consequences.forEach(consequence -> consequence.accept(entry, writing));
    }
  }
}
