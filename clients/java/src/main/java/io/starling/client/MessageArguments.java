package io.starling.client;

import io.starling.client.mapping.Mapper;
import io.starling.client.mapping.ReceivedArguments;
import io.starling.client.transport.OpaquePayloads;
import io.starling.client.transport.PayloadReader;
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
    PayloadReader reader = link.reader();
    if (reader instanceof OpaquePayloads) {
      return new MessageArguments(reader.args(payload), reader.kwargs(payload));
    }
    if (mapper.isInUse()) {
      ReceivedArguments lazy = new ReceivedArguments(payload, mapper);
      return new MessageArguments(lazy, lazy.keywords());
    }
    // This client will need the lists and maps, and parsing them saves a separate check.
    List<Object> args = reader.args(payload);
    Map<String, Object> kwargs = reader.kwargs(payload);
    return new MessageArguments(new ReceivedArguments(payload, mapper, args, kwargs), kwargs);
  }
}
