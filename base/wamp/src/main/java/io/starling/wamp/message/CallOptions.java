package io.starling.wamp.message;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The options of CALL.
 *
 * @param timeoutMillis the time limit in milliseconds, 0 for none
 * @param receiveProgress whether progressive results are welcome
 * @param progress whether more chunks of this call follow
 * @param discloseMe whether the callee shall be told who called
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

  /** Nothing given: what most messages have, shared. */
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

  /** Returns these options with or without the wish for progressive results. */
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

  /** Returns these options for a chunk that others follow, or for the last one. */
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

  /** Returns these options with or without the wish that the callee is told who called. */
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
