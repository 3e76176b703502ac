package io.starling.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {

  @ParameterizedTest
  @CsvSource({"500ms, PT0.5S", "5s, PT5S", "2m, PT2M", "1h, PT1H", "7d, P7D"})
  void aWrittenDurationIsSentAsANumber(String text, Duration duration) {
    assertThat(CallRequest.to("a").withTimeout(text).options().timeoutMillis())
        .isEqualTo(duration.toMillis());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "5", "-5s", "1.5s", "1h30m", "5M"})
  void otherFormsAreRefused(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> Durations.parse(text));
  }

  @Test
  void everyOptionThatTakesADurationTakesItsWrittenForm() throws NoSuchMethodException {
    for (Class<?> type :
        List.of(
            CallRequest.class,
            PublishRequest.class,
            RegisterRequest.class,
            SubscribeRequest.class,
            TaskRequest.class,
            ClientConfig.Builder.class)) {
      for (Method method : type.getMethods()) {
        Class<?>[] parameters = method.getParameterTypes();
        if (Collections.replaceAll(Arrays.asList(parameters), Duration.class, String.class)) {
          assertThat(type.getMethod(method.getName(), parameters).getReturnType()).isEqualTo(type);
        }
      }
    }
  }
}
