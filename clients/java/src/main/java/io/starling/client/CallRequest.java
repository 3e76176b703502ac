package io.starling.client;

import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.text.DurationText;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A procedure call with its options. Immutable; each {@code with} method returns a changed copy.
 *
 * {@snippet :
 * client.call(
 *     CallRequest.to("com.shop.search").withArgs("book").withProgress(hit -> show(hit.value())));
 * }
 *
 * @param procedure the procedure
 * @param options the options
 * @param args the positional arguments: application values, see {@link
 *     io.starling.wamp.message.ValuePayload}; do not change them until the future has completed
 * @param kwargs the keyword arguments
 * @param progressHandler receives the progressive results
 */
public record CallRequest(
    String procedure,
    CallOptions options,
    List<?> args,
    Map<String, ?> kwargs,
    Optional<Consumer<CallResult>> progressHandler) {

  private static final String IDEMPOTENT = "x_idempotent";

  /** Returns a call without arguments or options. */
  public static CallRequest to(String procedure) {
    return new CallRequest(procedure, CallOptions.DEFAULT, List.of(), Map.of(), Optional.empty());
  }

  /** Sets the positional arguments. */
  public CallRequest withArgs(@Nullable Object... values) {
    return new CallRequest(procedure, options, Values.list(values), kwargs, progressHandler);
  }

  /** Sets the positional arguments. */
  public CallRequest withArgs(List<?> values) {
    return new CallRequest(procedure, options, Values.list(values), kwargs, progressHandler);
  }

  /** Sets the keyword arguments. */
  public CallRequest withKwargs(Map<String, ?> values) {
    return new CallRequest(procedure, options, args, Values.map(values), progressHandler);
  }

  /**
   * Sets the call's timeout. With progressive results, it limits the time between two results. The
   * router enforces it, or this client does if the router does not announce {@code call_timeout}.
   *
   * @param timeout at least a millisecond
   */
  public CallRequest withTimeout(Duration timeout) {
    if (timeout.toMillis() < 1) {
      throw new IllegalArgumentException(
          "the timeout must be at least one millisecond, found " + DurationText.of(timeout));
    }
    return with(options.withTimeoutMillis(timeout.toMillis()));
  }

  /** Like {@link #withTimeout(Duration)}, in the form {@code 5s}. */
  public CallRequest withTimeout(String timeout) {
    return withTimeout(Durations.parse(timeout));
  }

  /**
   * Requests progressive results.
   *
   * @param handler receives them on the client's executor, one at a time and in order, all before
   *     the call's future completes; its exceptions are logged
   */
  public CallRequest withProgress(Consumer<CallResult> handler) {
    return new CallRequest(
        procedure, options.withReceiveProgress(true), args, kwargs, Optional.of(handler));
  }

  /** Starts a progressive call. Send the remaining chunks through {@link PendingCall}. */
  public CallRequest withMoreChunks() {
    return with(options.withProgress(true));
  }

  /**
   * Marks the call as safe to run twice. The router then repeats it if its callee is lost, and a
   * recovering client repeats it if its session is lost. A later {@link #withAttributes} keeps the
   * mark.
   */
  public CallRequest withIdempotent() {
    Map<String, Object> attributes = new HashMap<>(options.attributes());
    attributes.put(IDEMPOTENT, true);
    return withAttributes(attributes);
  }

  /** Returns whether the call is idempotent, and has all its arguments in one message. */
  boolean isRepeatable() {
    return options.isIdempotent() && !options.progress();
  }

  /** Asks the router to disclose the caller to the callee. */
  public CallRequest withDiscloseMe() {
    return with(options.withDiscloseMe(true));
  }

  /** Sets the key by which the router picks a callee, if the invocation policy uses one. */
  public CallRequest withRoutingKey(String key) {
    return with(options.withRoutingKey(key));
  }

  /**
   * Sets custom options, whose names begin with {@code _} or {@code x_}. They replace earlier ones,
   * but do not undo {@link #withIdempotent}.
   */
  public CallRequest withAttributes(Map<String, Object> attributes) {
    return with(
        options.withAttributes(
            Values.attributes(
                FurtherOptions.CALL.checked(attributes), options.attributes(), IDEMPOTENT)));
  }

  /** Replaces the arguments with a payload that the application has serialized itself. */
  public CallRequest withPassthru(PassthruPayload payload) {
    CallOptions changed = options.withPassthru(payload.attributes());
    return new CallRequest(procedure, changed, payload.args(), Map.of(), progressHandler);
  }

  /** Replaces all options. */
  public CallRequest with(CallOptions changed) {
    return new CallRequest(procedure, changed, args, kwargs, progressHandler);
  }

  Payload payload() {
    return Values.payload(args, kwargs);
  }
}
