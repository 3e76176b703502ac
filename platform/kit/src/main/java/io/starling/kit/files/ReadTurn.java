package io.starling.kit.files;

import io.starling.transport.http.HttpExchange;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * A request's permit to read a file into memory. The bytes are charged only when the event loop
 * writes them, so a fixed number of permits bounds them until then.
 *
 * <p>Threads: belongs to the request's virtual thread.
 */
public final class ReadTurn {

  private static final Semaphore TURNS = new Semaphore(16, true);

  private final HttpExchange exchange;
  private boolean isHeld;

  private ReadTurn(HttpExchange exchange) {
    this.exchange = exchange;
  }

  /** Handles a request on a virtual thread once it has a permit, unless its client has left. */
  public static void start(HttpExchange exchange, Consumer<ReadTurn> answer) {
    Thread.startVirtualThread(() -> new ReadTurn(exchange).run(answer));
  }

  private void run(Consumer<ReadTurn> answer) {
    try {
      if (take()) {
        answer.accept(this);
      }
    } finally {
      pass();
    }
  }

  /** Waits for a permit, and returns whether the client is still connected. */
  boolean take() {
    if (!isHeld) {
      TURNS.acquireUninterruptibly();
      isHeld = true;
    }
    return exchange.isConnected();
  }

  /** Releases the permit once the event loop has taken this thread's writes. */
  void pass() {
    if (isHeld) {
      isHeld = false;
      try {
        exchange.eventLoop().execute(TURNS::release);
      } catch (RejectedExecutionException stopped) {
        TURNS.release();
      }
    }
  }
}
