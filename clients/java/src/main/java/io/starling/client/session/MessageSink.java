package io.starling.client.session;

import io.starling.wamp.message.Message;

/** Takes a session's outgoing messages. */
public interface MessageSink {

  /**
   * Encodes a message immediately, and queues it until the driver flushes. If this throws, nothing
   * is queued.
   *
   * @throws io.starling.wamp.serializer.UnrepresentableException if the connection's format cannot
   *     represent the payload
   * @throws MessageTooLongException if the message exceeds the router's limit
   */
  void send(Message message);
}
