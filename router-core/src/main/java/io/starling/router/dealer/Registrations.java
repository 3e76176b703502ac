package io.starling.router.dealer;

import io.starling.router.heap.Lease;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.meta.MemberNotices;
import io.starling.router.meta.Refusal;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.Counter;
import io.starling.router.port.Descriptions;
import io.starling.router.port.Fate;
import io.starling.router.port.LimitExceeded;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Resource;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Errors;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.message.Registered;
import io.starling.wamp.message.Revocation;
import io.starling.wamp.message.Role;
import io.starling.wamp.message.Unregister;
import io.starling.wamp.message.Unregistered;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * REGISTER and UNREGISTER on one loop.
 *
 * <p>Threads: belongs to one loop.
 */
final class Registrations {

  /** The fixed cost of a registration covers options without custom attributes. */
  private static final int PREPAID_BYTES = 64;

  private final Loop loop;
  private final Rules rules;
  private final Procedures procedures;
  private final Invocations invocations;
  private final ProcedureMeta descriptions;
  private final MemberNotices notices;

  /** Takes the callees of any loop that a new registration has replaced. */
  private final Consumer<LocalCallee> displaced;

  Registrations(
      Loop loop,
      Rules rules,
      Procedures procedures,
      Invocations invocations,
      ProcedureMeta descriptions,
      MemberNotices notices,
      Consumer<LocalCallee> displaced) {
    this.displaced = displaced;
    this.loop = loop;
    this.rules = rules;
    this.procedures = procedures;
    this.invocations = invocations;
    this.descriptions = descriptions;
    this.notices = notices;
  }

  void register(Participant participant, Register request) {
    Uri uri = request.procedure();
    MatchPolicy match = request.options().match();
    if (!rules.isOpenToClients(uri, match)) {
      refuse(
          participant,
          request,
          WampUris.INVALID_URI,
          "clients cannot register the procedure " + uri);
      return;
    }
    Uri denial = rules.refusal(participant.peer, Action.REGISTER, uri, match);
    String problem = Locality.problem(request.options());
    if (problem == null) {
      problem = Labels.problem(request.options());
    }
    if (problem == null) {
      problem = TaskConcurrency.problem(request.options());
    }
    if (denial != null) {
      String text = rules.refusalMessage(denial, participant.peer, Action.REGISTER, uri, match);
      refuse(participant, request, denial, text);
    } else if (problem != null) {
      refuse(participant, request, WampUris.INVALID_ARGUMENT, problem);
    } else if (request.options().discloseCaller() && rules.forbidsDisclosure()) {
      refuse(
          participant,
          request,
          WampUris.OPTION_DISALLOWED_DISCLOSE_ME,
          "this realm does not allow caller disclosure");
    } else {
      add(participant, withoutIgnoredOptions(participant, request));
    }
  }

  /** Clears the options that have no effect for this session or in this realm. */
  private Register withoutIgnoredOptions(Participant participant, Register request) {
    RegisterOptions options = request.options();
    if (options.forceReregister()
        && !rules.mayReplace(participant.peer, request.procedure(), options.match())) {
      options = options.withForceReregister(false);
    }
    if (options.discloseCaller() && rules.settings().compatibility().ignoresDiscloseCaller()) {
      options = options.withDiscloseCaller(false);
    }
    if (!rules.hasBondyOptions()) {
      procedures.bondyOptions.logIgnored(rules.settings().uri(), options);
    }
    return new Register(request.request(), options, request.procedure());
  }

  private void add(Participant participant, Register request) {
    Peer peer = participant.peer;
    try {
      descriptions.check(peer, request.options().attributes().get(Descriptions.OPTION));
    } catch (Refusal refusal) {
      refuse(participant, request, refusal.error(), refusal.text());
      return;
    }
    // Options are charged first, so that they count against the lower limit of registrations.
    Lease<RegisterOptions> options = Lease.of(request.options(), PREPAID_BYTES, peer);
    if (options == null) {
      refuse(participant, request, peer.memoryExceeded());
      return;
    }
    LimitExceeded limit =
        peer.enter(
            Resource.REGISTRATIONS, participant.registrationCount(), request.procedure().length());
    if (limit == null) {
      procedures.inWriteSection(() -> addInOrder(participant, request, options));
    } else {
      options.release();
      refuse(participant, request, limit);
    }
  }

  private void addInOrder(
      Participant participant, Register request, Lease<RegisterOptions> options) {
    if (participant.peer.link().isAttached()) {
      procedures.makeRoom(request.options(), request.procedure()).forEach(displaced);
    }
    Registration present = procedures.find(request.options(), request.procedure());
    String conflict =
        procedures.add(
            request.procedure(),
            options,
            participant,
            invocations,
            callee -> {
              participant.addRegistration(callee);
              participant.peer.send(new Registered(request.request(), callee.registration));
            });
    if (conflict != null) {
      options.release();
      participant.peer.leave(Resource.REGISTRATIONS, request.procedure().length());
      refuse(participant, request, conflictError(present, request), conflict);
      return;
    }
    Registration added = procedures.find(request.options(), request.procedure());
    if (added != null) {
      if (present == null) {
        notices.created(participant.peer, () -> RegistrationMeta.details(added));
      }
      notices.joined(participant.peer, added.id);
    }
  }

  private Uri conflictError(@Nullable Registration present, Register request) {
    return present != null
            && present.policy != InvocationPolicy.SINGLE
            && present.policy != request.options().invoke()
        ? rules.settings().compatibility().policyConflict()
        : WampUris.PROCEDURE_ALREADY_EXISTS;
  }

  private void refuse(Participant participant, Register request, LimitExceeded limit) {
    loop.count(Counter.REGISTRATIONS_REFUSED_LIMIT);
    refuse(participant, request, Errors.of(MessageType.REGISTER, request.request(), limit));
  }

  private void refuse(Participant participant, Register request, Uri error, String text) {
    refuse(participant, request, Errors.of(MessageType.REGISTER, request.request(), error, text));
  }

  private void refuse(Participant participant, Register request, Error refusal) {
    participant.peer.refuse(rules.settings().uri(), request, refusal);
  }

  /** Handles UNREGISTER. Running invocations may still be answered. */
  void unregister(Participant participant, Unregister request) {
    LocalCallee callee = participant.registration(request.registration());
    if (callee == null) {
      participant.peer.send(
          Errors.of(
              MessageType.UNREGISTER,
              request.request(),
              WampUris.NO_SUCH_REGISTRATION,
              "this session has no registration " + request.registration()));
      return;
    }
    callee.isRetiring = true;
    remove(participant, callee);
    participant.peer.send(new Unregistered(request.request()));
  }

  private void remove(Participant participant, LocalCallee callee) {
    stopRouting(callee);
    participant.removeRegistration(callee.registration);
    participant.peer.leave(Resource.REGISTRATIONS, callee.uri.length());
    participant.peer.letGo(callee.descriptionBytes);
    callee.optionsLease.release();
  }

  /** Stops the calls to a session. It keeps its registration ids, so that UNREGISTER succeeds. */
  void stopRouting(Participant participant) {
    participant.registrations().forEach(this::stopRouting);
  }

  private void stopRouting(LocalCallee callee) {
    if (callee.active) {
      callee.active = false;
      procedures.inWriteSection(() -> removeInOrder(callee.participant.peer, callee));
    }
  }

  private void removeInOrder(Peer leaver, LocalCallee callee) {
    procedures.remove(callee);
    notices.left(leaver, callee.registration);
    if (procedures.get(callee.registration) == null) {
      notices.deleted(leaver, callee.registration);
    }
  }

  /** Ends the registrations that are no longer allowed, and returns how many it checked. */
  int revokeForbidden(Participant participant, Predicate<AccessRequest> isRevoked) {
    List<LocalCallee> callees = participant.registrations();
    for (LocalCallee callee : callees) {
      if (isRevoked.test(AccessRequest.of(callee.uri, callee.options))) {
        loop.count(Counter.REGISTRATIONS_REVOKED);
        recordEnd(callee, Fate.REVOKED);
        revoke(callee, "no longer authorized");
      }
    }
    return callees.size();
  }

  /**
   * Ends a registration of a session of this loop; running invocations may still be answered.
   *
   * @param reason a human-readable message, or null
   * @return false if it had already ended
   */
  boolean revoke(LocalCallee callee, @Nullable String reason) {
    if (!callee.active) {
      return false;
    }
    Peer peer = callee.participant.peer;
    remove(callee.participant, callee);
    if (peer.has(Role.CALLEE, Feature.REGISTRATION_REVOCATION)) {
      peer.send(new Unregistered(0, new Revocation(callee.registration, reason)));
    }
    return true;
  }

  /** Marks the session's callees as detached or connected. */
  void setDetached(Participant participant, boolean isDetached) {
    for (LocalCallee callee : participant.registrations()) {
      if (callee.isDetached != isDetached) {
        procedures.setDetached(callee, isDetached);
      }
    }
  }

  /** Removes the registrations of a leaving session. */
  void withdraw(Participant participant) {
    for (LocalCallee callee : participant.registrations()) {
      if (callee.isBridge) {
        recordEnd(callee, Fate.BRIDGE_DISCONNECTED);
      }
      remove(participant, callee);
    }
  }

  private void recordEnd(LocalCallee callee, Fate cause) {
    Register request = new Register(1, callee.options, callee.uri);
    Uri realm = rules.settings().uri();
    loop.lost(new Passage(realm, callee.uri, request, Party.ROUTER, callee.party(), cause));
  }
}
