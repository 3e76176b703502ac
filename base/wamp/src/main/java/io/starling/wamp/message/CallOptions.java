package io.starling.wamp.message;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The options of CALL.
 *
 * @param timeoutMillis the time limit in milliseconds, 0 for none
 * @param receiveProgress whether the caller accepts progressive results
 * @param progress whether more chunks of this call follow
 * @param discloseMe whether to disclose the caller to the callee
 * @param routingKey {@code rkey}, for consistent hashing, or null
 * @param passthru payload passthru attributes, or null
 * @param attributes custom attributes ({@code _...} and {@code x_...}), usually empty
 * @param hidesMe whether {@code disclose_me} is false rather than absent
 * @param hasZeroTimeout whether {@code timeout} is 0 rather than absent
 * @param isPartitioned whether {@code runmode} is {@code partition}
 */
public record CallOptions(
    long timeoutMillis,
    boolean receiveProgress,
    boolean progress,
    boolean discloseMe,
    @Nullable String routingKey,
    @Nullable Passthru passthru,
    Map<String, Object> attributes,
    boolean hidesMe,
    boolean hasZeroTimeout,
    boolean isPartitioned) {

  /** The shared instance for empty options. */
  public static final CallOptions DEFAULT =
      new CallOptions(0, false, false, false, null, null, Map.of());

  /** Creates options without the distinctions that only Bondy makes. */
  public CallOptions(
      long timeoutMillis,
      boolean receiveProgress,
      boolean progress,
      boolean discloseMe,
      @Nullable String routingKey,
      @Nullable Passthru passthru,
      Map<String, Object> attributes) {
    this(
        timeoutMillis,
        receiveProgress,
        progress,
        discloseMe,
        routingKey,
        passthru,
        attributes,
        false,
        false,
        false);
  }

  /** Returns these options with another time limit. */
  public CallOptions withTimeoutMillis(long timeoutMillis) {
    return new CallOptions(
        timeoutMillis,
        receiveProgress,
        progress,
        discloseMe,
        routingKey,
        passthru,
        attributes,
        hidesMe,
        hasZeroTimeout,
        isPartitioned);
  }

  /** Returns a copy with {@code receive_progress} set or cleared. */
  public CallOptions withReceiveProgress(boolean receiveProgress) {
    return new CallOptions(
        timeoutMillis,
        receiveProgress,
        progress,
        discloseMe,
        routingKey,
        passthru,
        attributes,
        hidesMe,
        hasZeroTimeout,
        isPartitioned);
  }

  /** Returns a copy with {@code progress} set if more chunks follow. */
  public CallOptions withProgress(boolean progress) {
    return new CallOptions(
        timeoutMillis,
        receiveProgress,
        progress,
        discloseMe,
        routingKey,
        passthru,
        attributes,
        hidesMe,
        hasZeroTimeout,
        isPartitioned);
  }

  /** Returns a copy with {@code disclose_me} set or cleared. */
  public CallOptions withDiscloseMe(boolean discloseMe) {
    return new CallOptions(
        timeoutMillis,
        receiveProgress,
        progress,
        discloseMe,
        routingKey,
        passthru,
        attributes,
        hidesMe,
        hasZeroTimeout,
        isPartitioned);
  }

  /** Returns these options with another key for consistent hashing. */
  public CallOptions withRoutingKey(@Nullable String routingKey) {
    return new CallOptions(
        timeoutMillis,
        receiveProgress,
        progress,
        discloseMe,
        routingKey,
        passthru,
        attributes,
        hidesMe,
        hasZeroTimeout,
        isPartitioned);
  }

  /** Returns these options with other payload passthru attributes. */
  public CallOptions withPassthru(@Nullable Passthru passthru) {
    return new CallOptions(
        timeoutMillis,
        receiveProgress,
        progress,
        discloseMe,
        routingKey,
        passthru,
        attributes,
        hidesMe,
        hasZeroTimeout,
        isPartitioned);
  }

  /** Returns these options with other custom attributes. */
  public CallOptions withAttributes(Map<String, Object> attributes) {
    return new CallOptions(
        timeoutMillis,
        receiveProgress,
        progress,
        discloseMe,
        routingKey,
        passthru,
        attributes,
        hidesMe,
        hasZeroTimeout,
        isPartitioned);
  }

  /** Returns whether the caller has declared that the call may run twice. */
  public boolean isIdempotent() {
    return Boolean.TRUE.equals(attributes.get("x_idempotent"));
  }
}
