package io.starling.kit.files;

import io.starling.transport.http.HttpExchange;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * A request's turn to read a file into memory. The bytes are charged only when the event loop
 * writes them, so a fixed number of turns bounds them until then.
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

  /** Answers a request on a virtual thread when its turn comes, unless its client has left. */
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

  /** Waits for the turn, and returns whether the client is still connected. */
  boolean take() {
    if (!isHeld) {
      TURNS.acquireUninterruptibly();
      isHeld = true;
    }
    return exchange.isConnected();
  }

  /** Ends the turn as soon as the event loop has what this thread has written. */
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
