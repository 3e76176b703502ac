package io.starling.router.loop;

/**
 * Work for another loop. A mail with a payload holds a reference to it, and releases it in {@link
 * #discard()}. That is called exactly once, after {@link #deliver()} or instead of it.
 */
public interface Mail extends Work {

  /** Does the work, on the receiving loop. */
  void deliver();

  /** Called on the receiving loop if the delivery has thrown an exception. */
  default void failed() {}

  /** Releases what the mail holds. */
  default void discard() {}
}
