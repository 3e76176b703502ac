package io.starling.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SupersededRowsTest {

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();

  @Test
  void theWarningEndsTenMinutesAfterTheLastSupersededRow() {
    SupersededRows rows = new SupersededRows();
    assertThat(rows.warning(0)).isEmpty();

    rows.add(1, 0);
    rows.add(2, 5 * MINUTE);
    rows.add(0, 14 * MINUTE);

    assertThat(rows.warning(14 * MINUTE)).contains("--reset-revisions");
    assertThat(rows.warning(15 * MINUTE)).isEmpty();
    assertThat(rows.sum()).isEqualTo(3);
  }
}
