package io.starling.router.meta;

import io.starling.router.port.LinkOrder;
import io.starling.wamp.uri.Uri;
import java.util.function.LongPredicate;

/**
 * Chooses the numbers of one loop's calls, questions or relays; see {@link LinkOrder}.
 *
 * <p>Threads: belongs to one loop.
 */
public final class LinkNumbers {

  private final LongPredicate isInUse;
  private long count;
  private Uri lastRealm = NodeRequests.NO_REALM;
  private int lastKey = LinkOrder.NO_REALM;

  /** Creates a source that skips the numbers in use, because its count wraps around. */
  public LinkNumbers(LongPredicate isInUse) {
    this(isInUse, 0);
  }

  /** Creates a source that has already counted this far. */
  LinkNumbers(LongPredicate isInUse, long count) {
    this.isInUse = isInUse;
    this.count = count;
  }

  /** Returns a number that is not in use. */
  public long next(Uri realm, int loop) {
    if (!realm.equals(lastRealm)) {
      lastRealm = realm;
      lastKey = LinkOrder.keyOf(realm);
    }
    long number;
    do {
      number = LinkOrder.number(lastKey, ++count, loop);
    } while (count > LinkOrder.COUNT_MAX && isInUse.test(number));
    return number;
  }
}
