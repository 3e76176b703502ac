package io.starling.kit.session;

import io.starling.client.session.ClientSession;
import io.starling.client.session.InvocationListener;
import io.starling.client.session.OpenInvocation;
import io.starling.client.session.SessionEnd;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.Told;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.Interrupt;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.UnrepresentableException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An invocation of a procedure that the node serves. Its arguments are parsed on the thread that
 * asks for them, so that they do not block the loop.
 *
 * <p>Threads: safe for all; only the first answer is sent.
 */
@SuppressWarnings("exports") // Only ServingSession uses it as a listener.
public final class ServedCall implements InvocationListener {

  private final ServingSession serving;
  private final ClientSession session;
  private final OpenInvocation open;
  private final Payload payload;
  private final @Nullable TraceContext trace;
  private final boolean wantsMcpResult;
  private final ValueMemory.Share memory;
  private final CompletableFuture<@Nullable Void> given = new CompletableFuture<>();

  ServedCall(
      ServingSession serving,
      ClientSession session,
      OpenInvocation open,
      Invocation invocation,
      ValueMemory.Share memory) {
    this.serving = serving;
    this.session = session;
    this.open = open;
    this.payload = invocation.payload().onHeap();
    this.trace = TraceContext.of(invocation.details().attributes());
    this.wantsMcpResult =
        Boolean.TRUE.equals(invocation.details().attributes().get(Told.MCP_RESULT));
    this.memory = memory;
  }

  /** Returns the trace context, or null. */
  public @Nullable TraceContext trace() {
    return trace;
  }

  /** Returns the memory account for the arguments and the answer. It closes with the answer. */
  public LongConsumer memory() {
    return memory;
  }

  /**
   * Parses the positional arguments.
   *
   * @throws IllegalArgumentException if a value is invalid, or they exceed the memory limit
   */
  public List<@Nullable Object> args() {
    return read(() -> PendingOutcome.args(payload, memory));
  }

  /** Parses the keyword arguments, like {@link #args}. */
  public Map<String, @Nullable Object> kwargs() {
    return read(() -> PendingOutcome.kwargs(payload, memory));
  }

  private static <T> T read(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (ProtocolViolation unsound) {
      throw new IllegalArgumentException(unsound.text(), unsound);
    }
  }

  /** Returns whether the caller has set {@link Told#MCP_RESULT}. */
  public boolean wantsMcpResult() {
    return wantsMcpResult;
  }

  /** Returns whether the caller accepts progressive results. */
  public boolean takesProgress() {
    return open.receivesProgress();
  }

  /** Runs an action when the call is interrupted or the session ends. */
  public void onGivenUp(Runnable action) {
    CompletableFuture<?> _ = given.thenRun(action);
  }

  /** Sends a progressive result. */
  public void progress(List<?> progressArgs, Map<String, ?> progressKwargs) {
    serving.execute(() -> session.progress(open, null, Payload.of(progressArgs, progressKwargs)));
  }

  /** Sends the final result or error. */
  public void answer(CallOutcome outcome) {
    serving.execute(() -> answerHere(outcome));
  }

  private void answerHere(CallOutcome outcome) {
    Payload answer = Payload.of(outcome.args(), outcome.kwargs());
    try (memory) {
      switch (outcome) {
        case CallOutcome.Result _ -> session.answer(open, null, answer);
        case CallOutcome.Failure failure -> session.fail(open, failure.error(), null, answer);
      }
    } catch (UnrepresentableException unsound) {
      session.fail(
          open, WampUris.INVALID_ARGUMENT, null, Payload.of("the result: " + unsound.getMessage()));
    }
  }

  /** Refuses a call whose procedure was unregistered, so that the router tries another callee. */
  void refuse() {
    answer(CallOutcome.Failure.of(WampUris.UNAVAILABLE, "the procedure is no longer served"));
  }

  @Override
  public void continued(Invocation chunk) {}

  @Override
  public void interrupted(Interrupt interrupt) {
    given.complete(null);
  }

  @Override
  public void lost(SessionEnd end) {
    memory.close(); // No answer can be sent now.
    given.complete(null);
  }
}
