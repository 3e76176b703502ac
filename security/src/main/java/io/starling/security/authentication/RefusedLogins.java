package io.starling.security.authentication;

import io.starling.wamp.uri.Uri;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the latest refused logins for administrators. Identical failures share one entry, so that a
 * retrying client does not evict the others.
 *
 * <p>Threads: safe for all.
 */
public final class RefusedLogins {

  /**
   * Identifies a failure. Strings from the client are truncated.
   *
   * @param method null if the login failed before one was chosen
   * @param why for the operator
   */
  record Kind(
      String realm,
      @Nullable String authid,
      @Nullable String address,
      @Nullable String method,
      Refusal refusal,
      String why) {}

  private record Count(long number, long lastMillis) {}

  private final int keptMax;
  private final InstantSource clock;

  /** Oldest first. */
  private final LinkedHashMap<Kind, Count> kept = new LinkedHashMap<>();

  RefusedLogins(int keptMax, InstantSource clock) {
    this.keptMax = keptMax;
    this.clock = clock;
  }

  synchronized void add(Kind kind) {
    Count before = kept.get(kind);
    kept.putLast(kind, new Count(before == null ? 1 : before.number + 1, clock.millis()));
    if (kept.size() > keptMax) {
      kept.pollFirstEntry();
    }
  }

  /** Deletes the entries of a deleted realm. */
  public synchronized void removeRealm(Uri realm) {
    kept.keySet().removeIf(kind -> kind.realm.equals(realm.text()));
  }

  /** Returns the entries as administrators see them, newest first. */
  public synchronized List<Map<String, @Nullable Object>> views() {
    return kept.reversed().entrySet().stream()
        .map(entry -> view(entry.getKey(), entry.getValue()))
        .toList();
  }

  private static Map<String, @Nullable Object> view(Kind kind, Count count) {
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("time", count.lastMillis);
    view.put("realm", kind.realm);
    view.put("authid", kind.authid);
    view.put("address", kind.address);
    view.put("method", kind.method);
    view.put("reason", kind.refusal.label());
    view.put("text", kind.why);
    view.put("number", count.number);
    return view;
  }
}
