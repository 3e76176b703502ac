package io.starling.kit.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.KnownErrors;
import io.starling.wamp.uri.Uri;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Statuses that clients know, of administration and agents, and of the API gateway. */
class ErrorStatusTest {

  @ParameterizedTest
  @CsvSource({
    "wamp.error.invalid_argument, 400, 400",
    "wamp.error.not_authorized, 403, 403",
    "wamp.error.no_such_procedure, 404, 501",
    "wamp.error.no_such_realm, 404, 502",
    "wamp.error.procedure_already_exists, 409, 400",
    "wamp.error.canceled, 503, 502",
    "wamp.error.network_failure, 500, 502",
    "starling.error.limit_exceeded, 429, 429",
    "starling.error.storage_failed, 503, 503",
    "starling.error.no_such_user, 404, 404",
    "starling.error.not_found, 404, 404",
    "starling.error.no_kafka, 404, 404",
    "starling.error.conflict, 409, 409",
    "starling.error.bad_gateway, 502, 502",
    "com.shop.error.timeout, 504, 500",
    "com.shop.error.sold_out, 500, 500"
  })
  void eachSurfaceKeepsItsOwn(String error, int usual, int ofGateway) {
    assertThat(ApiError.of(Uri.of(error), "").status()).isEqualTo(usual);
    assertThat(ErrorStatus.ofGateway(error)).isEqualTo(ofGateway);
  }

  /** Bondy's specifications look an error up in {@code status_codes} themselves. */
  @Test
  void theErrorsOfConnectorsAreListed() {
    assertThat(ErrorStatus.ofBondy())
        .containsEntry("starling.error.not_found", 404L)
        .containsEntry("starling.error.conflict", 409L)
        .containsEntry("starling.error.bad_gateway", 502L);
  }

  /** A new error needs a status in the gateway, or a reason here. */
  @Test
  void noErrorOfTheRouterGets500ByOversight() {
    String ofTheServer = "backup_failed history_unreadable internal_error runtime_error";
    String byStatusOfPublication = "deferred kafka_failed";
    // A call ends with these only if the callee passes on the failure of its own session.
    String ofSessions =
        "authentication_denied authentication_failed authentication_required authorization_denied"
            + " no_auth_method no_matching_auth_method no_such_principal not_resumable"
            + " procedure_exists_with_different_invocation_policy protocol_violation unregistered"
            + " unsubscribed";
    String ofWorkers = "pause reject retry";
    String ofCommands = "command_failed not_sent others wrong_payload";

    assertThat(KnownErrors.ALL.stream().map(Uri::text))
        .filteredOn(error -> ErrorStatus.ofGateway(error) == 500)
        .map(ErrorStatus::nameOf)
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(ofTheServer, byStatusOfPublication, ofSessions, ofWorkers, ofCommands)
                .flatMap(names -> Stream.of(names.split(" ", -1)))
                .toList());
  }
}
