package io.starling.wamp.message;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/**
 * The payload of another protocol, which is converted to WAMP arguments when they are first read.
 * Receivers that use the sender's protocol recognize the subclass and send its original bytes, so a
 * message that stays within that protocol is never parsed.
 *
 * <p>The bytes are on the heap, so {@link #retain} and {@link #release} have no effect.
 *
 * <p>Threads: safe for all.
 */
public abstract non-sealed class DeferredPayload extends EncodedPayload {

  private volatile @Nullable EncodedPayload converted;

  /** Creates a payload that is not converted yet. */
  protected DeferredPayload() {
    super(SerializerFormat.CBOR, Unpooled.EMPTY_BUFFER, 0, 0, 0, 0);
  }

  /** Returns the arguments, on the heap. Called at most once, on any thread. */
  protected abstract EncodedPayload convert();

  /** Returns the size of the original bytes, without converting them. */
  @Override
  public abstract int size();

  private EncodedPayload arguments() {
    EncodedPayload present = converted;
    return present == null ? convertOnce() : present;
  }

  private synchronized EncodedPayload convertOnce() {
    EncodedPayload present = converted;
    if (present == null) {
      present = convert();
      converted = present;
    }
    return present;
  }

  @Override
  public final SerializerFormat format() {
    return arguments().format();
  }

  @Override
  public final ByteBuf buffer() {
    return arguments().buffer();
  }

  @Override
  public final int argsIndex() {
    return arguments().argsIndex();
  }

  @Override
  public final int argsLength() {
    return arguments().argsLength();
  }

  @Override
  public final int kwargsIndex() {
    return arguments().kwargsIndex();
  }

  @Override
  public final int kwargsLength() {
    return arguments().kwargsLength();
  }

  @Override
  public final boolean isEmpty() {
    return size() == 0;
  }

  @Override
  public final int pinnedBytes() {
    return size();
  }

  @Override
  public final Payload retain() {
    return this;
  }

  @Override
  public final Payload copy() {
    return this;
  }

  @Override
  public final Payload onHeap() {
    return arguments().onHeap();
  }

  @Override
  public final void release() {}
}
