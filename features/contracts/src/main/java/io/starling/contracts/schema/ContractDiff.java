package io.starling.contracts.schema;

import io.starling.contracts.model.Contract;
import io.starling.contracts.model.NamedError;
import io.starling.contracts.model.Procedure;
import io.starling.contracts.model.Topic;
import io.starling.contracts.model.TopicTemplate;
import io.starling.contracts.schema.Difference.Verdict;
import io.starling.contracts.schema.Inclusion.Gap;
import io.starling.kit.work.RealmWorkers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares two versions of a contract. Callees are assumed to follow the new version, while
 * callers, publishers, subscribers and stored events can follow either.
 */
public final class ContractDiff {

  /** Arguments and error details are objects, even if their schema does not say so. */
  static final Map<String, Object> NAMED_VALUES = Map.of("type", "object", "properties", Map.of());

  /** Which versions' values the other version must accept. */
  private enum Flow {
    OLD_TO_NEW,
    NEW_TO_OLD,
    BOTH
  }

  /** A schema of a procedure or topic, in both versions. A missing schema allows anything. */
  private record Part(String name, @Nullable Object before, @Nullable Object after, Object known) {}

  private final Contract before;
  private final Contract after;
  private final List<Topic> oldTemplates;
  private final List<Difference> differences = new ArrayList<>();
  private String uri = "";
  private boolean isTopic;

  private ContractDiff(Contract before, Contract after) {
    this.before = before;
    this.after = after;
    this.oldTemplates =
        before.topics().stream().filter(topic -> !topic.uri().parameters().isEmpty()).toList();
  }

  /** Returns the differences, with the breaking ones first. */
  public static List<Difference> of(Contract before, Contract after) {
    ContractDiff diff = new ContractDiff(before, after);
    diff.compareProcedures();
    diff.compareTopics();
    return diff.differences.stream().sorted(Comparator.comparing(Difference::verdict)).toList();
  }

  /**
   * Returns the differences for the events of one contract that new topics of another contract take
   * over, because their URIs are more specific.
   */
  public static List<Difference> ofTakeover(Contract owner, Contract other, List<Topic> added) {
    ContractDiff diff = new ContractDiff(owner, other);
    diff.isTopic = true;
    added.forEach(diff::compareWithHidden);
    return diff.differences;
  }

  private void compareProcedures() {
    Map<String, Procedure> added = new LinkedHashMap<>();
    after.procedures().forEach(procedure -> added.put(procedure.uri(), procedure));
    for (Procedure old : before.procedures()) {
      uri = old.uri();
      Procedure next = added.remove(uri);
      if (next == null) {
        add(Verdict.BREAKING, "was removed");
      } else {
        compare(old, next);
      }
    }
    for (String each : added.keySet()) {
      uri = each;
      add(Verdict.SAFE, "was added");
    }
  }

  private void compare(Procedure old, Procedure next) {
    comparePositions(old, next);
    if (old.isIdempotent() && !next.isIdempotent()) {
      add(Verdict.BREAKING, "hints: is not idempotent, but old callers may repeat a call");
    }
    if (old.arguments() == null && next.arguments() != null) {
      add(
          Verdict.UNKNOWN,
          "arguments: cannot be compared, because the old version does not describe them");
    } else {
      compare(
          new Part("arguments", old.arguments(), next.arguments(), NAMED_VALUES), Flow.OLD_TO_NEW);
    }
    compare(new Part("result", old.result(), next.result(), true), Flow.NEW_TO_OLD);
    compare(new Part("progress", old.progress(), next.progress(), true), Flow.NEW_TO_OLD);
    Map<String, NamedError> removed = new LinkedHashMap<>();
    old.errors().forEach(error -> removed.put(error.uri(), error));
    for (NamedError error : next.errors()) {
      String name = "error " + error.uri();
      NamedError known = removed.remove(error.uri());
      if (known == null) {
        add(Verdict.SAFE, name + ": was added");
      } else {
        Object values = error.details() == null ? Map.of("type", "object") : NAMED_VALUES;
        compare(new Part(name, known.details(), error.details(), values), Flow.NEW_TO_OLD);
      }
    }
    removed.keySet().forEach(error -> add(Verdict.BREAKING, "error " + error + ": was removed"));
  }

  /** The router does not move arguments, and most callees read a positional one only by index. */
  private void comparePositions(Procedure old, Procedure next) {
    List<String> positional = next.positional();
    int kept = Math.min(old.positional().size(), positional.size());
    if (!old.positional().equals(positional.subList(0, kept))) {
      add(Verdict.BREAKING, "positional: changed from " + old.positional() + " to " + positional);
    } else if (!old.positions()
        .equals(next.positions().stream().limit(old.positions().size()).toList())) {
      add(
          Verdict.BREAKING,
          "positional: changed from " + old.positions() + " to " + next.positions());
    } else if (kept < positional.size()) {
      Set<String> known = before.shared().propertiesOf(old.arguments());
      for (String name : positional.subList(kept, positional.size())) {
        if (known.contains(name)) {
          add(Verdict.BREAKING, "positional: old callers send " + name + " as a keyword argument");
        }
      }
    }
  }

  private void compareTopics() {
    isTopic = true;
    Map<String, Topic> added = new LinkedHashMap<>();
    after.topics().forEach(topic -> added.put(topic.uri().wildcard(), topic));
    for (Topic old : before.topics()) {
      uri = old.uri().text();
      Topic next = added.remove(old.uri().wildcard());
      if (next == null) {
        add(Verdict.BREAKING, "was removed");
      } else {
        if (!next.uri().equals(old.uri()) && movedParameters(old, next).isEmpty()) {
          add(Verdict.SAFE, "was renamed to " + next.uri());
        }
        compare(old, next);
      }
    }
    for (Topic next : added.values()) {
      uri = next.uri().text();
      add(Verdict.SAFE, "was added");
      compareWithHidden(next);
    }
  }

  private void compareWithHidden(Topic added) {
    RealmWorkers.checkTime();
    uri = added.uri().text();
    oldTemplates.stream()
        .filter(old -> takesOver(added.uri(), old.uri()))
        .forEach(old -> compare(old, added));
  }

  /** Returns whether a new template applies to topics that an old one has described. */
  private static boolean takesOver(TopicTemplate next, TopicTemplate old) {
    if (!next.overlaps(old)) {
      return false;
    }
    List<String> before = old.components();
    List<String> after = next.components();
    for (int i = 0; i < before.size(); i++) {
      boolean wasParameter = TopicTemplate.isParameter(before.get(i));
      if (wasParameter != TopicTemplate.isParameter(after.get(i))) {
        return wasParameter;
      }
    }
    return false;
  }

  /** Returns the parameters that both versions have, but in different components. */
  private static List<String> movedParameters(Topic old, Topic next) {
    List<String> before = old.uri().components();
    List<String> after = next.uri().components();
    return before.stream()
        .filter(TopicTemplate::isParameter)
        .filter(it -> after.contains(it) && after.indexOf(it) != before.indexOf(it))
        .toList();
  }

  private void compare(Topic old, Topic next) {
    for (String parameter : movedParameters(old, next)) {
      add(Verdict.BREAKING, parameter + ": was moved to another component in " + next.uri());
    }
    old.uri()
        .valuesIn(next.uri().text())
        .forEach(
            (name, component) -> {
              if (TopicTemplate.isParameter(component)) {
                Object schema =
                    next.parameters().get(component.substring(1, component.length() - 1));
                compare(
                    new Part(
                        component, old.parameters().get(name), schema, Map.of("type", "string")),
                    Flow.BOTH);
              }
            });
    compare(new Part("payload", old.payload(), next.payload(), true), Flow.BOTH);
  }

  private void compare(Part part, Flow flow) {
    Object old = part.before == null ? true : before.shared().standalone(part.before);
    Object next = part.after == null ? true : after.shared().standalone(part.after);
    Set<String> reported = new HashSet<>();
    try {
      if (new SchemaEquality(old, next, new Effort()).areEqual(old, next)) {
        return;
      }
      old = Simplification.of(old);
      next = Simplification.of(next);
      report(part, new FieldChanges(old, next), reported);
      if (flow != Flow.NEW_TO_OLD) {
        String effect = isTopic ? "; stored events may not be readable" : "";
        report(
            part,
            Inclusion.gaps(old, part.known, next),
            reported,
            "the new version refuses %s" + effect);
      }
      if (flow != Flow.OLD_TO_NEW) {
        report(
            part,
            Inclusion.gaps(next, part.known, old),
            reported,
            "the new version allows %s, which old clients do not expect");
      }
      Set<String> added = new FieldChanges(next, old).missing;
      if (reported.isEmpty() && added.isEmpty()) {
        add(Verdict.SAFE, at(part, "") + "was changed compatibly");
      }
      added.stream()
          .filter(field -> !reported.contains(field))
          .forEach(field -> add(Verdict.SAFE, at(part, field) + "was added"));
    } catch (Effort.TooComplex _) {
      add(Verdict.UNKNOWN, at(part, "") + "cannot compare schemas of this size");
    }
  }

  private void report(Part part, FieldChanges changes, Set<String> reported) {
    reported.addAll(changes.missing);
    changes.missing.forEach(field -> add(Verdict.BREAKING, at(part, field) + "was removed"));
    for (FieldChanges.Meaning change : changes.meanings) {
      reported.add(change.field());
      add(change.verdict(), at(part, change.field()) + change.text());
    }
  }

  /** Reports one gap for each field, and prefers a certain one. */
  private void report(Part part, List<Gap> gaps, Set<String> reported, String format) {
    for (Gap gap : gaps.stream().sorted(Comparator.comparing(it -> !it.isCertain())).toList()) {
      if (reported.add(gap.field())) {
        add(
            gap.isCertain() ? Verdict.BREAKING : Verdict.UNKNOWN,
            at(part, gap.field())
                + (gap.isCertain()
                    ? String.format(Locale.ROOT, format, gap.what())
                    : "cannot compare " + gap.what()));
      }
    }
  }

  private static String at(Part part, String field) {
    return part.name + (field.isEmpty() ? "" : " " + field) + ": ";
  }

  private void add(Verdict verdict, String text) {
    differences.add(new Difference(verdict, isTopic, uri, text));
  }
}
