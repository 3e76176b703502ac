package io.starling.wamp.message;

import io.starling.wamp.uri.Uri;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The details of INVOCATION.
 *
 * @param procedure the procedure called, null when the registration says it
 * @param caller who called, or null when not disclosed
 * @param trustlevel how far the realm trusts who called, -1 when it does not say
 * @param receiveProgress whether progressive results are welcome
 * @param progress whether more chunks follow
 * @param timeoutMillis the time limit that the callee shall keep, 0 for none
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

  /** Nothing given: what most messages have, shared. */
  public static final InvocationDetails DEFAULT =
      new InvocationDetails(null, null, -1, false, false, 0, null, Map.of());

  /** Returns {@link #DEFAULT} where there is nothing to tell. */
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

  /** Returns these details with other attributes of payload passthru mode. */
  public InvocationDetails withPassthru(@Nullable Passthru other) {
    return new InvocationDetails(
        procedure, caller, trustlevel, receiveProgress, progress, timeoutMillis, other, attributes);
  }
}
