package io.starling.distribution.node;

import io.starling.kit.Condition;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What is wrong with the node now. Each condition is looked at every second. One that comes and
 * goes is raised once: it is cleared when it has not held for half a minute.
 *
 * <p>Threads: {@link #now} and {@link #uncleared} are safe for all; the rest belongs to the thread
 * that {@link #start} makes, or to who looks without one.
 */
final class Alarms implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Alarms.class);

  /** How often in a row a condition is not found before it is over. */
  static final int CALM = 30;

  /** So many that are wrong in the same way say enough. */
  static final int SUBJECTS_MAX = 100;

  /** Hears of alarms. */
  interface Listener {

    /** Called when something begins to be wrong. */
    void raised(Alarm alarm);

    /** Called when it has been right again for a while. */
    void cleared(Alarm alarm);
  }

  private record Key(String name, String subject) {}

  private static final class Raised {
    private Alarm alarm;
    private int calm;
    private boolean isTold;

    Raised(Alarm alarm) {
      this.alarm = alarm;
    }
  }

  private final List<Condition> conditions;
  private final InstantSource clock;
  private final Listener listener;
  private final Map<Key, Raised> raised = new LinkedHashMap<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile List<Alarm> now = List.of();
  private volatile List<Alarm> uncleared = List.of();

  /** Makes a list in which nothing is wrong. */
  Alarms(List<Condition> conditions, InstantSource clock, Listener listener) {
    this.conditions = List.copyOf(conditions);
    this.clock = clock;
    this.listener = listener;
  }

  /** Begins to look. */
  void start() {
    Thread.ofVirtual().name("starling-alarms").start(this::run);
  }

  private void run() {
    try {
      do {
        look();
      } while (!closed.await(1, TimeUnit.SECONDS));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the conditions, whether they hold or not. */
  List<Condition> conditions() {
    return conditions;
  }

  /** Returns what is wrong, the most severe first. */
  List<Alarm> now() {
    return now;
  }

  /**
   * Returns what is wrong or was a moment ago: it stays there while something comes and goes, which
   * alert rules have to see for minutes.
   */
  List<Alarm> uncleared() {
    return uncleared;
  }

  /** Looks at each condition; to be called every second. */
  void look() {
    raised.values().forEach(each -> each.calm++);
    List<Alarm> holding = new ArrayList<>();
    for (Condition condition : conditions) {
      wrong(condition).entrySet().stream()
          .limit(SUBJECTS_MAX)
          .map(each -> holds(condition, each.getKey(), each.getValue()))
          .forEach(holding::add);
    }
    holding.sort(Comparator.comparing((Alarm alarm) -> alarm.condition().severity()).reversed());
    now = List.copyOf(holding);
    List<Alarm> over = takeOver();
    uncleared = raised.values().stream().map(each -> each.alarm).toList();
    // Who is told may ask at once.
    tellNew();
    over.forEach(listener::cleared);
  }

  /** A bug in one condition leaves the others. */
  private static Map<String, String> wrong(Condition condition) {
    try {
      return condition.wrong().get();
    } catch (RuntimeException bug) {
      LOG.atError().addKeyValue("alarm", condition.name()).setCause(bug).log("cannot be checked");
      return Map.of();
    }
  }

  private Alarm holds(Condition condition, String subject, String text) {
    Key key = new Key(condition.name(), subject);
    Raised before = raised.get(key);
    if (before == null) {
      Alarm alarm = new Alarm(condition, subject, clock.instant(), text);
      raised.put(key, new Raised(alarm));
      return alarm;
    }
    before.calm = 0;
    before.alarm = new Alarm(condition, subject, before.alarm.raisedAt(), text);
    return before.alarm;
  }

  /** Takes out what has been right for long enough. */
  private List<Alarm> takeOver() {
    List<Alarm> over = new ArrayList<>();
    for (Iterator<Raised> all = raised.values().iterator(); all.hasNext(); ) {
      Raised each = all.next();
      if (each.calm >= CALM) {
        all.remove();
        over.add(each.alarm);
      }
    }
    return over;
  }

  private void tellNew() {
    for (Raised each : raised.values()) {
      if (!each.isTold) {
        each.isTold = true;
        listener.raised(each.alarm);
      }
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
