package io.starling.client;

import io.starling.client.session.CallListener;
import io.starling.client.session.OpenCall;
import io.starling.client.session.SessionEnd;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A call in progress. May be used from any thread; it ends with its {@link #result()}.
 *
 * {@snippet :
 * PendingCall call = client.start(CallRequest.to("com.shop.upload").withMoreChunks());
 * call.send(firstPart);
 * call.finish(lastPart);
 * call.result().thenAccept(result -> show(result.value()));
 * }
 */
public final class PendingCall {

  private final CompletableFuture<CallResult> result = new ResultFuture();
  private final CallRequest request;
  private final ClientCore core;
  private final @Nullable Lane progressLane;
  private @Nullable Link link;
  private @Nullable OpenCall open;
  private boolean isCancelled;
  private boolean isRepeated;

  PendingCall(CallRequest request, ClientCore core) {
    this.request = request;
    this.core = core;
    this.progressLane = request.progressHandler().isPresent() ? core.dispatcher().lane() : null;
  }

  /**
   * Returns the final result. It fails with {@link WampException} if the procedure or the router
   * returns an error, and with {@link ConnectionException} if the session ends first. Cancelling it
   * cancels the call with {@link CancelMode#KILLNOWAIT}.
   */
  public CompletableFuture<CallResult> result() {
    return result;
  }

  /**
   * Cancels the call. It fails with {@code wamp.error.canceled}, unless its result arrives first.
   */
  public void cancel(CancelMode mode) {
    core.execute(
        () -> {
          isCancelled = true;
          if (link != null && open != null) {
            link.session().cancel(open, mode);
          } else if (link == null) { // It still waits for a session.
            fail(
                new WampException(
                    WampException.Caused.of(WampUris.CANCELED.text(), "canceled by this client")));
          }
        });
  }

  /**
   * Sends a chunk of arguments that is not the last.
   *
   * @return whether the call accepted the chunk
   */
  public CompletableFuture<Boolean> send(@Nullable Object... args) {
    return send(Payload.of(Values.list(args), Map.of()), false);
  }

  /**
   * Sends the last chunk of arguments.
   *
   * @return whether the call accepted the chunk
   */
  public CompletableFuture<Boolean> finish(@Nullable Object... args) {
    return send(Payload.of(Values.list(args), Map.of()), true);
  }

  /**
   * Sends a chunk of arguments.
   *
   * @param isLast whether this is the last chunk
   * @return whether the call accepted the chunk
   */
  public CompletableFuture<Boolean> send(Payload chunk, boolean isLast) {
    CompletableFuture<Boolean> sent = new CompletableFuture<>();
    core.submit(
        sent,
        chunk,
        (details, payload) -> {
          boolean taken =
              link != null
                  && open != null
                  && link.session().send(open, payload, isLast, core.nowNanos());
          core.dispatcher().complete(sent, taken);
        });
    return sent;
  }

  void start() {
    core.submit(result, request.payload(), this::sendIn);
  }

  private void sendIn(Link current, Payload payload) {
    if (isCancelled) {
      return;
    }
    boolean isRepeatable = core.config().recovering() && request.isRepeatable();
    Answers answers = new Answers(current, isRepeatable ? payload : null);
    Uri procedure = Uri.of(request.procedure());
    link = current;
    open = current.session().call(request.options(), procedure, payload, answers, core.nowNanos());
  }

  private void repeat(Payload payload) {
    link = null;
    open = null;
    isRepeated = true;
    core.retry(
        new OfflineQueue.Entry(result, next -> sendIn(next, payload), core.nowNanos(), true));
  }

  /** Completes the future after all progressive results are handled. */
  private void end(Runnable completion) {
    if (progressLane == null) {
      core.dispatcher().run(completion);
    } else {
      progressLane.add(completion);
    }
  }

  private void fail(Throwable cause) {
    end(() -> result.completeExceptionally(cause));
  }

  private final class ResultFuture extends CompletableFuture<CallResult> {

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
      boolean cancelled = super.cancel(mayInterruptIfRunning);
      if (cancelled) {
        PendingCall.this.cancel(CancelMode.KILLNOWAIT);
      }
      return cancelled;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
      return new CompletableFuture<>();
    }
  }

  private final class Answers implements CallListener {

    private final Link source;
    private boolean givenUp;

    /** The arguments, for as long as another session can repeat the call. */
    private @Nullable Payload repeatable;

    Answers(Link source, @Nullable Payload repeatable) {
      this.repeatable = repeatable;
      this.source = source;
    }

    @Override
    public void progressed(Result message) {
      repeatable = null;
      Consumer<CallResult> handler = request.progressHandler().orElse(null);
      if (handler == null || progressLane == null || givenUp || result.isDone()) {
        return;
      }
      CallResult progress = read(message);
      if (progress == null) {
        givenUp = true;
        cancel(CancelMode.KILLNOWAIT);
      } else if (!progressLane.offer(() -> handler.accept(progress))) {
        givenUp = true;
        fail(
            new WampException(
                WampException.Caused.of(
                    WampUris.CANCELED.text(),
                    "too many progressive results are waiting for their handler")));
        cancel(CancelMode.KILLNOWAIT);
      }
    }

    @Override
    public void answered(Result message) {
      CallResult last = read(message);
      if (last != null) {
        end(() -> result.complete(last));
      }
    }

    @Override
    public void refused(Error error) {
      WampException refusal = FutureReply.exception(error, source.reader());
      fail(isRepeated ? refusal.afterLostAttempt() : refusal);
    }

    @Override
    public void endedHere(Uri error) {
      fail(new WampException(WampException.Caused.of(error.text(), "canceled by this client")));
    }

    @Override
    public void lost(SessionEnd end) {
      if (repeatable == null || isCancelled) {
        fail(SessionEnds.exception(end));
      } else {
        repeat(repeatable);
      }
    }

    /** Parses a result. If it is malformed, fails the call and returns null. */
    private @Nullable CallResult read(Result message) {
      try {
        MessageArguments arguments = MessageArguments.of(message.payload(), source, core.mapper());
        return new CallResult(arguments.args(), arguments.kwargs(), message.details());
      } catch (ProtocolViolation unreadable) { // The callee's fault, not the router's.
        fail(
            new WampException(
                WampException.Caused.of(WampUris.INVALID_ARGUMENT.text(), unreadable.text())));
        return null;
      }
    }
  }
}
