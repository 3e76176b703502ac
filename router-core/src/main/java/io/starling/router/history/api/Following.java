package io.starling.router.history.api;

/** A handle that stops a reader of a durable topic. Any thread can close it. */
@FunctionalInterface
public interface Following extends AutoCloseable {

  /** Stops reading asynchronously, so an event may still arrive. */
  @Override
  void close();
}
