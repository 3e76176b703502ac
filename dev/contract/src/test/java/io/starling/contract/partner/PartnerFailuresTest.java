package io.starling.contract.partner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.contract.Exceptions;
import io.starling.contract.Member;
import io.starling.faulty.FaultyProvider;
import io.starling.kit.document.DocumentKind;
import io.starling.node.config.FeatureSettings;
import io.starling.postgres.testing.PostgresServer;
import io.starling.settings.Schema;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Crosses every job that has a partner with every {@link Failure}. Within a minute, the job's
 * status and an alarm must name the cause, and both must clear after the repair.
 *
 * <p>The cells mostly wait for the product's default timeouts, so all run at once on one node.
 * {@code -Drows=bridge} selects rows by the start of their names.
 */
@FullTier
class PartnerFailuresTest {

  static final Map<String, DocumentKind<?>> KINDS =
      Schema.defaults(FeatureSettings.class).providers().stream()
          .filter(provider -> !(provider instanceof FaultyProvider))
          .flatMap(provider -> provider.kinds().stream())
          .collect(Collectors.toMap(DocumentKind::name, kind -> kind));

  private static final String CONFIGURATION =
      """
      outbound: {allow: [127.0.0.1/32], trust: "%s"}
      realms:
        - uri: shop
          security_enabled: false
          authmethods: [anonymous, cookie]
          groups: [{name: staff}]
          sources: [{usernames: all, authmethod: cookie}]
          event_history: [{uri: com., match: prefix, durable: true, size: 1MiB}]
      """;

  @FunctionalInterface
  private interface Factory {
    PartnerJob create(Cell cell) throws IOException;
  }

  private record Row(String name, String kind, Factory factory) {}

  private record Prepared(String title, String kind, Cell cell, PartnerJob job) {}

  private final PostgresServer database = new PostgresServer();
  private final Deque<AutoCloseable> resources = new ArrayDeque<>(List.of(database));

  private List<Row> rows() {
    return List.of(
        new Row("bridge in", "bridge", cell -> new BridgeJob(cell, "direction: in")),
        new Row("bridge out", "bridge", cell -> new BridgeJob(cell, "direction: out")),
        new Row("bridge durable", "bridge", cell -> new BridgeJob(cell, "durable: true")),
        new Row("bridge calls", "bridge", BridgeJob::calling),
        new Row("connector", "connector", ConnectorJob::new),
        new Row("webhook", "connector", WebhookJob::new),
        new Row("mqtt_bridge in", "mqtt_bridge", cell -> new MqttBridgeJob(cell, "in")),
        new Row("mqtt_bridge out", "mqtt_bridge", cell -> new MqttBridgeJob(cell, "out")),
        new Row("openid", "openid", OpenIdJob::new),
        new Row("postgres", "postgres", cell -> new PostgresJob(cell, database)),
        new Row("rabbitmq in", "rabbitmq", cell -> new RabbitJob(cell, RabbitJob.IN)),
        new Row("rabbitmq out", "rabbitmq", cell -> new RabbitJob(cell, RabbitJob.OUT)));
  }

  private List<Row> kafkaRows(Path directory) {
    KafkaServer kafka = new KafkaServer(directory.resolve("broker"));
    resources.push(kafka);
    return List.of(
        new Row("kafka in", "kafka", cell -> new KafkaJob(cell, kafka, KafkaJob.IN)),
        new Row("kafka out", "kafka", cell -> new KafkaJob(cell, kafka, KafkaJob.OUT)),
        new Row("kafka call", "kafka", cell -> new KafkaJob(cell, kafka, KafkaJob.CALL)));
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable resource : resources) {
      resource.close();
    }
  }

  @Test
  void everyDeclaredKindHasARow(@TempDir Path directory) {
    List<String> tested =
        Stream.concat(rows().stream(), kafkaRows(directory).stream()).map(Row::kind).toList();
    Exceptions.assertCovered("kinds without a partner", KINDS.keySet(), tested);
  }

  @TestFactory
  List<DynamicTest> aFailureIsReportedUntilItsRepair(@TempDir Path directory) throws Exception {
    assumeTrue(PostgresServer.isInstalled(), "PostgreSQL is missing");
    return run(rows(), directory);
  }

  /** A real broker costs more than all other partners together. */
  @TestFactory
  @LongTier
  List<DynamicTest> aKafkaFailureIsReportedUntilItsRepair(@TempDir Path directory)
      throws Exception {
    return run(kafkaRows(directory), directory);
  }

  private List<DynamicTest> run(List<Row> rows, Path directory) throws Exception {
    Certificates certificates = Certificates.create(directory);
    List<Prepared> cells = prepare(rows, certificates);
    Member node =
        Member.start(
            directory,
            "partners",
            CONFIGURATION.formatted(certificates.authority()),
            cells.stream().flatMap(it -> it.job.settings().stream()).toArray(String[]::new));
    resources.push(node);
    String url = "ws://" + node.node().listeners().get("http").getFirst() + "/ws";
    WampClient client = WampClient.connect(ClientConfig.builder(url, Cell.REALM).build()).join();
    resources.push(client);

    List<DynamicTest> tests = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Prepared each : cells) {
        Trial trial = new Trial(each.cell, each.job, KINDS.get(each.kind), node, client);
        Future<Trial> ended = threads.submit(trial::run);
        // By now, most jobs have been idle for longer than any timeout.
        tests.add(DynamicTest.dynamicTest(each.title, () -> ended.get().assertHealthy()));
      }
    }
    tests.add(
        DynamicTest.dynamicTest(
            "silent partners do not prolong a stop", () -> stopInSilence(cells, node, client)));
    return tests;
  }

  private void stopInSilence(List<Prepared> cells, Member node, WampClient client)
      throws Exception {
    List<Callable<Prepared>> sends = new ArrayList<>();
    for (Prepared each : cells) {
      each.job.set(Failure.SILENT);
      sends.add(
          () -> {
            each.job.send(node, client);
            return each;
          });
    }
    resources.remove(node);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var _ = threads.invokeAll(sends, 2, TimeUnit.SECONDS); // Some wait for their partner.
      client.close();
      assertTimeout(SilentPartnerStopTest.STOP_MAX, node::close);
    }
  }

  private List<Prepared> prepare(List<Row> rows, Certificates certificates) throws IOException {
    List<Prepared> cells = new ArrayList<>();
    for (Row row : rows) {
      for (Failure failure : Failure.values()) {
        String title = row.name + " " + failure.label();
        if (title.startsWith(System.getProperty("rows", ""))
            && !Exceptions.in("failures without an alarm").contains(title)) {
          // The name must not contain the words by which a trial recognizes a cause.
          Cell cell = new Cell("cell" + (100 + cells.size()), failure, certificates);
          cells.add(new Prepared(title, row.kind, cell, row.factory.create(cell)));
          resources.push(cells.getLast().job);
        }
      }
    }
    assertThat(cells).isNotEmpty();
    return cells;
  }
}
