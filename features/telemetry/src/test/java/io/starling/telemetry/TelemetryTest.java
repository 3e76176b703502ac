package io.starling.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.kit.Feature;
import io.starling.kit.http.OutboundPolicy;
import io.starling.router.port.Span;
import io.starling.router.port.Span.Kind;
import io.starling.settings.Secret;
import io.starling.telemetry.TestCollector.Received;
import io.starling.telemetry.TraceExport.Collector;
import io.starling.telemetry.library.OtlpExport;
import io.starling.wamp.message.TraceContext;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a node records, and what of it reaches a collector. */
@Timeout(120)
class TelemetryTest {

  private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
  private static final String WORK = "b7ad6b7169203331";
  private static final TraceContext SAMPLED = TraceContext.of(TRACE, WORK, true, "a=1");

  private TestCollector collector;

  @BeforeEach
  void start() throws IOException {
    collector = new TestCollector();
  }

  @AfterEach
  void stop() {
    collector.close();
  }

  private Feature open(double sample) {
    return new OtlpExport()
        .open(
            new Collector(
                collector.url() + "/v1/traces",
                Map.of("X-Key", Secret.of("open sesame")),
                sample,
                "node1",
                "test",
                OutboundPolicy.DEFAULT.unrestricted()));
  }

  private static long measured(Feature telemetry, String outcome) {
    return telemetry.measures().stream()
        .filter(measure -> measure.tags().containsValue(outcome))
        .mapToLong(measure -> measure.value().longValue())
        .sum();
  }

  @Test
  void workArrivesWithWhatItBelongsTo() {
    try (Feature telemetry = open(0)) {
      Span span = telemetry.tracer().begin(Kind.CLIENT, "GET", SAMPLED);
      TraceContext next = span.next(SAMPLED);
      span.with("http.response.status_code", 500).end("500");

      await().until(() -> measured(telemetry, "sent") == 1);
      assertThat(next.traceId()).isEqualTo(TRACE);
      assertThat(next.state()).isEqualTo("a=1");
      assertThat(collector.received())
          .containsExactly(
              new Received(
                  "node1",
                  TRACE,
                  next.spanId(),
                  WORK,
                  "CLIENT",
                  "GET",
                  true,
                  Map.of("http.response.status_code", "500", "error.type", "500")));
    }
  }

  @Test
  void whoBeginsATraceDecidesWhetherItIsRecorded() {
    try (Feature always = open(1);
        Feature never = open(0)) {
      TraceContext unsampled = TraceContext.of(TRACE, WORK, false, null);
      assertThat(always.tracer().begin(Kind.SERVER, "a", unsampled)).isSameAs(Span.NONE);

      TraceContext begun = always.tracer().begin(Kind.SERVER, "a", null).next(null);
      assertThat(begun.isSampled()).isTrue();
      TraceContext left = never.tracer().begin(Kind.SERVER, "a", null).next(null);
      assertThat(left.isSampled()).isFalse();
    }
  }

  @Test
  void whatACollectorDoesNotTakeIsCountedAndTold() {
    collector.answers(400);
    try (Feature telemetry = open(1)) {
      telemetry.tracer().begin(Kind.SERVER, "a", null).end(null);

      await().atMost(Duration.ofMinutes(1)).until(() -> measured(telemetry, "lost") == 1);
      assertThat(telemetry.conditions().getFirst().wrong().get()).containsKey("telemetry.otlp");

      collector.answers(200);
      telemetry.tracer().begin(Kind.SERVER, "a", null).end(null);
      await().until(() -> measured(telemetry, "sent") == 1);
      assertThat(telemetry.conditions().getFirst().wrong().get()).isEmpty();
    }
  }

  @Test
  void nobodyWaitsForACollectorThatIsAway() {
    collector.close();
    try (Feature telemetry = open(1)) {
      for (int i = 0; i < 100_000; i++) {
        telemetry.tracer().begin(Kind.SERVER, "a", null).end(null);
      }
      assertThat(measured(telemetry, "lost")).isGreaterThan(50_000);
    }
  }

  @Test
  void whatIsLeftAtTheEndIsSent() {
    try (Feature telemetry = open(1)) {
      telemetry.tracer().begin(Kind.SERVER, "a", null).end(null);
    }
    assertThat(collector.received()).hasSize(1);
  }
}
