package io.starling.wamp.message;

import io.starling.wamp.uri.Uri;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The details of INVOCATION.
 *
 * @param procedure the procedure called, or null if it equals the registration's
 * @param caller the caller, or null if not disclosed
 * @param trustlevel the caller's trust level, or -1 if the realm assigns none
 * @param receiveProgress whether the caller accepts progressive results
 * @param progress whether more chunks follow
 * @param timeoutMillis the timeout that the callee must enforce, 0 for none
 * @param passthru payload passthru attributes, or null
 * @param attributes custom attributes ({@code _...} and {@code x_...}), usually empty
 */
public record InvocationDetails(
    @Nullable Uri procedure,
    @Nullable Discloser caller,
    long trustlevel,
    boolean receiveProgress,
    boolean progress,
    long timeoutMillis,
    @Nullable Passthru passthru,
    Map<String, Object> attributes) {

  /** The shared instance for empty details. */
  public static final InvocationDetails DEFAULT =
      new InvocationDetails(null, null, -1, false, false, 0, null, Map.of());

  /** Creates details, or returns {@link #DEFAULT} if they are empty. */
  public static InvocationDetails of(
      @Nullable Uri procedure,
      @Nullable Discloser caller,
      long trustlevel,
      boolean receiveProgress,
      boolean progress,
      long timeoutMillis,
      @Nullable Passthru passthru,
      Map<String, Object> attributes) {
    return procedure == null
            && caller == null
            && trustlevel < 0
            && !receiveProgress
            && !progress
            && timeoutMillis == 0
            && passthru == null
            && attributes.isEmpty()
        ? DEFAULT
        : new InvocationDetails(
            procedure,
            caller,
            trustlevel,
            receiveProgress,
            progress,
            timeoutMillis,
            passthru,
            attributes);
  }

  /** Returns a copy with other payload passthru attributes. */
  public InvocationDetails withPassthru(@Nullable Passthru other) {
    return new InvocationDetails(
        procedure, caller, trustlevel, receiveProgress, progress, timeoutMillis, other, attributes);
  }
}
