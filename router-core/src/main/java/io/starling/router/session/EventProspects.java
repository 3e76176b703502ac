package io.starling.router.session;

import io.starling.router.loop.Peer;
import io.starling.router.meta.LoopPoll;
import io.starling.router.meta.LoopPoll.Question;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.port.Principal.Rights;
import io.starling.router.protocol.NodeRequest.ListSubscribers;
import io.starling.router.realm.Rules;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports to administrators which of a user's subscriptions would get an event now, and which
 * sessions are slow receivers. It publishes nothing.
 *
 * <p>Threads: belongs to one loop.
 */
final class EventProspects {

  /** Each loop reports only a sample of a user's sessions. */
  private static final int SESSIONS_MAX = 20;

  private final Realm realm;
  private final Rules rules;

  EventProspects(Realm realm, Rules rules) {
    this.realm = realm;
    this.rules = rules;
  }

  void addTo(MetaProcedures meta) {
    meta.gather(ListSubscribers.class, this::ofThisNode, this::answer);
  }

  private void answer(MetaCall call, List<?> here, List<Reply<List<?>>> replies) {
    List<@Nullable Object> sessions = new ArrayList<>(here);
    Reply.results(replies).forEach(sessions::addAll);
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("is_open", rules.isOpenToClients(Uri.of(call.text(0)), MatchPolicy.EXACT));
    answer.put("sessions", sessions);
    call.result(answer, replies);
  }

  private void ofThisNode(ListSubscribers request, MetaCall call, Consumer<List<?>> then) {
    List<Question<List<Object>>> questions = new ArrayList<>();
    for (LocalRealm local : realm.locals()) {
      questions.add(
          new Question<>(
              local.loop(),
              () ->
                  local.sessions().stream()
                      .filter(session -> isMeant(session, request.client()))
                      .limit(SESSIONS_MAX)
                      .<Object>map(session -> told(session, request.topic()))
                      .toList()));
    }
    LoopPoll.ask(
        call, questions, parts -> then.accept(parts.stream().flatMap(List::stream).toList()));
  }

  static boolean isMeant(Peer session, String whom) {
    return session.principal().authid().equals(whom)
        || whom.equals("" + session.id())
        || whom.equals(session.link().clientId());
  }

  private Map<String, Object> told(Session session, Uri topic) {
    Map<String, Object> told = new LinkedHashMap<>();
    told.put("session", session.id());
    told.put("authid", session.principal().authid());
    told.put("authrole", session.principal().authrole());
    if (!session.principal().bindingGroups().isEmpty()) {
      // The name of this key is part of the cluster protocol.
      told.put("declined_groups", List.copyOf(session.principal().bindingGroups()));
    }
    Rights rights = session.principal().rights();
    told.put("is_external", rights.isVouched());
    if (rights.isVouched()) {
      told.put("groups", List.copyOf(rights.roles()));
    }
    told.put("subscriptions", session.subscriptions(topic));
    told.put("is_slow", session.link().isAbove(rules.limits().outboundSoft()));
    if (session.link().clientId() != null) {
      told.put("client_id", session.link().clientId());
    }
    return told;
  }
}
