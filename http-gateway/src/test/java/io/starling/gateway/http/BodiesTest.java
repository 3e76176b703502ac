package io.starling.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.router.port.ValueLimits;
import io.starling.router.port.ValueMemory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

class BodiesTest {

  private static final String FORM = "application/x-www-form-urlencoded";

  private static byte[] form(int fields) {
    return IntStream.range(0, fields)
        .mapToObj(i -> "f" + i + "=" + i)
        .collect(Collectors.joining("&"))
        .getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void allFieldsOfAFormAreRead() {
    Object fields = Bodies.read(form(5_000), FORM, _ -> {});

    assertThat(fields)
        .asInstanceOf(InstanceOfAssertFactories.MAP)
        .hasSize(5_000)
        .containsEntry("f4999", "4999");
    assertThat(Bodies.read("a=1&b=&a=2".getBytes(StandardCharsets.UTF_8), FORM, _ -> {}))
        .isEqualTo(Map.of("a", List.of("1", "2"), "b", ""));
  }

  @Test
  void fieldsOfAFormTakeMemoryBeforeTheyAreRead() {
    ValueMemory values = new ValueMemory(new ValueLimits(8 << 20, 1 << 20));
    try (ValueMemory.Share memory = values.open()) {
      assertThatThrownBy(() -> Bodies.read(form(10_000), FORM, memory))
          .isInstanceOf(ValueMemory.Refusal.class)
          .hasMessageContaining("limits.values-per-request");
    }
  }
}
