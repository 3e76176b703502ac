package io.starling.kit.endpoint;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Maps WAMP errors to HTTP statuses. Administration and agents share one mapping. The API gateway
 * was released with a different one, which clients and API specifications rely on.
 */
public final class ErrorStatus {

  /** The status of unlisted errors. */
  public static final int OTHER = 500;

  private static final String OWN_PREFIX = "starling.error.";

  /** Keyed by the last component of the error URI, whatever its prefix. */
  private static final Map<String, Integer> USUAL = new HashMap<>();

  private static final Map<String, Long> OF_GATEWAY = new LinkedHashMap<>();

  /** The statuses that differ in Bondy Connect. */
  private static final Map<String, Long> OF_BONDY =
      Map.of(
          "bondy.error.bad_gateway", 503L,
          "wamp.error.authentication_failed", 401L,
          "wamp.error.authorization_failed", 500L,
          "wamp.error.canceled", 400L,
          "wamp.error.no_available_callee", 502L,
          "wamp.error.no_such_session", 500L,
          "wamp.error.protocol_violation", 400L);

  static {
    put(400, 400, "wamp.error.invalid_argument", "wamp.error.invalid_uri");
    put(400, 400, "wamp.error.option_not_allowed");
    put(400, "starling.error.invalid_ticket");
    put(403, 403, "wamp.error.not_authorized", "wamp.error.authorization_failed");
    put(403, "starling.error.bad_password");
    put(404, 400, "wamp.error.no_such_role");
    put(404, 404, "starling.error.no_such_task", "bondy.error.not_found");
    put(404, 404, "wamp.error.no_such_session", "starling.error.not_found");
    put(404, "starling.error.no_kafka");
    put(404, 501, "wamp.error.no_such_procedure");
    put(404, 502, "wamp.error.no_such_realm", "wamp.error.no_such_registration");
    put(404, 502, "wamp.error.no_such_subscription");
    put(409, 400, "bondy.error.already_exists", "wamp.error.procedure_already_exists");
    put(409, "starling.error.active_users", "starling.error.stale_revision");
    put(409, 409, "starling.error.conflict");
    put(410, "starling.error.events_forgotten");
    put(413, 413, "wamp.error.payload_size_exceeded");
    put(429, 429, "starling.error.limit_exceeded", "starling.error.rate_limited");
    put(OTHER, 400, "bondy.error.badarg", "wamp.error.option_disallowed.disclose_me");
    put(OTHER, 400, "wamp.error.invalid_payload");
    put(OTHER, 422, "starling.error.key_conflict");
    put(OTHER, 501, "starling.error.not_durable", "wamp.error.feature_not_supported");
    put(OTHER, 502, "bondy.error.bad_gateway", "wamp.error.network_failure");
    put(OTHER, 502, "wamp.error.no_eligible_callee");
    put(502, 502, "starling.error.bad_gateway");
    put(502, "starling.error.attempts_exhausted");
    put(503, "starling.error.audit_failed", "starling.error.storage_failed");
    put(503, 502, "wamp.error.canceled");
    put(503, 503, "wamp.error.no_available_callee", "wamp.error.unavailable");
    put(504, 504, "bondy.error.timeout", "wamp.error.timeout");
    put(504, "starling.error.deadline_exceeded");
  }

  private ErrorStatus() {}

  /** Sets the status of {@code starling.error} URIs, which the gateway uses too. */
  private static void put(int status, String... errors) {
    put(status, OTHER, errors);
  }

  private static void put(int usual, int ofGateway, String... errors) {
    for (String error : errors) {
      if (usual != OTHER) {
        USUAL.put(nameOf(error), usual);
      }
      if (ofGateway != OTHER) {
        OF_GATEWAY.put(error, (long) ofGateway);
      }
    }
  }

  /** Returns the last component of an error URI, which HTTP clients see as its code. */
  static String nameOf(String error) {
    return error.substring(error.lastIndexOf('.') + 1);
  }

  /** Returns the status of an error, by its last component. */
  static int of(String name) {
    return USUAL.getOrDefault(name, name.startsWith("no_such_") ? 404 : OTHER);
  }

  /** Returns the API gateway's statuses by error URI. An API specification can override them. */
  public static Map<String, Long> ofGateway() {
    return Collections.unmodifiableMap(OF_GATEWAY);
  }

  /** Returns the gateway's status for an error that the API specification does not map. */
  public static int ofGateway(String error) {
    Long listed = OF_GATEWAY.get(error);
    if (listed != null) {
      return listed.intValue();
    }
    return error.startsWith(OWN_PREFIX) ? of(nameOf(error)) : OTHER;
  }

  /** Returns Bondy Connect's statuses by error URI. */
  public static Map<String, Long> ofBondy() {
    Map<String, Long> all = new LinkedHashMap<>(OF_GATEWAY);
    all.putAll(OF_BONDY);
    return Collections.unmodifiableMap(all);
  }
}
