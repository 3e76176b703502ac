package io.starling.tasks.run;

import io.starling.kit.attempt.Verdict.Cause;
import io.starling.wamp.message.WampUris;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Brings an attempt's signals to the realm's thread, and charges them until they are replicated.
 */
final class SignalInbox implements Consumer<Signal> {

  private static final int SIGNAL_OVERHEAD = 160;

  /** An attempt can have this much on its way to the disk even if the budget is used up. */
  private static final int ALLOWANCE = 3 << 10;

  /** The bytes that an attempt reserves for its allowance and a small result. */
  static final int PREPAID_BYTES = ALLOWANCE + Room.SMALL_RESULT_BYTES;

  /** A worker with this backlog is itself the cause if its output finds no memory. */
  private static final int LONG_BACKLOG = 64 << 10;

  private final RealmContext context;
  private final Consumer<Signal> handler;
  private final AtomicLong backlog = new AtomicLong();
  private boolean hasOverflowed;

  SignalInbox(RealmContext context, Consumer<Signal> handler) {
    this.context = context;
    this.handler = handler;
  }

  /** Runs on an event loop. */
  @Override
  public void accept(Signal signal) {
    if (hasOverflowed) {
      return;
    }
    long size = (long) signal.size() + SIGNAL_OVERHEAD;
    long waiting = backlog.addAndGet(size);
    boolean isOutput = signal instanceof Signal.Progress;
    boolean isPrepaid =
        waiting <= ALLOWANCE || (!isOutput && signal.size() <= Room.SMALL_RESULT_BYTES);
    if (!isPrepaid && !context.room().output.keep(size)) {
      accept(
          isOutput && waiting - size >= LONG_BACKLOG
              ? Signal.Failed.of(
                  Cause.ERROR,
                  WampUris.LIMIT_EXCEEDED,
                  "the worker sent output faster than it could be stored")
              : new Signal.NoRoom());
      hasOverflowed = true;
      return;
    }
    context
        .thread()
        .execute(
            () -> {
              handler.accept(signal);
              context.log().afterCommit(() -> release(size, isPrepaid ? 0 : size));
            });
  }

  private void release(long size, long charged) {
    backlog.addAndGet(-size);
    context.room().output.letGo(charged);
  }
}
