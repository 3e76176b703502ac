package io.starling.bridge;

import static io.starling.administration.AdminProcedure.ofMaster;
import static io.starling.administration.Argument.document;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Pages;
import io.starling.bridge.Bridges.Held;
import io.starling.router.Router;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.bridge.*}. */
final class BridgeProcedures {

  private final Bridges bridges;
  private final Supplier<Router> router;

  BridgeProcedures(Bridges bridges, Supplier<Router> router) {
    this.bridges = bridges;
    this.router = router;
  }

  /** Returns the procedures. */
  List<AdminProcedure> all() {
    return List.of(
        ofMaster("bridge.load", this::load, document("bridge"))
            .keywords(flag("strict"))
            .tells("bridge.loaded")
            .at("POST /bridges?strict", "name", "/bridges")
            .formerly("router.bridge.add"),
        ofMaster("bridge.check", this::check, document("bridge"))
            .at("POST /services/bridge_check")
            .formerly("router.bridge.check_spec"),
        ofMaster("bridge.list", this::list)
            .inPages()
            .at("GET /bridges")
            .formerly("router.bridge.list"),
        ofMaster("bridge.get", call -> find(call).bridge().shown(), text("name"))
            .at("GET /bridges/{name}")
            .formerly("router.bridge.get"),
        ofMaster("bridge.delete", this::delete, text("name"))
            .tells("bridge.deleted")
            .at("DELETE /bridges/{name}")
            .formerly("router.bridge.remove"),
        ofMaster("bridge.status", _ -> status())
            .at("GET /services/bridge_status")
            .formerly("router.bridge.status"),
        ofMaster("bridge.pause", call -> setPaused(call, true), text("name"))
            .tells("bridge.paused")
            .at("PUT /bridges/{name}/paused")
            .formerly("router.bridge.stop"),
        ofMaster("bridge.resume", call -> setPaused(call, false), text("name"))
            .tells("bridge.resumed")
            .at("DELETE /bridges/{name}/paused")
            .formerly("router.bridge.start"));
  }

  private Object load(AdminCall call) {
    List<String> warnings = new ArrayList<>();
    String name = bridges.load(call.value(0), warnings, call.flagKeyword("strict"));
    call.about(name);
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("name", name);
    answer.put("warnings", warnings);
    return answer;
  }

  private Object check(AdminCall call) {
    List<String> warnings = new ArrayList<>();
    Bridges.read(call.value(0), _ -> true, warnings);
    return Map.of("warnings", warnings);
  }

  private Object list(AdminCall call) {
    List<Map<String, @Nullable Object>> all = new ArrayList<>();
    bridges.all().values().forEach(held -> all.add(held.bridge().shown()));
    return Pages.ofFew(call, all, "name");
  }

  private Held find(AdminCall call) {
    Held found = bridges.all().get(call.text(0));
    if (found == null) {
      throw unknown(call);
    }
    return found;
  }

  private @Nullable Object delete(AdminCall call) {
    if (!bridges.delete(call.text(0))) {
      throw unknown(call);
    }
    return null;
  }

  private @Nullable Object setPaused(AdminCall call, boolean isPaused) {
    if (!bridges.setPaused(call.text(0), isPaused)) {
      throw unknown(call);
    }
    return null;
  }

  private static AdminException unknown(AdminCall call) {
    return new AdminException("no_such_bridge", "there is no bridge " + call.text(0));
  }

  // ------------------------------------------------------------------------------ status

  /** Returns a row for each realm of the bridges that this node has, and for each other bridge. */
  private Object status() {
    Map<String, List<Span>> here = bridges.spans();
    Map<Span, Map<String, CompletableFuture<Optional<String>>>> waits = new HashMap<>();
    here.values().forEach(spans -> spans.forEach(span -> waits.put(span, search(span))));
    List<Map<String, @Nullable Object>> rows = new ArrayList<>();
    bridges
        .all()
        .forEach(
            (name, held) -> {
              if (here.containsKey(name)) {
                here.get(name)
                    .forEach(span -> rows.add(row(name, span, waits.getOrDefault(span, Map.of()))));
              } else {
                rows.add(row(name, held.isPaused() ? "paused" : "on another node"));
              }
            });
    return rows;
  }

  /** Begins to find out since when events wait, by their topics. */
  private Map<String, CompletableFuture<Optional<String>>> search(Span span) {
    Map<String, CompletableFuture<Optional<String>>> searches = new HashMap<>();
    for (Backlog backlog : span.backlogs()) {
      searches.put(backlog.names().from(), backlog.since(router.get()));
    }
    return searches;
  }

  private Map<String, @Nullable Object> row(String name, String state) {
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("bridge", name);
    row.put("node", bridges.holder(name));
    row.put("state", state);
    return row;
  }

  private Map<String, @Nullable Object> row(
      String name, Span span, Map<String, CompletableFuture<Optional<String>>> searches) {
    Map<String, String> waits = new TreeMap<>();
    searches.forEach((topics, since) -> since.join().ifPresent(time -> waits.put(topics, time)));
    String problem = span.problem();
    Map<String, @Nullable Object> row = row(name, problem == null ? "open" : "down");
    row.put("realm", span.realm());
    row.put("since", span.since().toString());
    row.put("problem", problem);
    row.put("refused", span.refused());
    row.put("waits", waits);
    row.put("out", row(span.out()));
    row.put("in", row(span.in()));
    return row;
  }

  private static Map<String, @Nullable Object> row(Traffic traffic) {
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("events", traffic.events());
    row.put("calls", traffic.calls());
    row.put("lost", traffic.lost());
    row.put("last_loss", traffic.lastLoss());
    return row;
  }
}
