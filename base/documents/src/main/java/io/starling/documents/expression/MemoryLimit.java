package io.starling.documents.expression;

import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Limits the total bytes allocated. Freed memory is not credited, so it bounds the work too.
 *
 * <p>Threads: not thread-safe.
 */
public final class MemoryLimit implements LongConsumer {

  /** The fixed part of a document's limit. A multiple of its size is added. */
  private static final long DOCUMENT = 4 << 20;

  private static final int OF_ITS_SIZE = 16; // Large ones take 7 times as much.

  private final long max;
  private long taken;

  /**
   * Creates a limit.
   *
   * @param max in bytes
   */
  public MemoryLimit(long max) {
    this.max = max;
  }

  /** Returns the limit for compiling a document: 4 MiB plus 16 times its size. */
  public static MemoryLimit ofDocument(@Nullable Object document) {
    return new MemoryLimit(DOCUMENT + OF_ITS_SIZE * Sizes.of(document));
  }

  /**
   * Charges memory.
   *
   * @throws ExpressionException if the total exceeds the limit
   */
  @Override
  public void accept(long bytes) {
    taken += bytes;
    if (taken > max) {
      throw new ExpressionException("it needs more than " + max + " bytes of memory");
    }
  }
}
