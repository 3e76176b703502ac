package io.starling.node.monitoring;

import io.starling.kit.Condition;
import io.starling.kit.Periodic;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The node's alarms. Each condition is checked every second. A flapping condition raises one alarm,
 * which clears after 30 seconds without the condition.
 *
 * <p>Threads: {@link #now}, {@link #uncleared} and {@link #past} are safe for all; the rest belongs
 * to the thread that {@link #start} creates, or else to the caller of {@code look}.
 */
public final class Alarms implements AutoCloseable {

  /** The number of consecutive passed checks that clears an alarm. */
  static final int CALM = 30;

  /** The maximum number of subjects per condition and check. */
  static final int SUBJECTS_MAX = 100;

  /** The number of cleared alarms that a node remembers. */
  static final int PAST_MAX = 100;

  interface Listener {
    /** Called after each check, before the other methods. */
    default void checked(List<Alarm> holding) {}

    /** Called when a problem begins. */
    void raised(Alarm alarm);

    /** Called when the problem has been gone for a while. */
    void cleared(Alarm alarm);
  }

  private record Key(String name, String subject) {}

  private static final class Raised {
    private Alarm alarm;
    private Instant lastHeld;
    private int calm;
    private boolean isTold;

    Raised(Alarm alarm) {
      this.alarm = alarm;
      this.lastHeld = alarm.raisedAt();
    }

    Map<String, Object> pastView() {
      Map<String, Object> view = alarm.view();
      view.put("cleared_at", lastHeld.getEpochSecond());
      return view;
    }
  }

  private final List<Condition> conditions;
  private final ConditionResults results = new ConditionResults();
  private final InstantSource clock;
  private final Listener listener;
  private final Map<Key, Raised> raised = new LinkedHashMap<>();
  private final Periodic checks = new Periodic();
  private volatile boolean isFrozen;
  private volatile List<Alarm> now = List.of();
  private volatile List<Alarm> uncleared = List.of();
  private final Deque<Map<String, Object>> cleared = new ArrayDeque<>();
  private volatile List<Map<String, Object>> past = List.of();

  public Alarms(List<Condition> conditions, InstantSource clock, Listener listener) {
    this.conditions = Stream.concat(conditions.stream(), Stream.of(results.failures())).toList();
    this.clock = clock;
    this.listener = listener;
  }

  /** Starts the periodic checks. */
  public void start() {
    checks.start("starling-alarms", Duration.ofSeconds(1), this::look);
  }

  /** Ends the checks without waiting, and keeps the current alarms. */
  public void freeze() {
    isFrozen = true;
  }

  /** Returns the conditions, whether they hold or not. */
  public List<Condition> conditions() {
    return conditions;
  }

  /** Returns the alarms whose conditions hold now, the most severe first. */
  public List<Alarm> now() {
    return now;
  }

  /**
   * Returns the alarms that are raised and not yet cleared. A flapping alarm stays in this list,
   * because alert rules must see it for minutes.
   */
  public List<Alarm> uncleared() {
    return uncleared;
  }

  /** Returns the latest alarms whose cause is gone, including those that are about to clear. */
  public List<Map<String, Object>> past() {
    return past;
  }

  /** Checks each condition. Call it every second. */
  void look() {
    if (isFrozen) {
      return;
    }
    raised.values().forEach(each -> each.calm++);
    List<Alarm> holding = new ArrayList<>();
    for (Condition condition : conditions) {
      results.check(condition).entrySet().stream()
          .limit(SUBJECTS_MAX)
          .map(each -> holds(condition, each.getKey(), each.getValue()))
          .forEach(holding::add);
    }
    holding.sort(Comparator.comparing((Alarm alarm) -> alarm.condition().severity()).reversed());
    now = List.copyOf(holding);
    List<Alarm> over = takeOver();
    uncleared = raised.values().stream().map(each -> each.alarm).toList();
    Stream<Raised> calming = raised.values().stream().filter(each -> each.calm > 0);
    past = Stream.concat(calming.map(Raised::pastView), cleared.stream()).limit(PAST_MAX).toList();
    // Notify last, because a listener may read the lists immediately.
    listener.checked(now);
    tellNew();
    over.forEach(listener::cleared);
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
    before.lastHeld = clock.instant();
    before.alarm = new Alarm(condition, subject, before.alarm.raisedAt(), text);
    return before.alarm;
  }

  /** Removes and returns the alarms that have cleared. */
  private List<Alarm> takeOver() {
    List<Alarm> over = new ArrayList<>();
    for (Iterator<Raised> all = raised.values().iterator(); all.hasNext(); ) {
      Raised each = all.next();
      if (each.calm >= CALM) {
        all.remove();
        over.add(each.alarm);
        cleared.addFirst(each.pastView());
        if (cleared.size() > PAST_MAX) {
          cleared.removeLast();
        }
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
    checks.close();
  }
}
