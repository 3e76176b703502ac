package io.starling.security.authorization;

import io.starling.router.port.DynamicAuthorizer;
import io.starling.security.directory.Realm;
import io.starling.security.model.DynamicAuthenticator;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The dynamic authenticators and authorizers of all realms. A realm can name a procedure of another
 * realm, which has to protect it.
 *
 * <p>Threads: safe for all.
 */
final class DecidingProcedures {

  private record Registered(Uri realm, Uri procedure) {}

  private final Map<Uri, Set<Registered>> namedByRealm = new HashMap<>();

  /** The number of realms that name each procedure. */
  private final Map<Registered, Integer> uses = new ConcurrentHashMap<>();

  boolean contain(Uri realm, Uri procedure) {
    return !uses.isEmpty() && uses.containsKey(new Registered(realm, procedure));
  }

  /** Returns whether a realm named any procedure at its last {@link #update}. */
  synchronized boolean hasAnyOf(Uri realm) {
    return namedByRealm.containsKey(realm);
  }

  /**
   * Records the procedures that a realm names now.
   *
   * @param realm null if it has been deleted
   * @param affected gets each realm in which the protection of a procedure may have changed
   */
  synchronized void update(Uri uri, @Nullable Realm realm, Consumer<Uri> affected) {
    Set<Registered> now = realm == null ? Set.of() : namedBy(realm);
    Set<Registered> before =
        Objects.requireNonNullElse(
            now.isEmpty() ? namedByRealm.remove(uri) : namedByRealm.put(uri, now), Set.of());
    if (now.equals(before)) {
      return;
    }
    now.forEach(it -> uses.merge(it, 1, Integer::sum));
    before.forEach(it -> uses.computeIfPresent(it, (_, count) -> count == 1 ? null : count - 1));
    now.forEach(it -> affected.accept(it.realm()));
    before.forEach(it -> affected.accept(it.realm()));
  }

  private static Set<Registered> namedBy(Realm realm) {
    Set<Registered> all = new HashSet<>();
    for (DynamicAuthenticator authenticator : realm.authenticators()) {
      all.add(new Registered(authenticator.realmOr(realm.uri()), authenticator.procedure()));
    }
    for (DynamicAuthorizer authorizer : realm.authorizers()) {
      Uri home = Objects.requireNonNullElse(authorizer.realm(), realm.uri());
      all.add(new Registered(home, authorizer.procedure()));
    }
    return all;
  }
}
