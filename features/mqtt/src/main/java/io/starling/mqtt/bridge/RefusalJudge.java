package io.starling.mqtt.bridge;

import io.starling.kit.outbox.Outbox;
import io.starling.kit.outbox.Outbox.Entry;
import io.starling.mqtt.packet.BrokerCode.Fault;
import io.starling.mqtt.packet.BrokerReason;
import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Decides, for one outgoing entry, whether the broker refuses a message for what it is or throttles
 * all messages. Many reason codes can mean both, and so can a missing answer.
 *
 * <p>A message that is refused repeatedly steps aside, so that later messages can be tried. It
 * fails only if the broker keeps accepting those and refusing it. While the broker accepts nothing,
 * nothing fails: each round tries the oldest message, and then a few that are next in line.
 *
 * <p>Threads: belongs to the rule's event loop.
 *
 * @param <M> the messages
 */
final class RefusalJudge<M> {

  /** Queues a message again. */
  interface Requeue<M> {
    void after(Entry<M> item, String problem, Backoff pauses);
  }

  /**
   * One refusal.
   *
   * @param code tells the broker's kinds of refusal apart
   * @param weight the number of quick refusals that it counts as
   */
  record Refused(int code, Fault fault, int weight) {

    /** The broker has read a message and has not answered. Each such attempt takes very long. */
    static final Refused BY_SILENCE = new Refused(-1, Fault.UNKNOWN, 3);

    static Refused with(BrokerReason reason) {
      return new Refused(reason.code(), reason.fault(), 1);
    }
  }

  static final Backoff AFTER_REFUSAL =
      Backoff.doubling(Duration.ofMillis(200), Duration.ofSeconds(10));

  private static final Backoff AT_ONCE = new Backoff.Listed(List.of(Duration.ofNanos(1)));

  /** Brief throttling ends before this, and so reorders nothing. */
  private static final int REFUSALS_TO_STEP_ASIDE = 4;

  /** A broker that throttles can accept a later message by chance, but not this consistently. */
  private static final int EVIDENCE_TO_FAIL = 12;

  /** The evidence of a round in which the broker refuses only messages that were overtaken. */
  private static final int CLEAR_EVIDENCE = 3;

  /** The later messages in a round. Each of them can overtake the others when an outage ends. */
  private static final int TRIES_MIN = 4;

  private static final int TRIES_MAX = 32;

  /** How long a finding about a code applies to other messages. */
  private static final Duration FINDING_KEPT = Duration.ofMinutes(1);

  private static final class History<M> {
    final Entry<M> item;
    String problem = "";
    int code;
    int refusals;

    /** Grows when the broker accepts a message for which this one has stepped aside. */
    int evidence;

    History(Entry<M> item) {
      this.item = item;
    }
  }

  private record Finding(boolean isThrottling, long at) {}

  private final Outbox<M, ?> outbox;
  private final Requeue<M> requeue;
  private final boolean keepsOrder;
  private final LongSupplier nanoTime;
  private final Map<Long, History<M>> histories = new HashMap<>();
  private final NavigableMap<Long, History<M>> aside = new TreeMap<>();
  private final Map<Integer, Finding> findings = new HashMap<>();

  /** How many later messages have stepped aside in this round, and how many may. */
  private int tries;

  private int triesMax = TRIES_MIN;

  /** Whether the broker had never refused the message that it accepted last. */
  private boolean wasAcceptedAtOnce;

  /** {@code keepsOrder} suits an entry that retries failed messages, and so needs no verdict. */
  RefusalJudge(Outbox<M, ?> outbox, Requeue<M> requeue, boolean keepsOrder, LongSupplier nanoTime) {
    this.outbox = outbox;
    this.requeue = requeue;
    this.keepsOrder = keepsOrder;
    this.nanoTime = nanoTime;
  }

  /** Keeps a refused message for another attempt. Returns false if it must fail instead. */
  boolean retries(Entry<M> item, Refused refusal, String problem) {
    if (refusal.fault() == Fault.MESSAGE) {
      return false;
    }
    History<M> history = histories.computeIfAbsent(item.number(), _ -> new History<>(item));
    history.problem = problem;
    history.code = refusal.code();
    if (refusal.fault() == Fault.CONNECTION || hasFound(history.code, true)) {
      retryInOrder(history);
      return true;
    }
    if (history.evidence * refusal.weight() >= EVIDENCE_TO_FAIL) {
      findings.put(history.code, new Finding(false, nanoTime.getAsLong()));
      return false;
    }
    history.refusals += refusal.weight();
    // Invalid messages come in series, and each must not stall the entry.
    boolean isSuspect = history.refusals >= REFUSALS_TO_STEP_ASIDE || hasFound(history.code, false);
    if (isSuspect && keepsOrder) {
      history.problem += ". If only this event is refused, set dead_letter in the rule";
    }
    if (!keepsOrder && (isSuspect || history.evidence > 0 || !aside.isEmpty())) {
      stepAside(history);
    } else {
      retryInOrder(history);
    }
    return true;
  }

  private boolean hasFound(int code, boolean isThrottling) {
    Finding finding = findings.get(code);
    return finding != null
        && finding.isThrottling == isThrottling
        && nanoTime.getAsLong() - finding.at < FINDING_KEPT.toNanos();
  }

  private void retryInOrder(History<M> history) {
    aside.put(history.item.number(), history);
    requeueAll(AFTER_REFUSAL);
  }

  private void stepAside(History<M> history) {
    outbox.hold(history.item);
    aside.put(history.item.number(), history);
    if (aside.firstKey() != history.item.number() && ++tries >= triesMax) {
      endRound();
    }
  }

  /** The others stay aside, so that the next round reaches further. */
  private void endRound() {
    tries = 0;
    triesMax = Math.clamp(aside.size(), TRIES_MIN, TRIES_MAX);
    History<M> oldest = aside.pollFirstEntry().getValue();
    requeue.after(oldest.item, oldest.problem, AFTER_REFUSAL);
  }

  private void requeueAll(Backoff pauses) {
    aside.values().forEach(history -> requeue.after(history.item, history.problem, pauses));
    aside.clear();
    tries = 0;
    triesMax = TRIES_MIN;
  }

  /** Ends the round if no later message is left to try. */
  void checkIdle() {
    if (aside.isEmpty() || outbox.hasQueued() || outbox.inFlight() > 0) {
      return;
    }
    if (wasAcceptedAtOnce && wereAllOvertaken()) {
      // Nothing contradicts the evidence, and no more of it can come.
      aside.values().forEach(history -> history.evidence += CLEAR_EVIDENCE);
      repeatAll(AFTER_REFUSAL);
    } else {
      requeueAll(AFTER_REFUSAL);
    }
  }

  /** Gives each overtaken message another attempt in the next round. */
  private void repeatAll(Backoff pauses) {
    int repeated = aside.size();
    requeueAll(pauses);
    triesMax += repeated;
  }

  private boolean wereAllOvertaken() {
    return aside.values().stream().allMatch(history -> history.evidence > 0);
  }

  /** The broker has accepted a message. */
  void accepted(Entry<M> item) {
    if (histories.isEmpty()) {
      return;
    }
    History<M> own = histories.remove(item.number());
    wasAcceptedAtOnce = own == null;
    boolean isClear = wereAllOvertaken() && (own == null || own.evidence == 0);
    if (own != null) {
      findings.put(own.code, new Finding(true, nanoTime.getAsLong()));
      if (!isClear) { // The broker changes its answers, so the evidence was chance.
        histories.values().forEach(history -> history.evidence = 0);
      }
    }
    for (History<M> overtaken : aside.headMap(item.number()).values()) {
      overtaken.evidence += isClear ? CLEAR_EVIDENCE : 1;
    }
    repeatAll(AT_ONCE);
  }

  /** A message has failed or expired. */
  void forget(Entry<M> item) {
    histories.remove(item.number());
    if (!aside.isEmpty() && item.number() < aside.firstKey()) {
      requeueAll(AT_ONCE); // The oldest message must lead each round.
    }
  }
}
