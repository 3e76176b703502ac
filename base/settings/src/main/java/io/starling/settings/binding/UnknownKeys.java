package io.starling.settings.binding;

import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.KeySpec;
import io.starling.settings.OddCharacter;
import io.starling.settings.Schema;
import io.starling.settings.Severity;
import io.starling.settings.Suggestion;
import io.starling.settings.UnknownKey;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reports the keys that a declaration does not have. */
final class UnknownKeys {
  private UnknownKeys() {}

  /** Reports a key that is not among those known for the section's type. */
  static void report(Schema<?> schema, List<KeySpec> known, String type, Location at) {
    String key = at.name();
    if (schema.ignored().contains(key) || key.equals(Spelling.SCHEMA)) {
      return;
    }
    Optional<String> refusal = schema.refusal(key);
    if (schema.unknown() == Unknown.ERROR) {
      Optional<String> misplaced =
          schema.written().stream()
              .filter(spec -> spec.name().equals(key))
              .map(spec -> misplaced(spec, type))
              .findAny();
      at.error(refusal.or(() -> misplaced).orElseGet(() -> unknown(key, known)));
    } else if (refusal.isPresent()) {
      at.report(Severity.MISTAKE, refusal.get());
    } else if (schema.unknown() != Unknown.ALLOWED) {
      tolerate(schema.unknown(), known, at);
    } else if (Suggestion.of(key, names(known)).isPresent()) {
      at.report(Severity.WARNING, unknown(key, known));
    }
  }

  private static void tolerate(Unknown rule, List<KeySpec> known, Location at) {
    String key = at.name();
    List<KeySpec> guarded =
        known.stream().filter(spec -> spec.key().misspelt() == Severity.MISTAKE).toList();
    UnknownKey judged = UnknownKey.of(key, names(guarded));
    switch (judged.kind()) {
      case MISTAKE -> at.report(Severity.MISTAKE, judged.message() + OddCharacter.hint(key));
      case REMARK -> at.report(Severity.REMARK, judged.message());
      case FOREIGN -> {
        Severity severity = rule == Unknown.MISTAKE ? Severity.MISTAKE : Severity.WARNING;
        for (KeySpec spec : known) {
          if (spec.key().misspelt() == Severity.UNUSABLE
              && Suggestion.of(key, List.of(spec.name())).isPresent()) {
            severity = Severity.UNUSABLE;
          }
        }
        at.report(hidesRestriction(known, at) ? Severity.MISTAKE : severity, unknown(key, known));
      }
    }
  }

  /** Returns whether a misspelt section has a key whose default would allow more. */
  private static boolean hidesRestriction(List<KeySpec> known, Location key) {
    Location parent = Objects.requireNonNull(key.parent());
    Location section = parent.child(key.name());
    return known.stream()
        .filter(spec -> Schema.isSection(spec.leaf()) && !parent.has(spec.name()))
        .filter(spec -> Suggestion.of(key.name(), List.of(spec.name())).isPresent())
        .flatMap(spec -> Schema.of(spec.leaf().asSubclass(Record.class)).written().stream())
        .filter(spec -> spec.key().needsValue() && section.has(spec.name()))
        .anyMatch(spec -> !Map.of().equals(section.child(spec.name()).value()));
  }

  private static String unknown(String key, List<KeySpec> known) {
    if (key.equals("port") && names(known).contains("bind")) {
      return "unknown key; write 'bind: HOST:PORT'";
    }
    String hint =
        Suggestion.of(key, names(known)).orElse("known here: " + String.join(", ", names(known)));
    return "unknown key; "
        + (key.startsWith("//") ? "comments begin with #" : hint + OddCharacter.hint(key));
  }

  static String misplaced(KeySpec spec, String type) {
    return "has no meaning for type "
        + type
        + "; it applies only to "
        + String.join(", ", spec.key().onlyFor());
  }

  private static List<String> names(List<KeySpec> specs) {
    return specs.stream().map(KeySpec::name).toList();
  }
}
