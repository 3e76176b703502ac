package io.starling.client.transport;

import io.starling.client.session.MessageSink;
import io.starling.wamp.auth.ChannelBinding;
import io.starling.wamp.message.EncodedMessage;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.SerializerFormat;
import org.jspecify.annotations.Nullable;

/** An open connection to a router. Confined to the home loop. */
public interface Transport extends MessageSink, PayloadReader {

  /** Returns the reader of the payloads that arrive. */
  default PayloadReader reader() {
    return this;
  }

  /** Returns the negotiated format. */
  SerializerFormat format();

  /**
   * Encodes a message without sending it.
   *
   * @throws io.starling.wamp.serializer.UnrepresentableException if the connection's format cannot
   *     represent the payload
   */
  EncodedMessage encode(Message message);

  /**
   * Returns the connection's TLS channel binding.
   *
   * @param type one of {@link ChannelBinding#TYPES}
   * @return null if the connection has none of this type
   */
  @Nullable ChannelBinding binding(String type);

  /** Writes all messages since the last flush, in one write. */
  void flush();

  /** Returns false if the send buffer is full, so that new requests must wait. */
  boolean isWritable();

  /** Closes the connection after the flushed data is written, and then calls the listener. */
  void close();
}
