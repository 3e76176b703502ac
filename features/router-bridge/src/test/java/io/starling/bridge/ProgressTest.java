package io.starling.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import org.junit.jupiter.api.Test;

/** Behind which event a bridge goes on. */
class ProgressTest {

  private final Progress progress = new Progress("@0");

  @Test
  void itIsTheLastOneBeforeWhichAllHaveArrived() {
    Runnable first = progress.passing("@1");
    Runnable second = progress.passing("@2");
    progress.passing("@3");

    second.run();
    assertThat(progress.place()).isEqualTo("@0");
    first.run();
    assertThat(progress.place()).isEqualTo("@2");
  }

  @Test
  void anAnswerOfAnEarlierConnectionMovesNothing() {
    Runnable lost = progress.passing("@1");
    assertThat(progress.resume(InstantSource.system())).isEqualTo("@0");
    Runnable again = progress.passing("@1");

    lost.run();
    assertThat(progress.place()).isEqualTo("@0");
    again.run();
    assertThat(progress.place()).isEqualTo("@1");
  }
}
