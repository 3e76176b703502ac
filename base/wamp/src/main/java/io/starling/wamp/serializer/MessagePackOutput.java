package io.starling.wamp.serializer;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;

/**
 * Writes MessagePack for an object mapper, which knows a container's size only at its end.
 *
 * <p>Threads: belongs to one thread.
 */
public final class MessagePackOutput {

  private final MessagePackWriter out = new MessagePackWriter();

  /** Creates an empty output. */
  public MessagePackOutput() {}

  /** Begins a list or dict, and returns its position for {@link #end}. */
  public int begin() {
    out.beginList(0);
    return out.length - 1;
  }

  /**
   * Ends the innermost list or dict.
   *
   * @param size the number of its elements or pairs
   */
  public void end(int position, boolean isDict, int size) {
    out.replaceHead(position, isDict, size);
  }

  public void nil() {
    out.nil();
  }

  public void bool(boolean value) {
    out.bool(value);
  }

  public void integer(long value) {
    out.integer(value);
  }

  /**
   * Writes an integer beyond 64 bits as the nearest float, as transcoding does.
   *
   * @throws UnrepresentableException if it is too large even for that
   */
  public void integer(BigInteger value) {
    if (out.hasInteger(value) || Double.isInfinite(value.doubleValue())) {
      out.bigInteger(value);
    } else {
      out.real(value.doubleValue());
    }
  }

  public void real(double value) {
    out.real(value);
  }

  public void single(float value) {
    out.single(value);
  }

  public void string(String value) {
    out.string(value);
  }

  /** Writes a string that is given as well-formed UTF-8. */
  public void string(byte[] utf8) {
    out.text(utf8, 0, utf8.length);
  }

  public void binary(byte[] source, int from, int count) {
    out.binary(source, from, count);
  }

  /** Copies all that was written. */
  public void writeTo(OutputStream target) throws IOException {
    target.write(out.bytes, 0, out.length);
  }
}
