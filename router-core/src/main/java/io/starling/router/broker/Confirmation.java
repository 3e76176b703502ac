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
 * The pending acknowledgement of a publication. It sends PUBLISHED once every destination has
 * confirmed the event, or else the first ERROR. A retryable error replaces a permanent one.
 *
 * <p>Threads: belongs to the publisher's loop.
 */
final class Confirmation {

  private final Peer publisher;
  private final long request;
  private final long publication;
  private final AnswerOrder order;
  private final Runnable beforeSuccess;

  /** Outstanding confirmations. The publication itself counts as one until {@link #end}. */
  private int missing = 1;

  /** How many of them also block the session's later acknowledgements. */
  private int missingInOrder;

  private @Nullable Failure failure;

  /**
   * Creates an acknowledgement.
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

  /** Returns a thread-safe callback that reports one confirmation or failure. */
  Consumer<@Nullable Failure> later() {
    Loop loop = publisher.loop();
    return late -> Loop.postFromOutside(loop, () -> confirmed(late), 0);
  }

  /** Expects more confirmations. */
  void await(int more) {
    missing += more;
  }

  /** Also waits for a future, which may be shared. */
  void await(CompletableFuture<@Nullable Failure> other) {
    if (!other.isDone() || other.join() != null) {
      await(1);
      var _ = other.thenAccept(later());
    }
  }

  /**
   * Expects a quick confirmation, and blocks the session's later acknowledgements until then.
   *
   * @return a callback to run on the publisher's loop, after {@link #end}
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

  void fail(Failure reason) {
    await(1);
    confirmed(reason);
  }

  /** Sends the response as soon as no confirmation is outstanding. */
  void end() {
    if (!order.holds(publisher, this)) {
      takeTurn();
    }
  }

  /** Called when no earlier acknowledgement blocks this one. */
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
