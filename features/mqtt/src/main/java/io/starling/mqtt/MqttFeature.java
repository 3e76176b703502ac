package io.starling.mqtt;

import io.starling.kit.Feature;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.mqtt.session.MqttRealm;
import io.starling.mqtt.session.MqttService;
import io.starling.mqtt.session.Statistics;
import io.starling.transport.link.StreamProtocol;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Provides the protocol for listeners of the type {@code mqtt}, and reports its metrics. */
final class MqttFeature implements Feature {

  static final Metrics METRICS = new Metrics("starling.mqtt");

  private static final Metric CLIENTS =
      METRICS.gauge("clients", "Connected MQTT clients.", "realm");
  private static final Metric DELAYED_WILLS =
      METRICS.gauge("delayed.wills", "MQTT wills that wait for their delay to pass.", "realm");
  private static final Metric RECEIVED =
      METRICS.counter("messages.received", "PUBLISH packets received from MQTT clients.", "realm");
  private static final Metric SENT =
      METRICS.counter("messages.sent", "PUBLISH packets sent to MQTT clients.", "realm");
  private static final Metric DISCONNECTS =
      METRICS.counter(
          "disconnects",
          "MQTT connections that the node refused or closed, by reason code.",
          "realm",
          "reason");

  private final MqttService service;

  MqttFeature(MqttService service) {
    this.service = service;
  }

  @Override
  public @Nullable StreamProtocol protocol(String type, Uri realm) {
    return type.equals(MqttRealm.PROTOCOL) ? service.realm(realm) : null;
  }

  @Override
  public List<Measure> measures() {
    List<Measure> all = new ArrayList<>();
    for (MqttRealm realm : service.realms()) {
      String name = realm.uri().text();
      Statistics counts = realm.statistics();
      all.add(CLIENTS.of(counts.clients().sum(), name));
      all.add(DELAYED_WILLS.of(counts.delayedWills().sum(), name));
      all.add(RECEIVED.of(counts.received().sum(), name));
      all.add(SENT.of(counts.sent().sum(), name));

      counts
          .disconnects()
          .forEach((reason, count) -> all.add(DISCONNECTS.of(count.sum(), name, reason.label())));
    }
    return all;
  }
}
