package io.starling.gateway.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.expression.ExpressionException;
import io.starling.wamp.message.Receivers;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ArgumentsTest {

  @Test
  void anEventReachesOnlyThoseWhomItsOptionsName() {
    Receivers receivers =
        Arguments.publishOptions(
                Map.of("eligible_authrole", List.of("staff", "guests"), "exclude_authid", "ann"))
            .receivers();

    assertThat(receivers.include(1, "bob", "staff")).isTrue();
    assertThat(receivers.include(1, "ann", "staff")).isFalse();
    assertThat(receivers.include(1, "bob", "strangers")).isFalse();
    assertThat(Arguments.publishOptions(Map.of()).receivers()).isEqualTo(Receivers.ALL);
    assertThatThrownBy(() -> Arguments.publishOptions(Map.of("eligible", List.of("1"))))
        .isInstanceOf(ExpressionException.class)
        .hasMessage("options.eligible must be a list of session ids");
  }

  @Test
  void aTimeoutIsADurationOrMilliseconds() {
    assertThat(Arguments.callOptions(Map.of("timeout", "5s")).timeoutMillis()).isEqualTo(5_000);
    assertThat(Arguments.callOptions(Map.of("timeout", 5L)).timeoutMillis()).isEqualTo(5);
  }

  @Test
  void aNullOrBlankListNeverMeansEveryone() {
    for (String list : List.of("eligible", "eligible_authid", "exclude_authrole")) {
      for (Object value : Arrays.asList(null, "", " ", Arrays.asList("ann", null), List.of(""))) {
        assertThatThrownBy(() -> Arguments.publishOptions(Collections.singletonMap(list, value)))
            .isInstanceOf(ExpressionException.class)
            .hasMessageStartingWith("options." + list);
      }
    }
  }
}
