package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.ClusterCounters;
import io.starling.distribution.config.Configurations;
import io.starling.distribution.feature.FeatureSettings;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metric;
import io.starling.router.Router;
import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.ValueLimits;
import io.starling.router.port.ValueMemory;
import io.starling.security.authentication.AuthenticationSettings;
import io.starling.security.authentication.LoginSecret;
import io.starling.security.authentication.RealmAuthenticator;
import io.starling.security.directory.SecurityDirectory;
import io.starling.settings.Schema;
import io.starling.transport.metrics.TransportCounters;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares {@code docs/metrics.md} with what is exposed. */
class MetricsPageTest {
  private static final Path PAGE = Path.of("../docs/metrics.md");
  private static final Pattern ROW = Pattern.compile("\\| `(starling_\\w+)` \\|(.*?)\\| .* \\|");
  private static final Pattern SAMPLE =
      Pattern.compile("(starling_\\w+)(?:\\{(\\w+)=\"(.*?)\"})? .*");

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
    assertThat(lines().map(line -> line.substring(0, line.lastIndexOf(' '))))
        .doesNotHaveDuplicates();
  }

  /** Each as {@code name} or {@code name label=value}; values of realm and version are left out. */
  private Set<String> exposed() {
    Set<String> series =
        new TreeSet<>(
            List.of(
                "starling_alarm name, subject",
                "starling_call_seconds realm, outcome, part",
                "starling_memory_budget_used_bytes realm, holder",
                "starling_memory_budget_waiting realm, holder",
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
    lines()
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

  @TempDir Path data;

  private Stream<String> lines() {
    Router router =
        new Router(
            Limits.DEFAULT,
            Ports.open(RealmDirectory.of(List.of())),
            Router.Randomness.ofSeed(1),
            2,
            0);
    try (ResourceMonitor resourceMonitor =
            new ResourceMonitor(0, Uri.of("starling.master"), router);
        RealmAuthenticator authenticator =
            new RealmAuthenticator(
                new SecurityDirectory(),
                AuthenticationSettings.DEFAULT,
                Clock.systemUTC(),
                LoginSecret.of(new byte[LoginSecret.BYTES]));
        Administration administration =
            Administration.open(Configurations.parse("test", "{}").configuration(), data)) {
      return new NodeMetrics(
              router,
              List.of(new TransportCounters()),
              () -> 0,
              () -> 0,
              () -> 0,
              authenticator,
              administration,
              new NoLinks(),
              "test")
          .with(resourceMonitor)
          .with(new ValueMemory(ValueLimits.DEFAULT))
          .write()
          .lines()
          .filter(line -> line.startsWith("starling_"));
    }
  }

  private static final class NoLinks implements ClusterCounters {
    @Override
    public long behind() {
      return 0;
    }

    @Override
    public long get(ClusterCounter counter) {
      return 0;
    }

    @Override
    public int links() {
      return 0;
    }

    @Override
    public int tunnels() {
      return 0;
    }

    @Override
    public int membersUp() {
      return 0;
    }

    @Override
    public int membersDown() {
      return 0;
    }

    @Override
    public long queuedBytes() {
      return 0;
    }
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
