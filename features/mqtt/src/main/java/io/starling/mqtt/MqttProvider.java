package io.starling.mqtt;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Subject;
import io.starling.mqtt.cli.MqttCommand;
import io.starling.mqtt.node.StoreThread;
import io.starling.mqtt.session.MqttService;
import io.starling.mqtt.session.MqttSettings;
import io.starling.settings.Key;
import java.util.List;

/** Declares MQTT. */
@Key(name = "mqtt", doc = "Limits for MQTT clients.")
public final class MqttProvider implements FeatureProvider<MqttSettings> {

  private static final LossCause DISCONNECTED =
      LossCause.live(
          "client_disconnected",
          "an MQTT client's connection ended while messages were queued or unacknowledged",
          "use a persistent session for messages that must survive a lost connection");

  /** Called by {@link java.util.ServiceLoader}. */
  public MqttProvider() {}

  @Override
  public Class<MqttSettings> settings() {
    return MqttSettings.class;
  }

  @Override
  public Feature open(MqttSettings settings, FeatureContext node) {
    StoreThread sessions = new StoreThread(settings.sessions(), node);
    return new MqttFeature(
        node,
        sessions,
        new MqttService(
            settings,
            node.version(),
            sessions,
            (realm, messages) ->
                node.losses()
                    .count(new Subject(realm, name(), "clients"), DISCONNECTED, messages)));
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
