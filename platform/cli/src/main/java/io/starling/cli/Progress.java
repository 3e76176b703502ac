package io.starling.cli;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Shows the current task and its elapsed time on a terminal, once per second. Without a terminal,
 * progress can be {@linkplain #log logged}.
 */
final class Progress {

  /** The seconds between two log lines. */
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

  /** Takes the length of a second, in nanoseconds. */
  Progress(Terminal terminal, long second) {
    this.terminal = terminal;
    this.second = second;
    this.next = System.nanoTime() + second;
  }

  /** Logs progress to standard error if that is not a terminal. */
  void log() {
    isLogged = true;
  }

  /** Waits like {@link CompletableFuture#join}. The elapsed time adds up across calls. */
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

  /** Erases the progress line. */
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
      return true; // join() throws the cause.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return true;
    }
  }
}
