package io.starling.security.directory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The session that makes a change, available to the change's listeners. They use it to delay
 * closing that session until it has its response.
 *
 * <p>Threads: safe for all.
 */
public final class Changer {

  private static final ScopedValue<Changer> PRESENT = ScopedValue.newInstance();

  private final long session;

  /** Null once the session has its response. */
  private final AtomicReference<@Nullable List<Runnable>> afterwards =
      new AtomicReference<>(List.of());

  private Changer(long session) {
    this.session = session;
  }

  /** Runs a session's change and response, and then the delayed work. */
  public static void as(long session, Runnable changeAndAnswer) {
    Changer changer = new Changer(session);
    try {
      changer.tell(changeAndAnswer);
    } finally {
      List<Runnable> waiting = changer.afterwards.getAndSet(null);
      if (waiting != null) {
        waiting.forEach(Runnable::run);
      }
    }
  }

  /** Returns the session whose change this thread is reporting, or null. */
  public static @Nullable Changer present() {
    return PRESENT.isBound() ? PRESENT.get() : null;
  }

  /** Runs a task with this session as the current changer. */
  public void tell(Runnable telling) {
    ScopedValue.where(PRESENT, this).run(telling);
  }

  /** Returns the session id. */
  public long session() {
    return session;
  }

  /** Runs a task once the session has its response. */
  public void afterwards(Runnable work) {
    List<Runnable> waiting =
        afterwards.getAndUpdate(
            present -> {
              if (present == null) {
                return null;
              }
              List<Runnable> more = new ArrayList<>(present);
              more.add(work);
              return more;
            });
    if (waiting == null) {
      work.run();
    }
  }
}
