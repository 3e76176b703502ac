package io.starling.mqtt.bridge;

import io.starling.mqtt.packet.BrokerCode.Fault;
import io.starling.mqtt.packet.BrokerReason;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Decides, for one outgoing entry, whether the broker refuses a message for what it is or throttles
 * all messages. Many reason codes can mean both, and so can a missing answer.
 *
 * <p>A message that is refused repeatedly steps aside, so that a later message can be tried. It
 * fails if the broker accepts the later message and then still refuses it. While the broker refuses
 * the later messages too, they all wait.
 *
 * <p>Threads: belongs to the rule's event loop.
 */
final class RefusalJudge {

  /** What happens to a refused message. */
  enum Verdict {
    RETRY,
    /** It waits until the broker has answered a later message. */
    STEP_ASIDE,
    FAIL
  }

  /**
   * One refusal.
   *
   * @param code tells the broker's kinds of refusal apart
   * @param weight the number of quick refusals that it counts as
   */
  record Refused(int code, Fault fault, int weight) {

    /** The broker has read a message and has not answered. Each such attempt takes very long. */
    static final Refused BY_SILENCE = new Refused(-1, Fault.UNKNOWN, 2);

    static Refused with(BrokerReason reason) {
      return new Refused(reason.code(), reason.fault(), 1);
    }
  }

  /** Brief throttling ends before this, and so reorders nothing. */
  private static final int REFUSALS_TO_STEP_ASIDE = 4;

  private static final int REFUSALS_TO_FAIL = 6;

  /** For a code that probably blames the message, if the broker accepts no later one. */
  private static final int REFUSALS_TO_FAIL_ALONE = 8;

  /** Bounds the load on a broker that refuses everything. */
  private static final int ASIDE_MAX = 8;

  /** How long a finding about a code applies to other messages. */
  private static final Duration FINDING_KEPT = Duration.ofMinutes(1);

  private static final class History {
    int code;
    int refusals;

    /** Whether the broker has accepted a message for which this one stepped aside. */
    boolean wasOvertaken;
  }

  private record Finding(boolean isThrottling, long at) {}

  private final LongSupplier nanoTime;
  private final Map<Long, History> histories = new HashMap<>();
  private final Set<History> aside = new HashSet<>();
  private final Map<Integer, Finding> findings = new HashMap<>();

  RefusalJudge(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Judges the refusal of the message with a number. */
  Verdict refused(long number, Refused refusal) {
    Verdict verdict =
        switch (refusal.fault()) {
          case MESSAGE -> Verdict.FAIL;
          case CONNECTION -> Verdict.RETRY;
          case PROBABLY_MESSAGE, UNKNOWN -> weigh(number, refusal);
        };
    if (verdict == Verdict.RETRY) {
      resume();
    }
    return verdict;
  }

  private Verdict weigh(long number, Refused refusal) {
    History history = histories.computeIfAbsent(number, _ -> new History());
    history.code = refusal.code();
    history.refusals += refusal.weight();
    Finding finding = findings.get(refusal.code());
    if (finding != null && nanoTime.getAsLong() - finding.at < FINDING_KEPT.toNanos()) {
      return finding.isThrottling ? Verdict.RETRY : Verdict.FAIL;
    }
    boolean isProbable = refusal.fault() == Fault.PROBABLY_MESSAGE;
    if ((history.wasOvertaken && history.refusals >= REFUSALS_TO_FAIL)
        || (isProbable && history.refusals >= REFUSALS_TO_FAIL_ALONE)) {
      if (isProbable) { // Invalid messages come in series, and each must not stall the entry.
        findings.put(refusal.code(), new Finding(false, nanoTime.getAsLong()));
      }
      return Verdict.FAIL;
    }
    boolean stepsAside =
        aside.isEmpty()
            ? history.refusals >= REFUSALS_TO_STEP_ASIDE && !history.wasOvertaken
            : aside.size() < ASIDE_MAX;
    if (!stepsAside) {
      return Verdict.RETRY;
    }
    aside.add(history);
    return Verdict.STEP_ASIDE;
  }

  /** The broker has accepted the message with a number. */
  void accepted(long number) {
    if (histories.isEmpty()) {
      return;
    }
    History history = histories.remove(number);
    if (history != null) {
      findings.put(history.code, new Finding(true, nanoTime.getAsLong()));
    }
    for (History overtaken : aside) {
      overtaken.wasOvertaken = true;
      overtaken.refusals = REFUSALS_TO_STEP_ASIDE;
    }
    resume();
  }

  /** The messages that have stepped aside are queued again. */
  void resume() {
    aside.clear();
  }

  /** A message has failed or expired. */
  void forget(long number) {
    histories.remove(number);
  }
}
