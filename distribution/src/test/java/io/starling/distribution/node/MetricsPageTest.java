package io.starling.distribution.node;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.port.ClusterCounter;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metric;
import io.starling.node.config.FeatureSettings;
import io.starling.node.monitoring.MetricNames;
import io.starling.node.testing.HttpGet;
import io.starling.node.testing.TestNode;
import io.starling.router.port.Counter;
import io.starling.settings.Schema;
import io.starling.store.StoreCounter;
import io.starling.testing.QuickTier;
import io.starling.transport.metrics.TransportCounter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares {@code docs/metrics.md} with what is exposed. */
@QuickTier
class MetricsPageTest {
  private static final Path PAGE = Path.of("../docs/metrics.md");
  private static final Pattern ROW = Pattern.compile("\\| `(starling_\\w+)` \\|(.*?)\\| .* \\|");
  private static final Pattern SAMPLE =
      Pattern.compile("(starling_\\w+)(?:\\{(\\w+)=\"(.*?)\"})? .*");

  private static String scraped;

  @BeforeAll
  static void scrape(@TempDir Path data) throws IOException {
    try (TestNode node = TestNode.start(data, "", TestNode.clustered("a"))) {
      String admin = node.node().listeners().get("admin-http").getFirst();
      scraped = HttpGet.of("http://" + admin + "/metrics").body();
    }
  }

  @Test
  void everyMetricHasHelpText() {
    List<String> help =
        scraped.lines().filter(line -> line.startsWith("# HELP starling_")).toList();

    assertThat(help).allMatch(line -> line.matches("# HELP \\w+ .{8,}\\."));
    assertThat(help.stream().map(line -> line.split(" ", -1)[2]))
        .doesNotHaveDuplicates()
        .containsAll(lines().map(line -> line.split("[ {]", -1)[0]).toList());
  }

  @Test
  void exactlyTheCountersEndInTotal() {
    assertThat(scraped.lines().filter(line -> line.startsWith("# TYPE starling_")))
        .allMatch(line -> line.endsWith(" counter") == line.contains("_total "));
  }

  @Test
  void everyMetricIsOnThePageAndTheReverse() throws IOException {
    Set<String> onPage = onPage();
    Set<String> exposed = new TreeSet<>();
    for (String series : exposed()) {
      String ofAllValues = series.replaceFirst("=.*", "");
      boolean isOneRow = onPage.contains(ofAllValues) && !series.equals(ofAllValues);
      exposed.add(isOneRow ? ofAllValues : series);
      if (isOneRow) {
        assertThat(row(ofAllValues))
            .containsAnyOf("](", "`" + series.replaceFirst(".*=", "") + "`");
      }
    }

    assertThat(onPage).isEqualTo(exposed);
  }

  @Test
  void noTwoCountersShareATimeSeries() {
    Stream<Stream<MetricNames>> series =
        Stream.of(
            Stream.of(Counter.values()).map(MetricNames::of),
            Stream.of(TransportCounter.values()).map(MetricNames::of),
            Stream.of(ClusterCounter.values()).map(MetricNames::of),
            Stream.of(StoreCounter.values()).map(MetricNames::of));

    assertThat(series.flatMap(each -> each).map(each -> each.metric().name() + " " + each.label()))
        .doesNotHaveDuplicates();
  }

  /** Each as {@code name} or {@code name label=value}; values of realm and version are left out. */
  private Set<String> exposed() {
    Set<String> series =
        new TreeSet<>(
            List.of(
                "starling_alarm name, subject",
                "starling_backup_age_seconds",
                "starling_lost_messages_total kind, realm, cause",
                "starling_call_seconds realm, outcome, part",
                "starling_memory_budget_used_bytes realm, holder",
                "starling_memory_budget_waiting realm, holder",
                "starling_procedure_calls_total realm, procedure",
                "starling_procedure_errors_total realm, procedure",
                "starling_procedure_seconds realm, procedure",
                "starling_registrations realm",
                "starling_subscriptions realm",
                "starling_retained_events realm",
                "starling_retained_bytes realm",
                "starling_history_events realm",
                "starling_history_bytes realm",
                "starling_sessions_detached realm",
                "starling_sessions_detached_bytes realm"));
    for (FeatureProvider<?> provider : Schema.defaults(FeatureSettings.class).providers()) {
      for (Metric metric : provider.metrics().all()) {
        series.add((metric.exportedName() + " " + String.join(", ", metric.labels())).strip());
      }
    }
    Set<String> listed = series.stream().map(each -> each.split(" ", -1)[0]).collect(toSet());
    lines()
        .filter(line -> !listed.contains(line.split("[ {]", -1)[0]))
        .forEach(
            line -> {
              Matcher sample = SAMPLE.matcher(line);
              assertThat(sample.matches()).as(line).isTrue();
              String label = sample.group(2);
              series.add(
                  label == null
                      ? sample.group(1)
                      : sample.group(1)
                          + " "
                          + label
                          + (label.equals("version") ? "" : "=" + sample.group(3)));
            });
    return series;
  }

  private static Stream<String> lines() {
    return scraped.lines().filter(line -> line.startsWith("starling_"));
  }

  /** The row of a series that has all values of its label, or says where they are. */
  private static String row(String series) throws IOException {
    String[] names = series.split(" ");
    String begin = "| `" + names[0] + "` | `" + names[1] + "` |";
    return Files.readAllLines(PAGE).stream()
        .filter(line -> line.startsWith(begin))
        .findFirst()
        .orElseThrow();
  }

  private static Set<String> onPage() throws IOException {
    Set<String> series = new TreeSet<>();
    for (String line : Files.readAllLines(PAGE)) {
      Matcher row = ROW.matcher(line);
      if (row.matches()) {
        String label = row.group(2).replace("`", "").strip();
        series.add(label.isEmpty() ? row.group(1) : row.group(1) + " " + label);
      }
    }
    return series;
  }
}
