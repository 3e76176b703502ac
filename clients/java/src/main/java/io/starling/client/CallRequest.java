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
 * What to call and how. Immutable; each {@code with} method returns a changed copy.
 *
 * {@snippet :
 * client.call(
 *     CallRequest.to("com.shop.search").withArgs("book").withProgress(hit -> show(hit.value())));
 * }
 *
 * @param procedure the procedure
 * @param options the options
 * @param args the positional arguments: application values, see {@link
 *     io.starling.wamp.message.ValuePayload}; not to be changed until the future has completed
 * @param kwargs the keyword arguments
 * @param progressHandler who receives progressive results
 */
public record CallRequest(
    String procedure,
    CallOptions options,
    List<?> args,
    Map<String, ?> kwargs,
    Optional<Consumer<CallResult>> progressHandler) {

  private static final String IDEMPOTENT = "x_idempotent";

  /** Returns a call without arguments and with no option set. */
  public static CallRequest to(String procedure) {
    return new CallRequest(procedure, CallOptions.DEFAULT, List.of(), Map.of(), Optional.empty());
  }

  /** Returns this with these positional arguments. */
  public CallRequest withArgs(@Nullable Object... values) {
    return new CallRequest(procedure, options, Values.list(values), kwargs, progressHandler);
  }

  /** Returns this with these positional arguments. */
  public CallRequest withArgs(List<?> values) {
    return new CallRequest(procedure, options, Values.list(values), kwargs, progressHandler);
  }

  /** Returns this with these keyword arguments. */
  public CallRequest withKwargs(Map<String, ?> values) {
    return new CallRequest(procedure, options, args, Values.map(values), progressHandler);
  }

  /**
   * Returns this with a limit on the time; with progressive results, on the time between two of
   * them. The router keeps it, or this client when the router does not announce {@code
   * call_timeout}.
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
   * Progressive results are welcome.
   *
   * @param handler receives them on the client's executor, one at a time and in order, all before
   *     the call's future completes; what it throws is logged
   */
  public CallRequest withProgress(Consumer<CallResult> handler) {
    return new CallRequest(
        procedure, options.withReceiveProgress(true), args, kwargs, Optional.of(handler));
  }

  /** The arguments are the first of several chunks; the others follow by {@link PendingCall}. */
  public CallRequest withMoreChunks() {
    return with(options.withProgress(true));
  }

  /**
   * Marks the call as safe to run twice. The router then repeats it if its callee is lost, and a
   * recovering client repeats it if its session is lost. A later {@link #withAttributes} replaces
   * the mark.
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

  /** The callee is told who called. */
  public CallRequest withDiscloseMe() {
    return with(options.withDiscloseMe(true));
  }

  /**
   * Returns this with a key by which the router picks the callee, where the registration's policy
   * does so.
   */
  public CallRequest withRoutingKey(String key) {
    return with(options.withRoutingKey(key));
  }

  /**
   * Returns this with custom options, whose names begin with {@code _} or {@code x_}. They replace
   * earlier ones, but do not undo {@link #withIdempotent}.
   */
  public CallRequest withAttributes(Map<String, Object> attributes) {
    return with(
        options.withAttributes(
            Values.attributes(
                FurtherOptions.CALL.checked(attributes), options.attributes(), IDEMPOTENT)));
  }

  /**
   * Returns this with arguments that the application has packed itself, in place of those set so
   * far.
   */
  public CallRequest withPassthru(PassthruPayload payload) {
    CallOptions changed = options.withPassthru(payload.attributes());
    return new CallRequest(procedure, changed, payload.args(), Map.of(), progressHandler);
  }

  /** Returns this with these options in place of those set so far. */
  public CallRequest with(CallOptions changed) {
    return new CallRequest(procedure, changed, args, kwargs, progressHandler);
  }

  Payload payload() {
    return Values.payload(args, kwargs);
  }
}
