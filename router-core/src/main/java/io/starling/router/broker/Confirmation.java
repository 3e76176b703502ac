package io.starling.router.broker;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.realm.Errors;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Published;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a publisher who wants one: PUBLISHED when all have the event that were to keep it,
 * else the first ERROR. An error that asks for a retry replaces one that does not.
 *
 * <p>Threads: belongs to the publisher's loop.
 */
final class Confirmation {

  private final Peer publisher;
  private final long request;
  private final long publication;
  private final AnswerOrder order;
  private final Runnable beforeSuccess;

  /** How many have not confirmed the event; the publication itself is one until {@link #end}. */
  private int missing = 1;

  /** How many of these hold the session's later answers too. */
  private int missingInOrder;

  private @Nullable Failure failure;

  /**
   * Makes an answer that waits for nobody yet.
   *
   * @param beforeSuccess runs before PUBLISHED is sent, when the event is safe
   */
  Confirmation(
      Peer publisher, long request, long publication, AnswerOrder order, Runnable beforeSuccess) {
    this.order = order;
    this.beforeSuccess = beforeSuccess;
    this.publisher = publisher;
    this.request = request;
    this.publication = publication;
  }

  /** Returns what those call, from any thread, who confirm the event later. */
  Consumer<@Nullable Failure> later() {
    Loop loop = publisher.loop();
    return late -> Loop.postFromOutside(loop, () -> confirmed(late), 0);
  }

  /** Waits for some of them. */
  void await(int more) {
    missing += more;
  }

  /** Waits for somebody who tells others, too. */
  void await(CompletableFuture<@Nullable Failure> other) {
    if (!other.isDone() || other.join() != null) {
      await(1);
      var _ = other.thenAccept(later());
    }
  }

  /**
   * Waits briefly, and keeps the session's later answers from overtaking this one.
   *
   * @return what to call on the publisher's loop, after {@link #end}
   */
  Consumer<@Nullable Failure> awaitInOrder() {
    await(1);
    missingInOrder++;
    return late -> {
      missingInOrder--;
      confirmed(late);
      order.advance(publisher);
    };
  }

  boolean holdsLaterOnes() {
    return missingInOrder > 0;
  }

  /** Makes the answer an error. */
  void fail(Failure reason) {
    await(1);
    confirmed(reason);
  }

  /** Answers, unless somebody has yet to confirm the event. */
  void end() {
    if (!order.holds(publisher, this)) {
      takeTurn();
    }
  }

  /** No earlier answer holds this one any more. */
  void takeTurn() {
    confirmed(null);
  }

  private void confirmed(@Nullable Failure late) {
    if (failure == null || (late != null && late.isRetryable() && !failure.isRetryable())) {
      failure = late;
    }
    missing--;
    if (missing > 0) {
      return;
    }
    if (failure == null) {
      beforeSuccess.run();
      publisher.send(new Published(request, publication));
    } else {
      publisher.send(Errors.of(MessageType.PUBLISH, request, failure.error(), failure.payload()));
    }
  }
}
