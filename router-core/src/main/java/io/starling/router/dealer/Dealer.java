package io.starling.router.dealer;

import io.starling.router.loop.Loop;
import io.starling.router.meta.MemberNotices;
import io.starling.router.meta.MetaEvents;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.policy.CallPolicies;
import io.starling.router.port.CallTimes;
import io.starling.router.port.Descriptions;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Route.Offering;
import io.starling.router.port.SendResult;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Cancel;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.Unregister;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Yield;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The dealer of one realm on one loop (WAMP, "Remote Procedure Calls"): registrations, the caller's
 * side of calls and the callee's side.
 *
 * <p>Threads: belongs to one loop.
 */
public final class Dealer {

  private final Registrations registrations;
  private final Procedures procedures;
  private final CallAdmission admission;
  private final Calls calls;
  private final Invocations invocations;

  /**
   * Creates the dealer of a realm on a loop.
   *
   * @param meta the procedures that the router answers itself; the dealer adds its own
   * @param events publishes the registration meta events
   * @param written the descriptions that administrators have stored
   * @param policies the call policies of all realms
   * @param siblings the realm's dealers by loop, including this one once it is constructed
   */
  public Dealer(
      Loop loop,
      Rules rules,
      Procedures procedures,
      MetaProcedures meta,
      MetaEvents events,
      Descriptions written,
      CallPolicies policies,
      CallsToNodes toNodes,
      CallsFromNodes fromNodes,
      Dealer[] siblings) {
    this.procedures = procedures;
    VacancyQuestions vacancies = new VacancyQuestions(loop, procedures, meta.requests());
    vacancies.addTo(meta);
    PolicyLookup lookup = new PolicyLookup(loop, rules, procedures, policies, written, meta);
    this.calls =
        new Calls(loop, rules, procedures, new CalleeMail(loop, toNodes), lookup, vacancies, meta);
    this.admission = new CallAdmission(calls, rules, procedures, meta, lookup);
    this.invocations = new Invocations(loop, rules, new CallerMail(loop, fromNodes));
    ProcedureMeta descriptions = new ProcedureMeta(rules, procedures, written, lookup);
    this.registrations =
        new Registrations(
            loop,
            rules,
            procedures,
            invocations,
            descriptions,
            new MemberNotices(events, MemberNotices.Kind.REGISTRATION),
            loser -> evict(siblings, loser, "another session has registered the procedure"));
    new RegistrationMeta(rules, procedures, siblings).addTo(meta);
    new CallProspects(procedures).addTo(meta);
    descriptions.addTo(meta);
  }

  /**
   * Applies another node's added and removed callees to the table that a realm's dealers share;
   * from any thread. If two registrations conflict, the older one wins, unless only the newer one
   * is connected or has {@code force_reregister}.
   *
   * @param siblings the realm's dealers by loop
   */
  public static void install(
      Procedures procedures,
      Dealer[] siblings,
      RemoteNode owner,
      List<Offering> come,
      List<Offering> gone) {
    for (LocalCallee loser : procedures.install(owner, come, gone)) {
      evict(siblings, loser, "already registered on node " + owner.name());
    }
  }

  /**
   * Ends the registration of a callee that another one has replaced; from any thread. A detached
   * session is closed, because its client would otherwise resume and rely on the registration. A
   * draining session keeps the callee, for the calls of nodes that do not know the new one yet.
   */
  private static void evict(Dealer[] siblings, LocalCallee loser, String reason) {
    Loop home = loser.home.loop();
    Loop.postFromOutside(
        home,
        () -> {
          boolean isDraining = loser.isDetached && loser.participant.peer.link().isAttached();
          if (!isDraining && siblings[home.index()].revoke(loser, reason) && loser.isDetached) {
            loser.participant.peer.kill(WampUris.KILLED, reason);
          }
        },
        0);
  }

  /** Handles REGISTER. */
  public void register(Participant callee, Register request) {
    registrations.register(callee, request);
  }

  /** Handles UNREGISTER. */
  public void unregister(Participant callee, Unregister request) {
    registrations.unregister(callee, request);
  }

  /** Ends a registration of a session of this loop. Returns false if it has already ended. */
  boolean revoke(LocalCallee callee, @Nullable String reason) {
    return registrations.revoke(callee, reason);
  }

  /**
   * Ends the registrations and waiting calls that are no longer allowed.
   *
   * @return how many were checked
   */
  public int revokeForbidden(Participant session, Predicate<AccessRequest> isRevoked) {
    return registrations.revokeForbidden(session, isRevoked)
        + (calls.hasPolicies() ? calls.policies().revokeForbidden(session, isRevoked) : 0);
  }

  /** Returns the call durations, which any thread can read. */
  public CallTimes callTimes() {
    return calls.ended().times();
  }

  /** Handles CALL. */
  public void call(Participant caller, Call request) {
    admission.call(caller, request);
  }

  /** Handles a call from the router itself, without a permission check. */
  public void callFromInside(Participant caller, Call request) {
    admission.callFromInside(caller, request);
  }

  /** Ends an open call because its next chunk is refused. */
  public void refuseChunk(Participant caller, long request, Uri error, Payload payload) {
    calls.refuseChunk(caller, request, error, payload);
  }

  /** Handles CANCEL. */
  public void cancel(Participant caller, Cancel request) {
    calls.cancel(caller, request);
  }

  /** Interrupts a call's callee if it supports that. The call stays open until it answers. */
  public void interrupt(Participant caller, long request) {
    calls.interrupt(caller, request);
  }

  /** Handles YIELD. */
  public void yielded(Participant callee, Yield message) {
    invocations.yielded(callee, message);
  }

  /** Handles ERROR of type INVOCATION. */
  public void error(Participant callee, Error message) {
    invocations.error(callee, message);
  }

  /** Handles an INVOCATION that could not be sent. */
  public void undeliveredInvocation(Participant callee, long invocation, SendResult why) {
    invocations.undelivered(callee, invocation, why);
  }

  /** Handles a RESULT or ERROR that could not be sent. */
  public void undeliveredAnswer(Participant caller, long call, SendResult why) {
    calls.undelivered(caller, call, why);
  }

  /** Answers the open calls of a session that the router is about to end. */
  public void answerCalls(Participant caller) {
    calls.answer(caller);
  }

  /** Ends a session's idempotent calls without an answer, because its client will repeat them. */
  public void dropIdempotentCalls(Participant caller) {
    caller.calls().stream().filter(PendingCall::isMarkedIdempotent).forEach(calls::drop);
  }

  /** Sets whether a session is detached, so that other callees take its share of new calls. */
  public void setDetached(Participant participant, boolean isDetached) {
    registrations.setDetached(participant, isDetached);
    boolean isCallee = participant.registrationCount() > 0 || participant.invocationCount() > 0;
    if (!isDetached) {
      participant.watch(null);
    } else if (isCallee && participant.stranded == null && !participant.peer.link().isAttached()) {
      participant.watch(new StrandedCalls(participant, procedures));
    }
  }

  /** Routes no more calls to a draining session. Its open invocations continue. */
  public void stopRouting(Participant participant) {
    registrations.stopRouting(participant);
  }

  /** Withdraws the registrations of a leaving session. */
  public void withdraw(Participant participant) {
    registrations.withdraw(participant);
  }

  /** Ends the invocations and calls of a leaving session. */
  public void leave(Participant participant) {
    participant.watch(null);
    invocations.leave(participant);
    calls.leave(participant);
  }
}
