package io.starling.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InsistenceTest {
  private final List<StoreException> told = new ArrayList<>();
  private int runs;

  @Test
  void aChangeIsTriedUntilThereIsRoom() {
    Insistence.run(
        () -> {
          if (++runs < 3) {
            throw new StoreException.NotWritten(new IOException("full"));
          }
        },
        told::add,
        Duration.ZERO);

    assertThat(runs).isEqualTo(3);
    assertThat(told).hasSize(2);
  }

  @Test
  void otherFailuresAreForTheCaller() {
    assertThatThrownBy(
            () ->
                Insistence.run(
                    () -> {
                      throw new StoreException.Closed();
                    },
                    told::add,
                    Duration.ZERO))
        .isInstanceOf(StoreException.Closed.class);
    assertThat(told).isEmpty();
  }
}
