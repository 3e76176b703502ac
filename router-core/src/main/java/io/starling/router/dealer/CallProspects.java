package io.starling.router.dealer;

import io.starling.router.loop.Loop;
import io.starling.router.meta.LoopPoll;
import io.starling.router.meta.LoopPoll.Question;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.port.Rejection;
import io.starling.router.protocol.NodeRequest.ListCallees;
import io.starling.router.protocol.NodeRequest.ListCallees.Prospect;
import io.starling.router.realm.ReservedUris;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Shows administrators how a call would be routed now: the matching registration, and why each
 * callee would refuse it, if it would. No call is sent.
 *
 * <p>Threads: belongs to one loop.
 */
final class CallProspects {

  private final Procedures procedures;

  CallProspects(Procedures procedures) {
    this.procedures = procedures;
  }

  void addTo(MetaProcedures meta) {
    meta.serve(ListCallees.class, this::ofThisNode);
    meta.addInside(ListCallees.class, (request, call) -> ofAllNodes(request, call, meta));
  }

  private @Nullable Registration match(Uri procedure) {
    return ReservedUris.contain(procedure) ? null : procedures.match(procedure);
  }

  private void ofAllNodes(ListCallees request, MetaCall call, MetaProcedures meta) {
    Registration registration = match(request.uri());
    if (registration == null) {
      call.result(Map.of("is_of_router", meta.contain(request.uri())));
      return;
    }
    ofThisNode(
        request,
        call,
        here ->
            meta.surveyOthers(
                call,
                request,
                replies -> {
                  Map<String, Object> route = told(registration, here, replies);
                  route.put("has_connector", meta.hasConnector(request.uri()));
                  call.result(route);
                }));
  }

  /** Reports this node's callees, each with its session and its reason to refuse calls. */
  private void ofThisNode(ListCallees request, MetaCall call, Consumer<List<Prospect>> then) {
    Registration registration = match(request.uri());
    List<Question<Prospect>> questions = new ArrayList<>();
    for (int i = 0; registration != null && i < registration.size(); i++) {
      if (registration.callee(i) instanceof LocalCallee callee) {
        Loop home = callee.home.loop();
        questions.add(new Question<>(home, () -> told(callee, request.uri())));
      }
    }
    LoopPoll.ask(call, questions, then);
  }

  /** The order of the values is part of the cluster protocol. */
  private static Prospect told(LocalCallee callee, Uri procedure) {
    return new Prospect(
        callee.session(),
        Arrays.asList(state(callee, procedure), label(callee.home.refusal(callee))));
  }

  private static Map<String, Object> state(LocalCallee callee, Uri procedure) {
    LongSummaryStatistics ages =
        callee.participant.invocations().stream()
            .filter(call -> call.procedure.equals(procedure))
            .mapToLong(callee.participant::ageOf)
            .summaryStatistics();
    return Map.of(
        "open", ages.getCount(),
        "oldest_ms", TimeUnit.NANOSECONDS.toMillis(Math.max(0, ages.getMax())),
        "is_unserved", callee.unserved != null && callee.unserved.equals(procedure));
  }

  private static @Nullable String label(@Nullable Rejection rejection) {
    return rejection == null ? null : rejection.name().toLowerCase(Locale.ROOT);
  }

  /** Merges the reports. A callee that no node has reported is shown as unreachable. */
  private static Map<String, Object> told(
      Registration registration, List<Prospect> here, List<Reply<List<Prospect>>> replies) {
    Map<Long, List<?>> reports = new LinkedHashMap<>();
    here.forEach(callee -> reports.put(callee.session(), callee.facts()));
    for (List<Prospect> node : Reply.results(replies)) {
      node.forEach(callee -> reports.put(callee.session(), callee.facts()));
    }
    List<Map<String, @Nullable Object>> callees = new ArrayList<>();
    for (int i = 0; i < registration.size(); i++) {
      Callee callee = registration.callee(i);
      Map<String, @Nullable Object> told = new LinkedHashMap<>();
      told.put("session", callee.session());
      told.put("node", callee instanceof RemoteCallee remote ? remote.node.name() : null);
      told.put("is_bridge", callee.options.isLastResort());
      told.put("labels", Labels.of(callee));
      List<?> report = reports.get(callee.session());
      told.put("refusal", report == null ? label(Rejection.UNREACHABLE) : report.getLast());
      if (report != null && report.getFirst() instanceof Map<?, ?> state) {
        state.forEach((key, value) -> told.put(String.valueOf(key), value));
      }
      callees.add(told);
    }
    Map<String, Object> all = RegistrationMeta.details(registration);
    all.put("callees", callees);
    return all;
  }
}
