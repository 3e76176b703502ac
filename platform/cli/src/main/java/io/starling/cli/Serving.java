package io.starling.cli;

import io.starling.client.Registration;
import io.starling.client.SessionInfo;
import io.starling.client.SessionListener;
import io.starling.client.Subscription;
import io.starling.documents.json.Json;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriRule;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Phaser;
import org.jspecify.annotations.Nullable;

/**
 * The lifetime of a command that stays connected. It ends when its count is reached, its output is
 * closed, or its session, subscription or registration ends. With several routers, it fails over to
 * the next one and reports that.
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
   * Creates the lifetime.
   *
   * @param terminal reports when the session is lost or rejoined
   * @param count the number of {@link #done} calls that ends the command; 0 for no limit
   */
  public Serving(Terminal terminal, long count) {
    this.terminal = terminal;
    this.count = count;
  }

  /** Waits for the end. Throws if the session, subscription or registration ended first. */
  public void await() {
    Replies.await(end);
  }

  /** Ends as soon as the output is closed, without waiting for the next result. */
  public void endWhenUnread() {
    terminal.onUnread(() -> end.complete(null));
  }

  /** Waits for the running handlers, so that their results are sent. */
  public void awaitHandlers() {
    running.arriveAndAwaitAdvance();
  }

  /** Runs each task of the client in its own virtual thread. */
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

  /** Returns whether the count has been reached. */
  public synchronized boolean isOver() {
    return count > 0 && done >= count;
  }

  /** Counts one printed event or answered call. */
  public synchronized void done() {
    done++;
    if (isOver() || terminal.isUnread()) {
      end.complete(null);
    }
  }

  /** Returns the notice of a new subscription or registration: its URI, then its id. */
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
    endedByRouter("subscription", reason, "wamp.error.unsubscribed");
  }

  @Override
  public void registrationEnded(Registration registration, String reason) {
    endedByRouter("registration", reason, "wamp.error.unregistered");
  }

  /** The reason of a revocation is either a URI or a sentence. */
  private void endedByRouter(String what, String reason, String fallback) {
    String error = Uri.of(reason).isValid(UriRule.LOOSE) ? reason : fallback;
    end.completeExceptionally(
        Replies.failure(error, "the router ended the " + what + ": " + reason));
  }
}
