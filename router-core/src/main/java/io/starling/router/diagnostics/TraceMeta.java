package io.starling.router.diagnostics;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Observers;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.NodeRequests;
import io.starling.router.port.CallOutcome;
import io.starling.router.protocol.NodeRequest;
import io.starling.router.protocol.NodeRequest.FetchReport;
import io.starling.router.protocol.NodeRequest.FetchTrace;
import io.starling.router.protocol.NodeRequest.ListLosses;
import io.starling.router.protocol.NodeRequest.ListRefusedLogins;
import io.starling.router.protocol.RequestType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Internal procedures that collect traces, losses, refused logins and each {@link
 * io.starling.router.port.Reporter}'s reports from all nodes. They cover all realms, and no client
 * can call them.
 *
 * <p>Threads: belongs to one loop.
 */
public final class TraceMeta {

  /** See {@link #collectReports}. */
  public static final Uri REPORT = RequestType.of(FetchReport.class).name();

  private final Observers observers;

  /**
   * Creates the procedures.
   *
   * @param observers this node's observers
   */
  public TraceMeta(Observers observers) {
    this.observers = observers;
  }

  public void addTo(MetaProcedures procedures) {
    add(procedures, FetchTrace.class, this::passages);
    add(procedures, ListLosses.class, _ -> observers.losses().stream().map(Views::of).toList());
    add(procedures, ListRefusedLogins.class, _ -> observers.refusedLogins());
    procedures.serve(FetchReport.class, (_, call, reply) -> report(call, reply));
  }

  private void report(MetaCall call, Consumer<Object> reply) {
    String name = String.valueOf(call.textKeyword("name"));
    CompletionStage<Object> report = observers.reporter().report(name);
    if (report == null) {
      call.refuse(WampUris.NO_SUCH_PROCEDURE, "there is no report " + name);
      return;
    }
    Loop loop = call.loop();
    CompletionStage<?> _ =
        report.whenComplete(
            (value, failure) ->
                Loop.postFromOutside(
                    loop, failure == null ? () -> reply.accept(value) : call::fail, 0));
  }

  /**
   * Collects the other nodes' reports by node name. It bypasses the dealer, so that the node's
   * periodic checks do not appear among the calls in metrics and traces.
   */
  public static void collectReports(
      MetaProcedures procedures, Loop loop, Payload question, Consumer<CallOutcome> then) {
    NodeRequests requests = procedures.requests();
    requests.askWithin(
        NodeRequests.REPLY_TIME,
        loop.nodes().nodes(),
        new FetchReport(loop.payloads().kwargs(question, new ValueBound())),
        replies -> {
          Map<String, Object> reports = new HashMap<>();
          List<String> silent = new ArrayList<>();
          List<String> outdated = new ArrayList<>();
          for (Reply<Object> reply : replies) {
            if (reply.result() != null) {
              reports.put(reply.node(), reply.result());
            } else if (reply.isUnsupported()) {
              outdated.add(reply.node());
            } else {
              silent.add(reply.node());
            }
          }
          then.accept(
              new CallOutcome.Result(
                  List.of(reports), Map.of("unreachable", silent, "outdated", outdated)));
        });
  }

  /** Adds a procedure that returns a (name, result) pair per node. This node's name is null. */
  private static <Q extends NodeRequest<List<?>>> void add(
      MetaProcedures procedures, Class<Q> type, Function<MetaCall, List<?>> part) {
    procedures.gather(
        type,
        (_, call, reply) -> reply.accept(part.apply(call)),
        (call, here, replies) -> {
          List<List<@Nullable Object>> nodes = new ArrayList<>();
          nodes.add(Arrays.asList(null, here));
          List<String> silent = new ArrayList<>();
          for (Reply<List<?>> reply : replies) {
            if (reply.result() == null) {
              silent.add(reply.node());
            } else {
              nodes.add(Arrays.asList(reply.node(), reply.result()));
            }
          }
          call.result(Payload.of(List.of(nodes), Map.of("unreachable", silent)));
        });
  }

  /** Returns a trace's new lines and the number dropped. The first call starts the trace. */
  private List<?> passages(MetaCall call) {
    Trace.Lines fetched = trace(call).fetch(call.loop().now());
    return List.of(fetched.lines(), fetched.leftOut());
  }

  private Trace trace(MetaCall call) {
    String name = String.valueOf(call.textKeyword("name"));
    return observers.of(TraceFilter.of(call).realmUri(), Trace.class).stream()
        .filter(trace -> trace.is(name))
        .findFirst()
        .orElseGet(() -> begin(call, name));
  }

  private static Trace begin(MetaCall call, String name) {
    Loop loop = call.loop();
    Trace trace =
        new Trace(
            name,
            loop,
            TraceFilter.of(call),
            call.flagKeyword("payload"),
            (int) call.positiveKeyword("lines", 1));
    trace.begin();
    return trace;
  }
}
