package io.starling.router.policy;

import io.starling.router.heap.UserShares;
import io.starling.router.policy.CallPolicy.Retries;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * A policy's counters, shared by the loops of one node. A call is counted on its caller's node.
 *
 * <p>Threads: safe for all.
 */
public final class PolicyCounts {

  /** Something that a policy has done. */
  public enum Event {
    /** A call began to wait. */
    WAITED,
    /** A call was refused because its queue was full or overloaded. */
    SHED,
    /** A waiting call reached the policy's time limit, or its own timeout. */
    EXPIRED,
    /** A call was retried after an invocation. */
    RETRIED,
    /** A retry was refused because the budget or the call's attempts were used up. */
    RETRY_REFUSED,
    /** A callee was ejected. */
    EJECTED
  }

  /**
   * The ended invocations of the callees with one label value.
   *
   * @param nanos the sum of their durations
   */
  public record Variant(LongAdder results, LongAdder errors, LongAdder nanos) {}

  private record Ejected(long until, BooleanSupplier isRegistered) {}

  private final Map<Event, LongAdder> events = new EnumMap<>(Event.class);
  private final Map<String, Variant> variants = new ConcurrentHashMap<>();
  private final Map<Long, Ejected> ejected = new ConcurrentHashMap<>();
  private final AtomicInteger waiting = new AtomicInteger();
  private final UserShares waitingUsers = new UserShares();
  private final RetryBudget retryBudget = new RetryBudget();
  private final AtomicInteger starvedQueues = new AtomicInteger();

  public PolicyCounts() {
    for (Event event : Event.values()) {
      events.put(event, new LongAdder());
    }
  }

  /** Counts an event. */
  public void add(Event event) {
    Objects.requireNonNull(events.get(event)).increment();
  }

  /** Returns how often an event has happened. */
  public long count(Event event) {
    return Objects.requireNonNull(events.get(event)).sum();
  }

  /** Returns the policy's retry budget on this node. */
  public RetryBudget retryBudget() {
    return retryBudget;
  }

  /** Takes one retry from the budget, if it has one. */
  public boolean takeRetry(Retries limits, RetryBudget.Cause cause, long now) {
    return (cause == RetryBudget.Cause.LOSS && retryBudget.takeAfterLoss(waiting(), now))
        || retryBudget.take(limits, now);
  }

  /** Counts one more waiting call of a user, unless the maximum has been reached. */
  public boolean enterQueue(String user, int max) {
    boolean hasRoom = waiting.getAndUpdate(calls -> calls < max ? calls + 1 : calls) < max;
    if (hasRoom) {
      waitingUsers.add(user, 1);
    }
    return hasRoom;
  }

  /**
   * Returns whether a user's call may wait beyond the maximum, because another user has filled it.
   */
  public boolean mayExceedQueue(String user) {
    return waitingUsers.mayExceedLimit(user, 1);
  }

  /** Counts one waiting call less. */
  public void leaveQueue(String user) {
    waitingUsers.add(user, -1);
    waiting.decrementAndGet();
  }

  /** Returns the number of waiting calls. */
  public int waiting() {
    return waiting.get();
  }

  /** Changes the number of queues that have no connected callee. */
  public void addStarvedQueues(int change) {
    starvedQueues.addAndGet(change);
  }

  /** Returns whether calls wait for a procedure that has no connected callee. */
  public boolean isStarved() {
    return starvedQueues.get() > 0;
  }

  /** Counts an invocation of a callee with a label value. */
  public void addInvocation(String value, boolean succeeded, long nanos) {
    Variant variant = variants.get(value);
    if (variant != null) { // An edit may have removed it.
      (succeeded ? variant.results : variant.errors).increment();
      variant.nanos.add(nanos);
    }
  }

  /** Returns the invocations by label value; see {@link Split#variants}. */
  public Map<String, Variant> variants() {
    return Collections.unmodifiableMap(variants);
  }

  void keepVariantsOf(CallPolicy policy) {
    Split split = policy.split();
    List<String> values = split == null ? List.of("") : split.variants();
    variants.keySet().retainAll(values);
    for (String value : values) {
      variants.putIfAbsent(value, new Variant(new LongAdder(), new LongAdder(), new LongAdder()));
    }
  }

  /**
   * Counts the ejection of a session. Times are nanoseconds of the router's clock.
   *
   * @param isRegistered whether the callee is still registered; called from any thread
   */
  public void addEjection(long session, long now, long until, BooleanSupplier isRegistered) {
    add(Event.EJECTED);
    removeEndedEjections(now);
    ejected.put(session, new Ejected(until, isRegistered));
  }

  /** Returns the sessions that are ejected at a time, without those that have unregistered. */
  public List<Long> ejected(long now) {
    removeEndedEjections(now);
    return List.copyOf(ejected.keySet());
  }

  private void removeEndedEjections(long now) {
    ejected.values().removeIf(it -> it.until - now <= 0 || !it.isRegistered.getAsBoolean());
  }
}
