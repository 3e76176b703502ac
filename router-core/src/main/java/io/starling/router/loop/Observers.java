package io.starling.router.loop;

import io.starling.router.loop.Losses.Loss;
import io.starling.router.port.Observer;
import io.starling.router.port.Passage;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who looks on at the messages of all loops. While there is nobody, loops know none.
 *
 * <p>Threads: safe for all.
 */
public final class Observers {

  private static final Logger LOG = LoggerFactory.getLogger(Observers.class);

  private final List<Loop> loops = new CopyOnWriteArrayList<>();
  private final List<Observer> observers = new CopyOnWriteArrayList<>();
  private volatile Supplier<List<?>> refusedLogins = List::of;

  /** Nobody looks on yet. */
  public Observers() {}

  void observe(Loop loop) {
    loops.add(loop);
  }

  /** Has somebody look on, soon. */
  public synchronized void add(Observer observer) {
    observers.add(observer);
    changed();
  }

  /** Ends that, soon. */
  public synchronized void remove(Observer observer) {
    observers.remove(observer);
    changed();
  }

  private void changed() {
    Observer all = observers.isEmpty() ? null : this::tell;
    loops.forEach(loop -> Loop.postFromOutside(loop, () -> loop.setObserver(all), 0));
  }

  /** A bug in one who looks on is no matter of the message. */
  private void tell(Passage passage, long now) {
    for (Observer observer : observers) {
      try {
        observer.saw(passage, now);
      } catch (RuntimeException bug) {
        remove(observer);
        LOG.atError().setCause(bug).log("Looking at a message failed; it is given up");
      }
    }
  }

  /** Returns who looks on and is of a kind. */
  public <O extends Observer> List<O> of(Class<O> kind) {
    return observers.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** Says who remembers refused logins: only the authenticator knows why they were. */
  public void setRefusedLogins(Supplier<List<?>> views) {
    refusedLogins = views;
  }

  /** Returns the last logins that were refused, as administrators are told. */
  public List<?> refusedLogins() {
    return refusedLogins.get();
  }

  /** Returns the messages that all loops have lost, the latest first. */
  public List<Loss> losses() {
    return loops.stream()
        .flatMap(loop -> loop.losses().all().stream())
        .sorted(Comparator.comparingLong(Loss::unixMillis).reversed())
        .toList();
  }
}
