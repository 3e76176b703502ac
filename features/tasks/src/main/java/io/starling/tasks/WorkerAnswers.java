package io.starling.tasks;

import io.starling.documents.json.Json;
import io.starling.kit.attempt.Verdict;
import io.starling.router.port.CallOutcome.Failure;
import io.starling.router.port.TaskProgress;
import io.starling.tasks.run.Signal;
import io.starling.tasks.run.TaskSettings;
import io.starling.tasks.state.Payloads;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.Uri;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Turns the dealer's answers to one attempt into signals.
 *
 * <p>Threads: belongs to the call's event loop.
 */
final class WorkerAnswers implements Consumer<Message> {

  /** A checkpoint travels in the details of an INVOCATION, which every receiver parses. */
  private static final int CHECKPOINT_MEMORY_MAX = 64 << 10;

  private final TaskSettings settings;
  private final Consumer<Signal> signals;
  private final Runnable onForbidden;

  WorkerAnswers(TaskSettings settings, Consumer<Signal> signals, Runnable onForbidden) {
    this.onForbidden = onForbidden;
    this.settings = settings;
    this.signals = signals;
  }

  @Override
  public void accept(Message answer) {
    try {
      signals.accept(read(answer));
    } catch (ProtocolViolation unreadable) {
      signals.accept(
          new Signal.Invalid(
              WampUris.INVALID_ARGUMENT, "the worker's answer is malformed: " + unreadable.text()));
    }
  }

  void revoked() {
    onForbidden.run();
    signals.accept(new Signal.Revoked());
  }

  private Signal read(Message answer) {
    Payload payload =
        answer.payload() instanceof ValuePayload values
            ? Payloads.unpack(Payloads.pack(values))
            : answer.payload();
    if (payload.size() > settings.payloadSize()) {
      return new Signal.Invalid(
          WampUris.PAYLOAD_SIZE_EXCEEDED, "the worker's answer exceeds tasks.payload-size");
    }
    return switch (answer) {
      case Error error when error.details().isUndelivered() -> {
        if (error.error().equals(WampUris.NOT_AUTHORIZED)) {
          onForbidden.run();
        }
        yield new Signal.Refused(error.error().equals(WampUris.UNAVAILABLE));
      }
      case Error error -> failed(error.error(), payload);
      case Result result when result.details().progress() -> progress(payload);
      default -> new Signal.Completed(Payloads.pack(payload));
    };
  }

  private static Signal failed(Uri error, Payload payload) {
    Failure failure = parse(error, payload);
    Verdict verdict = Verdict.of(failure);
    return new Signal.Failed(
        verdict,
        error,
        messageOf(failure),
        verdict.isTransient() && verdict.cause() != Verdict.Cause.REJECTION
            ? new byte[0]
            : Payloads.pack(payload));
  }

  /** Returns the first argument if that is a string, and otherwise all arguments as JSON. */
  private static String messageOf(Failure failure) {
    if (failure.args().isEmpty()) {
      return failure.kwargs().isEmpty() ? "" : Json.write(failure.kwargs());
    }
    if (failure.args().getFirst() instanceof String text) {
      return text;
    }
    return Json.write(failure.args())
        + (failure.kwargs().isEmpty() ? "" : " " + Json.write(failure.kwargs()));
  }

  @SuppressWarnings("NullAway") // The reader's types do not say that values can be null.
  private static Failure parse(Uri error, Payload payload) {
    PayloadReader reader = new PayloadReader(Serializers.NESTING_LIMIT);
    ValueBound bound = new ValueBound();
    try {
      return new Failure(error, reader.args(payload, bound), reader.kwargs(payload, bound));
    } catch (ProtocolViolation _) {
      return new Failure(error, List.of(), Map.of()); // It can still be stored as an outcome.
    }
  }

  private Signal progress(Payload payload) {
    PayloadReader reader = new PayloadReader(Serializers.NESTING_LIMIT);
    TaskProgress progress = TaskProgress.of(payload, reader);
    byte[] checkpoint =
        progress.hasCheckpoint()
            ? Payloads.pack(Payload.of(Collections.singletonList(progress.checkpoint()), Map.of()))
            : null;
    if (checkpoint != null
        && reader.parsedSize(Payloads.unpack(checkpoint)) > CHECKPOINT_MEMORY_MAX) {
      return new Signal.Invalid(
          WampUris.PAYLOAD_SIZE_EXCEEDED, "the checkpoint takes more than 64 KiB of memory");
    }
    return new Signal.Progress(
        progress.output() == null ? null : Payloads.pack(progress.output()), checkpoint);
  }
}
