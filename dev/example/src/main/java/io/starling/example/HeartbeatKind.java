package io.starling.example;

import io.starling.documents.expression.Compiler;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.Reading;
import io.starling.settings.Durations;
import io.starling.settings.Suggestion;
import io.starling.settings.TextForm;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The document. Its procedures, HTTP paths, commands and console page follow from this class. */
final class HeartbeatKind implements DocumentKind<HeartbeatKind.Heartbeat> {

  record Heartbeat(String name, Duration interval) {}

  private static final List<String> KEYS = List.of("name", "interval");
  private static final Duration INTERVAL_MIN = Duration.ofMillis(100);
  private static final Duration INTERVAL_MAX = Duration.ofDays(1);

  @Override
  public String name() {
    return "heartbeat";
  }

  @Override
  public Scope scope() {
    return Scope.REALM;
  }

  @Override
  public @Nullable Heartbeat parse(Map<String, @Nullable Object> document, Reading reading) {
    for (String key : document.keySet()) {
      if (!KEYS.contains(key)) {
        String hint = Suggestion.of(key, KEYS).orElse("known keys: " + String.join(", ", KEYS));
        reading.findings().fault(Compiler.pointer("", key), "unknown key; " + hint);
      }
    }
    if (!(document.get("name") instanceof String name && name.matches("[a-z0-9-]{1,64}"))) {
      reading.findings().fault("/name", "expected up to 64 lower-case letters, digits and dashes");
      return null;
    }
    return new Heartbeat(name, interval(document.get("interval")));
  }

  private static Duration interval(@Nullable Object written) {
    try {
      Duration interval = Durations.parse(String.valueOf(written));
      if (interval.compareTo(INTERVAL_MIN) < 0 || interval.compareTo(INTERVAL_MAX) > 0) {
        throw new IllegalArgumentException("is out of range");
      }
      return interval;
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException("interval: expected a duration from 100ms to 1d", wrong);
    }
  }

  @Override
  public String id(Heartbeat heartbeat) {
    return heartbeat.name();
  }

  @Override
  public Map<String, @Nullable Object> write(Heartbeat heartbeat) {
    return Map.of("name", heartbeat.name(), "interval", TextForm.format(heartbeat.interval()));
  }

  @Override
  public List<String> columns() {
    return KEYS;
  }

  @Override
  public List<String> examples() {
    return List.of("name: watchdog\ninterval: 10s\n");
  }
}
