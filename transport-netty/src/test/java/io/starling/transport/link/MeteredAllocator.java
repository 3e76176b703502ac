package io.starling.transport.link;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledHeapByteBuf;
import java.util.function.BooleanSupplier;

/** Counts the memory of its buffers, and can run out of it when one is created or grows. */
final class MeteredAllocator extends AbstractByteBufAllocator {

  long inUse;
  BooleanSupplier isExhausted = () -> false;

  @Override
  protected ByteBuf newHeapBuffer(int capacity, int capacityMax) {
    return new UnpooledHeapByteBuf(this, capacity, capacityMax) {
      @Override
      protected byte[] allocateArray(int size) {
        if (isExhausted.getAsBoolean()) {
          throw new OutOfMemoryError("Cannot reserve " + size + " bytes of direct buffer memory");
        }
        inUse += size;
        return super.allocateArray(size);
      }

      @Override
      protected void freeArray(byte[] array) {
        inUse -= array.length;
      }
    };
  }

  @Override
  protected ByteBuf newDirectBuffer(int capacity, int capacityMax) {
    return newHeapBuffer(capacity, capacityMax);
  }

  @Override
  public boolean isDirectBufferPooled() {
    return false;
  }
}
