package io.starling.security.authorization;

import io.starling.security.directory.Realm;
import io.starling.security.model.DecidingProcedure;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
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

  private final Map<Uri, Set<DecidingProcedure>> namedByRealm = new HashMap<>();

  /** The number of realms that name each procedure. */
  private final Map<DecidingProcedure, Integer> uses = new ConcurrentHashMap<>();

  boolean contain(Uri realm, Uri procedure) {
    return !uses.isEmpty() && uses.containsKey(new DecidingProcedure(realm, procedure));
  }

  /** Returns whether a realm named any procedure at its last {@link #update}. */
  synchronized boolean hasAnyOf(Uri realm) {
    return namedByRealm.containsKey(realm);
  }

  /**
   * Records the procedures that a realm names now.
   *
   * @param realm null if it has been deleted
   * @param affected gets each realm in which the protection of a procedure has changed
   */
  synchronized void update(Uri uri, @Nullable Realm realm, Consumer<Uri> affected) {
    Set<DecidingProcedure> now = realm == null ? Set.of() : realm.decidingProcedures();
    Set<DecidingProcedure> before =
        Objects.requireNonNullElse(
            now.isEmpty() ? namedByRealm.remove(uri) : namedByRealm.put(uri, now), Set.of());
    if (now.equals(before)) {
      return;
    }
    for (DecidingProcedure procedure : now) {
      if (uses.merge(procedure, 1, Integer::sum) == 1) {
        affected.accept(procedure.realm());
      }
    }
    for (DecidingProcedure procedure : before) {
      if (uses.computeIfPresent(procedure, (_, count) -> count == 1 ? null : count - 1) == null) {
        affected.accept(procedure.realm());
      }
    }
  }
}
