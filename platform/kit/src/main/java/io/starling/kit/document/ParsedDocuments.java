package io.starling.kit.document;

import io.starling.documents.Findings;
import io.starling.documents.InvalidDocumentException;
import io.starling.documents.Problem;
import io.starling.kit.work.RealmWorkers;
import io.starling.settings.Key;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The documents of one text or call. Every way to check or load documents goes through {@link #of}.
 *
 * @param isList whether the input is a list, even if it has only one document
 */
public record ParsedDocuments<T>(
    List<Item<T>> items, List<Problem> warningProblems, boolean isList) {

  static final String PAUSED = "paused";

  /** Ids appear in store keys, metrics and logs. */
  private static final int ID_MAX = 512;

  /**
   * One document.
   *
   * @param paused the value of its key {@code paused}; null to keep the present state
   */
  public record Item<T>(T content, @Nullable Boolean paused) {}

  /** The key that all pausable kinds have. */
  public record State(
      @Key(unset = "unchanged", doc = "Pauses or resumes the document.")
          @Nullable Boolean paused) {}

  /** Parses documents without a node; see {@link #of}. */
  public static <T> ParsedDocuments<T> offline(DocumentKind<T> kind, Object input) {
    return of(kind, input, null, Reading.offline(), _ -> null);
  }

  /** Parses the documents in a realm's definition, without a node. */
  public static <T> ParsedDocuments<T> offline(DocumentKind<T> kind, Object input, Uri realm) {
    return of(kind, input, realm, Reading.offline(), _ -> null);
  }

  /** Returns the warnings, one line each. */
  public List<String> warnings() {
    return warningProblems.stream().map(Problem::toString).toList();
  }

  /** Returns each document's parsed content. */
  public List<T> contents() {
    return items.stream().map(Item::content).toList();
  }

  /**
   * Parses one document or a list of them.
   *
   * @param input parsed values, or source text
   * @param home see {@link DocumentKind#inRealm}
   * @param stored returns the stored document with an id, whose secrets replace hidden ones
   * @throws IllegalArgumentException with all errors
   */
  public static <T> ParsedDocuments<T> of(
      DocumentKind<T> kind,
      @Nullable Object input,
      @Nullable Uri home,
      Reading reading,
      Function<String, @Nullable T> stored) {
    String text = input instanceof String written ? written : "";
    Object value = input instanceof String ? kind.read(text) : input;
    List<?> values = value instanceof List<?> list ? list : Collections.singletonList(value);
    List<Item<T>> items = new ArrayList<>();
    Set<Object> ids = new HashSet<>();
    for (int i = 0; i < values.size(); i++) {
      RealmWorkers.checkTime();
      Reading one = reading.below(value instanceof List ? "/" + i : "");
      Item<T> item = item(kind, values.get(i), home, one, stored);
      if (item != null) {
        items.add(item);
        String id = kind.id(item.content());
        if (id.length() > ID_MAX) {
          one.findings().unusable("/" + kind.key(), "is longer than " + ID_MAX + " characters");
        } else if (!ids.add(id)) {
          one.findings()
              .fault(
                  "",
                  "another " + kind.noun() + " in this document has the " + kind.key() + " " + id);
        }
      }
    }
    Findings findings = reading.findings();
    // A wrapped text has no lines for JSON pointers.
    String source = value instanceof Map<?, ?> map && map.containsValue(text) ? "" : text;
    if (findings.hasFaults()) {
      throw new InvalidDocumentException(reading.redact(findings.faultsIn(source)));
    }
    if (items.isEmpty()) {
      throw new IllegalArgumentException("the document has no " + kind.noun());
    }
    List<Problem> warnings = reading.redact(findings.warningsIn(source));
    return new ParsedDocuments<>(items, warnings, value instanceof List);
  }

  private static <T> @Nullable Item<T> item(
      DocumentKind<T> kind,
      @Nullable Object value,
      @Nullable Uri home,
      Reading reading,
      Function<String, @Nullable T> stored) {
    Boolean paused = null;
    Object document = value;
    if (value instanceof Map<?, ?> map) {
      Uri realm = home == null && kind.scope() == DocumentKind.Scope.REALM ? reading.realm() : home;
      Map<?, ?> own = new LinkedHashMap<>(kind.inRealm(map, realm));
      own.keySet().removeAll(kind.statusKeys());
      if (kind.isPausable()) {
        paused =
            reading
                .locate(Collections.singletonMap(PAUSED, own.remove(PAUSED)))
                .bind(State.class)
                .paused();
      }

      T before = own.get(kind.key()) instanceof String id ? stored.apply(id) : null;
      document =
          Restoration.restore(kind, own, before == null ? null : kind.write(before), reading);
    }
    T content = reading.tryParse(kind, document);
    return content == null ? null : new Item<>(content, paused);
  }
}
