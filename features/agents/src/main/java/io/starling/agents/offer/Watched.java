package io.starling.agents.offer;

import io.starling.kit.session.ActingSession;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The resources that an agent watches. While the agent listens, each topic resource has a
 * subscription. Other resources are tracked because they may become topics.
 *
 * <p>Threads: safe for all; waits for the router, so never on an event loop.
 */
public final class Watched {

  private static final ActingSession.Watched NOTHING =
      new ActingSession.Watched(CompletableFuture.completedFuture(null), () -> {});

  /**
   * The stream that receives the updates.
   *
   * @param updated receives the URI of each changed resource
   */
  private record Listener(ActingSession session, Catalog catalog, Consumer<String> updated) {

    boolean hearsAs(@Nullable Listener other) {
      return other != null && session == other.session && updated.equals(other.updated);
    }
  }

  private final Map<String, ActingSession.Watched> resources = new HashMap<>();
  private @Nullable Listener listener;

  public Watched() {}

  public synchronized int size() {
    return resources.size();
  }

  public synchronized Set<String> uris() {
    return Set.copyOf(resources.keySet());
  }

  public synchronized boolean has(String uri) {
    return resources.containsKey(uri);
  }

  /** Watches a resource. After this returns, a listening agent misses none of its events. */
  public synchronized void add(String uri) {
    if (!resources.containsKey(uri)) {
      ActingSession.Watched begun = watched(uri, NOTHING);
      resources.put(uri, begun);
      begun.begun().join();
    }
  }

  public synchronized void remove(String uri) {
    ActingSession.Watched watched = resources.remove(uri);
    if (watched != null) {
      watched.end().run();
    }
  }

  /** Replaces the listener, and subscribes to the watched topics in its session. */
  synchronized void hear(ActingSession session, Catalog catalog, Consumer<String> updated) {
    Listener before = listener;
    Listener next = new Listener(session, catalog, updated);
    if (next.equals(before)) {
      return;
    }
    listener = next;
    boolean isSame = next.hearsAs(before);
    List<ActingSession.Watched> old = new ArrayList<>(isSame ? List.of() : resources.values());
    resources.replaceAll((uri, present) -> watched(uri, isSame ? present : NOTHING));
    resources.values().forEach(each -> each.begun().join());
    old.forEach(each -> each.end().run()); // Unsubscribe last, so that no event is missed.
  }

  /** Ends the subscriptions, unless another listener has taken over. */
  synchronized void end(Consumer<String> updated) {
    if (listener != null && listener.updated.equals(updated)) {
      listener = null;
      resources.replaceAll((uri, present) -> watched(uri, present));
    }
  }

  private ActingSession.Watched watched(String uri, ActingSession.Watched present) {
    Listener now = listener;
    Uri topic = now == null ? null : now.catalog.topic(uri);
    if (now == null || topic == null) {
      present.end().run();
      return NOTHING;
    }
    return present.equals(NOTHING)
        ? now.session.watch(topic, () -> now.updated.accept(uri))
        : present;
  }
}
