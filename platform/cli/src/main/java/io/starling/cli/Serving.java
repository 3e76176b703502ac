package io.starling.cli;

import io.starling.client.Registration;
import io.starling.client.SessionInfo;
import io.starling.client.SessionListener;
import io.starling.client.Subscription;
import io.starling.documents.json.Json;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Phaser;
import org.jspecify.annotations.Nullable;

/**
 * The life of a command that stays connected: it ends when it has done its count, when nobody reads
 * what it prints, or when the session or the membership does. With several routers it goes on at
 * the next one, and says so.
 *
 * <p>Threads: safe for all.
 */
public final class Serving implements SessionListener, Executor {
  private final Phaser running = new Phaser(1);
  private final CompletableFuture<@Nullable Void> end = new CompletableFuture<>();
  private final Terminal terminal;
  private final long count;
  private long done;
  private boolean hasJoined;
  private boolean isLost;

  /**
   * Begins.
   *
   * @param terminal is told when the session is lost, and when there is another
   * @param count how often {@link #done} is to be called; 0 for no end
   */
  public Serving(Terminal terminal, long count) {
    this.terminal = terminal;
    this.count = count;
  }

  /** Waits for the end; fails when it came before the count was done. */
  public void await() {
    Replies.await(end);
  }

  /** Ends also when nobody reads the results any more, before there is another one. */
  public void endWhenUnread() {
    terminal.onUnread(() -> end.complete(null));
  }

  /** Waits until the handlers that run have ended, so that their answers are on their way. */
  public void awaitHandlers() {
    running.arriveAndAwaitAdvance();
  }

  /** Runs what a client has to run, in a virtual thread for each task. */
  @Override
  public void execute(Runnable task) {
    running.register();
    Thread.startVirtualThread(
        () -> {
          try {
            task.run();
          } finally {
            running.arriveAndDeregister();
          }
        });
  }

  /** Returns whether what comes now is beyond the count. */
  public synchronized boolean isOver() {
    return count > 0 && done >= count;
  }

  /** One event was printed, or one call answered. */
  public synchronized void done() {
    done++;
    if (isOver() || terminal.isUnread()) {
      end.complete(null);
    }
  }

  /** Returns what is told about a membership that was made; its id comes second. */
  public static Map<String, Object> remark(String what, String uri, String kind, long id) {
    Map<String, Object> remark = new LinkedHashMap<>();
    remark.put(what, uri);
    remark.put(kind, id);
    return remark;
  }

  @Override
  public synchronized void lost(RuntimeException cause, Duration delay) {
    if (!isLost) {
      isLost = true;
      terminal.complain(Json.write(Map.of("lost", String.valueOf(cause.getMessage()))));
    }
  }

  @Override
  public synchronized void joined(SessionInfo session) {
    hasJoined = true;
    if (isLost) {
      isLost = false;
      terminal.complain(Json.write(Map.of("joined", session.id())));
    }
  }

  /** A client that has never joined reports its own failure, and another one may follow it. */
  @Override
  public synchronized void closed(RuntimeException cause) {
    if (hasJoined) {
      end.completeExceptionally(cause);
    }
  }

  @Override
  public void subscriptionEnded(Subscription subscription, String reason) {
    end.completeExceptionally(
        Replies.connectionFailure("the router ended the subscription: " + reason));
  }

  @Override
  public void registrationEnded(Registration registration, String reason) {
    end.completeExceptionally(
        Replies.connectionFailure("the router ended the registration: " + reason));
  }
}
