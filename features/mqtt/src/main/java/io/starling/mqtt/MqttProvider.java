package io.starling.mqtt;

import io.starling.kit.BackupLoad;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.history.Erasures;
import io.starling.mqtt.cli.MqttCommand;
import io.starling.mqtt.node.JournalPurger;
import io.starling.mqtt.node.SessionArchive;
import io.starling.mqtt.node.StoreThread;
import io.starling.mqtt.session.MqttService;
import io.starling.mqtt.session.MqttSettings;
import io.starling.settings.Key;
import java.io.IOException;
import java.util.List;

/** Declares MQTT. */
@Key(name = "mqtt", doc = "Limits for MQTT clients.")
public final class MqttProvider implements FeatureProvider<MqttSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public MqttProvider() {}

  @Override
  public Class<MqttSettings> settings() {
    return MqttSettings.class;
  }

  @Override
  public Feature open(MqttSettings settings, FeatureContext node) {
    Erasures erasures = Erasures.of(node.features());
    StoreThread sessions =
        StoreThread.open(
            settings.sessions(),
            node.cluster(),
            node.realms(),
            node.folders(),
            node.messaging(),
            node.endpoints(),
            erasures);
    JournalPurger purger = new JournalPurger(sessions, erasures, node.realms());
    erasures.purgeWith(purger);
    erasures.warnOf(_ -> purger.remains());
    return new MqttFeature(
        node,
        sessions,
        new MqttService(settings, node.version(), sessions, node.messaging().operatorEvents()));
  }

  @Override
  public List<String> restore(BackupLoad backup) throws IOException {
    return SessionArchive.restore(backup);
  }

  @Override
  public Metrics metrics() {
    return MqttFeature.METRICS;
  }

  @Override
  public List<Class<?>> commands() {
    return List.of(MqttCommand.class);
  }
}
