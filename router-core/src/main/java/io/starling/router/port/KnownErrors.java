package io.starling.router.port;

import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The error URIs of WAMP and Starling. Each has its own counter. All other errors share one, so
 * that clients cannot create metrics.
 */
public final class KnownErrors {

  public static final List<Uri> ALL =
      Stream.concat(
              uris(
                  "wamp.error.",
                  """
                  authentication_denied
                  authentication_failed
                  authentication_required
                  authorization_denied
                  authorization_failed
                  canceled
                  feature_not_supported
                  invalid_argument
                  invalid_payload
                  invalid_uri
                  network_failure
                  no_auth_method
                  no_available_callee
                  no_eligible_callee
                  no_matching_auth_method
                  no_such_principal
                  no_such_procedure
                  no_such_realm
                  no_such_registration
                  no_such_role
                  no_such_session
                  no_such_subscription
                  not_authorized
                  option_disallowed.disclose_me
                  option_not_allowed
                  payload_size_exceeded
                  procedure_already_exists
                  procedure_exists_with_different_invocation_policy
                  protocol_violation
                  runtime_error
                  timeout
                  unavailable
                  unregistered
                  unsubscribed
                  """),
              uris(
                  "starling.error.",
                  """
                  active_users
                  already_exists
                  attempts_exhausted
                  audit_failed
                  backup_failed
                  history_unreadable
                  bad_gateway
                  bad_password
                  command_failed
                  conflict
                  deadline_exceeded
                  deferred
                  events_forgotten
                  internal_error
                  invalid_ticket
                  kafka_failed
                  key_conflict
                  limit_exceeded
                  no_kafka
                  no_such_api
                  no_such_backup
                  no_such_bridge
                  no_such_client
                  no_such_connector
                  no_such_consumer
                  no_such_grant
                  no_such_group
                  no_such_history
                  no_such_key
                  no_such_login
                  no_such_provider
                  no_such_realm
                  no_such_resource_owner
                  no_such_rules
                  no_such_schema
                  no_such_session
                  no_such_source
                  no_such_task
                  no_such_tool
                  no_such_contract
                  no_such_policy
                  no_such_validation
                  no_such_user
                  not_durable
                  not_found
                  not_resumable
                  not_sent
                  others
                  pause
                  rate_limited
                  reject
                  retry
                  stale_revision
                  storage_failed
                  unavailable
                  wrong_payload
                  """))
          .toList();

  private static final Map<Uri, Integer> PLACES = new HashMap<>();

  static {
    ALL.forEach(uri -> PLACES.put(uri, PLACES.size()));
  }

  private KnownErrors() {}

  private static Stream<Uri> uris(String prefix, String names) {
    return names.lines().map(name -> Uri.of(prefix + name));
  }

  /** Returns an error's index in the list, or the list's size for an unknown error. */
  static int placeOf(Uri error) {
    return PLACES.getOrDefault(error, ALL.size());
  }
}
