package io.starling.router.session;

import io.starling.router.heap.Account;
import io.starling.router.heap.Lease;
import io.starling.router.memory.ValueSize;
import io.starling.router.port.Origin;
import io.starling.router.port.Principal;
import io.starling.router.port.RealmSettings;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A session's details in the meta API, including those from {@code wamp.session.modify_details}.
 *
 * <p>Threads: belongs to the session's home loop.
 */
final class SessionDetails {

  /** The maximum number of added keys. */
  static final int ADDED_MAX = 64;

  /** The approximate size limit of all added keys and values. */
  static final int ADDED_BYTES_MAX = 64 << 10;

  /** The key for a drain's progress. Only draining sessions have it. */
  static final String DRAIN = "x_drain";

  private static final int PREPAID_BYTES = 1 << 10;

  private @Nullable Lease<Map<String, Object>> added;

  /** Returns all details of a session. */
  Map<String, @Nullable Object> of(Session session) {
    Map<String, @Nullable Object> details = new LinkedHashMap<>();
    Origin origin = session.origin();
    Principal principal = session.principal();
    details.put("session", session.id());
    details.put("authid", principal.authid());
    details.put("authrole", principal.authrole());
    details.put("authmethod", principal.authmethod());
    RealmSettings realm = session.realm().settings();
    details.put("authprovider", realm.compatibility().authprovider(principal));
    details.putAll(realm.compatibility().sessionDetails(realm.uri()));
    if (!principal.publicExtra().isEmpty()) {
      details.put("authextra", principal.publicExtra());
    }
    details.put(
        "transport",
        origin.address() == null
            ? Map.of("type", origin.transport())
            : Map.of("type", origin.transport(), "peer", origin.address()));
    if (principal.rights().clientId() != null) {
      details.put("x_client_id", principal.rights().clientId());
    }
    details.putAll(added());
    SessionDrain drain = session.drainIfAny();
    if (drain != null && drain.hasBegun()) {
      details.put(DRAIN, drain.progress());
    }
    return details;
  }

  /**
   * Sets details, and removes those with null values.
   *
   * @return false if a limit is exceeded or the account has no room; nothing has changed then
   */
  boolean modify(Map<String, @Nullable Object> changes, Account account) {
    Map<String, Object> next = new LinkedHashMap<>(added());
    changes.forEach(
        (key, value) -> {
          if (value == null) {
            next.remove(key);
          } else {
            next.put(key, value);
          }
        });
    if (next.size() > ADDED_MAX || ValueSize.of(next) > ADDED_BYTES_MAX) {
      return false;
    }
    Lease<Map<String, Object>> lease = Lease.of(next, PREPAID_BYTES, account);
    if (lease == null) {
      return false;
    }
    if (added != null) {
      added.release();
    }
    added = lease;
    return true;
  }

  private Map<String, Object> added() {
    return added == null ? Map.of() : added.value();
  }
}
