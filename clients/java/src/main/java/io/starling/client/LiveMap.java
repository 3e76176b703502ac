package io.starling.client;

import io.starling.wamp.uri.MatchPolicy;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The retained values of a pattern, by topic. It follows the cluster across sessions. Get one from
 * {@link WampClient#watchMap}. May be used from any thread.
 */
public final class LiveMap<T extends @Nullable Object> {

  /** How far the values can be trusted. */
  public enum Status {
    /** The map follows what its node retains. */
    LIVE,
    /** The client is offline, or reloads the map. */
    STALE,
    /** A node is unreachable or full, a value cannot be read, or the router has no live state. */
    INCOMPLETE,
    /** The map was stopped or revoked, or its client is closed. */
    ENDED
  }

  private final WampClient client;
  private final MapReplica<T> replica;
  private final Subscription subscription;

  private LiveMap(WampClient client, MapReplica<T> replica, Subscription subscription) {
    this.client = client;
    this.replica = replica;
    this.subscription = subscription;
  }

  static <T extends @Nullable Object> CompletableFuture<LiveMap<T>> open(
      WampClient client, ClientCore core, SubscribeRequest pattern, Function<Event, T> reader) {
    MapReplica<T> replica = new MapReplica<>(core, reader);
    return core.verbs()
        .subscribe(pattern, replica)
        .thenCompose(
            made -> replica.loaded.thenApply(done -> new LiveMap<>(client, replica, made)));
  }

  /** Returns a topic's value, or null. */
  public @Nullable T get(String topic) {
    return replica.get(topic);
  }

  /** Returns a copy of all values, sorted by topic. */
  public Map<String, T> toMap() {
    return replica.toMap();
  }

  /** Returns whether the values are current. */
  public Status status() {
    return replica.status();
  }

  /**
   * Calls a listener with all topics, and then with those that have changed since its last call.
   * The set is empty if only the status has changed. The listener can block.
   */
  public void onChange(Consumer<Set<String>> listener) {
    replica.listen(listener);
  }

  /** Writes a value, and completes when it is on two disks, or on one if its node is alone. */
  public CompletableFuture<Void> set(String topic, T value) {
    return set(topic, value, UnaryOperator.identity());
  }

  /** Writes a value with options, such as {@link PublishRequest#withRevision}. */
  public CompletableFuture<Void> set(String topic, T value, UnaryOperator<PublishRequest> options) {
    return client.setRetained(checked(topic), value, options);
  }

  /** Removes a value, and completes when the removal is stored like a write. */
  public CompletableFuture<Void> delete(String topic) {
    return delete(topic, UnaryOperator.identity());
  }

  /** Removes a value with options, such as {@link PublishRequest#withRevision}. */
  public CompletableFuture<Void> delete(String topic, UnaryOperator<PublishRequest> options) {
    return client.deleteRetained(checked(topic), options);
  }

  /** Stops following the cluster. The map keeps its last values. */
  public CompletableFuture<@Nullable Void> stop() {
    replica.subscriptionEnded(subscription, "stopped");
    return subscription.unsubscribe();
  }

  private String checked(String topic) {
    String pattern = subscription.topic();
    String[] parts = pattern.split("\\.", -1);
    String[] given = topic.split("\\.", -1);
    Arrays.setAll(given, i -> i < parts.length && parts[i].isEmpty() ? "" : given[i]);
    boolean isPrefix = subscription.match() == MatchPolicy.PREFIX;
    if (isPrefix ? !topic.startsWith(pattern) : !Arrays.equals(given, parts)) {
      throw new IllegalArgumentException(topic + " is not a topic of the map " + pattern);
    }
    return topic;
  }
}
