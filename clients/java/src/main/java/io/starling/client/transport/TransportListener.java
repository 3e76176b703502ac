package io.starling.client.transport;

import io.starling.wamp.message.Message;
import org.jspecify.annotations.Nullable;

/** Receives a connection's messages and state changes, on the home loop. */
public interface TransportListener {

  /** Called when the connection is open and a serializer is negotiated. */
  void opened(Transport transport);

  /** Called for each message. Its payload is borrowed. */
  void received(Message message);

  /** Called when the received bytes are not a valid message. */
  void garbled(String text);

  /** Called after all messages of one read, which is a good time to flush. */
  void burstEnded();

  /** {@link Transport#isWritable()} is true again. */
  void writable();

  /** The last call: the connection has closed, or has failed to open. */
  void closed(@Nullable Throwable cause);
}
