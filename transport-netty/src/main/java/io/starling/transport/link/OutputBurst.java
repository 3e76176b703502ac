package io.starling.transport.link;

import io.starling.router.memory.ValueSize;
import io.starling.transport.link.SlowReceivers.Receiver;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.EncodedMessage;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Welcome;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Bounds what a loop encodes between two flushes. {@link SlowReceivers} acts only after a flush,
 * which is too late if a single message is copied for very many receivers. Near the end of the
 * direct memory, a client that needs another large copy is closed as too slow.
 *
 * <p>Threads: confined to its loop.
 */
final class OutputBurst {

  /** Other loops learn of a burst in steps of this size. */
  private static final int STEP = 1 << 20;

  /** Any client can have this much, so a burst spares the receivers of small messages. */
  private static final int SMALL = 8 << 10;

  private final Executor afterFlush;
  private final SendBudget budget;
  private final Set<Receiver> refused = new HashSet<>();
  private long unreported;
  private long reported;

  OutputBurst(Executor afterFlush, SendBudget budget) {
    this.afterFlush = afterFlush;
    this.budget = budget;
  }

  /** Records bytes that were written to a buffer. */
  void copied(int bytes) {
    unreported += bytes;
    if (unreported >= STEP) {
      if (reported == 0) {
        afterFlush.execute(this::end);
      }
      budget.addToBurst(unreported);
      reported += unreported;
      unreported = 0;
    }
  }

  /** Returns by how many bytes the burst exceeds {@link SendBudget#ordinaryBurst}. */
  long excess() {
    return reported == 0 ? 0 : Math.max(0, reported - budget.ordinaryBurst());
  }

  /** Returns whether a message may be encoded. After a refusal, the receiver gets nothing more. */
  boolean admits(Receiver receiver, Message message) {
    if (reported == 0) {
      return true;
    }
    if (budget.isBurstTooLarge(reported) && sizeOf(message) + receiver.queuedBytes() > SMALL) {
      refused.add(receiver);
    }
    return refused.isEmpty() || !refused.contains(receiver);
  }

  private static long sizeOf(Message message) {
    return switch (message) {
      case EncodedMessage encoded -> encoded.length();
      case Goodbye goodbye -> ValueSize.of(goodbye.details());
      case Abort abort -> ValueSize.of(abort.details()) + ValueSize.of(abort.payload());
      case Welcome welcome -> ValueSize.of(welcome.details());
      default -> ValueSize.of(message.payload());
    };
  }

  private void end() {
    // A session's end can cause further messages, and thus further refusals.
    while (!refused.isEmpty()) {
      for (Receiver receiver : List.copyOf(refused)) {
        receiver.tooSlow();
        refused.remove(receiver);
      }
    }
    budget.addToBurst(-reported);
    reported = 0;
  }
}
