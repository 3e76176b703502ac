package io.starling.router.session;

import io.starling.router.diagnostics.traffic.Traffic.Measure;
import io.starling.router.loop.BrokenChains;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Cancel;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.Role;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.Unregister;
import io.starling.wamp.message.Unsubscribe;
import io.starling.wamp.message.Yield;

/**
 * Checks a client's messages for their role, request id, rates and payload, and passes them to the
 * broker or the dealer. It has no state, so that it adds nothing to a session's memory.
 *
 * <p>Threads: runs on the session's home loop.
 */
final class Requests {

  private Requests() {}

  /** Handles a message; false if a client does not send such a message in a session. */
  static boolean handle(Session session, Message message) {
    switch (message) {
      case Call call -> {
        session.count(Measure.CALLS, call);
        call(session, call);
      }
      case Yield yield -> {
        if (hasRole(session, Role.CALLEE)
            && maySend(session, yield)
            && RequestRefusals.conforms(session, yield)) {
          session.realm().dealer().yielded(session.participant(), yield);
        }
      }
      case Publish publish -> {
        session.count(Measure.EVENTS, publish);
        if (accepts(session, publish.request(), Role.PUBLISHER)
            && maySend(session, publish, publish.request())
            && isInOrder(session, publish)
            && RequestRefusals.conforms(session, publish)) {
          session
              .realm()
              .broker()
              .publish(session, publish, publish.options().acknowledge() ? session.batch : null);
        }
      }
      case Subscribe subscribe -> {
        if (accepts(session, subscribe.request(), Role.SUBSCRIBER)
            && maySend(session, subscribe, subscribe.request())) {
          session.realm().broker().subscribe(session.subscriber(), subscribe);
        }
      }
      case Unsubscribe unsubscribe -> {
        if (accepts(session, unsubscribe.request(), Role.SUBSCRIBER)
            && session.allowance().isNoFlood()) {
          session.realm().broker().unsubscribe(session.subscriber(), unsubscribe);
        }
      }
      case Register register -> {
        if (accepts(session, register.request(), Role.CALLEE)
            && maySend(session, register, register.request())) {
          session.realm().dealer().register(session.participant(), register);
        }
      }
      case Unregister unregister -> {
        if (accepts(session, unregister.request(), Role.CALLEE)
            && session.allowance().isNoFlood()) {
          session.realm().dealer().unregister(session.participant(), unregister);
        }
      }
      case Cancel cancel -> {
        if (session.allowance().isNoFlood()) {
          session.realm().dealer().cancel(session.participant(), cancel);
        }
      }
      case Error error -> error(session, error);
      default -> {
        return false;
      }
    }
    return true;
  }

  /** A CALL may repeat the id of an open or recently ended progressive call. */
  private static void call(Session session, Call call) {
    boolean continues =
        session.participant().isCalling(call.request())
            || session.participant().hasEndedProgressive(call.request());
    if ((continues ? hasRole(session, Role.CALLER) : accepts(session, call.request(), Role.CALLER))
        && maySend(session, call, call.request())
        && RequestRefusals.conforms(session, call)) {
      session.realm().dealer().call(session.participant(), call);
    }
  }

  private static void error(Session session, Error error) {
    if (error.requestType() != MessageType.INVOCATION) {
      session.violate("ERROR.Type: expected 68 (INVOCATION), found " + error.requestType().code());
    } else if (hasRole(session, Role.CALLEE)
        && RequestRefusals.admits(session, session.allowance(), error)
        && RequestRefusals.conforms(session, error)) {
      session.realm().dealer().error(session.participant(), error);
    }
  }

  /**
   * Returns whether a request may be handled, and is within all rates; if not, it has been refused.
   */
  private static boolean maySend(Session session, Message message, long request) {
    SessionDrain drain = session.drainIfAny();
    if (drain != null && drain.refuses(message, request)) {
      return false;
    }
    return session.allowance().isFree()
        || RequestRefusals.admits(session, session.allowance(), message, request);
  }

  /** Refuses a publication that would overtake a refused one of its chain. */
  private static boolean isInOrder(Session session, Publish publish) {
    if (!session.followsRefusal(publish)) {
      return true;
    }
    session.refuse(session.realm().settings().uri(), publish, BrokenChains.refusal(publish));
    return false;
  }

  private static boolean maySend(Session session, Yield yield) {
    return session.allowance().isFree()
        || RequestRefusals.admits(session, session.allowance(), yield);
  }

  /** Returns whether the client has the role, and the request has the next id. */
  static boolean accepts(Session session, long request, Role role) {
    return hasRole(session, role) && session.isNext(request);
  }

  private static boolean hasRole(Session session, Role role) {
    if (session.realm().settings().strictRoles() && !session.has(role)) {
      session.violate("the role " + role.wireName() + " was not announced in HELLO");
      return false;
    }
    return true;
  }
}
