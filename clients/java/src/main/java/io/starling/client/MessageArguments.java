package io.starling.client;

import io.starling.client.mapping.Mapper;
import io.starling.client.mapping.ReceivedArguments;
import io.starling.client.transport.OpaquePayloads;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import java.util.List;
import java.util.Map;

/** The arguments of an event, invocation or result, as the application gets them. */
record MessageArguments(List<Object> args, Map<String, Object> kwargs) {

  /**
   * Returns the arguments of a payload that a link has received.
   *
   * @throws ProtocolViolation if the payload has a value that cannot be read
   */
  static MessageArguments of(Payload payload, Link link, Mapper mapper) {
    if (link.reader() instanceof OpaquePayloads relay) {
      return new MessageArguments(relay.args(payload), relay.kwargs(payload));
    }
    ReceivedArguments received = new ReceivedArguments(payload, mapper);
    return new MessageArguments(received, received.keywords());
  }
}
