package io.starling.bridge;

import io.starling.bridge.crossing.End;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the remote realm that a span's incoming positions belong to.
 *
 * @param id differs between clusters, but not after a deletion
 * @param incarnation how often a realm of this name was deleted; -1 if the router does not say
 */
record RemoteRealm(long id, long incarnation) {

  /** Reads the details of WELCOME; returns null for a router without realm ids. */
  static @Nullable RemoteRealm of(Map<String, ?> welcome) {
    return welcome.get(End.REALM_ID) instanceof Long id
        ? new RemoteRealm(id, welcome.get("x_realm_incarnation") instanceof Long count ? count : -1)
        : null;
  }

  /** Parses {@link #text}. */
  static RemoteRealm parse(String text) {
    String[] parts = text.split(" ", 2);
    return new RemoteRealm(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
  }

  String text() {
    return id + " " + incarnation;
  }

  /** Returns whether an earlier realm was deleted, or its cluster was rebuilt. */
  boolean replaces(RemoteRealm earlier) {
    return id != earlier.id || (earlier.incarnation >= 0 && incarnation > earlier.incarnation);
  }

  /** A remote node that lags does not hide what another has reported. */
  RemoteRealm after(RemoteRealm earlier) {
    return id == earlier.id && incarnation < earlier.incarnation ? earlier : this;
  }
}
