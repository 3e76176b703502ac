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
 * The resources that an agent watches. While it listens, each one that is a topic has a
 * subscription; another one may become a topic later.
 *
 * <p>Threads: safe for all; waits for the router, so never on an event loop.
 */
public final class Watched {

  private static final ActingSession.Watched NOTHING =
      new ActingSession.Watched(CompletableFuture.completedFuture(null), () -> {});

  /**
   * Who listens.
   *
   * @param updated is told the URIs of resources that have changed
   */
  private record Listener(ActingSession session, Catalog catalog, Consumer<String> updated) {

    boolean hearsAs(@Nullable Listener other) {
      return other != null && session == other.session && updated.equals(other.updated);
    }
  }

  private final Map<String, ActingSession.Watched> resources = new HashMap<>();
  private @Nullable Listener listener;

  /** Watches nothing yet. */
  public Watched() {}

  /** Returns how many there are. */
  public synchronized int size() {
    return resources.size();
  }

  /** Returns them as they are now. */
  public synchronized Set<String> uris() {
    return Set.copyOf(resources.keySet());
  }

  /** Returns whether a resource is among them. */
  public synchronized boolean has(String uri) {
    return resources.containsKey(uri);
  }

  /** Watches another resource; an agent that listens misses no event of it from now on. */
  public synchronized void add(String uri) {
    if (!resources.containsKey(uri)) {
      ActingSession.Watched begun = watched(uri, NOTHING);
      resources.put(uri, begun);
      begun.begun().join();
    }
  }

  /** Does not watch a resource any more. */
  public synchronized void remove(String uri) {
    ActingSession.Watched watched = resources.remove(uri);
    if (watched != null) {
      watched.end().run();
    }
  }

  /** Tells an agent of events through a session, in place of who has heard of them before. */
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
    old.forEach(each -> each.end().run()); // Not before: events would be missed in between.
  }

  /** Somebody does not listen any more. */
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
