package io.starling.router.dealer;

import io.starling.router.heap.HeapSize;
import io.starling.router.heap.Lease;
import io.starling.router.loop.Peer;
import io.starling.router.port.Principal;
import io.starling.router.port.Rejection;
import io.starling.router.port.Told;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds the caller's session to the INVOCATION of a callee that has asked for it, as Bondy does.
 *
 * <p>Threads: runs on the caller's loop.
 */
final class CallerSessionInfo {

  private static final String INFO = "_session_info";
  private static final String OLD_INFO = "x_session_info";

  /** Even an empty call makes the loops, which all realms share, measure and encode this much. */
  private static final int BYTES_MAX = 16 << 10;

  private CallerSessionInfo() {}

  /**
   * Prepares a call for one callee. It removes the details that a previous callee has asked for, or
   * that the caller has sent. Returns why the callee cannot get the call, or null.
   */
  static @Nullable Rejection prepare(PendingCall call, Callee callee, boolean isAllowed) {
    Told told = call.told;
    if (told.attributes().isEmpty() && callee.options.attributes().isEmpty()) {
      return null;
    }
    boolean getsInfo = isAllowed && BondyOptions.isSet(callee.options, BondyOptions.SESSION_INFO);
    boolean getsOldInfo =
        isAllowed && BondyOptions.isSet(callee.options, BondyOptions.OLD_SESSION_INFO);
    if ((getsInfo || getsOldInfo) && HeapSize.exceeds(of(call.caller.peer), BYTES_MAX)) {
      return Rejection.SESSION_INFO_TOO_LARGE;
    }
    Map<String, Object> added = new HashMap<>();
    if (getsInfo) {
      added.put(INFO, of(call.caller.peer));
    }
    if (getsOldInfo) {
      added.put(OLD_INFO, inOldForm(call.caller.peer));
    }
    CallExtras extras = call.extras();
    extras.releaseSessionInfo();
    if (!added.isEmpty()) {
      extras.sessionInfo = Lease.of(added, 0, call.caller.peer);
      if (extras.sessionInfo == null) {
        return Rejection.OVER_BUDGET;
      }
    }
    Map<String, Object> attributes = new HashMap<>(told.attributes());
    attributes.remove(INFO);
    attributes.remove(OLD_INFO);
    attributes.putAll(added);
    call.told = Told.of(told.disclosed(), told.trustlevel(), told.passthru(), attributes);
    return null;
  }

  private static Map<String, Object> of(Peer caller) {
    Principal principal = caller.principal();
    String address = caller.party().address();
    return Map.of(
        "session", caller.id(),
        "authid", principal.authid(),
        "authrole", principal.authrole(),
        "authmethod", principal.authmethod(),
        "authprovider", principal.authprovider(),
        "authextra", Map.of("meta", meta(principal)),
        "transport", address == null ? Map.of() : Map.of("peername", address));
  }

  private static Map<String, Object> inOldForm(Peer caller) {
    Map<String, Object> info = new HashMap<>(of(caller));
    info.put("x_authroles", caller.principal().authroles());
    info.put("x_meta", meta(caller.principal()));
    return info;
  }

  /** The rest of {@code authextra} is meant for the caller alone. */
  private static Object meta(Principal principal) {
    return principal.authextra().getOrDefault("meta", Map.of());
  }
}
