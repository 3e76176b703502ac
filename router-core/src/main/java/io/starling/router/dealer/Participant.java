package io.starling.router.dealer;

import io.starling.router.loop.LongMap;
import io.starling.router.loop.Peer;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Ids;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The dealer's state for a session: its calls as a caller, and its registrations and invocations as
 * a callee. The maps are created lazily, because most sessions have only one role.
 *
 * <p>Threads: belongs to the session's home loop, except for {@link #peer}, whose identity may be
 * read anywhere.
 */
public final class Participant {

  private static final int ENDED_CALLS_KEPT_FIRST = 16;
  private static final int ENDED_CALLS_KEPT_MAX = 1024;

  final Peer peer;

  /** Set while the session is a detached callee. */
  @Nullable StrandedCalls stranded;

  @Nullable InterruptedTasks interruptedTasks;

  private @Nullable LongMap<PendingCall> calls;
  private @Nullable LongMap<OfferedCall> invocations;
  private @Nullable LongMap<LocalCallee> registrations;
  private long lastInvocation;
  private long @Nullable [] endedProgressive;
  private long endedHighest;
  private int endedCount;

  public Participant(Peer peer) {
    this.peer = peer;
  }

  /** Returns whether it has a call in flight, as a caller or as a callee. */
  public boolean isInCall() {
    return (calls != null && calls.size() > 0) || (invocations != null && invocations.size() > 0);
  }

  // ------------------------------------------------------------------------------- as a caller

  /** Returns whether a call with this id is open. */
  public boolean isCalling(long request) {
    return call(request) != null;
  }

  /**
   * Returns whether this id belonged to a recently ended progressive call. Its chunks can still
   * arrive, and are discarded (WAMP, "Progressive Call Invocations").
   */
  public boolean hasEndedProgressive(long request) {
    if (endedProgressive != null && request <= endedHighest) {
      for (long ended : endedProgressive) {
        if (ended == request) {
          return true;
        }
      }
    }
    return false;
  }

  @Nullable PendingCall call(long request) {
    return calls == null ? null : calls.get(request);
  }

  /** Returns whether an open call is a consumer's or a task's, and its callee is detached. */
  public boolean isStrandedAttempt(long request) {
    PendingCall call = call(request);
    return call != null && call.callee != null && call.callee.isDetached && call.isAttempt();
  }

  /** Returns the number of open calls as a caller. */
  public int callCount() {
    return calls == null ? 0 : calls.size();
  }

  void addCall(PendingCall call) {
    if (calls == null) {
      calls = new LongMap<>();
    }
    calls.put(call.request, call);
  }

  void removeCall(PendingCall call) {
    if (calls != null) {
      calls.remove(call.request);
    }
    ended(call.request, call.options);
  }

  /** Remembers an ended progressive call, because its chunks may still be in flight. */
  public void ended(long request, CallOptions options) {
    if (!options.progress()) {
      return;
    }
    long[] kept = endedProgressive;
    if (kept == null) {
      kept = new long[ENDED_CALLS_KEPT_FIRST];
    } else if (endedCount == kept.length && kept.length < ENDED_CALLS_KEPT_MAX) {
      kept = Arrays.copyOf(kept, 2 * kept.length);
    }
    endedProgressive = kept;
    kept[endedCount++ & kept.length - 1] = request;
    endedHighest = Math.max(endedHighest, request);
  }

  List<PendingCall> calls() {
    return values(calls);
  }

  List<PendingCall> takeCalls() {
    List<PendingCall> all = values(calls);
    calls = null;
    return all;
  }

  // ------------------------------------------------------------------------------- as a callee

  @Nullable OfferedCall invocation(long id) {
    return invocations == null ? null : invocations.get(id);
  }

  /** Returns the procedure of an open invocation; null if none has this id. */
  public @Nullable Uri invokedProcedure(long id) {
    OfferedCall call = invocation(id);
    return call == null ? null : call.procedure;
  }

  /** Returns whether an open invocation is the attempt of a task. */
  public boolean isInvokedForTask(long id) {
    OfferedCall call = invocation(id);
    return call != null && call.isOfTask();
  }

  /** Returns whether calls have moved to other callees since the session was detached. */
  public boolean hasLostCalls() {
    return stranded != null && stranded.hasMoved();
  }

  /** Replaces the watch over the invocations of a detached session; null ends it. */
  void watch(@Nullable StrandedCalls next) {
    if (stranded != null) {
      stranded.stop();
    }
    stranded = next;
    if (next != null) {
      next.start();
    }
  }

  /** Returns whether an invocation of this id was ever sent to this session. */
  boolean wasInvoked(long id) {
    return id <= lastInvocation;
  }

  long addInvocation(OfferedCall call) {
    if (invocations == null) {
      invocations = new LongMap<>();
    }
    lastInvocation = Ids.next(lastInvocation);
    invocations.put(lastInvocation, call);
    return lastInvocation;
  }

  /** Returns the number of open invocations. */
  public int invocationCount() {
    return invocations == null ? 0 : invocations.size();
  }

  void removeInvocation(long id) {
    if (invocations != null) {
      invocations.remove(id);
    }
  }

  /** Passes each open invocation's registered URI and its age in nanoseconds to an action. */
  public void forEachInvocation(ObjLongConsumer<Uri> action) {
    for (OfferedCall call : invocations()) {
      action.accept(call.taker == null ? call.procedure : call.taker.uri, ageOf(call));
    }
  }

  List<OfferedCall> invocations() {
    return values(invocations);
  }

  /** Returns how long this session has had an invocation, in nanoseconds. */
  long ageOf(OfferedCall call) {
    return Math.max(0, peer.loop().now() - call.invokedAt);
  }

  List<OfferedCall> takeInvocations() {
    List<OfferedCall> all = values(invocations);
    invocations = null;
    return all;
  }

  @Nullable LocalCallee registration(long id) {
    return registrations == null ? null : registrations.get(id);
  }

  /** Marks the session's end as orderly, which the callers of its open invocations see. */
  public void retire() {
    registrations().forEach(callee -> callee.isRetiring = true);
  }

  /** Returns the number of registrations. */
  public int registrationCount() {
    return registrations == null ? 0 : registrations.size();
  }

  /** Returns the {@code id}, {@code uri} and {@code match} of each registration. */
  public List<Map<String, Object>> describeRegistrations() {
    return registrations().stream()
        .map(
            it ->
                Map.<String, Object>of(
                    "id",
                    it.registration,
                    "uri",
                    it.uri.text(),
                    "match",
                    it.options.match().wireName()))
        .toList();
  }

  void addRegistration(LocalCallee callee) {
    if (registrations == null) {
      registrations = new LongMap<>();
    }
    registrations.put(callee.registration, callee);
  }

  void removeRegistration(long id) {
    if (registrations != null) {
      registrations.remove(id);
    }
  }

  List<LocalCallee> registrations() {
    return values(registrations);
  }

  private static <V> List<V> values(@Nullable LongMap<V> map) {
    if (map == null) {
      return List.of();
    }
    List<V> all = new ArrayList<>(map.size());
    map.forEach((key, value) -> all.add(value));
    return all;
  }
}
