package io.starling.mqtt.session;

import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.ReasonCode;
import io.starling.mqtt.payload.MqttPayload;
import io.starling.mqtt.topic.Topic;
import io.starling.router.port.PresenceUris;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns a message on {@code $presence/ROOM} into a call of a presence procedure. A payload is the
 * client's state in the room, and an empty payload leaves the room.
 */
final class PresenceMessages {

  private static final String PREFIX = "$presence/";

  /** Above every state that presence accepts. A larger payload is refused without being parsed. */
  private static final int PAYLOAD_MAX = 64 << 10;

  private PresenceMessages() {}

  static boolean isPresence(Topic topic) {
    return topic.isSpecial() && topic.name().startsWith(PREFIX);
  }

  /**
   * Joins or leaves a room.
   *
   * @param then gets the refusal or null, at once or when the router answers
   */
  static void submit(
      MqttSession session, long request, MqttMessage message, Consumer<@Nullable Outcome> then) {
    String room = message.topic().name().substring(PREFIX.length());
    if (room.isEmpty()) {
      then.accept(
          Outcome.invalid(ReasonCode.TOPIC_NAME_INVALID, "expected a room after " + PREFIX));
      return;
    }
    List<Object> state = readState(message);
    if (state == null) {
      then.accept(
          new Outcome(
              ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR,
              "the state must be a dictionary no larger than presence.state-size"));
      return;
    }
    Uri procedure = state.isEmpty() ? PresenceUris.LEAVE : PresenceUris.JOIN;
    List<Object> args =
        Stream.concat(Stream.of(Topic.of(room).uri().text()), state.stream()).toList();
    session.submit(
        request,
        new Call(request, CallOptions.DEFAULT, procedure, Payload.of(args, Map.of())),
        answer -> then.accept(answer instanceof Error error ? Outcome.of(error) : null));
  }

  /** Returns no value for an empty payload, one dictionary, or null for anything else. */
  private static @Nullable List<Object> readState(MqttMessage message) {
    if (message.payload().length > PAYLOAD_MAX) {
      return null;
    }
    try {
      List<Object> values =
          new PayloadReader(Serializers.NESTING_MAX)
              .args(new MqttPayload(message), new ValueBound());
      return values.isEmpty() || values.getFirst() instanceof Map ? values : null;
    } catch (ProtocolViolation _) {
      return null;
    }
  }
}
