package io.starling.kit.schema;

import io.starling.documents.expression.Compiler;
import io.starling.documents.json.Json;
import io.starling.kit.schema.Failure.Keyword;
import io.starling.kit.schema.Failure.Step;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Formats a {@link Failure}. It reads no more of a large schema than the message can show. */
final class ViolationText {

  private ViolationText() {}

  static Violation of(Failure failure) {
    StringBuilder field = new StringBuilder();
    StringBuilder redacted = new StringBuilder();
    String start = "";
    for (Step step = failure.path(); step != null; step = step.next()) {
      if (step.key() == null) {
        start = "has an invalid field name: ";
      } else {
        field.append(segment(step.key()));
        redacted.append(step.isPublic() ? segment(step.key()) : "/*");
      }
    }
    String missing = failure.missing() == null ? "" : segment(failure.missing());
    return new Violation(
        field + missing, redacted + missing, Violation.brief(start + problem(failure)));
  }

  private static String segment(Object key) {
    return Compiler.pointer("", plain(key));
  }

  private static String problem(Failure failure) {
    Keyword keyword = failure.expected().getFirst();
    return switch (keyword.name()) {
      case Failure.NOTHING ->
          keyword.argument() == null
              ? "is not allowed"
              : "needs the missing schema " + plain(keyword.argument());
      case "required" ->
          "is required"
              + (keyword.argument() == null ? "" : " together with " + plain(keyword.argument()));
      case "type", "enum", "const" -> "expected " + alternatives(failure);
      default -> "expected " + expectation(keyword.name(), keyword.argument(), failure.found());
    };
  }

  private static String expectation(String keyword, @Nullable Object argument, ValueType found) {
    if (found == ValueType.NOT_FINITE) {
      return "finite numbers, found NaN or infinity";
    }
    String unit = found == ValueType.BINARY ? "byte" : "character";
    return switch (keyword) {
      case "contentEncoding" -> "binary (in JSON: U+0000, then Base64), found string";
      case "minimum" -> "at least " + argument;
      case "maximum" -> "at most " + argument;
      case "exclusiveMinimum" -> "more than " + argument;
      case "exclusiveMaximum" -> "less than " + argument;
      case "multipleOf" -> "a multiple of " + argument;
      case "minLength" -> "at least " + count(argument, unit);
      case "maxLength" -> "at most " + count(argument, unit);
      case "pattern" -> "a string that matches " + plain(argument);
      case "minItems" -> "at least " + count(argument, "item");
      case "maxItems" -> "at most " + count(argument, "item");
      case "uniqueItems" -> "no duplicate items";
      case "contains" -> "an item that matches " + json(argument);
      case "minProperties" -> "at least " + count(argument, "field");
      case "maxProperties" -> "at most " + count(argument, "field");
      case "anyOf" -> "a match for one of " + json(argument);
      case "oneOf" -> "a match for exactly one of " + json(argument);
      default -> "a value that satisfies " + keyword + ": " + json(argument);
    };
  }

  private static String count(@Nullable Object number, String unit) {
    return number + " " + unit + (plain(number).equals("1") ? "" : "s");
  }

  private static String alternatives(Failure failure) {
    Set<String> allowed = new LinkedHashSet<>();
    String found = "";
    int length = 0;
    for (Keyword keyword : failure.expected()) {
      boolean isType = keyword.name().equals("type");
      found = isType ? ", found " + failure.found().label : found;
      String string = keyword.schema().isBinary ? "binary" : "string";
      List<?> all =
          !keyword.name().equals("const") && keyword.argument() instanceof List<?> list
              ? list
              : Collections.singletonList(keyword.argument());
      for (int i = 0; i < all.size() && length <= 2 * Violation.TEXT_MAX; i++) {
        String text = isType ? plain(all.get(i)).replace("string", string) : json(all.get(i));
        length += text.length();
        allowed.add(text);
      }
    }
    return (allowed.isEmpty() ? "no value" : String.join(" or ", allowed)) + found;
  }

  private static String plain(@Nullable Object scalar) {
    return Violation.brief(String.valueOf(scalar));
  }

  private static String json(@Nullable Object value) {
    StringBuilder out = new StringBuilder();
    write(value, out);
    return out.toString();
  }

  private static void write(@Nullable Object value, StringBuilder out) {
    switch (value) {
      case List<?> items -> writeAll('[', items, ']', out);
      case Map<?, ?> fields -> writeAll('{', fields.entrySet(), '}', out);
      case Map.Entry<?, ?> field -> {
        write(field.getKey(), out);
        write(field.getValue(), out.append(':'));
      }
      case String text -> out.append(Json.write(Violation.brief(text)));
      case byte[] bytes ->
          out.append(Json.write(Arrays.copyOf(bytes, Math.min(bytes.length, Violation.TEXT_MAX))));
      case null, default -> out.append(value);
    }
  }

  private static void writeAll(char open, Collection<?> parts, char close, StringBuilder out) {
    out.append(open);
    for (Iterator<?> rest = parts.iterator();
        rest.hasNext() && out.length() <= Violation.TEXT_MAX; ) {
      write(rest.next(), out);
      out.append(rest.hasNext() ? "," : "");
    }
    out.append(close);
  }
}
