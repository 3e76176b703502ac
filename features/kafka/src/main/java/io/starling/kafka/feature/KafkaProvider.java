package io.starling.kafka.feature;

import io.starling.kit.BackupLoad;
import io.starling.kit.DocumentFiles;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureLibrary;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.Reading;
import io.starling.kit.http.ClientTls;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Declares the Kafka bridge. */
@Key(name = "kafka", doc = "The Kafka bridge.")
public final class KafkaProvider implements FeatureProvider<KafkaSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public KafkaProvider() {}

  @Override
  public Class<KafkaSettings> settings() {
    return KafkaSettings.class;
  }

  @Override
  public Feature open(KafkaSettings settings, FeatureContext node) {
    tlsFiles(settings)
        .forEach(
            (key, tls) -> {
              for (Path file : tls.files()) {
                if (!Files.isReadable(file)) {
                  throw ConfigException.of(key, file + " cannot be read");
                }
              }
            });
    return new KafkaFeature(settings, node, node.messaging().tracer(), KafkaProvider::library);
  }

  @Override
  public List<String> restore(BackupLoad backup) throws IOException {
    return SpoolArchive.restore(backup);
  }

  @Override
  public Metrics metrics() {
    return KafkaMetrics.ALL;
  }

  @Override
  public List<Class<?>> commands() {
    return List.of(KafkaCommand.class);
  }

  @Override
  public List<DocumentKind<?>> kinds() {
    return List.of(new RuleKind<>(KafkaProvider::parse));
  }

  @Override
  public List<String> check(KafkaSettings settings) {
    settings.checkProperties(KafkaProvider::library);
    List<String> warnings = new ArrayList<>(settings.warnings(KafkaProvider::library));
    if (!settings.clients().isEmpty()) {
      warnings.addAll(new DocumentFiles("kafka.rules", settings.rules()).check(kinds().getFirst()));
    }
    return warnings;
  }

  private static RuleKind.@Nullable Rules parse(
      Map<String, @Nullable Object> document, Reading reading) {
    return library().parse(document, reading);
  }

  /**
   * Loads the bridge from {@code lib/kafka}.
   *
   * @throws io.starling.kit.FeatureException if it is not installed
   */
  public static BrokerBridge.Provider library() {
    return FeatureLibrary.load("kafka", BrokerBridge.Provider.class, "kafka.clients");
  }

  @Override
  public Map<String, ClientTls> tlsFiles(KafkaSettings settings) {
    Map<String, ClientTls> files = new HashMap<>();
    settings
        .clients()
        .forEach(
            (name, it) ->
                files.put(
                    "kafka.clients." + name + ".tls",
                    Objects.requireNonNullElse(it.tls(), ClientTls.DEFAULT)));
    return files;
  }
}
