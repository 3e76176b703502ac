package io.starling.router.session;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.ToIntFunction;

/**
 * Visits a realm's sessions on one loop in batches, so that other work is not delayed for long. If
 * it is started while it is running, it runs again afterwards.
 *
 * <p>Threads: belongs to one loop.
 */
final class Sweep {

  private static final int LOOKED_AT_AT_ONCE = 1_000;

  private final LocalRealm realm;
  private final ToIntFunction<Session> work;
  private final Deque<Session> left = new ArrayDeque<>();
  private final Runnable then;
  private boolean again;

  /**
   * Creates a sweep.
   *
   * @param work returns the number of items that it has checked
   */
  Sweep(LocalRealm realm, ToIntFunction<Session> work) {
    this(realm, work, () -> {});
  }

  /** Creates a sweep that runs an action when it has visited all sessions. */
  Sweep(LocalRealm realm, ToIntFunction<Session> work, Runnable then) {
    this.then = then;
    this.realm = realm;
    this.work = work;
  }

  void begin() {
    if (left.isEmpty()) {
      left.addAll(realm.sessions());
      goOn();
    } else {
      again = true;
    }
  }

  private void goOn() {
    try {
      int lookedAt = 0;
      while (!left.isEmpty() && lookedAt < LOOKED_AT_AT_ONCE) {
        Session session = left.remove();
        lookedAt += session.isOpen() ? work.applyAsInt(session) : 0;
      }
    } finally {
      if (left.isEmpty() && again) {
        again = false;
        left.addAll(realm.sessions());
      }
      if (left.isEmpty()) {
        then.run();
      } else {
        realm.loop().defer(this::goOn);
      }
    }
  }
}
