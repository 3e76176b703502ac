package io.starling.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.starling.kit.Feature;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metric;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.config.FeatureSettings;
import io.starling.router.port.Outlet;
import io.starling.router.port.Tracer;
import io.starling.settings.ConfigException;
import io.starling.settings.KeySpec;
import io.starling.settings.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules of {@code docs/internals/feature-contract.md} that each feature follows. */
enum FeatureRule {
  CHECKS_FILES {
    @Override
    boolean appliesTo(FeatureProvider<?> provider) {
      return !fileLists(provider).isEmpty();
    }

    @Override
    void check(Site site, FeatureProvider<?> provider) throws IOException {
      Path broken = Files.writeString(site.directory.resolve("broken.yaml"), "{not: [closed");
      for (KeySpec list : fileLists(provider)) {
        String key = provider.name() + "." + list.name();
        ConfigurationSources sources =
            ConfigurationSources.none()
                .withFile(site.directory.resolve("a.yaml"))
                .withSettings(List.of(key + "=" + broken));
        FeatureSettings features = Configurations.load(sources).configuration().features();
        assertThat(catchThrowable(features::check))
            .as("config check of a broken file in %s", key)
            .isInstanceOf(ConfigException.class)
            .hasMessageContaining("broken.yaml");
      }
    }

    private static List<KeySpec> fileLists(FeatureProvider<?> provider) {
      return Schema.of(provider.settings()).keys().stream()
          .filter(key -> key.type().getTypeName().equals("java.util.List<java.nio.file.Path>"))
          .toList();
    }
  },

  USES_OUTBOUND_POLICY {
    @Override
    void check(Site site, FeatureProvider<?> provider) throws IOException {
      Set<String> calls = Code.calls(provider);
      if (calls.stream().noneMatch(POLICY.asPredicate())) {
        assertThat(calls.stream().filter(CONNECTS.asPredicate()))
            .as("connections without the outbound policy")
            .isEmpty();
      }
    }
  },

  STAYS_OFFLINE_IN_DRILLS {
    @Override
    boolean appliesTo(FeatureProvider<?> provider) throws IOException {
      return Code.calls(provider).stream().anyMatch(CONNECTS.asPredicate());
    }

    @Override
    void check(Site site, FeatureProvider<?> provider) throws IOException {
      assertThat(Code.calls(provider).stream().filter(CHECKS_DRILL.asPredicate()))
          .as("calls of OutboundPolicy.requireOpen")
          .isNotEmpty();
    }
  },

  COUNTS_LOSSES {
    @Override
    void check(Site site, FeatureProvider<?> provider) throws IOException {
      assertThat(Code.calls(provider).stream().filter(COUNTS.asPredicate()))
          .as("calls of Losses.count")
          .isNotEmpty();
    }
  },

  DECLARES_METRICS {
    @Override
    void check(Site site, FeatureProvider<?> provider) {
      List<Metric> declared = provider.metrics().all();
      assertThat(declared).as("declared metrics").isNotEmpty();
      assertThat(site.a.feature(provider).measures())
          .as("undeclared metrics")
          .allMatch(measure -> declared.contains(measure.metric()));
      assertThat(declared)
          .allSatisfy(
              metric -> {
                assertThat(metric.exportedName())
                    .matches("starling_[a-z0-9_]+")
                    .doesNotContain("total_");
                assertThat(metric.exportedName().endsWith("_total"))
                    .as("%s ends in _total", metric.name())
                    .isEqualTo(metric.kind() == Metric.Kind.COUNTER);
              });
    }
  },

  HAS_DASHBOARD {
    @Override
    void check(Site site, FeatureProvider<?> provider) throws IOException {
      StringBuilder dashboards = new StringBuilder();
      try (Stream<Path> files = Files.list(Path.of("../../docker/monitoring/dashboards"))) {
        for (Path file : files.toList()) {
          dashboards.append(Files.readString(file));
        }
      }
      assertThat(provider.metrics().all())
          .as("metrics on a dashboard; DashboardTest writes a row with -Dpage=write")
          .anyMatch(metric -> dashboards.indexOf(metric.exportedName()) >= 0);
    }
  },

  BACKS_OFF {
    @Override
    boolean appliesTo(FeatureProvider<?> provider) throws IOException {
      return Code.calls(provider).stream()
          .anyMatch(CONNECTS.asPredicate().or(POLICY.asPredicate()));
    }

    @Override
    void check(Site site, FeatureProvider<?> provider) throws IOException {
      Set<String> calls = Code.calls(provider);
      assertThat(calls.stream().filter(RETRIES.asPredicate()))
          .as("uses of Backoff or a circuit breaker")
          .isNotEmpty();
    }
  },

  FREE_WHEN_UNCONFIGURED {
    @Override
    void check(Site site, FeatureProvider<?> provider) {
      Feature feature = site.unconfigured.get(provider);
      assertThat(
              site.threadsWhenUnconfigured
                  .lines()
                  .filter(line -> line.contains(Code.packageOf(provider) + ".")))
          .as("threads of the unconfigured feature")
          .isEmpty();
      assertThat(feature.outlet()).as("its outlet").isSameAs(Outlet.NONE);
      assertThat(feature.extensions().get(Tracer.class, Tracer.NONE))
          .as("its tracer")
          .isSameAs(Tracer.NONE);
    }
  };

  /** The ways to open a connection, in the JDK and in the libraries that features use. */
  private static final Pattern CONNECTS =
      Pattern.compile(
          "^java/net/(Socket\\.(<init>|connect)|URL\\.open|http/HttpClient\\.new)|SocketChannel\\.(open|connect)"
              + "|/Bootstrap\\.connect|/Kafka(Producer|Consumer)\\.<init>|ConnectionFactory\\.newConnection"
              + "|/OtlpHttpSpanExporter\\.builder|/WampClient\\.connect|^io/starling/client/.*\\.connect"
              + "|^java/sql/Driver\\.connect");

  private static final Pattern POLICY =
      Pattern.compile(
          "^io/starling/kit/http/(OutboundPolicy|Upstreams|Dialer|BlockingClient)\\.(?!requireOpen)");
  private static final Pattern CHECKS_DRILL = Pattern.compile("/OutboundPolicy\\.requireOpen$");
  private static final Pattern COUNTS =
      Pattern.compile(
          "/kit/report/Losses\\.count$|/kit/rule/RuleContext\\.lost$|/DurableLoss\\.<init>");
  private static final Pattern RETRIES =
      Pattern.compile(
          "/wamp/retry/(Backoff|CircuitBreaker)|/kit/http/(Breakers|Upstreams|BlockingClient)\\.");

  /** Returns whether the feature has anything that this rule can examine. */
  boolean appliesTo(FeatureProvider<?> provider) throws IOException {
    return true;
  }

  abstract void check(Site site, FeatureProvider<?> provider) throws IOException;
}
