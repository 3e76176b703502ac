package io.starling.bridge;

import io.starling.administration.feature.Condition;
import io.starling.administration.feature.Condition.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The alarms of bridges. */
final class BridgeAlarms {

  /** How long the alarm stays raised after the latest loss. */
  private static final Duration LOSS_ALARM = Duration.ofHours(1);

  private final Bridges bridges;
  private final BridgeLoader loader;

  BridgeAlarms(Bridges bridges, BridgeLoader loader) {
    this.loader = loader;
    this.bridges = bridges;
  }

  List<Condition> conditions() {
    return List.of(
        new Condition("bridge_down", Severity.WARNING, this::down),
        new Condition("bridge_events_lost", Severity.CRITICAL, this::losses),
        new Condition("bridge_misconfigured", Severity.WARNING, this::misconfigured));
  }

  private Map<String, String> misconfigured() {
    Map<String, String> alarms = new TreeMap<>(bridges.problems());
    loader.unapplied().forEach((name, why) -> alarms.merge(name, why, (a, b) -> a + "; " + b));
    alarms.replaceAll((name, problem) -> "bridge " + name + " needs correction: " + problem);
    return alarms;
  }

  private Map<String, String> down() {
    Map<String, String> alarms = new TreeMap<>();
    bridges
        .spans()
        .forEach(
            (name, spans) -> {
              for (Span span : spans) {
                SpanId id = new SpanId(name, span.realm());
                SpanState state = span.state();
                if (state.needsAttention()) {
                  alarms.put(id.toString(), describe(id) + " " + describe(state));
                }
              }
            });
    return alarms;
  }

  private static String describe(SpanId id) {
    return "bridge " + id.bridge() + " (realm " + id.realm() + ")";
  }

  private static String describe(SpanState state) {
    return switch (state.kind()) {
      case DOWN -> "has been down since " + state.since() + ": " + state.problem();
      case BLOCKED ->
          "is blocked and retrying: "
              + state.problem()
              + ". Fix the cause, or drop a refused event with 'starling bridge skip'";
      case OPEN ->
          state.refused().entrySet().stream()
              .map(each -> each.getKey() + ": " + each.getValue())
              .collect(Collectors.joining("; ", "has refused entries: ", ""));
    };
  }

  private Map<String, String> losses() {
    Map<String, String> alarms = new TreeMap<>();
    Instant oldest = Instant.now().minus(LOSS_ALARM);
    bridges
        .durableLosses()
        .forEach(
            (id, total) -> {
              if (total.at().isAfter(oldest)) {
                alarms.put(
                    id.toString(),
                    "%s has lost durable events, %d in total; latest at %s: %s"
                        .formatted(describe(id), total.events(), total.at(), total.last()));
              }
            });
    return alarms;
  }
}
