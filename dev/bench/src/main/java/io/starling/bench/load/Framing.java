package io.starling.bench.load;

import io.netty.buffer.ByteBuf;

/**
 * A message transport. Its read methods return the end of what they have read, or {@code from} if
 * the input is incomplete.
 */
interface Framing {

  /** The connection that frames arrive on. */
  interface Receiver {
    void message(byte[] bytes, int from, int to);

    /** Returns the buffer for the reply to a ping. */
    ByteBuf out();
  }

  void writeHandshake(ByteBuf out);

  int readHandshake(byte[] bytes, int from, int to);

  void writeHeader(ByteBuf out, int messageLength);

  /** Completes the frame of the message that has just been written. */
  default void finish(ByteBuf out, int messageLength) {}

  int readFrame(byte[] bytes, int from, int to, Receiver receiver);

  default void writeMessage(ByteBuf out, byte[] message) {
    writeHeader(out, message.length);
    out.writeBytes(message);
    finish(out, message.length);
  }
}
