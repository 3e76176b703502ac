package io.starling.router.session;

import io.starling.router.meta.LoopPoll;
import io.starling.router.meta.LoopPoll.Question;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.protocol.NodeRequest.RealmsJoined;
import java.util.List;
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

  private final Sessions sessions;

  UserRealmsMeta(Sessions sessions) {
    this.sessions = sessions;
  }

  void addTo(MetaProcedures meta) {
    meta.gather(
        RealmsJoined.class,
        this::ofThisNode,
        (call, here, replies) -> {
          Set<String> realms = new TreeSet<>(here);
          Reply.results(replies).forEach(realms::addAll);
          call.result(List.copyOf(realms));
        });
  }

  private void ofThisNode(RealmsJoined request, MetaCall call, Consumer<List<String>> then) {
    LoopPoll.ask(
        call,
        sessions.ofAllLoops().stream()
            .map(each -> new Question<>(each.loop(), () -> ofLoop(each, request.client())))
            .toList(),
        loops -> {
          Set<String> realms = new TreeSet<>();
          loops.forEach(realms::addAll);
          then.accept(List.copyOf(realms));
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
