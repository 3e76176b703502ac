package io.starling.router.loop;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the work that other nodes' events leave in a loop's mailbox. One mail can stand for
 * thousands of deliveries, and the mail of other realms cannot overtake it. So a busy realm's
 * further events wait in its queue on the link.
 *
 * <p>Threads: safe for all, except where a method belongs to the loop.
 */
public final class RemoteFanOut {

  /** This many deliveries of small events take about 25 ms. */
  private static final long DELIVERIES_MAX = 1 << 16;

  /** A realm with less than this is not the cause of a full mailbox. */
  private static final long QUIET_MAX = DELIVERIES_MAX / 32;

  private final AtomicLong total = new AtomicLong();
  private @Nullable BooleanSupplier awaited;

  RemoteFanOut() {}

  /** One realm's deliveries in this loop's mailbox. */
  public final class Share {
    private final AtomicLong own = new AtomicLong();

    private Share() {}

    /** Records new deliveries; on the loop that posts them. */
    public void posted(Loop sender, long deliveries) {
      long ofRealm = own.addAndGet(deliveries);
      if (total.addAndGet(deliveries) > DELIVERIES_MAX && ofRealm > QUIET_MAX) {
        sender.remoteFanOut().awaited = this::hasRoom;
      }
    }

    /** Records deliveries that have left the mailbox. */
    public void handled(long deliveries) {
      own.addAndGet(-deliveries);
      total.addAndGet(-deliveries);
    }

    /** Waits for room for a whole batch, because each batch needs one write per subscriber. */
    private boolean hasRoom() {
      return total.get() <= DELIVERIES_MAX / 2 || own.get() <= QUIET_MAX / 2;
    }
  }

  /** Returns the account for a realm. */
  public Share newShare() {
    return new Share();
  }

  /** See {@link io.starling.router.RouterLoop#takeAwaitedRoom}; on this loop. */
  public @Nullable BooleanSupplier takeAwaited() {
    BooleanSupplier result = awaited;
    if (result != null) {
      awaited = null;
    }
    return result;
  }
}
