package io.starling.mqtt.session;

import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.packet.PacketEncoder;
import io.starling.mqtt.packet.Version;

/** Takes over the client id for an authenticated client, and sends CONNACK. */
final class Arrival {

  private final MqttSession session;
  private final Packet.Connect connect;

  Arrival(MqttSession session, Packet.Connect connect) {
    this.session = session;
    this.connect = connect;
  }

  void begin() {
    MqttSession previous = session.realm().claim(session);
    if (previous == null) {
      accept();
    } else {
      previous.link().execute(() -> takeOver(previous));
    }
  }

  /**
   * Runs on the loop of the previous session. Its will reaches every loop before this client is
   * accepted, so that it cannot arrive after anything that this client publishes.
   */
  private void takeOver(MqttSession previous) {
    try {
      previous.takenOver(!connect.cleanStart());
    } finally {
      previous.router().afterMail(() -> session.link().execute(this::accept));
    }
  }

  private void accept() {
    if (!session.isConnected()) {
      return;
    }
    MqttSettings settings = session.settings();
    int longest = (int) settings.maxKeepAlive().toSeconds();
    int asked = connect.keepAlive();
    boolean isCapped =
        connect.version() == Version.V5 && longest > 0 && (asked == 0 || asked > longest);
    PacketEncoder.Terms terms =
        new PacketEncoder.Terms(
            settings.receiveMaximum(),
            session.link().receiveSizeMax(),
            settings.topicAliases(),
            connect.clientId().isEmpty() ? session.clientId() : null,
            isCapped ? longest : MessageProperties.ABSENT);
    Packet.Will will = connect.will();
    if (will != null) {
      long delay = Math.min(will.delaySeconds(), connect.properties().sessionExpirySeconds());
      session.delayWill(delay, will.message().memory());
    }
    session.accept(terms, isCapped ? longest : asked);
  }
}
