package io.starling.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.CallTimes;
import io.starling.router.port.CallTimes.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LastHourTest {

  private final CallTimes times = new CallTimes();
  private final LastHour lastHour =
      new LastHour(this::status, new CallQuantiles(visitor -> visitor.accept(times)));
  private long now;

  private Map<String, Object> status() {
    Map<String, Object> status = new HashMap<>(Map.of("time_ms", now, "sessions", now + 1));
    for (String count :
        List.of(
            "connections",
            "messages_received",
            "messages_sent",
            "calls",
            "publications",
            "events",
            "errors",
            "heap_used_bytes")) {
      status.put(count, 0L);
    }
    return status;
  }

  private void look(int samples) {
    for (int i = 0; i < samples; i++) {
      now += 10_000;
      lastHour.look();
    }
  }

  @Test
  void itHasAnHourAndForgetsWhatIsOlder() {
    look(400);

    List<Long> seen = lastHour.behind(0).get("time_ms");
    assertThat(seen).hasSize(360).isSorted();
    assertThat(seen.getLast()).isEqualTo(now);
    assertThat(lastHour.behind(now - 20_000))
        .containsEntry("time_ms", List.of(now - 10_000, now))
        .containsEntry("sessions", List.of(now - 9_999, now + 1));
  }

  @Test
  void ofAHundredCallsTheSlowestDoesNotCount() {
    for (int i = 0; i < 99; i++) {
      times.add(
          Outcome.RESULT, TimeUnit.MILLISECONDS.toNanos(15), TimeUnit.MICROSECONDS.toNanos(9));
    }
    times.add(Outcome.ERROR, TimeUnit.SECONDS.toNanos(3), TimeUnit.SECONDS.toNanos(3));
    look(2);

    assertThat(lastHour.behind(0))
        .containsEntry("callee_p99_us", List.of(20_000L, 0L))
        .containsEntry("router_p99_us", List.of(500L, 0L));
  }
}
