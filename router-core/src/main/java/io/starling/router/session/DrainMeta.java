package io.starling.router.session;

import io.starling.router.loop.SessionIds;
import io.starling.router.meta.LoopPoll;
import io.starling.router.meta.LoopPoll.Question;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.NodeRequests;
import io.starling.router.meta.Refusal;
import io.starling.router.meta.Signature;
import io.starling.router.port.BuiltInProcedure;
import io.starling.router.protocol.NodeRequest.Done;
import io.starling.router.protocol.NodeRequest.DrainSession;
import io.starling.router.protocol.NodeRequest.SpreadRoutes;
import io.starling.wamp.message.WampUris;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The procedures that {@linkplain SessionDrain drain} a session. A client can drain its own
 * session, and an administrator any session on any node.
 *
 * <p>Threads: belongs to one loop.
 */
final class DrainMeta {

  private final Realm realm;
  private final MetaProcedures meta;

  DrainMeta(Realm realm, MetaProcedures meta) {
    this.realm = realm;
    this.meta = meta;
  }

  void addProcedures() {
    meta.add(
        BuiltInProcedure.SESSION_DRAIN_SELF,
        Signature.NONE.onlyKeywords("moved"),
        DrainMeta::drainSelf);
    meta.addInside(DrainSession.class, this::drainAnywhere);
    meta.serve(DrainSession.class, this::drainHere);
    meta.serve(
        SpreadRoutes.class,
        (_, call, reply) -> call.loop().whenRoutesActive(() -> reply.accept(new Done())));
  }

  private static void drainSelf(MetaCall call) {
    if (!(call.caller() instanceof Session session)) {
      throw new Refusal(WampUris.FEATURE_NOT_SUPPORTED, "only a client's session can drain itself");
    }
    if (call.flagKeyword("moved")) {
      session.discardTestaments(); // The client is alive, and its new session has them.
      session.testamentsChanged();
    }
    SessionDrain drain = begin(session);
    Runnable answer = call::result;
    call.onEnd(() -> drain.cancelWaiting(answer));
    drain.whenDrained(answer);
  }

  private static SessionDrain begin(Session session) {
    SessionDrain drain = session.drain();
    NodeRequests requests = session.realm().meta().requests();
    drain.begin(
        then -> requests.ask(session.loop().nodes().nodes(), new SpreadRoutes(), _ -> then.run()));
    return drain;
  }

  private void drainAnywhere(DrainSession request, MetaCall call) {
    drainHere(
        request,
        call,
        here -> {
          if (!here.isEmpty()) {
            call.result(here);
          } else {
            meta.askOthers(call, request, replies -> answer(call, replies));
          }
        });
  }

  private static void answer(MetaCall call, List<Reply<Map<?, ?>>> replies) {
    for (Map<?, ?> found : Reply.results(replies)) {
      if (!found.isEmpty()) {
        call.result(found);
        return;
      }
    }
    List<String> unknown =
        replies.stream().filter(it -> it.result() == null).<String>map(Reply::node).toList();
    throw new Refusal(
        WampUris.NO_SUCH_SESSION,
        "no node reports the session "
            + call.id(0)
            + (unknown.isEmpty()
                ? ""
                : "; these nodes did not respond, or are too old to drain a session: "
                    + String.join(", ", unknown)));
  }

  /** Passes the session's details, or an empty map if this node does not have the session. */
  private void drainHere(DrainSession request, MetaCall call, Consumer<Map<?, ?>> then) {
    long id = request.session();
    LocalRealm home = id <= 0 ? null : realm.local(SessionIds.loopOf(id));
    if (home == null) {
      then.accept(Map.of());
      return;
    }
    Question<Map<?, ?>> question =
        new Question<>(
            home.loop(),
            () -> {
              Session session = home.session(id);
              if (session == null) {
                return Map.of();
              }
              begin(session);
              return session.details();
            });
    LoopPoll.ask(call, List.of(question), parts -> then.accept(parts.getFirst()));
  }
}
