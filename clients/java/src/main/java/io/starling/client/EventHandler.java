package io.starling.client;

import org.slf4j.LoggerFactory;

/**
 * Receives the events of a subscription: on the client's executor, one at a time, in the order in
 * which the router sent them. It may block; only the events of its own subscription wait for it.
 */
@FunctionalInterface
public interface EventHandler {

  /**
   * Handles an event.
   *
   * @throws Exception is logged, and the subscription continues
   */
  void handle(Event event) throws Exception;

  /**
   * Called where events are missing, in order with the events. Only a {@linkplain
   * ClientConfig.Builder#recovering recovering} client reports gaps. By default, a gap is logged.
   */
  default void gap(Gap gap) {
    LoggerFactory.getLogger(EventHandler.class)
        .atWarn()
        .addKeyValue("uri", gap.subscription().topic())
        .addKeyValue("cause", gap.cause())
        .log("a subscription may have missed events");
  }

  /**
   * Called after the last retained event, for a {@linkplain SubscribeRequest#withRetained request}
   * of a recovering client. Other routers do not say when that is.
   *
   * @param omitted the number of retained events that exceeded the router's limit
   */
  default void retainedEnded(long omitted) {}

  /**
   * Called instead of {@link #handle} for an event that was waiting when the subscription ended.
   */
  default void discarded(Event event) {}
}
