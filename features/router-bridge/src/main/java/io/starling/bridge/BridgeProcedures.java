package io.starling.bridge;

import static io.starling.administration.AdminProcedure.ofMaster;
import static io.starling.administration.Argument.document;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Pages;
import io.starling.documents.Findings;
import io.starling.router.Router;
import io.starling.security.directory.SecurityDirectory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.bridge.*}. */
final class BridgeProcedures {

  private final Bridges bridges;
  private final BridgeLoader loader;
  private final SecurityDirectory directory;
  private final Supplier<Router> router;

  BridgeProcedures(
      Bridges bridges, BridgeLoader loader, SecurityDirectory directory, Supplier<Router> router) {
    this.loader = loader;
    this.directory = directory;
    this.bridges = bridges;
    this.router = router;
  }

  /** Returns the procedures. */
  List<AdminProcedure> all() {
    return List.of(
        ofMaster("bridge.load", this::load, document("bridge"))
            .keywords(flag("strict"), flag("force"))
            .tells("bridge.loaded")
            .at("POST /bridges?strict&force", "name", "/bridges")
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
        ofMaster("bridge.status", _ -> new BridgeStatus(bridges, router.get(), directory).rows())
            .at("GET /services/bridge_status")
            .formerly("router.bridge.status"),
        ofMaster("bridge.pause", call -> setPaused(call, true), text("name"))
            .tells("bridge.paused")
            .at("PUT /bridges/{name}/paused")
            .formerly("router.bridge.stop"),
        ofMaster("bridge.resume", call -> setPaused(call, false), text("name"))
            .tells("bridge.resumed")
            .at("DELETE /bridges/{name}/paused")
            .formerly("router.bridge.start"),
        ofMaster("bridge.skip", this::skip, text("name"))
            .tells("bridge.skipped")
            .at("POST /bridges/{name}/skip"));
  }

  private Object load(AdminCall call) {
    BridgeLoader.Loaded loaded =
        loader.load(call.value(0), call.flagKeyword("strict"), call.flagKeyword("force"));
    call.about(loaded.name());
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("name", loaded.name());
    answer.put("warnings", loaded.warnings());
    return answer;
  }

  private Object check(AdminCall call) {
    List<String> warnings = new ArrayList<>();
    BridgeDocument bridge = BridgeReader.read(call.value(0), _ -> true, new Findings(), warnings);
    warnings.addAll(BridgeAdvice.about(bridge, directory));
    return Map.of("warnings", warnings);
  }

  private Object list(AdminCall call) {
    List<Map<String, @Nullable Object>> all = new ArrayList<>();
    bridges.all().values().forEach(held -> all.add(held.bridge().shown()));
    return Pages.ofFew(call, all, "name");
  }

  private StoredBridge find(AdminCall call) {
    StoredBridge found = bridges.all().get(call.text(0));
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

  private Object skip(AdminCall call) {
    String name = find(call).bridge().name();
    List<Span> spans = bridges.spans().get(name);
    if (spans == null) {
      throw AdminException.invalid(
          find(call).isPaused()
              ? "bridge " + name + " is paused; resume it first"
              : "bridge " + name + " runs on node " + bridges.holder(name) + "; ask that node");
    }
    List<String> skipped = spans.stream().flatMap(span -> span.skip().stream()).toList();
    if (skipped.isEmpty()) {
      throw AdminException.invalid("no refused event is blocking bridge " + name);
    }
    return Map.of("skipped", skipped);
  }
}
