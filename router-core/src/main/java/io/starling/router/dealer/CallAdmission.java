package io.starling.router.dealer;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.policy.CallPolicies.Active;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.Counter;
import io.starling.router.port.Fate;
import io.starling.router.port.LimitExceeded;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Resource;
import io.starling.router.port.Span;
import io.starling.router.port.Told;
import io.starling.router.realm.Errors;
import io.starling.router.realm.ReservedUris;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Role;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks each CALL, and then refuses it or opens it. An open call goes to a callee, a call policy
 * or a built-in procedure, and belongs to {@link Calls}.
 *
 * <p>Threads: belongs to the caller's loop.
 */
final class CallAdmission {

  static final String ROUTING_KEY_MISSING =
      "CALL.Options.rkey is missing; this procedure's policy jump_consistent_hash requires it";
  private static final String FORGED_TASK =
      "only the router can set the keyword argument that the call policy names in details_arg";

  private final Calls calls;
  private final Loop loop;
  private final Rules rules;
  private final Procedures procedures;
  private final MetaProcedures meta;
  private final PolicyLookup lookup;

  CallAdmission(
      Calls calls, Rules rules, Procedures procedures, MetaProcedures meta, PolicyLookup lookup) {
    this.calls = calls;
    this.loop = calls.loop();
    this.rules = rules;
    this.procedures = procedures;
    this.meta = meta;
    this.lookup = lookup;
  }

  /** Handles CALL: a new one, or the next chunk of one that is open. */
  void call(Participant caller, Call request) {
    if (endsForOptions(caller.peer, request)) {
      return;
    }
    PendingCall open = caller.call(request.request());
    if (open != null) {
      calls.chunks().next(open, request);
    } else if (!caller.hasEndedProgressive(request.request())) {
      begin(caller, request);
    }
  }

  private boolean endsForOptions(Peer caller, Call request) {
    if (request.options().progress()
        && !caller.has(Role.CALLER, Feature.PROGRESSIVE_CALL_INVOCATIONS)) {
      caller.violate(
          request,
          "CALL.Options.progress: progressive_call_invocations was not announced in HELLO");
      return true;
    }
    return rules.endsForPassthru(
        caller, Role.CALLER, request.options().passthru(), request, "CALL.Options");
  }

  private void begin(Participant caller, Call request) {
    Uri procedure = request.procedure();
    if (!rules.isValid(procedure, MatchPolicy.EXACT)) {
      refuse(caller, request, WampUris.INVALID_URI, "not a valid procedure: " + procedure);
      return;
    }
    Uri denial = rules.refusal(caller.peer, Action.CALL, procedure, MatchPolicy.EXACT);
    if (denial != null) {
      String text =
          rules.refusalMessage(denial, caller.peer, Action.CALL, procedure, MatchPolicy.EXACT);
      refuse(caller, request, denial, text);
    } else if (request.options().discloseMe() && rules.forbidsDisclosure()) {
      refuse(
          caller,
          request,
          WampUris.OPTION_DISALLOWED_DISCLOSE_ME,
          "this realm does not allow caller disclosure");
    } else if (request.options().isPartitioned()
        && request.options().routingKey() == null
        && rules.hasBondyOptions()) {
      refuse(
          caller,
          request,
          WampUris.INVALID_ARGUMENT,
          "CALL.Options.rkey is missing; runmode partition requires it");
    } else {
      enter(caller, request);
    }
  }

  private void enter(Participant caller, Call request) {
    int size = CallSize.of(request.procedure(), request.options());
    LimitExceeded limitExceeded = caller.peer.enter(Resource.CALLS, caller.callCount(), size);
    if (limitExceeded == null) {
      route(caller, request);
    } else {
      loop.count(Counter.CALLS_REFUSED_PENDING);
      refuse(caller, request, Errors.of(MessageType.CALL, request.request(), limitExceeded));
    }
  }

  /**
   * Handles a call that the router itself makes, without a permission check. Built-in procedures
   * are not called that way, because they check the session that calls them.
   */
  void callFromInside(Participant caller, Call request) {
    Uri procedure = request.procedure();
    if (!caller.peer.runsTask()
        && (meta.isOfTheCore(procedure) || meta.isInternalService(procedure))) {
      answerItself(open(caller, request), request);
    } else if (!rules.isOpenToClients(procedure, MatchPolicy.EXACT)) {
      refuse(
          caller,
          request,
          WampUris.NO_SUCH_PROCEDURE,
          "there is no procedure " + procedure + "; the URI is reserved for the router");
    } else {
      route(caller, request);
    }
  }

  private void route(Participant caller, Call request) {
    Uri procedure = request.procedure();
    boolean reserved = ReservedUris.contain(procedure);
    Registration registration = reserved ? null : procedures.match(procedure);
    if ((registration == null || registration.isLastResort) && meta.contain(procedure)) {
      answerItself(open(caller, request), request);
      return;
    }
    Active policy = reserved ? null : calls.attempts().policyOf(caller.peer, request, registration);
    if (forgesTask(caller.peer, lookup.detailsArg(procedure, policy), request.payload())) {
      releaseAndRefuse(caller, request, invalidArgument(request, FORGED_TASK));
    } else if (policy != null) {
      calls.policies().begin(open(caller, request), policy, request.payload());
    } else if (registration == null) {
      List<String> outOfReach = reserved ? List.of() : loop.nodes().outOfReach();
      releaseAndRefuse(caller, request, unregistered(request, outOfReach));
    } else if (registration.policy == InvocationPolicy.JUMP_CONSISTENT_HASH
        && request.options().routingKey() == null) {
      releaseAndRefuse(caller, request, invalidArgument(request, ROUTING_KEY_MISSING));
    } else {
      calls.offers().offer(open(caller, request), registration, request.payload());
    }
  }

  private boolean forgesTask(Peer caller, @Nullable String keyword, Payload arguments) {
    try {
      return keyword != null
          && !caller.runsTask()
          && loop.payloads().hasKeyword(arguments, keyword);
    } catch (ProtocolViolation _) {
      return true; // The callee's parser may be more lenient.
    }
  }

  /** Returns the error for a call for which this node knows no registration. */
  private static Error unregistered(Call request, List<String> outOfReach) {
    String text = "no callee has registered " + request.procedure();
    if (outOfReach.isEmpty()) {
      return Errors.notDispatched(request.request(), WampUris.NO_SUCH_PROCEDURE, text);
    }
    return Errors.notDispatched(
        request.request(),
        WampUris.NETWORK_FAILURE,
        text + " on a reachable node; unreachable nodes: " + String.join(", ", outOfReach));
  }

  private static Error invalidArgument(Call request, String text) {
    return Errors.of(MessageType.CALL, request.request(), WampUris.INVALID_ARGUMENT, text);
  }

  /** Returns the custom attributes that the callee gets. */
  private Map<String, Object> attributes(Participant caller, CallOptions options) {
    if (options.attributes().isEmpty() || caller.peer.runsTask()) {
      return options.attributes();
    }
    Map<String, Object> relayed = rules.relayed(options.attributes());
    if (!PendingCall.isAttempt(caller, options)) {
      return relayed;
    }
    Map<String, Object> marked = new HashMap<>(relayed);
    marked.put(Told.CONSUMER, true);
    return marked;
  }

  private PendingCall open(Participant caller, Call request) {
    loop.count(Counter.CALLS);
    CallOptions options = request.options();
    Told told =
        Told.of(
            null, rules.trustLevel(caller.peer), options.passthru(), attributes(caller, options));
    Span span = calls.trace().call(request.procedure(), told);
    PendingCall call =
        new PendingCall(
            calls,
            caller,
            request,
            told.after(span),
            rules.discloses(
                caller.peer,
                Action.CALL,
                request.procedure(),
                rules.wantsDisclosure(options.discloseMe(), options.hidesMe())));
    if (span.isRecorded()) {
      call.extras().span = span;
    }
    calls.attempts().setLimits(call);
    caller.addCall(call);
    if (loop.isObserved(calls.realm())) {
      loop.tell(
          new Passage(
              calls.realm(), call.procedure, request, call.from(), Party.ROUTER, Fate.RECEIVED));
    }
    return call;
  }

  private void answerItself(PendingCall call, Call request) {
    if (call.timeoutMillis() > 0) {
      calls.timeouts().start(call);
    }
    calls.answerItself(call, request);
  }

  /** Refuses a call that already counts against its caller's limits. */
  private void releaseAndRefuse(Participant caller, Call request, Error refusal) {
    caller.peer.leave(Resource.CALLS, CallSize.of(request.procedure(), request.options()));
    refuse(caller, request, refusal);
  }

  private void refuse(Participant caller, Call request, Uri error, String text) {
    refuse(caller, request, Errors.of(MessageType.CALL, request.request(), error, text));
  }

  private void refuse(Participant caller, Call request, Error refusal) {
    calls.ended().addRefused(caller, request.procedure(), refusal.error());
    caller.ended(request.request(), request.options());
    caller.peer.refuse(calls.realm(), request, refusal);
  }
}
