package io.starling.client;

import io.starling.client.session.InvocationListener;
import io.starling.client.session.OpenInvocation;
import io.starling.client.session.SessionEnd;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.Interrupt;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Role;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes an invocation from the loop to its handler on the executor, and sends the response. The
 * listener's methods are called on the home loop, the others from any thread.
 */
final class InvocationRun implements InvocationListener {

  private static final Logger LOG = LoggerFactory.getLogger(InvocationRun.class);

  /** Autobahn's callees use this error for a failed procedure, so callers recognize it. */
  private static final Uri RUNTIME_ERROR = Uri.of("wamp.error.runtime_error");

  /** The error keyword in which the router reports whether a call reached a callee. */
  private static final String DISPATCHED = "dispatched";

  /** The detail that marks a consumer's call. */
  private static final String CONSUMER = "x_consumer";

  private final ClientCore core;
  private final Link link;
  private final OpenInvocation open;
  private final CompletableFuture<CancelMode> interrupted = new CompletableFuture<>();
  private final Object chunkLock = new Object();
  private final Queue<CallChunk> earlyChunks = new ArrayDeque<>();
  private @Nullable Consumer<CallChunk> chunkConsumer;
  private @Nullable Lane chunkLane;
  private volatile boolean isInterrupted;
  private volatile boolean isTask;

  InvocationRun(ClientCore core, Link link, OpenInvocation open) {
    this.core = core;
    this.link = link;
    this.open = open;
  }

  void start(Invocation invocation) {
    isTask = invocation.task().isPresent();
    core.dispatcher().run(() -> handle(invocation));
  }

  boolean isInterrupted() {
    return isInterrupted;
  }

  CompletionStage<CancelMode> interrupted() {
    return interrupted.minimalCompletionStage();
  }

  boolean progress(@Nullable Passthru passthru, Payload payload) {
    if (passthru != null && !link.info().router().has(Role.DEALER, Feature.PAYLOAD_PASSTHRU_MODE)) {
      return false;
    }
    Payload encoded = core.mapper().encode(payload);
    boolean isTaken = core.offer(() -> link.session().progress(open, passthru, encoded));
    if (!isTaken && isTask && !isInterrupted) {
      // The stored output would have a hole, so the router must start another attempt.
      Payload problem = Payload.of("too many progressive results are waiting to be sent");
      core.execute(() -> link.session().fail(open, WampUris.UNAVAILABLE, null, problem));
      interrupt(CancelMode.KILLNOWAIT);
    }
    return isTaken;
  }

  void onChunk(Consumer<CallChunk> consumer) {
    synchronized (chunkLock) {
      if (chunkConsumer != null) {
        throw new IllegalStateException("onChunk can be called only once for an invocation");
      }
      chunkConsumer = consumer;
      Lane lane = core.dispatcher().lane();
      chunkLane = lane;
      earlyChunks.forEach(chunk -> lane.add(() -> consumer.accept(chunk)));
      earlyChunks.clear();
    }
  }

  @Override
  public void continued(io.starling.wamp.message.Invocation message) {
    CallChunk chunk =
        new CallChunk(
            link.reader().args(message.payload()),
            link.reader().kwargs(message.payload()),
            !message.details().progress());
    if (!take(chunk)) {
      link.session()
          .fail(
              open,
              WampUris.UNAVAILABLE,
              null,
              Payload.of("too many chunks are waiting for the procedure to read them"));
    }
  }

  private boolean take(CallChunk chunk) {
    synchronized (chunkLock) {
      Consumer<CallChunk> consumer = chunkConsumer;
      if (consumer != null && chunkLane != null) {
        return chunkLane.offer(() -> consumer.accept(chunk));
      }
      return earlyChunks.size() < core.dispatcher().waitingMax() && earlyChunks.add(chunk);
    }
  }

  @Override
  public void interrupted(Interrupt interrupt) {
    interrupt(interrupt.mode());
  }

  @Override
  public void lost(SessionEnd end) {
    interrupt(CancelMode.KILLNOWAIT);
  }

  private void interrupt(CancelMode mode) {
    isInterrupted = true;
    core.dispatcher().complete(interrupted, mode);
  }

  private void handle(Invocation invocation) {
    try {
      Object value = invocation.registration().handler().handle(invocation);
      if (value instanceof CompletionStage<?> stage) {
        stage.whenComplete((result, failure) -> answer(invocation, result, failure));
      } else {
        answer(invocation, value, null);
      }
    } catch (Throwable failure) {
      answer(invocation, null, failure);
    }
  }

  private void answer(Invocation invocation, @Nullable Object value, @Nullable Throwable failure) {
    Throwable cause = failure == null ? null : Retries.causeOf(failure);
    try {
      if (cause == null) {
        answer(value);
      } else if (!(cause instanceof WampException error)) {
        fail(invocation, RUNTIME_ERROR, cause);
      } else if (error.isReservedErrorOfRequest()
          && core.config().errorMessages() == ErrorMessages.WORKERS
          && !showsMessage(invocation)) {
        fail(invocation, Uri.of(error.uri()), error);
      } else {
        refuse(error);
      }
    } catch (IllegalArgumentException unmappable) {
      fail(invocation, RUNTIME_ERROR, unmappable);
    }
  }

  private void refuse(WampException error) {
    Payload payload = core.mapper().encode(Values.payload(error.args(), keywords(error)));
    Passthru passthru = error.passthru().orElse(null);
    core.execute(() -> link.session().fail(open, Uri.of(error.uri()), passthru, payload));
  }

  /**
   * Returns an error's keyword arguments without the router's {@code dispatched}. That describes a
   * nested call, whereas this call did reach its callee.
   */
  private static Map<String, Object> keywords(WampException error) {
    if (!error.uri().startsWith("wamp.") || !error.kwargs().containsKey(DISPATCHED)) {
      return error.kwargs();
    }
    Map<String, Object> kwargs = new LinkedHashMap<>(error.kwargs());
    kwargs.remove(DISPATCHED);
    return kwargs;
  }

  private void answer(@Nullable Object value) {
    Passthru passthru = Values.passthru(value);
    Payload payload = core.mapper().encode(Values.payload(value));
    core.execute(() -> link.session().answer(open, passthru, payload));
  }

  private void fail(Invocation invocation, Uri error, Throwable cause) {
    LOG.atWarn()
        .addKeyValue("uri", invocation.procedure())
        .setCause(cause)
        .log("a procedure failed");
    Payload payload =
        Payload.of(showsMessage(invocation) ? FailureText.of(cause) : "the procedure failed");
    core.execute(() -> link.session().fail(open, error, null, payload));
  }

  private boolean showsMessage(Invocation invocation) {
    return switch (core.config().errorMessages()) {
      case WAMP_ERRORS -> false;
      case WORKERS -> isTask || invocation.details().attributes().containsKey(CONSUMER);
      case ALL -> true;
    };
  }
}
