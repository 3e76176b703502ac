package io.starling.cli;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallResult;
import io.starling.testing.FullTier;
import io.starling.wamp.message.ResultDetails;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@FullTier
@Timeout(60)
class AnswerWatchTest {

  @Test
  void onlyAStalledDiskEndsTheWait() {
    Iterator<String> names = List.of("node_down", "disk_stalled").iterator();
    AnswerWatch watch = new AnswerWatch(Duration.ZERO, () -> alarm(names.next()));

    assertThatThrownBy(watch.watch(new CompletableFuture<>())::get)
        .hasCauseInstanceOf(CommandFailure.class)
        .hasMessageEndingWith("may still take effect; text of disk_stalled");
  }

  @Test
  void anAnswerInTimeIsPassedOn() {
    AnswerWatch watch = new AnswerWatch(Duration.ofDays(1), () -> alarm("disk_stalled"));
    CompletableFuture<String> reply = new CompletableFuture<>();
    CompletableFuture<String> watched = watch.watch(reply);

    reply.complete("done");

    assertThat(watched).isCompletedWithValue("done");
  }

  private static CompletableFuture<CallResult> alarm(String name) {
    List<?> alarms = List.of(Map.of("name", name, "text", "text of " + name));
    return completedFuture(new CallResult(List.of(alarms), Map.of(), ResultDetails.DEFAULT));
  }
}
