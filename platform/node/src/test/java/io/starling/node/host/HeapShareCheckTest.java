package io.starling.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapShareCheckTest {

  @ParameterizedTest
  @CsvSource({
    "-XX:MinRAMPercentage=27, false",
    "-XX:MaxRAMPercentage=75.0 -XX:MinRAMPercentage=27, true",
    "-XX:MaxRAMPercentage=30 -XX:MinRAMPercentage=30, false",
    "-Xmx96m -XX:MaxRAMPercentage=75 -XX:MinRAMPercentage=27, false"
  })
  void onlyAnOverriddenShareIsReported(String options, boolean isReported) {
    assertThat(HeapShareCheck.asksForMore(List.of(options.split(" ")))).isEqualTo(isReported);
  }
}
