package io.starling.security.document;

import io.starling.settings.KeySpec;
import io.starling.settings.Severity;
import io.starling.settings.binding.Binder;
import io.starling.settings.binding.Location;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects errors and warnings, so that one pass reports them all. */
final class Problems {

  /** Sets, because some keys are read more than once. */
  private final Set<DocumentProblem> errors = new LinkedHashSet<>();

  private final Set<DocumentProblem> warnings = new LinkedHashSet<>();
  private final Set<DocumentProblem> remarks = new LinkedHashSet<>();
  private final boolean isStored;

  /** Creates a collector for a user's document. */
  Problems() {
    this(false);
  }

  private Problems(boolean isStored) {
    this.isStored = isStored;
  }

  /** Creates a collector for stored data, which must load even if it would be refused today. */
  static Problems ofStored() {
    return new Problems(true);
  }

  boolean isStored() {
    return isStored;
  }

  synchronized void error(String path, String message) {
    errors.add(new DocumentProblem(path, message));
  }

  /** Adds what the author should know, although the document is valid. */
  synchronized void remark(String path, String message) {
    remarks.add(new DocumentProblem(path, message));
  }

  private synchronized void report(Severity severity, Location at, String message) {
    DocumentProblem problem = new DocumentProblem(at.toString(), message);
    if (severity == Severity.WARNING) {
      warnings.add(problem);
    } else if (severity == Severity.REMARK) {
      remarks.add(problem);
    } else if (severity == Severity.ERROR || !isStored) {
      errors.add(problem);
    }
  }

  /** Returns the top of a document whose problems are collected here. */
  Location locate(Object document) {
    return new Binder(this::report) {
      // The items of the long lists are bound later, and need no copy until then.
      @Override
      protected @Nullable Object value(Type type, KeySpec spec, Location at) {
        if (spec.name().equals(HistoryDocument.LIST) && at.value() instanceof List) {
          return List.of(); // HistoryDocument binds them, and tolerates the stored mistakes.
        }
        boolean isBoundLater =
            type instanceof ParameterizedType map
                && map.getRawType() == Map.class
                && spec.key().as() != Object.class;
        return isBoundLater && at.value() instanceof Map ? at.value() : super.value(type, spec, at);
      }
    }.locate(document);
  }

  synchronized List<DocumentProblem> errors() {
    return List.copyOf(errors);
  }

  synchronized List<DocumentProblem> warnings() {
    return List.copyOf(warnings);
  }

  synchronized List<DocumentProblem> remarks() {
    return List.copyOf(remarks);
  }

  synchronized void throwIfAny() {
    if (!errors.isEmpty()) {
      throw new DocumentException(List.copyOf(errors));
    }
  }
}
