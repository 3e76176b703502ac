package io.starling.cli.bench;

import io.starling.client.WampClient;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A load in which each sending session has a window of operations in flight. */
abstract class WindowedLoad implements Load {
  final Sessions sessions;
  final Tally tally;
  final String text;
  final Budget budget;
  volatile boolean running;

  private final AtomicInteger sendersLeft = new AtomicInteger();
  private final CompletableFuture<@Nullable Void> over = new CompletableFuture<>();

  WindowedLoad(Sessions sessions, int payloadBytes, long count) {
    this.sessions = sessions;
    this.tally = sessions.tally();
    this.text = "x".repeat(payloadBytes);
    this.budget = new Budget(count);
    CompletableFuture<?> _ = budget.spent().thenRun(() -> over.complete(null));
  }

  /** Distributes things round-robin, and returns one user's indexes. Each gets at least one. */
  static IntStream share(int user, int users, int things) {
    return things < users
        ? IntStream.of(user % things)
        : IntStream.iterate(user, thing -> thing < things, thing -> thing + users);
  }

  @Override
  public Tally tally() {
    return tally;
  }

  @Override
  public CompletableFuture<?> over() {
    return over;
  }

  @Override
  public void end() {
    running = false;
  }

  @Override
  public void close() {
    running = false;
    sessions.close();
  }

  /** One session that calls or publishes. */
  abstract class Sender {
    final int index;
    final WampClient client;
    final Window window;
    volatile boolean isCutOff;

    Sender(int index, WampClient client, Window window) {
      this.index = index;
      this.client = client;
      this.window = window;
      sendersLeft.incrementAndGet();
    }

    abstract void send(long ticket);

    /** Sends until the window is full. */
    void fill() {
      while (running && !isCutOff && sendOnce(System.nanoTime())) {}
    }

    /** Starts an operation whose latency begins at {@code sinceNanos}, if one is possible. */
    boolean sendOnce(long sinceNanos) {
      if (!budget.take()) {
        return false;
      }
      long ticket = window.begin(sinceNanos);
      if (ticket == Window.FULL) {
        budget.giveBack();
        return false;
      }
      send(ticket);
      return true;
    }

    /** Stops sending. A closed client fails requests at once, so refilling would never end. */
    void cutOff() {
      if (!isCutOff) {
        isCutOff = true;
        if (sendersLeft.decrementAndGet() == 0) {
          over.complete(null);
        }
      }
    }
  }
}
