package io.starling.router.session;

import io.starling.router.loop.SessionIds;
import io.starling.router.meta.Argument;
import io.starling.router.meta.LoopPoll;
import io.starling.router.meta.LoopPoll.Question;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.Refusal;
import io.starling.router.meta.Signature;
import io.starling.router.port.RemoteNode;
import io.starling.router.protocol.NodeRequest.InspectSession;
import io.starling.wamp.message.WampUris;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Finds a session on any node, and reports its age, registrations and subscriptions. Only the
 * router can call this.
 *
 * <p>Threads: belongs to one loop.
 */
final class SessionInspection {

  private static final String HOME = "starling.nodes.session_home";
  private static final Signature ID = Signature.of(Argument.ID);

  /** Each list is cut at about this size, so that it fits in a message between nodes. */
  private static final int LIST_BYTES_MAX = 256 << 10;

  private static final int ROUTE_BYTES = 32;

  private final Realm realm;

  SessionInspection(Realm realm) {
    this.realm = realm;
  }

  void addTo(MetaProcedures meta) {
    meta.addInside(HOME, ID, SessionInspection::findNode);
    meta.serve(InspectSession.class, this::findHere);
    meta.addInside(
        InspectSession.class,
        (request, call) ->
            findHere(
                request,
                call,
                here -> {
                  if (here.isEmpty()) {
                    findElsewhere(meta, request, call);
                  } else {
                    call.result(here);
                  }
                }));
  }

  /**
   * Answers with the name of the linked node that a session id belongs to, or with an empty result.
   */
  private static void findNode(MetaCall call) {
    int tag = SessionIds.tagOf(call.id(0));
    call.result(
        call.loop().nodes().nodes().stream()
            .filter(node -> node.tag() == tag)
            .map(RemoteNode::name)
            .limit(1)
            .toArray());
  }

  /** The result has the key {@code node} only if the session is on another node. */
  private static void findElsewhere(MetaProcedures meta, InspectSession request, MetaCall call) {
    meta.askOthers(
        call,
        request,
        replies -> {
          for (Reply<Map<?, ?>> reply : replies) {
            Map<?, ?> found = reply.result();
            if (found != null && !found.isEmpty()) {
              Map<Object, Object> named = new HashMap<>(found);
              named.put("node", reply.node());
              call.result(named);
              return;
            }
          }
          throw new Refusal(WampUris.NO_SUCH_SESSION, "no node reports the session " + call.id(0));
        });
  }

  /** Passes an empty map if this node does not have the session. */
  private void findHere(InspectSession request, MetaCall call, Consumer<Map<?, ?>> then) {
    long id = request.session();
    long after = call.positiveKeyword("after", 0);
    LocalRealm home = id <= 0 ? null : realm.local(SessionIds.loopOf(id));
    if (home == null) {
      then.accept(Map.of());
      return;
    }
    Question<Map<String, Object>> question =
        new Question<>(
            home.loop(),
            () -> {
              Session session = home.session(id);
              return session == null ? Map.of() : view(session, after);
            });
    LoopPoll.ask(call, List.of(question), parts -> then.accept(parts.getFirst()));
  }

  /** Lists only subscriptions with an id above {@code after}, so that all can be read in turn. */
  private static Map<String, Object> view(Session session, long after) {
    List<Map<String, Object>> registrations = session.participant().describeRegistrations();
    List<Map<String, Object>> subscriptions = session.subscriber().describeSubscriptions();
    return Map.of(
        "joined_at", session.joinedMillis() / 1_000,
        "listener", session.origin().listener(),
        "queued_bytes", session.link().queuedBytes(),
        "registration_count", registrations.size(),
        "registrations", bounded(registrations),
        "subscription_count", subscriptions.size(),
        "subscriptions",
            bounded(
                subscriptions.stream()
                    .filter(route -> idOf(route) > after)
                    .sorted(Comparator.comparingLong(SessionInspection::idOf))
                    .toList()));
  }

  private static long idOf(Map<String, Object> route) {
    return (Long) Objects.requireNonNull(route.get("id"));
  }

  private static List<Map<String, Object>> bounded(List<Map<String, Object>> routes) {
    List<Map<String, Object>> kept = new ArrayList<>();
    long bytes = 0;
    for (Map<String, Object> route : routes) {
      bytes += ROUTE_BYTES + String.valueOf(route.get("uri")).length();
      if (bytes > LIST_BYTES_MAX) {
        break;
      }
      kept.add(route);
    }
    return kept;
  }
}
