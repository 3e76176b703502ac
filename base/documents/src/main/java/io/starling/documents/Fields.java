package io.starling.documents;

import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Expression;
import io.starling.settings.Suggestion;
import io.starling.settings.UnknownKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * An object of a document. What is missing or of a wrong type is a fault, and something usable is
 * returned in its place; what nobody has asked for is a warning.
 */
public final class Fields {

  private final Map<String, Expression> members;
  private final String pointer;
  private final Findings findings;
  private final List<String> known = new ArrayList<>();
  private final List<String> elsewhere = new ArrayList<>();
  private final List<String> ignored = new ArrayList<>();

  private Fields(Map<String, Expression> members, String pointer, Findings findings) {
    this.members = members;
    this.pointer = pointer;
    this.findings = findings;
  }

  /** Returns the members of an object; a value that is none is a fault. */
  public static Fields of(Expression expression, String pointer, Findings findings) {
    if (expression instanceof Expression.Members object) {
      return new Fields(object.members(), pointer, findings);
    }
    if (!(expression instanceof Expression.Constant constant
        && constant.value() instanceof Map<?, ?> empty
        && empty.isEmpty())) {
      findings.fault(pointer, "must be an object");
    }
    return new Fields(Map.of(), pointer, findings);
  }

  /** Returns where the object stands. */
  public String pointer() {
    return pointer;
  }

  /** Returns where a member stands. */
  public String pointer(String name) {
    return Compiler.pointer(pointer, name);
  }

  /** Returns whether there is no member. */
  public boolean isEmpty() {
    return members.isEmpty();
  }

  /** Returns the first of several names that is there; null when none is. */
  public @Nullable Expression find(String... names) {
    Collections.addAll(known, names);
    for (String name : names) {
      Expression found = members.get(name);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** Returns a value that has to be there. */
  public Expression need(String name) {
    Expression found = find(name);
    if (found == null) {
      findings.fault(pointer, name + " is missing");
      return new Expression.Constant(null);
    }
    if (found instanceof Expression.Constant said && said.value() == null) {
      findings.unusable(pointer, name + " is missing");
    }
    return found;
  }

  /** Returns an object in the object, which may be missing. */
  public Fields section(String name) {
    Expression found = find(name);
    return found == null
        ? new Fields(Map.of(), pointer(name), findings)
        : of(found, pointer(name), findings);
  }

  /** Returns a text that depends on no request. */
  public String text(String name, @Nullable String otherwise) {
    Expression found = otherwise == null ? need(name) : find(name);
    if (found instanceof Expression.Constant constant) {
      if (constant.value() instanceof String text) {
        return text;
      }
      if (constant.value() == null) { // Already told.
        return String.valueOf(otherwise);
      }
    } else if (found == null) {
      return String.valueOf(otherwise);
    }
    findings.fault(
        pointer(name),
        "must be a string with a fixed value; it cannot depend on a request or message");
    return String.valueOf(otherwise);
  }

  /** Returns a name, which has to be there and to have a letter. */
  public String name(String name, @Nullable String otherwise) {
    String text = text(name, otherwise);
    if (text.isBlank()) {
      findings.unusable(pointer(name), "is empty");
    }
    return text;
  }

  /** Returns the enum constant that a member names, in upper or lower case. */
  public <T extends Enum<T>> T choice(String name, T otherwise) {
    String text = text(name, otherwise.name());
    StringJoiner all = new StringJoiner(", ");
    for (T choice : otherwise.getDeclaringClass().getEnumConstants()) {
      if (choice.name().equalsIgnoreCase(text)) {
        return choice;
      }
      all.add(choice.name().toLowerCase(Locale.ROOT));
    }
    findings.fault(pointer(name), "cannot be " + text + "; choose one of " + all);
    return otherwise;
  }

  /** Returns true or false, as written; it depends on no request. */
  public boolean flag(String name, boolean otherwise) {
    Expression found = find(name);
    if (found == null) {
      return otherwise;
    }
    if (found instanceof Expression.Constant constant && constant.value() instanceof Boolean flag) {
      return flag;
    }
    findings.fault(pointer(name), "must be true or false");
    return otherwise;
  }

  /** Returns a whole number that depends on no request. */
  public long number(String name, long otherwise) {
    Expression found = find(name);
    if (found == null) {
      return otherwise;
    }
    if (found instanceof Expression.Constant constant && constant.value() instanceof Long number) {
      return number;
    }
    findings.fault(pointer(name), "must be a whole number");
    return otherwise;
  }

  /** Returns a list of texts that depends on no request. */
  public List<String> texts(String name, List<String> otherwise) {
    Expression found = find(name);
    if (found == null) {
      return otherwise;
    }
    Object value = found instanceof Expression.Elements ? valueOf(found) : null;
    if (found instanceof Expression.Constant constant) {
      value = constant.value();
    }
    if (value instanceof List<?> list && list.stream().allMatch(String.class::isInstance)) {
      return list.stream().map(String.class::cast).toList();
    }
    findings.fault(
        pointer(name),
        "must be a list of strings with fixed values; they cannot depend on a request or message");
    return otherwise;
  }

  private static @Nullable Object valueOf(Expression expression) {
    return expression instanceof Expression.Elements list
            && list.elements().stream().allMatch(Expression::isConstant)
        ? list.valueIn(Map.of())
        : null;
  }

  /** Names that are allowed and have no meaning here. */
  public void ignore(String... names) {
    Collections.addAll(ignored, names);
  }

  /** Names keys of this object that are read without it, so that their misspellings are found. */
  public void readElsewhere(String... names) {
    Collections.addAll(elsewhere, names);
  }

  /** Tells of an object that has a meaning elsewhere, which would be lost here. */
  public void misplaced(String name, String place) {
    if (!section(name).isEmpty()) {
      findings.mistake(pointer(name), "has no effect here; it belongs " + place);
    }
  }

  /**
   * Warns of names that nobody has asked for; behind all questions. One that was probably meant to
   * be another is a mistake, because what it says would be lost.
   */
  public void warnOfOthers() {
    for (String name : members.keySet()) {
      if (known.contains(name) || ignored.contains(name)) {
        continue;
      }
      UnknownKey unknown = UnknownKey.of(name, known);
      if (unknown.kind() == UnknownKey.Kind.MISTAKE) {
        findings.mistake(pointer(name), unknown.message());
      } else if (Suggestion.of(name, elsewhere).isPresent()) {
        findings.unusable(pointer(name), UnknownKey.of(name, elsewhere).message());
      } else {
        findings.warn(pointer(name), "is not known");
      }
    }
  }
}
