package io.starling.tasks.run;

import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/** What the router reports about an attempt. All bytes are {@link Payloads}. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public sealed interface Signal {

  /** Returns the size of the payloads. */
  default int size() {
    return 0;
  }

  /** An item of output, a checkpoint that covers all items so far, or both. */
  record Progress(byte @Nullable [] item, byte @Nullable [] checkpoint) implements Signal {
    @Override
    public int size() {
      return (item == null ? 0 : item.length) + (checkpoint == null ? 0 : checkpoint.length);
    }
  }

  /** The worker's result, or its error. */
  record Outcome(@Nullable Uri error, byte[] payload) implements Signal {
    @Override
    public int size() {
      return payload.length;
    }
  }

  /** The worker has sent something that cannot be stored. */
  record Invalid(Uri error, String reason) implements Signal {}

  /** No worker has received the call. */
  record Refused(boolean isBusy) implements Signal {}

  /** The owner has lost the permission while the worker may have had the call. */
  record Revoked() implements Signal {}

  /** The realm had no memory for the worker's answer. */
  record NoRoom() implements Signal {}

  /** The worker may have received the call, but will not finish it. */
  record Lost(String reason, boolean isNetworkFailure) implements Signal {}
}
