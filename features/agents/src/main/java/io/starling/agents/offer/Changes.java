package io.starling.agents.offer;

import io.starling.kit.description.Kind;
import io.starling.kit.session.ActingSession;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Notifies an agent when its lists change, or when a watched topic has a new event.
 *
 * <p>Threads: {@link #follow} blocks its thread; the rest is safe for all.
 */
public final class Changes {

  /** The interval of polling for list changes. A poll only reads a counter. */
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The interval of keeping the WAMP session alive, which would expire if unused. */
  private static final long USE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final Map<String, Kind> LISTS =
      Map.of(
          "notifications/tools/list_changed", Kind.TOOL,
          "notifications/prompts/list_changed", Kind.PROMPT,
          "notifications/resources/list_changed", Kind.RESOURCE);

  private final Catalogs catalogs;
  private final AtomicInteger followers = new AtomicInteger();

  public Changes(Catalogs catalogs) {
    this.catalogs = catalogs;
  }

  public int followers() {
    return followers.get();
  }

  /**
   * Sends change notifications until the agent disconnects or loses access.
   *
   * @param login supplies the agent's session, or a new one after it has ended
   * @param lists the list notification methods that the agent wants
   * @param watched the resources that it watches
   * @param begun runs once the subscriptions are active
   * @param tell sends a notification
   */
  public void follow(
      Uri realm,
      Supplier<ActingSession> login,
      Set<String> lists,
      Watched watched,
      Runnable begun,
      BiConsumer<String, Map<String, ?>> tell,
      BooleanSupplier isListening)
      throws InterruptedException {
    ActingSession session = login.get();
    Catalog known = catalogs.of(session);
    long changes = catalogs.changes(session);
    BlockingQueue<String> updated = new LinkedBlockingQueue<>();
    Set<String> waiting = ConcurrentHashMap.newKeySet(); // Coalesces the updates of each URI.
    Consumer<String> hearing =
        uri -> {
          if (waiting.add(uri)) {
            updated.add(uri);
          }
        };
    long looked = System.nanoTime();
    long used = looked;
    followers.incrementAndGet();
    try {
      watched.hear(session, known, hearing);
      begun.run();
      while (isListening.getAsBoolean()) {
        String uri = updated.poll(LOOK_NANOS, TimeUnit.NANOSECONDS);
        if (uri != null) {
          waiting.remove(uri);
          tell.accept("notifications/resources/updated", Map.of("uri", uri));
        }
        long now = System.nanoTime();
        if (uri != null && now - looked < LOOK_NANOS) {
          continue;
        }
        looked = now;
        if (!session.isOpen()) {
          session = login.get();
          changes = 0;
        } else if (now - used > USE_NANOS) {
          session.keep();
          used = now;
        }
        Catalog before = known;
        Catalog present = catalogs.of(session);
        known = present;
        watched.hear(session, present, hearing);
        long sinceThen = catalogs.changes(session) - changes;
        changes += sinceThen;
        if (present != before || sinceThen > 0) {
          boolean wasAnother = sinceThen > 1; // The agent may have seen a list in between.
          LISTS.forEach(
              (method, kind) -> {
                if (lists.contains(method) && (wasAnother || !present.isSame(kind, before))) {
                  tell.accept(method, Map.of());
                }
              });
        }
      }
    } finally {
      followers.decrementAndGet();
      watched.end(hearing);
    }
  }
}
