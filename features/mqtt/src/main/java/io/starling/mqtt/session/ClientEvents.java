package io.starling.mqtt.session;

import io.starling.mqtt.packet.ReasonCode;
import io.starling.router.port.Origin;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Publishes the connects, disconnects and takeovers of MQTT clients for operators. */
final class ClientEvents {

  /** Why a connection has ended. */
  record Reason(String label, String message) {
    static final Reason DISCONNECT =
        new Reason("client_disconnected", "the client sent DISCONNECT");
    static final Reason LOST =
        new Reason("connection_lost", "the connection closed without DISCONNECT");

    static Reason of(ReasonCode code, String text) {
      return new Reason(code.label(), text);
    }

    boolean isShutdown() {
      return label.equals(ReasonCode.SERVER_SHUTTING_DOWN.label());
    }
  }

  private ClientEvents() {}

  static void connected(MqttSession session, boolean isSessionPresent, int keepAliveSeconds) {
    Map<String, Object> fields = fieldsOf(session);
    fields.put("persistent", session.persistent() != null);
    fields.put("session_present", isSessionPresent);
    fields.put("keep_alive", (long) keepAliveSeconds);
    publish(session, "mqtt.connected", fields);
  }

  static void disconnected(MqttSession session, Reason reason) {
    Map<String, Object> fields = fieldsOf(session);
    fields.put("reason", reason.label());
    fields.put("message", reason.message());
    publish(session, "mqtt.disconnected", fields);
  }

  /**
   * Reports a connection that loses its client id. It has a topic of its own, so that the rate
   * limit for ordinary disconnects does not hide two devices that share an id.
   *
   * @param successor null if the new connection is on another node
   */
  static void takenOver(MqttSession session, @Nullable Origin successor) {
    Map<String, Object> fields = fieldsOf(session);
    if (successor != null && successor.address() != null) {
      fields.put("new_address", successor.address());
    }
    publish(session, "mqtt.taken_over", fields);
  }

  private static Map<String, Object> fieldsOf(MqttSession session) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("client_id", session.clientId());
    fields.put("authid", session.handle().principal().authid());
    fields.put("session", session.handle().id());
    fields.put("protocol", session.encoder().version().label());
    String address = session.link().origin().address();
    if (address != null) {
      fields.put("address", address);
    }
    return fields;
  }

  private static void publish(MqttSession session, String topic, Map<String, Object> fields) {
    session.realm().service().operatorEvents().publish(session.realm().uri(), topic, fields);
  }
}
