package io.starling.router.loop;

import io.starling.router.heap.RemoteRouteMemory;
import io.starling.router.heap.UserShares;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One realm's use of the {@link RoutingMemory} on one loop. A realm gets only a part of what the
 * other realms leave, so however many sessions it opens, there is memory for the next realm. Calls
 * get a larger part than subscriptions and registrations, so a realm can always call. If one user
 * has filled either part, the other users get another sixteenth.
 *
 * <p>Each loop reports its use in steps, so that most calls touch no shared counter.
 *
 * <p>Threads: belongs to one loop.
 */
public final class RealmRoutingShare {

  private static final int EIGHTHS_FOR_CALLS = 7;
  private static final int EIGHTHS_FOR_OTHERS = 6;

  /** The bytes that all loops have reported for a realm. Safe for all threads. */
  public record Totals(AtomicLong all, UserShares byUser) {
    /** Creates the totals of an unused realm. */
    public Totals() {
      this(new AtomicLong(), new UserShares());
    }
  }

  private final RoutingShare share;
  private final Totals reported;
  private final RemoteRouteMemory remote;
  private long used;
  private long unreported;

  public RealmRoutingShare(RoutingShare share, Totals reported, RemoteRouteMemory remote) {
    this.remote = remote;
    this.share = share;
    this.reported = reported;
  }

  /**
   * Takes memory for a session, and returns whether there was enough.
   *
   * @param ofSession what the session has taken already
   */
  public boolean take(long bytes, long ofSession, boolean isCall) {
    return takeWithin(bytes, ofSession, isCall, 0);
  }

  /** Like {@link #take}, but from the reserve for users whom another user has crowded out. */
  public boolean takeFromReserve(String user, long bytes, long ofSession, boolean isCall) {
    return reported.byUser.mayExceedLimit(user, bytes) && takeWithin(bytes, ofSession, isCall, 1);
  }

  /** Records a change of what a user holds. It takes a lock that all loops share. */
  public void attribute(String user, long bytes) {
    reported.byUser.add(user, bytes);
  }

  private boolean takeWithin(long bytes, long ofSession, boolean isCall, int extraSixteenths) {
    long ofRealm = reported.all.get() + unreported;
    int eighths = isCall ? EIGHTHS_FOR_CALLS : EIGHTHS_FOR_OTHERS;
    long eighth = (share.available() + ofRealm) / 8;
    long room = eighth * eighths + eighth / 2 * extraSixteenths - ofRealm;
    // A session leaves a third of its realm's room to the realm's other sessions.
    boolean isTaken =
        ofSession + bytes <= 2 * (room - bytes)
            && (isCall
                ? share.takeForCall(bytes, ofSession)
                : !remote.isFull() && share.takeForLong(bytes, ofSession));
    if (isTaken) {
      add(bytes);
    }
    return isTaken;
  }

  public void giveBack(long bytes) {
    share.giveBack(bytes);
    add(-bytes);
  }

  private void add(long bytes) {
    used += bytes;
    unreported += bytes;
    if (Math.abs(unreported) > share.portion() / 4 || (used == 0 && unreported != 0)) {
      reported.all.addAndGet(unreported);
      unreported = 0;
    }
  }
}
