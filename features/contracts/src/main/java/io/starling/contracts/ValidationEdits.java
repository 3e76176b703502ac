package io.starling.contracts;

import io.starling.contracts.model.Contract;
import io.starling.contracts.model.TopicTemplate;
import io.starling.contracts.validation.ValidationRule;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.Edit;
import io.starling.kit.schema.Violation;
import io.starling.security.directory.Change;
import io.starling.settings.Suggestion;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns an administrator who loads a validation rule that applies to no URI.
 *
 * @param contracts returns a realm's contracts
 */
record ValidationEdits(
    Consumer<List<Change<ValidationRule>>> onChange, Function<Uri, List<Contract>> contracts)
    implements DocumentHandler<ValidationRule> {

  /** Looking for a misspelling takes quadratic time for each URI. */
  private static final int SUGGESTION_LENGTH_MAX = 100;

  @Override
  public void changed(List<Change<ValidationRule>> changes) {
    onChange.accept(changes);
  }

  @Override
  public void prepareAll(List<Edit<ValidationRule>> edits) {
    List<Edit<ValidationRule>> loads =
        edits.stream()
            .filter(edit -> edit.call() != null && edit.action() != Edit.Action.DELETE)
            .toList();
    if (loads.size() == 1) { // A list of rules, as in a backup, can be long.
      warnIfUnused(loads.getFirst());
    }
  }

  private void warnIfUnused(Edit<ValidationRule> edit) {
    ValidationRule rule = edit.document().content();
    List<String> uris = urisOf(edit.document().realm()).toList();
    if (uris.stream().noneMatch(rule::covers)) {
      edit.warn(
          "the rule has no effect until a contract describes a matching URI"
              + correction(rule, uris).map(it -> "; " + Violation.brief(it)).orElse(""));
    }
  }

  private static Optional<String> correction(ValidationRule rule, List<String> uris) {
    if (rule.isPrefix() || rule.uri().length() > SUGGESTION_LENGTH_MAX) {
      return Optional.empty();
    }
    return uris.stream()
        .filter(uri -> TopicTemplate.of(uri).overlaps(TopicTemplate.of(rule.uri())))
        .findFirst()
        .map(template -> "use " + template + ", which is the URI in the contract")
        .or(() -> Suggestion.of(rule.uri(), uris));
  }

  @Override
  public Map<String, @Nullable Object> status(Document<ValidationRule> document) {
    ValidationRule rule = document.content();
    long matches = contracts.apply(document.realm()).stream().mapToLong(rule::matchesIn).sum();
    String match = rule.isPrefix() ? "prefix" : "exact";
    return Map.of("match", match, "mode", rule.mode().label(), "matches", matches);
  }

  @Override
  public String statusFields() {
    return "{match: string, mode: string, matches: integer}";
  }

  private Stream<String> urisOf(Uri realm) {
    return contracts.apply(realm).stream().flatMap(Contract::uris);
  }
}
