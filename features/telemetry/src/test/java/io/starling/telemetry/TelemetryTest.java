package io.starling.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.kit.Feature;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.http.OutboundSettings;
import io.starling.router.port.Span;
import io.starling.router.port.Span.Kind;
import io.starling.router.port.Tracer;
import io.starling.settings.Secret;
import io.starling.telemetry.TestCollector.Received;
import io.starling.telemetry.TraceExport.Collector;
import io.starling.telemetry.library.OtlpExport;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testing.QuickTier;
import io.starling.wamp.message.TraceContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a node records, and what of it reaches a collector. */
@Timeout(120)
@FullTier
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
    return open(collector.url(), sample, Map.of());
  }

  private static Feature open(String url, double sample, Map<String, String> variables) {
    return new OtlpExport()
        .open(
            new Collector(
                url,
                () -> Map.of("X-Key", Secret.of("open sesame")),
                sample,
                "node1",
                "test",
                OutboundPolicy.DEFAULT.unrestricted(),
                variables));
  }

  private static Tracer tracer(Feature telemetry) {
    return telemetry.extensions().get(Tracer.class, Tracer.NONE);
  }

  private static void record(Feature telemetry, int spans) {
    for (int i = 0; i < spans; i++) {
      tracer(telemetry).begin(Kind.SERVER, "a", null).end(null);
    }
  }

  private static String alarm(Feature telemetry) {
    return telemetry.conditions().getFirst().wrong().get().getOrDefault("telemetry.otlp", "");
  }

  private static long measured(Feature telemetry, String outcome) {
    return telemetry.measures().stream()
        .filter(measure -> measure.tags().containsValue(outcome))
        .mapToLong(measure -> measure.value().longValue())
        .sum();
  }

  @Test
  @QuickTier
  void workArrivesWithWhatItBelongsTo() {
    try (Feature telemetry = open(0)) {
      Span span = tracer(telemetry).begin(Kind.CLIENT, "GET", SAMPLED);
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
      assertThat(tracer(always).begin(Kind.SERVER, "a", unsampled)).isSameAs(Span.NONE);

      TraceContext begun = tracer(always).begin(Kind.SERVER, "a", null).next(null);
      assertThat(begun.isSampled()).isTrue();
      TraceContext left = tracer(never).begin(Kind.SERVER, "a", null).next(null);
      assertThat(left.isSampled()).isFalse();
    }
  }

  @Test
  void whatACollectorDoesNotTakeIsCountedAndTold() {
    collector.answers(400);
    try (Feature telemetry = open(1)) {
      tracer(telemetry).begin(Kind.SERVER, "a", null).end(null);

      await().atMost(Duration.ofMinutes(1)).until(() -> measured(telemetry, "lost") == 1);
      assertThat(telemetry.conditions().getFirst().wrong().get()).containsKey("telemetry.otlp");

      collector.answers(200);
      tracer(telemetry).begin(Kind.SERVER, "a", null).end(null);
      await().until(() -> measured(telemetry, "sent") == 1);
      assertThat(telemetry.conditions().getFirst().wrong().get()).isEmpty();
    }
  }

  @Test
  void nobodyWaitsForACollectorThatIsAway() {
    collector.close();
    try (Feature telemetry = open(1)) {
      for (int i = 0; i < 100_000; i++) {
        tracer(telemetry).begin(Kind.SERVER, "a", null).end(null);
      }
      assertThat(measured(telemetry, "lost")).isGreaterThan(50_000);
    }
  }

  @Test
  void theUrlMayEndInTheTracesPath() {
    String url = collector.url() + "/v1/traces";
    try (Feature byKey = open(url + "/", 1, Map.of("OTEL_EXPORTER_OTLP_PROTOCOL", "grpc"));
        Feature byVariable = open(null, 1, Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", url))) {
      record(byKey, 1);
      record(byVariable, 1);
    }
    assertThat(collector.received()).hasSize(2);
    assertThat(collector.lastResource()).containsEntry("service.name", "starling");
  }

  @Test
  void variablesConfigureTheExport() {
    Map<String, String> variables =
        Map.of(
            "OTEL_EXPORTER_OTLP_ENDPOINT", collector.url(),
            "OTEL_EXPORTER_OTLP_HEADERS", "X-Tenant=shop",
            "OTEL_SERVICE_NAME", "shop-router",
            "OTEL_RESOURCE_ATTRIBUTES", "region=eu",
            "OTEL_TRACES_SAMPLER", "always_on");
    try (Feature telemetry = open(null, 0, variables)) {
      record(telemetry, 1);
    }
    assertThat(collector.lastResource())
        .containsAllEntriesOf(
            Map.of("service.name", "shop-router", "region", "eu", "service.instance.id", "node1"));
    assertThat(collector.lastHeaders().getFirst("X-Tenant")).isEqualTo("shop");
    assertThat(collector.lastHeaders().getFirst("X-Key")).isEqualTo("open sesame");
  }

  @Test
  void variablesCanDisableTheExport() {
    for (var off : Map.of("OTEL_SDK_DISABLED", "true", "OTEL_TRACES_EXPORTER", "none").entrySet()) {
      try (Feature telemetry = open(collector.url(), 1, Map.ofEntries(off))) {
        assertThat(tracer(telemetry)).isSameAs(Tracer.NONE);
      }
    }
  }

  @Test
  void anUnusableVariableRaisesTheAlarm() {
    Map<String, String> mistakes =
        Map.of(
            "OTEL_EXPORTER_OTLP_PROTOCOL", "grpc",
            "OTEL_TRACES_SAMPLER", "sometimes",
            "OTEL_EXPORTER_OTLP_CERTIFICATE", "missing.pem");
    mistakes.forEach(
        (name, value) -> {
          var variables = Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", collector.url(), name, value);
          try (Feature telemetry = open(null, 1, variables)) {
            assertThat(alarm(telemetry)).contains(value);
          }
        });
  }

  @Test
  void aPrivateAuthorityIsTrustedOnlyIfItIsConfigured(@TempDir Path folder) throws Exception {
    Path authority = folder.resolve("ca.pem");
    try (TestCollector secured = new TestCollector(SelfSignedServer.create(authority))) {
      String url = secured.url().replace("http:", "https:");
      var trust = Map.of("OTEL_EXPORTER_OTLP_CERTIFICATE", authority.toString());
      try (Feature trusting = open(url, 1, trust);
          Feature wary = open(url, 1, Map.of())) {
        record(trusting, 1);
        record(wary, 1);
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> measured(trusting, "sent") == 1 && measured(wary, "lost") == 1);
      }
    }
  }

  @Test
  @LongTier
  void theProxyApplies() throws IOException {
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Map<String, String> through =
          Map.of("HTTPS_PROXY", "http://127.0.0.1:" + proxy.getLocalPort());
      OutboundPolicy policy = OutboundPolicy.of(OutboundSettings.DEFAULT, through).unrestricted();
      var variables = Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", "https://collector.invalid:4318");
      try (Feature telemetry =
          new OtlpExport().open(new Collector(null, Map::of, 1, "a", "test", policy, variables))) {
        record(telemetry, 1);
        try (Socket request = proxy.accept()) {
          assertThat(request.getInputStream().readNBytes(30))
              .asString(StandardCharsets.US_ASCII)
              .isEqualTo("CONNECT collector.invalid:4318");
        }
      }
    }
  }

  @Test
  void flagsAndStateSurvive() {
    TraceContext random = new TraceContext("00-" + TRACE + "-" + WORK + "-03", "a=1,b=2");
    try (Feature telemetry = open(0)) {
      Span span = tracer(telemetry).begin(Kind.SERVER, "a", random);
      assertThat(span.next(random).parent()).endsWith("-03");
      span.end(null);
    }
    assertThat(collector.lastTraceState()).isEqualTo("a=1,b=2");
  }

  @Test
  void theAlarmHasTheStatusCode() {
    var withoutRetries =
        Map.of("OTEL_JAVA_EXPORTER_OTLP_RETRY_DISABLED", "true", "OTEL_BSP_SCHEDULE_DELAY", "10");
    try (Feature telemetry = open(collector.url(), 1, withoutRetries)) {
      for (int status : new int[] {401, 404, 429}) {
        collector.answers(status);
        record(telemetry, 1);
        await().untilAsserted(() -> assertThat(alarm(telemetry)).contains("with " + status));
      }
    }
  }

  @Test
  void noRequestIsSentBeforeTheTimeThatTheCollectorAsksFor() {
    Duration asked = Duration.ofSeconds(3);
    List<Long> arrivals = new CopyOnWriteArrayList<>();
    collector.asksToWait(asked);
    collector.beforeResponse(
        () -> {
          arrivals.add(System.nanoTime());
          collector.answers(arrivals.size() == 1 ? 429 : 200);
        });
    try (Feature telemetry = open(collector.url(), 1, Map.of("OTEL_BSP_SCHEDULE_DELAY", "10"))) {
      record(telemetry, 1);

      await().atMost(Duration.ofMinutes(1)).until(() -> collector.received().size() == 1);
    }
    assertThat(Duration.ofNanos(arrivals.get(1) - arrivals.get(0))).isGreaterThanOrEqualTo(asked);
  }

  @Test
  void aSlowCollectorGetsConcurrentRequestsAndOverflowRaisesTheAlarm() {
    Semaphore responses = new Semaphore(0);
    collector.beforeResponse(responses::acquireUninterruptibly);
    var small =
        Map.of(
            "OTEL_BSP_MAX_QUEUE_SIZE", "200",
            "OTEL_BSP_MAX_EXPORT_BATCH_SIZE", "10",
            "OTEL_EXPORTER_OTLP_TIMEOUT", "100000");
    try (Feature telemetry = open(collector.url(), 1, small)) {
      record(telemetry, 200);
      await().atMost(Duration.ofMinutes(1)).until(() -> responses.getQueueLength() == 16);
      assertThat(alarm(telemetry)).isEmpty();

      record(telemetry, 200);
      responses.release(1_000);
      await().until(() -> measured(telemetry, "sent") + measured(telemetry, "lost") == 400);
      assertThat(alarm(telemetry)).contains("too slowly");
    }
  }

  @Test
  void whatIsLeftAtTheEndIsSent() {
    try (Feature telemetry = open(1)) {
      tracer(telemetry).begin(Kind.SERVER, "a", null).end(null);
    }
    assertThat(collector.received()).hasSize(1);
  }
}
