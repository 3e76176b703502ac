package io.starling.node.admin;

import static io.starling.administration.AdminProcedure.ofMaster;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.kit.Condition;
import io.starling.node.listeners.OpenListeners;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code starling.listener.*}, which take a node out of rotation and back without
 * disconnecting clients.
 */
record ListenerProcedures(OpenListeners listeners) {

  /** Bondy's names for groups of listeners that include all client listeners. */
  private static final Set<String> BONDY_PHASES = Set.of("normal", "all");

  List<AdminProcedure> all() {
    return List.of(
        ofMaster("listener.list", _ -> view())
            .returns("ListenerState {name: string, state: string, suspended_at: integer | null}[]")
            .at("GET /listeners"),
        ofMaster("listener.suspend", this::suspend, text("name").optional())
            .returns("ListenerState[]")
            .audited("listener.suspended")
            .at("PUT /listeners/suspended")
            .at("PUT /listeners/{name}/suspended"),
        ofMaster("listener.resume", this::resume, text("name").optional())
            .returns("ListenerState[]")
            .audited("listener.resumed")
            .at("DELETE /listeners/suspended")
            .at("DELETE /listeners/{name}/suspended"));
  }

  /** Returns the alarm that reminds operators of a suspended listener. */
  static Condition condition(OpenListeners listeners) {
    return new Condition(
        "listener_suspended",
        Condition.Severity.WARNING,
        () -> {
          Map<String, String> texts = new TreeMap<>();
          listeners
              .suspended()
              .keySet()
              .forEach(
                  name ->
                      texts.put(
                          name,
                          "the listener "
                              + name
                              + " accepts no new clients until you run 'starling listener"
                              + " resume'"));
          return texts;
        });
  }

  private Object suspend(AdminCall call) {
    named(call).forEach(listeners::suspend);
    return view();
  }

  private Object resume(AdminCall call) {
    for (String name : named(call)) {
      try {
        listeners.resume(name);
      } catch (IOException taken) {
        throw AdminException.invalid(name + " stays suspended: " + taken.getMessage());
      }
    }
    return view();
  }

  /** Returns the listener that a call names, or else all client listeners. */
  private List<String> named(AdminCall call) {
    List<String> all = listeners.ofClients();
    if (!call.has(0)) {
      call.about(String.join(", ", all));
      return all;
    }
    String name = call.text(0);
    if (!all.contains(name)) {
      if (BONDY_PHASES.contains(name)) {
        return all;
      }
      throw AdminException.invalid(
          "unknown client listener '" + name + "'; choose from " + String.join(", ", all));
    }
    return List.of(name);
  }

  private List<Map<String, @Nullable Object>> view() {
    return listeners.ofClients().stream().map(this::view).toList();
  }

  private Map<String, @Nullable Object> view(String name) {
    Instant since = listeners.suspended().get(name);
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("name", name);
    view.put("state", since == null ? "open" : "suspended");
    view.put("suspended_at", since == null ? null : since.getEpochSecond());
    return view;
  }
}
