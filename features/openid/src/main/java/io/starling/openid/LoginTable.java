package io.starling.openid;

import io.starling.documents.json.Json;
import io.starling.openid.provider.Grant;
import io.starling.openid.provider.LoginRefused;
import io.starling.openid.provider.ProviderSettings;
import io.starling.openid.provider.StoredObject;
import io.starling.security.durable.QuotaExceeded;
import io.starling.security.ticket.RevokedCredentials;
import io.starling.security.token.CookieCredential;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.security.token.SecretStore.Writing;
import io.starling.settings.Secret;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The browser logins in the replicated store.
 *
 * <p>A login has three entries: the {@link BrowserLogin}, its {@link Grant}, and the time of its
 * last use. The first is written once, and only that entry makes a login exist. A refresh or a use
 * on one node therefore cannot undo a concurrent logout on another. All three expire together, and
 * backups leave them out. A logout can replace them with a short-lived {@link Hint}.
 *
 * <p>Threads: safe for all. Methods that write wait for the disk.
 */
final class LoginTable {

  private static final String LOGIN = CookieCredential.KIND;
  private static final String GRANT = LOGIN + "_grant";
  private static final String USE = LOGIN + "_use";
  private static final String HINT = LOGIN + "_hint";

  /** The longest stored grant, in characters. */
  private static final int GRANT_MAX = 64 << 10;

  /** The ID token of an ended login, for the browser's visit to the provider's logout page. */
  record Hint(Secret idToken, Instant expires) {}

  private record Key(Uri realm, String name) {

    static Key of(BrowserLogin login) {
      return new Key(login.realm(), login.id());
    }
  }

  /** Receives the changes from all nodes, on the store's thread. */
  interface Listener {

    void loginsEnded(Uri realm);

    void groupsChanged(Uri realm);
  }

  private final SecretStore store;
  private final int loginsPerUser;
  private final RevokedCredentials revoked;
  private final BiFunction<Uri, String, @Nullable ProviderSettings> providers;
  private final Map<Key, BrowserLogin> logins = new ConcurrentHashMap<>();
  private final Map<Key, Set<String>> idsByUser = new ConcurrentHashMap<>();
  private final Map<Key, Grant.Terms> terms = new ConcurrentHashMap<>();
  private final Set<Key> oversized = ConcurrentHashMap.newKeySet();
  private final Map<Key, Instant> uses = new ConcurrentHashMap<>();

  /** Creates a table. {@code providers} finds a realm's provider by name. */
  LoginTable(
      SecretStore store,
      int loginsPerUser,
      RevokedCredentials revoked,
      BiFunction<Uri, String, @Nullable ProviderSettings> providers) {
    this.revoked = revoked;
    this.providers = providers;
    this.store = store;
    this.loginsPerUser = loginsPerUser;
  }

  /** Reads the stored logins, and follows their changes. */
  void open(Listener listener) {
    store.follow(
        GRANT, changes -> realmsWhere(changes, this::takeGrant).forEach(listener::groupsChanged));
    store.follow(USE, changes -> changes.forEach(this::takeUse));
    store.follow(
        LOGIN, changes -> realmsWhere(changes, this::takeLogin).forEach(listener::loginsEnded));
  }

  @Nullable BrowserLogin find(Uri realm, String id) {
    return logins.get(new Key(realm, id));
  }

  Stream<BrowserLogin> all() {
    return logins.values().stream();
  }

  Stream<BrowserLogin> in(Uri realm) {
    return all().filter(login -> login.realm().equals(realm));
  }

  Stream<BrowserLogin> ofUser(Uri realm, String authid) {
    return idsByUser.getOrDefault(new Key(realm, authid), Set.of()).stream()
        .flatMap(id -> Stream.ofNullable(find(realm, id)));
  }

  Grant.@Nullable Terms terms(BrowserLogin login) {
    return terms.get(Key.of(login));
  }

  /** Reads a login's grant from the store. */
  @Nullable Grant grant(BrowserLogin login) {
    Entry entry = terms(login) == null ? null : store.find(login.realm(), GRANT, login.id());
    return entry == null ? null : Grant.read(entry.value());
  }

  /** Refuses a grant that is too large to store. */
  static void checkSize(Grant grant) throws LoginRefused {
    if (grant.write().length() > GRANT_MAX) {
      throw new LoginRefused(
          "the provider's tokens and the mapped groups are larger than "
              + (GRANT_MAX >> 10)
              + " KiB");
    }
  }

  Instant lastUse(BrowserLogin login) {
    return uses.getOrDefault(Key.of(login), login.created());
  }

  @Nullable Hint hint(Uri realm, String id) {
    Entry entry = store.find(realm, HINT, id);
    if (entry == null) {
      return null;
    }
    StoredObject stored = StoredObject.parse(entry.value());
    return new Hint(Secret.of(stored.text("id_token")), stored.time("expires"));
  }

  /** Adds a login, and ends the user's oldest logins beyond the limit. */
  void add(Writing writing, BrowserLogin login, @Nullable Grant grant) {
    ofUser(login.realm(), login.authid())
        .sorted(Comparator.comparing(BrowserLogin::created).reversed())
        .skip(loginsPerUser - 1L)
        .forEach(oldest -> remove(writing, oldest));
    if (grant != null) {
      writing.put(entry(login, GRANT, grant.write()));
    }
    writing.put(entry(login, LOGIN, login.write()));
  }

  void remove(Writing writing, BrowserLogin login) {
    remove(writing, Key.of(login));
  }

  private static void remove(Writing writing, Key key) {
    for (String kind : List.of(LOGIN, GRANT, USE)) {
      writing.remove(key.realm, kind, key.name);
    }
  }

  void end(List<BrowserLogin> ended) {
    if (!ended.isEmpty()) {
      change(writing -> ended.forEach(login -> remove(writing, login)));
    }
  }

  /** Ends logins together with the work that they have started, which a logout leaves running. */
  void revoke(List<BrowserLogin> ended) {
    if (!ended.isEmpty()) {
      change(writing -> ended.forEach(login -> revoke(writing, login)));
    }
  }

  void revoke(Writing writing, BrowserLogin login) {
    remove(writing, login);
    revoked.addLogin(writing, login.realm(), login.id());
  }

  /** Records the groups that a login loses through an edit of its provider. */
  void remap(Writing writing, BrowserLogin login, ProviderSettings before, ProviderSettings after) {
    Grant.Terms grant = terms(login);
    if (grant != null) {
      revoked.changeGroups(
          writing,
          login.realm(),
          login.id(),
          before.groups(grant.claimValues()),
          after.groups(grant.claimValues()));
    }
  }

  private void recordGroups(Writing writing, BrowserLogin login, Grant.Terms after) {
    Grant.Terms before = terms(login);
    ProviderSettings provider =
        login.basis() instanceof BrowserLogin.OpenId user
            ? providers.apply(login.realm(), user.provider())
            : null;
    if (before != null && provider != null) {
      revoked.changeGroups(
          writing,
          login.realm(),
          login.id(),
          provider.groups(before.claimValues()),
          provider.groups(after.claimValues()));
    }
  }

  /** Returns whether the store has grants that are too large to be used. */
  boolean hasOversized() {
    return !oversized.isEmpty();
  }

  void endOversized() {
    List<Key> keys = List.copyOf(oversized);
    change(writing -> keys.forEach(key -> remove(writing, key)));
  }

  /** Replaces a grant. The quota refuses only growth, so a full realm can still rotate tokens. */
  void saveGrant(BrowserLogin login, Grant grant) throws LoginRefused {
    checkSize(grant);
    try {
      change(
          writing -> {
            if (exists(login)) {
              recordGroups(writing, login, grant.terms());
              writing.put(entry(login, GRANT, grant.write()));
            }
          });
    } catch (QuotaExceeded _) {
      throw new LoginRefused("the provider's new tokens exceed the store quota");
    }
  }

  /** No quota applies, because each login has one such entry of a fixed size. */
  void saveUse(Collection<BrowserLogin> used, Instant now) {
    String value = Json.write(Map.of("at", now.toEpochMilli()));
    change(
        writing ->
            used.stream()
                .filter(this::exists)
                .forEach(login -> writing.putUnmetered(entry(login, USE, value))));
  }

  void saveHint(Uri realm, String id, Hint hint) {
    String value =
        Json.write(
            Map.of("id_token", hint.idToken.reveal(), "expires", hint.expires.toEpochMilli()));
    change(writing -> writing.put(new Entry(realm, HINT, id, value, hint.expires)));
  }

  /** Runs a transaction. It may be run twice. */
  void change(Consumer<Writing> transaction) {
    store.change(
        writing -> {
          transaction.accept(writing);
          return true;
        });
  }

  private boolean exists(BrowserLogin login) {
    return logins.containsKey(Key.of(login));
  }

  private static Entry entry(BrowserLogin login, String kind, String value) {
    return new Entry(login.realm(), kind, login.id(), value, login.expires());
  }

  private static Set<Uri> realmsWhere(
      List<SecretStore.Kept> changes, Predicate<SecretStore.Kept> take) {
    Set<Uri> realms = new HashSet<>();
    for (SecretStore.Kept change : changes) {
      if (take.test(change)) {
        realms.add(keyOf(change).realm);
      }
    }
    return realms;
  }

  private static Key keyOf(SecretStore.Kept change) {
    Entry entry = change.latest();
    return new Key(entry.realm(), entry.id());
  }

  /** Returns whether a login has ended. */
  private boolean takeLogin(SecretStore.Kept change) {
    Entry after = change.after();
    if (after != null) {
      BrowserLogin login = BrowserLogin.read(after);
      logins.put(Key.of(login), login);
      idsByUser
          .computeIfAbsent(
              new Key(login.realm(), login.authid()), _ -> ConcurrentHashMap.newKeySet())
          .add(login.id());
      return false;
    }
    BrowserLogin ended = logins.remove(keyOf(change));
    if (ended != null) {
      idsByUser.computeIfPresent(
          new Key(ended.realm(), ended.authid()),
          (_, ids) -> ids.remove(ended.id()) && ids.isEmpty() ? null : ids);
    }
    return ended != null;
  }

  /** Returns whether a login has other claim values now. */
  private boolean takeGrant(SecretStore.Kept change) {
    Entry after = change.after();
    Key key = keyOf(change);
    oversized.remove(key);
    if (after == null) {
      terms.remove(key);
      return false;
    }
    if (after.value().length() > GRANT_MAX) {
      oversized.add(key);
      return terms.remove(key) != null;
    }
    Grant.Terms grant = Grant.read(after.value()).terms();
    Grant.Terms before = terms.put(key, grant);
    return before != null
        && !Set.copyOf(before.claimValues()).equals(Set.copyOf(grant.claimValues()));
  }

  private void takeUse(SecretStore.Kept change) {
    Entry after = change.after();
    uses.compute(
        keyOf(change),
        (_, _) -> after == null ? null : StoredObject.parse(after.value()).time("at"));
  }
}
