package io.starling.contracts.validation;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.starling.contracts.validation.PayloadCheck.Subject;
import io.starling.contracts.validation.ValidationRule.Mode;
import io.starling.kit.schema.Violation;
import io.starling.router.port.Passage.Party;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * The violations that this node has seen in one realm, by sender. It keeps nothing from a payload.
 *
 * <p>Threads: safe for all.
 */
public final class Violations {

  private static final int ROWS_MAX = 200;

  private record Key(Subject subject, String sender, Mode mode) {}

  private record Row(long count, long millis, long session, String problem) {}

  private final InstantSource clock;
  private final Cache<Key, Row> rows =
      Caffeine.newBuilder().maximumSize(ROWS_MAX).executor(Runnable::run).build();
  private final LongAdder valid = new LongAdder();
  private final LongAdder warned = new LongAdder();
  private final LongAdder refused = new LongAdder();
  private final LongAdder skipped = new LongAdder();

  Violations(InstantSource clock) {
    this.clock = clock;
  }

  void valid() {
    valid.increment();
  }

  void skipped() {
    skipped.increment();
  }

  void add(Subject subject, Party sender, Violation violation, Mode mode) {
    (mode == Mode.WARN ? warned : refused).increment();
    Row row = new Row(1, clock.millis(), sender.session(), violation.redactedText());
    rows.asMap()
        .merge(
            new Key(subject, Violation.brief(sender.authid()), mode),
            row,
            (old, _) -> new Row(old.count + 1, row.millis, row.session, row.problem));
  }

  /** Drops the rows of a deleted contract. */
  void forget(String contract) {
    rows.asMap().keySet().removeIf(key -> key.subject.contract().equals(contract));
  }

  /** Returns the number of messages by outcome, since the node started. */
  public Map<String, Long> outcomes() {
    return Map.of(
        "valid", valid.sum(),
        "warned", warned.sum(),
        "refused", refused.sum(),
        "busy", skipped.sum());
  }

  /** Returns one row for each sender, URI and part. */
  public List<Map<String, Object>> rows() {
    return rows.asMap().entrySet().stream().map(it -> view(it.getKey(), it.getValue())).toList();
  }

  private static Map<String, Object> view(Key key, Row row) {
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("uri", key.subject.uri());
    view.put("part", key.subject.part().name().toLowerCase(Locale.ROOT));
    view.put("sender", key.sender);
    view.put("mode", key.mode.label());
    view.put("count", row.count);
    view.put("problem", row.problem);
    view.put("contract", key.subject.contract());
    view.put("session", row.session);
    view.put("millis", row.millis);
    return view;
  }
}
