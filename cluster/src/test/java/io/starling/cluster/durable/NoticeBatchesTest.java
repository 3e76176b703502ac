package io.starling.cluster.durable;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class NoticeBatchesTest {

  private static final byte[] NOTICE = {1};
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final NoticeBatches batches = new NoticeBatches(0);

  @Test
  void theFirstNoticeIsDueAtOnceAndLaterOnesShareABatch() {
    assertThat(batches.add(NOTICE, 0)).isTrue();
    assertThat(batches.take(100, 0)).hasSize(1);

    assertThat(batches.add(NOTICE, 1)).isFalse();
    assertThat(batches.add(NOTICE, SECOND - 1)).isFalse();
    assertThat(batches.pauseEnd()).isEqualTo(SECOND);
    assertThat(batches.take(100, SECOND)).hasSize(2);

    assertThat(batches.take(100, 2 * SECOND)).isEmpty();
    assertThat(batches.add(NOTICE, 2 * SECOND)).isTrue();
  }

  @Test
  void aFullBatchIsDueDuringAPause() {
    batches.add(NOTICE, 0);
    batches.take(2, 0);

    for (int size = 1; size <= NoticeBatches.SIZE_MAX; size++) {
      assertThat(batches.add(NOTICE, 1)).isEqualTo(size == NoticeBatches.SIZE_MAX);
    }
  }
}
