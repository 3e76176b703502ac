package io.starling.kafka.feature;

import io.starling.administration.AdminProcedure;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureException;
import io.starling.router.Router;
import io.starling.router.port.Outlet;
import io.starling.router.port.Services;
import io.starling.router.port.Tracer;
import io.starling.settings.FileTrouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The bridge to Kafka, which is loaded when a connection is configured. */
public final class KafkaFeature implements Feature {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaFeature.class);
  private static final String FOLDER = "kafka";

  private final KafkaSettings settings;
  private final @Nullable BrokerBridge bridge;

  /** The bridge, or a feature that does nothing. */
  private final Feature present;

  /**
   * Makes it.
   *
   * @param tracer records what goes to and from Kafka
   * @param library loads the bridge; called only when a connection is configured
   * @throws FeatureException when a connection is configured, and the bridge is not installed or
   *     cannot read what has waited on disk
   */
  public KafkaFeature(
      KafkaSettings settings,
      FeatureContext node,
      Tracer tracer,
      Supplier<BrokerBridge.Provider> library) {
    this.settings = settings;
    this.bridge = settings.clients().isEmpty() ? null : open(settings, node, tracer, library.get());
    this.present = bridge == null ? new Feature() {} : bridge;
  }

  private static BrokerBridge open(
      KafkaSettings settings, FeatureContext node, Tracer tracer, BrokerBridge.Provider provider) {
    BrokerBridge.Surroundings surroundings =
        new BrokerBridge.Surroundings(
            node.name(),
            node.secrets(),
            node.masterRealm(),
            realm -> node.directory().realm(realm) != null,
            settings.connections(),
            settings.topics(),
            node.data().resolve(FOLDER),
            node.journalKeys(),
            tracer);
    try {
      return provider.open(surroundings);
    } catch (IllegalArgumentException e) {
      throw new FeatureException("kafka.clients: " + e.getMessage(), e);
    }
  }

  @Override
  public Outlet outlet() {
    return present.outlet();
  }

  @Override
  public Services services() {
    return present.services();
  }

  @Override
  public List<AdminProcedure> procedures() {
    return new KafkaProcedures(bridge).all();
  }

  /**
   * Loads the files of the configuration, and begins.
   *
   * @throws FeatureException when one cannot be read or has faults
   */
  @Override
  public void start(Router router) {
    if (bridge == null) {
      return;
    }
    for (Path file : settings.rules()) {
      try {
        for (String warning : bridge.loadFile(Files.readString(file)).warnings()) {
          LOG.atWarn()
              .addKeyValue("file", file)
              .addKeyValue("warning", warning)
              .log("a file of kafka.rules may not do what it seems to");
        }
      } catch (IOException | IllegalArgumentException e) {
        throw new FeatureException("kafka.rules: " + file + ": " + FileTrouble.reason(e), e);
      }
    }
    bridge.start(router);
  }

  @Override
  public List<Measure> measures() {
    return present.measures();
  }

  @Override
  public List<Condition> conditions() {
    return present.conditions();
  }

  @Override
  public void close() {
    present.close();
  }
}
