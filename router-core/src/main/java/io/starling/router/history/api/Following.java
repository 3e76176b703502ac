package io.starling.router.history.api;

/** Somebody reads a durable topic until this is closed. From any thread. */
@FunctionalInterface
public interface Following extends AutoCloseable {

  /** Ends the reading, soon; an event may still come. */
  @Override
  void close();
}
