package io.starling.bridge.crossing;

import io.starling.client.Registration;
import io.starling.client.SessionListener;
import io.starling.client.Subscription;
import io.starling.kit.report.Evidence;
import io.starling.wamp.text.FailureText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a span on one connection. A subscription or registration that a router refuses or
 * revokes is retried.
 *
 * <p>Threads: one thread adds, begins and closes; the rest is safe for all.
 */
public final class Crossings implements AutoCloseable {

  /** How long {@link #begin} waits for answers before it reports them as missing. */
  private static final Duration ANSWER_WAIT = Duration.ofSeconds(5);

  private static final class Entry {

    final String label;
    final Supplier<Crossing> factory;
    volatile @Nullable Crossing crossing;

    /** The subscription or registration; null while there is none. */
    volatile @Nullable Object handle;

    volatile @Nullable String refusal;

    /** The router's answer to the latest request, until {@link #begin} has taken it. */
    @Nullable CompletableFuture<?> answer;

    Entry(String label, Supplier<Crossing> factory) {
      this.label = label;
      this.factory = factory;
    }

    void close() {
      Crossing present = crossing;
      if (present != null) {
        present.close();
      }
    }

    @Nullable String blockage() {
      Crossing present = crossing;
      return present == null ? null : present.blockage();
    }
  }

  private final List<Entry> entries = new CopyOnWriteArrayList<>();

  /** Why subscriptions and registrations were revoked, until {@link #begin} replaces them. */
  private final Map<Object, String> revoked = new ConcurrentHashMap<>();

  /** Why the first of the two sessions ended. */
  private volatile String end = "";

  /**
   * Adds an entry.
   *
   * @param label names it in the status
   * @param factory creates the crossing, again for each retry
   */
  public void add(String label, Supplier<Crossing> factory) {
    entries.add(new Entry(label, factory));
  }

  /**
   * Begins every entry that is not active, and waits for the routers' answers. A request without an
   * answer is not repeated, because a slow connection may still deliver it.
   */
  public void begin() throws InterruptedException {
    for (Entry entry : entries) {
      Object handle = entry.handle;
      String revocation = handle == null ? null : revoked.get(handle);
      if (revocation != null) {
        entry.refusal = revocation;
        entry.handle = null;
        revoked.remove(handle);
      } else if (handle != null && Objects.requireNonNull(entry.crossing).endIfSpent()) {
        entry.handle = null;
      }
      if (entry.handle == null && entry.answer == null) {
        entry.close();
        Crossing crossing = entry.factory.get();
        entry.crossing = crossing;
        entry.answer = crossing.begin();
      }
    }
    long deadline = System.nanoTime() + ANSWER_WAIT.toNanos();
    for (Entry entry : entries) {
      awaitAnswer(entry, deadline);
    }
  }

  private static void awaitAnswer(Entry entry, long deadline) throws InterruptedException {
    CompletableFuture<?> answer = entry.answer;
    if (answer == null) {
      return;
    }
    try {
      entry.handle = answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      entry.refusal = null;
      entry.answer = null;
    } catch (ExecutionException failed) {
      entry.refusal = FailureText.of(failed);
      entry.answer = null;
    } catch (TimeoutException _) {
      entry.refusal = "the router has not answered";
    }
  }

  /** Lets the active entries do their periodic work. */
  public void poll() {
    for (Entry entry : entries) {
      Crossing crossing = entry.crossing;
      if (crossing != null && entry.handle != null) {
        crossing.poll();
      }
    }
  }

  /** Returns the entries that a router has refused or revoked, with the reasons. */
  public Map<String, String> refused() {
    Map<String, String> refused = new TreeMap<>();
    for (Entry entry : entries) {
      Object handle = entry.handle;
      String reason = handle == null ? entry.refusal : revoked.get(handle);
      Crossing crossing = entry.crossing;
      if (reason == null && crossing != null) {
        reason = crossing.refusal();
      }
      if (reason != null) {
        refused.put(entry.label, reason);
      }
    }
    return refused;
  }

  /** Returns how many events are sent and not acknowledged yet. */
  public int inFlight() {
    return entries.stream()
        .map(entry -> entry.crossing)
        .filter(Objects::nonNull)
        .mapToInt(Crossing::inFlight)
        .sum();
  }

  /** Adds the entries that are refused or blocked. */
  public void addTo(Evidence evidence) {
    refused().forEach((label, reason) -> evidence.obstacle(label + " is refused: " + reason));
    entries.forEach(entry -> evidence.obstacle(entry.blockage()));
  }

  /** Gives up the event that blocks each entry, and returns their descriptions. */
  public List<String> skip() {
    List<String> skipped = new ArrayList<>();
    for (Entry entry : entries) {
      Crossing crossing = entry.crossing;
      String event = crossing == null ? null : crossing.skip();
      if (event != null) {
        skipped.add(event);
      }
    }
    return skipped;
  }

  /** Returns why the connection has ended. */
  public String end() {
    return end;
  }

  /**
   * Returns the listener of the session whose incoming events {@code traffic} counts.
   *
   * @param suffix is added to the reason for which the session ends
   */
  public SessionListener listener(Traffic traffic, String suffix) {
    return new SessionListener() {
      @Override
      public void closed(RuntimeException reason) {
        if (end.isEmpty()) {
          end = reason.getMessage() + suffix;
        }
      }

      @Override
      public void subscriptionEnded(Subscription subscription, String reason) {
        revoked.put(subscription, reason);
      }

      @Override
      public void registrationEnded(Registration registration, String reason) {
        revoked.put(registration, reason);
      }

      @Override
      public void eventDropped(Subscription subscription, long dropped) {
        traffic.lost(
            BridgeLosses.BACKLOG_FULL, subscription.topic(), 1, "too many events are waiting");
      }
    };
  }

  @Override
  public void close() {
    entries.forEach(Entry::close);
  }
}
