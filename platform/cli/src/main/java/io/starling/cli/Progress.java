package io.starling.cli;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Shows who watches a command that it still works, on what, and for how long: each second. Where
 * nobody watches, it may be {@linkplain #log logged}.
 */
final class Progress {

  /** The seconds between two lines of a log. */
  private static final int LOGGED = 10;

  private final Terminal terminal;
  private final long second;
  private int seconds;
  private long next;
  private boolean isShown;
  private boolean isLogged;

  Progress(Terminal terminal) {
    this(terminal, TimeUnit.SECONDS.toNanos(1));
  }

  /** The same with seconds of another length, in nanoseconds. */
  Progress(Terminal terminal, long second) {
    this.terminal = terminal;
    this.second = second;
    this.next = System.nanoTime() + second;
  }

  /** Writes lines among the errors where nobody watches. */
  void log() {
    isLogged = true;
  }

  /** Waits for a reply as {@link CompletableFuture#join}; others of the same task follow. */
  <T> T await(CompletableFuture<T> reply, String task) {
    while (isTold() && (!isDoneInTime(reply) || System.nanoTime() - next >= 0)) {
      seconds++;
      next += second;
      tell(task + " ... " + seconds + " s");
    }
    return reply.join();
  }

  private boolean isTold() {
    return terminal.isWatched() || isLogged;
  }

  private void tell(String text) {
    if (terminal.isWatched()) {
      terminal.showProgress(text);
      isShown = true;
    } else if (seconds % LOGGED == 0) {
      terminal.complain("starling: " + text);
    }
  }

  /** Makes room for what is printed next. */
  void clear() {
    if (isShown) {
      terminal.showProgress("");
      isShown = false;
    }
  }

  private boolean isDoneInTime(CompletableFuture<?> reply) {
    try {
      reply.get(Math.max(0, next - System.nanoTime()), TimeUnit.NANOSECONDS);
      return true;
    } catch (TimeoutException _) {
      return false;
    } catch (ExecutionException _) {
      return true; // join() says why.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return true;
    }
  }
}
