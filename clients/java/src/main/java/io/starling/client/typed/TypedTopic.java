package io.starling.client.typed;

import io.starling.client.Event;
import io.starling.client.LiveMap;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.Subscription;
import io.starling.client.WampClient;
import java.util.Collections;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One topic with the type of its payload, for its publishers and its subscribers.
 *
 * @param uri the topic's URI
 * @param payload the type of the payload
 */
public record TypedTopic<T extends @Nullable Object>(String uri, ValueType<T> payload) {

  /** Handles the events of a subscription, one at a time. It can block. */
  @FunctionalInterface
  public interface Handler<T extends @Nullable Object> {
    /** Handles an event. */
    void handle(T payload, Event event) throws Exception;
  }

  /** Publishes an event, and completes with its id when the router has acknowledged it. */
  public CompletableFuture<OptionalLong> publish(WampClient client, T value) {
    return publish(client, value, UnaryOperator.identity());
  }

  /** Publishes an event with options, such as {@code PublishRequest::withRetain}. */
  public CompletableFuture<OptionalLong> publish(
      WampClient client, T value, UnaryOperator<PublishRequest> options) {
    PublishRequest request = PublishRequest.to(uri).withArgs(Collections.singletonList(value));
    return client.publish(options.apply(request));
  }

  /** Follows the topic's retained value. */
  public CompletableFuture<LiveMap<T>> watchMap(WampClient client) {
    return client.watchMap(SubscribeRequest.to(uri), it -> payload.read(it.args(), it.kwargs()));
  }

  /** Subscribes. An event that does not fit the type is logged and skipped. */
  public CompletableFuture<Subscription> subscribe(WampClient client, Handler<T> handler) {
    return subscribe(client, handler, UnaryOperator.identity());
  }

  /** Subscribes with options, such as {@code SubscribeRequest::withRetained}. */
  public CompletableFuture<Subscription> subscribe(
      WampClient client, Handler<T> handler, UnaryOperator<SubscribeRequest> options) {
    return client.subscribe(
        options.apply(SubscribeRequest.to(uri)),
        event -> handler.handle(payload.read(event.args(), event.kwargs()), event));
  }
}
