package io.starling.gateway.specification;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.gateway.endpoint.StatusCodes;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusCodesTest {

  /** An error would have clients publish it again. */
  @ParameterizedTest
  @ValueSource(strings = {"starling.error.deferred", "starling.error.kafka_failed"})
  void anEventThatKafkaAloneLacksIsAccepted(String error) {
    assertThat(new StatusCodes(Compatibility.STARLING.statusCodes()).ofPublication(error, Map.of()))
        .isEqualTo(202);

    Map<String, Long> chosen = new HashMap<>(Compatibility.STARLING.statusCodes());
    chosen.put(error, 502L);
    assertThat(new StatusCodes(chosen).ofPublication(error, Map.of())).isEqualTo(502);
  }

  @Test
  void anEventThatItsHistoryLacksIsNotAccepted() {
    StatusCodes codes = new StatusCodes(Compatibility.STARLING.statusCodes());

    assertThat(codes.ofPublication("starling.error.deferred", Map.of("stored", false)))
        .isEqualTo(503);
  }
}
