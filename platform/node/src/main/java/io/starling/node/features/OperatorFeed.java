package io.starling.node.features;

import io.starling.router.port.OperatorEvents;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Publishes this node's {@link OperatorEvents}, in windows of one second. Events beyond a window's
 * limits are only counted, and the counts are published when the window ends.
 *
 * <p>The first event of each realm and topic is exempt from the node's limit, so a flood in other
 * realms cannot hide it.
 *
 * <p>Threads: safe for all.
 */
public final class OperatorFeed implements OperatorEvents {

  static final int PER_REALM_AND_TOPIC = 100;
  static final int PER_NODE = 1_000;
  static final int STRING_LENGTH_MAX = 512;

  private record Kind(Uri realm, String topic) {}

  private static final class Count {
    int published;
    long suppressed;
  }

  private final String node;
  private final InstantSource clock;
  private final Executor aSecondLater;
  private volatile BiConsumer<Uri, Payload> publisher = (_, _) -> {};

  /** The current window, which starts with its first event. */
  private Map<Kind, Count> window = new LinkedHashMap<>();

  private int published;

  OperatorFeed(String node) {
    this(
        node,
        InstantSource.system(),
        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Thread::startVirtualThread));
  }

  OperatorFeed(String node, InstantSource clock, Executor aSecondLater) {
    this.node = node;
    this.clock = clock;
    this.aSecondLater = aSecondLater;
  }

  /** Sets what publishes a topic and a payload in the master realm. Earlier events are dropped. */
  public void publishWith(BiConsumer<Uri, Payload> masterRealm) {
    publisher = masterRealm;
  }

  @Override
  public void publish(Uri realm, String topic, Map<String, Object> fields) {
    if (admit(new Kind(realm, topic))) {
      send(realm, topic, fields);
    }
  }

  private synchronized boolean admit(Kind kind) {
    if (window.isEmpty()) {
      aSecondLater.execute(this::endWindow);
    }
    Count count = window.computeIfAbsent(kind, _ -> new Count());
    if (count.published >= PER_REALM_AND_TOPIC || (count.published > 0 && published >= PER_NODE)) {
      count.suppressed++;
      return false;
    }
    count.published++;
    published++;
    return true;
  }

  private void endWindow() {
    Map<Kind, Count> ended;
    synchronized (this) {
      ended = window;
      window = new LinkedHashMap<>();
      published = 0;
    }
    ended.forEach(
        (kind, count) -> {
          if (count.suppressed > 0) {
            send(
                kind.realm,
                "suppressed",
                Map.of("topic", PREFIX + kind.topic, "count", count.suppressed));
          }
        });
  }

  private void send(Uri realm, String topic, Map<String, Object> fields) {
    Map<String, Object> kwargs = new LinkedHashMap<>();
    fields.forEach(
        (key, value) -> kwargs.put(key, value instanceof String text ? shorten(text) : value));
    kwargs.put("node", node);
    kwargs.put("time", clock.millis());
    publisher.accept(Uri.of(PREFIX + topic), new ValuePayload(List.of(realm.text()), kwargs));
  }

  private static String shorten(String text) {
    if (text.length() <= STRING_LENGTH_MAX) {
      return text;
    }
    boolean splitsPair = Character.isHighSurrogate(text.charAt(STRING_LENGTH_MAX - 1));
    return text.substring(0, splitsPair ? STRING_LENGTH_MAX - 1 : STRING_LENGTH_MAX) + "...";
  }
}
