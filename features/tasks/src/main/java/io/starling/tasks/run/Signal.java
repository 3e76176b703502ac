package io.starling.tasks.run;

import io.starling.kit.attempt.ErrorText;
import io.starling.kit.attempt.Tally;
import io.starling.kit.attempt.Verdict;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/** The router's report about an attempt. All bytes are {@link Payloads}. */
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

  /** The worker's result. */
  record Completed(byte[] payload) implements Signal {
    @Override
    public int size() {
      return payload.length;
    }
  }

  /**
   * The attempt has ended with an error of the worker or the router.
   *
   * @param payload empty for a transient error, which never becomes the task's outcome
   */
  record Failed(Verdict verdict, Uri error, String message, byte[] payload) implements Signal {

    /** A page of a list can show the errors of 1,000 tasks. */
    private static final int TEXT_MAX = 250;

    /** Shortens the message. */
    public Failed {
      message = ErrorText.shorten(message, TEXT_MAX);
    }

    /** Returns the end of an attempt that the runner interrupts. */
    static Failed of(Verdict.Cause cause, Uri error, String message) {
      return new Failed(Verdict.of(cause), error, message, new byte[0]);
    }

    /** Returns whether the worker has left, or was unavailable or silent. */
    boolean hasLostWorker() {
      return verdict.isTransient() && !error.equals(Verdict.RETRY);
    }

    LastError with(Tally tally) {
      return new LastError(ErrorText.shorten(error.text(), TEXT_MAX), message, tally);
    }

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
}
