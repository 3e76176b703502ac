package io.starling.router.loop;

import io.starling.router.loop.Losses.Loss;
import io.starling.router.port.Observer;
import io.starling.router.port.OperatorEvents;
import io.starling.router.port.Passage;
import io.starling.router.port.Reporter;
import io.starling.wamp.uri.Uri;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The message observers of all loops. While there are none, the loops skip reporting. An observer
 * of one realm is never called for the messages of other realms.
 *
 * <p>Threads: safe for all.
 */
public final class Observers {

  private static final Logger LOG = LoggerFactory.getLogger(Observers.class);

  private final List<Loop> loops = new CopyOnWriteArrayList<>();
  private final List<Observer> ofAllRealms = new CopyOnWriteArrayList<>();
  private final Map<Uri, List<Observer>> byRealm = new ConcurrentHashMap<>();
  private volatile boolean hasAny;
  private volatile Supplier<List<?>> refusedLogins = List::of;
  private volatile Reporter reporter = Reporter.NONE;
  private volatile OperatorEvents operatorEvents = OperatorEvents.NONE;

  public Observers() {}

  void observe(Loop loop) {
    loops.add(loop);
  }

  /** Adds an observer. Each loop starts to report to it soon. */
  public synchronized void add(Observer observer) {
    Uri realm = observer.realm();
    (realm == null
            ? ofAllRealms
            : byRealm.computeIfAbsent(realm, _ -> new CopyOnWriteArrayList<>()))
        .add(observer);
    changed();
  }

  public synchronized void remove(Observer observer) {
    Uri realm = observer.realm();
    if (realm == null) {
      ofAllRealms.remove(observer);
    } else {
      byRealm.computeIfPresent(
          realm, (_, present) -> present.remove(observer) && present.isEmpty() ? null : present);
    }
    changed();
  }

  private void changed() {
    boolean any = !ofAllRealms.isEmpty() || !byRealm.isEmpty();
    if (any != hasAny) {
      hasAny = any;
      loops.forEach(loop -> Loop.postFromOutside(loop, () -> loop.setObserved(any), 0));
    }
  }

  /** Returns whether any realm is observed. */
  public boolean hasAny() {
    return hasAny;
  }

  /** Returns whether the messages of a realm are observed. */
  public boolean covers(Uri realm) {
    return !ofAllRealms.isEmpty() || byRealm.containsKey(realm);
  }

  /** Reports a message to the observers of its realm and to the observers of all realms. */
  void tell(Passage passage, long now) {
    tell(ofAllRealms, passage, now);
    tell(byRealm.getOrDefault(passage.realm(), List.of()), passage, now);
  }

  /** A bug in an observer must not affect the message. */
  private void tell(List<Observer> observers, Passage passage, long now) {
    for (Observer observer : observers) {
      try {
        observer.saw(passage, now);
      } catch (RuntimeException bug) {
        remove(observer);
        LOG.atError().setCause(bug).log("Observing a message failed; the observation is abandoned");
      }
    }
  }

  /** Returns the observers of one type whose {@link Observer#realm} is the given one. */
  public <O extends Observer> List<O> of(@Nullable Uri realm, Class<O> kind) {
    List<Observer> observers = realm == null ? ofAllRealms : byRealm.getOrDefault(realm, List.of());
    return observers.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** Sets the source of refused logins, because only the authenticator knows the reasons. */
  public void setRefusedLogins(Supplier<List<?>> views) {
    refusedLogins = views;
  }

  /** Returns the recently refused logins, in the form that administrators see. */
  public List<?> refusedLogins() {
    return refusedLogins.get();
  }

  /** Sets where refused actions are published. */
  public void setOperatorEvents(OperatorEvents events) {
    operatorEvents = events;
  }

  OperatorEvents operatorEvents() {
    return operatorEvents;
  }

  /** Sets what answers when other nodes ask for a report. */
  public void setReporter(Reporter reporter) {
    this.reporter = reporter;
  }

  /** Returns what answers when other nodes ask for a report. */
  public Reporter reporter() {
    return reporter;
  }

  /** Returns the messages that all loops have lost, the latest first. */
  public List<Loss> losses() {
    return loops.stream()
        .flatMap(loop -> loop.losses().all().stream())
        .sorted(Comparator.comparingLong(Loss::unixMillis).reversed())
        .toList();
  }
}
