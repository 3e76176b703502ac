package io.starling.kit.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.wamp.uri.Uri;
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
    "starling.error.storage_failed, 503, 500",
    "starling.error.no_such_user, 404, 500",
    "starling.error.not_found, 404, 500",
    "starling.error.no_kafka, 404, 500",
    "starling.error.conflict, 409, 500",
    "com.shop.error.timeout, 504, 500",
    "com.shop.error.sold_out, 500, 500"
  })
  void eachSurfaceKeepsItsOwn(String error, int usual, int ofGateway) {
    assertThat(ApiError.of(Uri.of(error), "").status()).isEqualTo(usual);
    assertThat(ErrorStatus.ofGateway().getOrDefault(error, 500L)).isEqualTo(ofGateway);
  }
}
