package io.starling.mqtt;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Explainer;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.mqtt.node.QueueExplainer;
import io.starling.mqtt.node.SessionAlarms;
import io.starling.mqtt.node.SessionProcedures;
import io.starling.mqtt.node.StoreThread;
import io.starling.mqtt.persistent.state.Usage;
import io.starling.mqtt.session.MqttRealm;
import io.starling.mqtt.session.MqttService;
import io.starling.mqtt.session.Statistics;
import io.starling.router.Router;
import io.starling.router.port.Outlet;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.SecretStore;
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
  private static final Metric SESSIONS =
      METRICS.gauge("sessions", "Stored MQTT sessions in the cluster.", "realm");
  private static final Metric QUEUED =
      METRICS.gauge(
          "queued.messages", "Messages in the queues of MQTT sessions and groups.", "realm");
  private static final Metric QUEUED_BYTES =
      METRICS.gauge(
          "queued.bytes",
          "Size of the messages that MQTT sessions and groups have queued.",
          "realm");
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

  private final StoreThread sessions;

  private final FeatureContext node;

  MqttFeature(FeatureContext node, StoreThread sessions, MqttService service) {
    this.node = node;
    this.sessions = sessions;
    this.service = service;
  }

  @Override
  public Outlet outlet() {
    return sessions.canHaveSessions() ? service.outlet() : Outlet.NONE;
  }

  @Override
  public void start(Router router) {
    sessions.start(router);
    if (sessions.canHaveSessions()) {
      node.realms().secrets().follow(SecurityDirectory.DELETED_USER, this::usersDeleted);
    }
  }

  private void usersDeleted(List<SecretStore.Kept> changes) {
    for (SecretStore.Kept change : changes) {
      SecretStore.Entry deletion = change.after();
      if (deletion != null && sessions.isRunning()) {
        sessions.execute(store -> store.deletedOwners().userDeleted(deletion.id()));
      }
    }
  }

  @Override
  public List<AdminProcedure> procedures() {
    return new SessionProcedures(sessions).all();
  }

  @Override
  public List<Condition> conditions() {
    return new SessionAlarms(sessions).all();
  }

  @Override
  public void close() {
    sessions.flush();
  }

  @Override
  public void closeStorage() {
    sessions.close();
  }

  @Override
  public @Nullable StreamProtocol protocol(String type, Uri realm) {
    if (!type.equals(MqttRealm.PROTOCOL)) {
      return null;
    }
    sessions.activate();
    return service.realm(realm);
  }

  @Override
  public Explainer explainer() {
    return new TopicExplainer(service, sessions).and(new QueueExplainer(sessions));
  }

  @Override
  public List<Measure> measures() {
    List<Measure> all = new ArrayList<>();
    for (MqttRealm realm : service.realms()) {
      String name = realm.uri().text();
      realm.resetIfRecreated();
      Statistics counts = realm.statistics();
      all.add(CLIENTS.of(counts.clients().sum(), name));
      all.add(RECEIVED.of(counts.received().sum(), name));
      all.add(SENT.of(counts.sent().sum(), name));

      counts
          .disconnects()
          .forEach((reason, count) -> all.add(DISCONNECTS.of(count.sum(), name, reason.label())));
    }
    sessions
        .store()
        .table()
        .realms()
        .forEach(
            (name, stored) -> {
              Usage usage = stored.usage();
              all.add(DELAYED_WILLS.of(usage.wills(), name));
              all.add(SESSIONS.of(usage.sessions(), name));
              all.add(QUEUED.of(usage.messages(), name));
              all.add(QUEUED_BYTES.of(usage.bytes(), name));
            });
    return all;
  }
}
