package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.kit.endpoint.ContentCodings;
import io.starling.router.port.ValueLimits;
import io.starling.router.port.ValueMemory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class WorkBudgetTest {

  private static final int LENGTH = 20 << 20;

  private final WorkBudget budget = new WorkBudget(new ValueMemory(ValueLimits.DEFAULT).open());

  @Test
  void aShortBodyThatUnpacksToALongOneIsForNoEventLoop() throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(new byte[LENGTH]);
    }
    assertThat(packed.size()).isLessThan(64 << 10);

    budget.beginShort();
    assertThat(budget.isShort()).isTrue();
    assertThatThrownBy(() -> unpacked(packed)).isInstanceOf(WorkBudget.TakesLong.class);

    budget.beginLong();
    assertThat(budget.isShort()).isFalse();
    assertThat(unpacked(packed)).hasSize(LENGTH);
  }

  private byte[] unpacked(ByteArrayOutputStream packed) {
    return ContentCodings.unpacked(packed.toByteArray(), "gzip", LENGTH, budget);
  }
}
