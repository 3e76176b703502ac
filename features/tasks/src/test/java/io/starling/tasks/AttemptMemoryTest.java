package io.starling.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.heap.HeapSize;
import io.starling.settings.Schema;
import io.starling.tasks.run.TaskSettings;
import io.starling.tasks.state.Payloads;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ResultDetails;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The dealer keeps these objects as long as an attempt runs. */
class AttemptMemoryTest {

  @Test
  void theDetailsKeepNoParsedCheckpoint() {
    List<?> checkpoint = Collections.nCopies(300, Map.of("a", 1L));
    Map<String, Object> details =
        new AttemptDetails("id", 2, Payloads.pack(Payload.of(List.of(checkpoint), Map.of())));

    assertThat(details).isEqualTo(Map.of("id", "id", "attempt", 2L, "checkpoint", checkpoint));
    assertThat(details.get("checkpoint")).isNotSameAs(details.get("checkpoint"));
  }

  @Test
  void theAnswersKeepNoCopyOfAnItem() {
    WorkerAnswers answers =
        new WorkerAnswers(Schema.defaults(TaskSettings.class), _ -> {}, () -> {});
    long before = HeapSize.of(answers);

    answers.accept(
        new Result(
            1,
            ResultDetails.of(true, null),
            Payload.of(List.of(), Map.of("item", "x".repeat(50_000)))));

    assertThat(HeapSize.of(answers)).isEqualTo(before);
  }
}
