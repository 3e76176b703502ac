package io.starling.transport.link;

/**
 * Collects output during a round of an event loop, and writes it all when the round ends.
 *
 * <p>Threads: called on the loop that it was passed to with {@link NettyLoop#markDirty}.
 */
public interface Flushable {

  /** Writes all that was collected. */
  void flush();

  /** Called if {@code flush} has thrown. Only this link is closed. */
  void failed(Throwable bug);
}
