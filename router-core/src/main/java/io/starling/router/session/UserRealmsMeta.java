package io.starling.router.session;

import io.starling.router.meta.Argument;
import io.starling.router.meta.LoopPoll;
import io.starling.router.meta.LoopPoll.Question;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.Signature;
import io.starling.wamp.message.Payload;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Finds the realms in which a user name or a session id has an open session, on all nodes. Clients
 * cannot call it, because the result covers all realms.
 *
 * <p>Threads: belongs to one loop.
 */
final class UserRealmsMeta {

  private static final String REALMS = "starling.nodes.realms_joined";
  private static final Signature USER_OR_SESSION = Signature.of(Argument.TEXT);

  private final Sessions sessions;

  UserRealmsMeta(Sessions sessions) {
    this.sessions = sessions;
  }

  void addTo(MetaProcedures meta) {
    meta.addPart(
        REALMS, USER_OR_SESSION, call -> ofThisNode(call, here -> call.result(List.copyOf(here))));
    meta.addInside(
        REALMS, USER_OR_SESSION, call -> ofThisNode(call, here -> askOthers(meta, call, here)));
  }

  private static void askOthers(MetaProcedures meta, MetaCall call, Set<String> realms) {
    meta.<List<?>>askOthers(
        call,
        REALMS,
        Payload.of(call.text(0)),
        result -> (List<?>) Objects.requireNonNull(result.getFirst()),
        replies -> {
          Reply.results(replies).forEach(node -> node.forEach(uri -> realms.add((String) uri)));
          call.result(List.copyOf(realms));
        });
  }

  private void ofThisNode(MetaCall call, Consumer<Set<String>> then) {
    String wanted = call.text(0);
    LoopPoll.ask(
        call,
        sessions.ofAllLoops().stream()
            .map(each -> new Question<>(each.loop(), () -> ofLoop(each, wanted)))
            .toList(),
        loops -> {
          Set<String> realms = new TreeSet<>();
          loops.forEach(realms::addAll);
          then.accept(realms);
        });
  }

  private static Set<String> ofLoop(Sessions sessions, String wanted) {
    Set<String> realms = new TreeSet<>();
    sessions.forEachSession(
        session -> {
          if (EventProspects.isMeant(session, wanted)) {
            realms.add(session.realm().settings().uri().text());
          }
        });
    return realms;
  }
}
