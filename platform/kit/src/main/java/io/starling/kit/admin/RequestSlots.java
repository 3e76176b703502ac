package io.starling.kit.admin;

import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the requests that are served concurrently. The master realm has slots of its own. All
 * other realms share the same number again, and each gets at most half of what the others leave.
 *
 * <p>Threads: safe for all.
 */
final class RequestSlots {

  private final Uri masterRealm;
  private final int size;
  private final Map<Uri, Integer> byRealm = new HashMap<>();
  private int shared;

  RequestSlots(Uri masterRealm, int size) {
    this.masterRealm = masterRealm;
    this.size = size;
  }

  /** Takes a slot for a caller of the given realm, if the realm has one left. */
  synchronized boolean tryAcquire(Uri realm) {
    boolean isMaster = realm.equals(masterRealm);
    int held = byRealm.getOrDefault(realm, 0);
    if (held >= (isMaster ? size : size - shared)) {
      return false;
    }
    byRealm.put(realm, held + 1);
    shared += isMaster ? 0 : 1;
    return true;
  }

  synchronized void release(Uri realm) {
    byRealm.computeIfPresent(realm, (_, held) -> held == 1 ? null : held - 1);
    shared -= realm.equals(masterRealm) ? 0 : 1;
  }
}
