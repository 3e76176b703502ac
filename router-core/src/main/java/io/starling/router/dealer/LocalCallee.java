package io.starling.router.dealer;

import io.starling.router.diagnostics.traffic.Traffic;
import io.starling.router.diagnostics.traffic.Traffic.Measure;
import io.starling.router.diagnostics.traffic.Traffic.Subject;
import io.starling.router.heap.Lease;
import io.starling.router.port.Passage.Party;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.message.Role;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * A callee whose session is on this node.
 *
 * <p>Threads: final fields may be read anywhere; the rest belongs to the callee's home loop.
 */
final class LocalCallee extends Callee {

  final Participant participant;
  final Lease<RegisterOptions> optionsLease;

  /** Where invocations of this callee are handled. */
  final Invocations home;

  /** Whether this is a last-resort callee, which is how a bridge registers. */
  final boolean isBridge;

  /** Whether the callee still takes part in the registration. */
  boolean active = true;

  /** Whether its removal was announced to other nodes. Guarded by the realm's write section. */
  boolean isWithdrawn;

  /**
   * For a bridge: the procedure for which its other side most recently had no callee. It is cleared
   * by any other answer for that procedure.
   */
  @Nullable Uri unserved;

  private @Nullable Traffic traffic;
  private @Nullable Vacancies vacancies;
  private int open;

  LocalCallee(
      long registration,
      long order,
      Uri uri,
      Lease<RegisterOptions> options,
      Participant participant,
      Invocations home) {
    super(registration, order, uri, options.value());
    this.optionsLease = options;
    this.participant = participant;
    this.home = home;
    this.isBridge = options.value().isLastResort();
    this.isDetached = !participant.peer.link().isAttached();
  }

  @Override
  long session() {
    return participant.peer.id();
  }

  @Override
  Party party() {
    return participant.peer.party();
  }

  @Override
  boolean has(Feature feature) {
    return participant.peer.has(Role.CALLEE, feature);
  }

  int openInvocations() {
    return open;
  }

  boolean isBusy() {
    return options.concurrency() > 0 && open >= options.concurrency();
  }

  /** Returns how many more calls its concurrency limit allows. */
  int freeSlots() {
    return options.concurrency() > 0 ? options.concurrency() - open : Integer.MAX_VALUE;
  }

  /** Returns the loops that wait for this callee to have room. */
  Vacancies vacancies() {
    if (vacancies == null) {
      vacancies = new Vacancies(this);
    }
    return vacancies;
  }

  /** Counts a new invocation whose arguments have this size. */
  void invoked(int bytes, long now) {
    open++;
    if (vacancies != null) {
      vacancies.taken();
    }
    traffic().addMessage(Measure.CALLS, bytes, now);
  }

  /** Counts the end of an invocation; {@code time} is its duration in nanoseconds. */
  void finished(long time, boolean isAnswered, long now) {
    open--;
    if (vacancies != null) {
      vacancies.announce();
    }
    unburdened();
    Traffic counted = traffic();
    counted.add(Measure.TIME, time, now);
    if (!isAnswered) {
      counted.add(Measure.ERRORS, 1, now);
    }
  }

  /** Updates {@link #unserved} with the final answer to a call. */
  void bridged(Uri procedure, Answer answer) {
    if (answer.unknown()) {
      unserved = procedure;
    } else if (unserved != null && unserved.equals(procedure)) {
      unserved = null;
    }
  }

  /** Returns its traffic counters, which are created lazily. */
  private Traffic traffic() {
    Traffic present = traffic;
    if (present == null) {
      present = new Traffic(home.loop().traffic(), new Subject(home.realm(), party(), uri));
      traffic = present;
    }
    return present;
  }
}
