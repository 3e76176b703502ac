package io.starling.documents.expression;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The functions of the expression language. */
@SuppressWarnings("ImmutableEnumChecker") // The lambdas are stateless.
public enum Function {
  INTEGER("integer", 0, 0, (value, arguments) -> integer(value)),
  FLOAT("float", 0, 0, (value, arguments) -> real(value)),
  STRING("string", 0, 0, (value, arguments) -> text(value)),
  BOOLEAN("boolean", 0, 0, (value, arguments) -> flag(value)),
  ABS("abs", 0, 0, (value, arguments) -> absolute(value)),
  HEAD("head", 0, 0, (value, arguments) -> list(value).isEmpty() ? "" : list(value).getFirst()),
  TAIL(
      "tail",
      0,
      0,
      (value, arguments) ->
          list(value).isEmpty() ? List.of() : list(value).subList(1, list(value).size())),
  LAST("last", 0, 0, (value, arguments) -> list(value).isEmpty() ? "" : list(value).getLast()),
  NTH("nth", 1, 1, (value, arguments) -> nth(list(value), whole(arguments.getFirst()))),
  MIN("min", 0, 0, (value, arguments) -> extreme(list(value), 1)),
  MAX("max", 0, 0, (value, arguments) -> extreme(list(value), -1)),
  LENGTH("length", 0, 0, (value, arguments) -> (long) list(value).size()),
  RANDOM("random", 1, 1, (value, arguments) -> random(value, whole(arguments.getFirst()))),
  GET("get", 1, 2, (value, arguments) -> get(map(value), arguments)),
  PUT("put", 2, 2, (value, arguments) -> put(map(value), arguments)),
  MERGE("merge", 1, 2, (value, arguments) -> merge(map(value), arguments)),
  WITH("with", 1, 1, (value, arguments) -> chosen(map(value), list(arguments.getFirst()), true)),
  WITHOUT(
      "without", 1, 1, (value, arguments) -> chosen(map(value), list(arguments.getFirst()), false)),
  SIZE("size", 0, 0, (value, arguments) -> (long) map(value).size()),
  ENCODE("base64:encode", 0, 0, (value, arguments) -> encoded(value)),
  DECODE("base64:decode", 0, 0, (value, arguments) -> decoded(text(value)));

  /** The functions that copy or scan their whole input. */
  private static final Set<Function> THOROUGH =
      EnumSet.of(MIN, MAX, RANDOM, PUT, MERGE, WITH, WITHOUT, ENCODE, DECODE);

  /** The placeholder for the piped value among the arguments of {@code merge}. */
  private static final String PLACE = "_";

  private static final int DIGITS_MAX = 100;
  private static final Pattern WHOLE = Pattern.compile("[+-]?[0-9]{1," + DIGITS_MAX + "}");
  private static final Pattern REAL =
      Pattern.compile("[+-]?[0-9]{1,100}(\\.[0-9]{1,100})?([eE][+-]?[0-9]{1,4})?");

  private interface Work {
    @Nullable Object apply(@Nullable Object value, List<@Nullable Object> arguments);
  }

  private final String word;
  private final int least;
  private final int most;
  private final Work work;

  Function(String word, int least, int most, Work work) {
    this.word = word;
    this.least = least;
    this.most = most;
    this.work = work;
  }

  /** Returns its name in expressions. */
  String word() {
    return word;
  }

  /**
   * Finds a function.
   *
   * @throws ExpressionException when there is none, or it takes another number of arguments
   */
  static Function of(String word, int arguments) {
    for (Function function : values()) {
      if (function.word.equals(word)) {
        if (arguments < function.least || arguments > function.most) {
          throw new ExpressionException(
              "the function " + word + " takes " + function.arity() + ", found " + arguments);
        }
        return function;
      }
    }
    throw new ExpressionException("there is no function " + word);
  }

  private String arity() {
    return switch (most) {
      case 0 -> "no argument";
      case 1 -> "one argument";
      default -> least == most ? most + " arguments" : least + " or " + most + " arguments";
    };
  }

  /**
   * Applies the function.
   *
   * @throws ExpressionException if it refuses the value
   */
  @Nullable Object apply(
      @Nullable Object value, List<@Nullable Object> arguments, Context context) {
    if (THOROUGH.contains(this) || value instanceof byte[]) {
      context.take(copied(value));
      arguments.forEach(argument -> context.take(copied(argument)));
    }
    try {
      return work.apply(value, arguments);
    } catch (ExpressionException unfit) {
      throw new ExpressionException("the function " + word + " " + unfit.text(), unfit.isMissing());
    }
  }

  /** Returns the size of a shallow copy. */
  private static long copied(@Nullable Object value) {
    return switch (value) {
      case Map<?, ?> map -> Sizes.object(map.size());
      case List<?> list -> Sizes.object(list.size());
      case String text -> Sizes.text(2L * text.length());
      case byte[] octets -> Sizes.text(2L * octets.length);
      case null, default -> 0;
    };
  }

  // -------------------------------------------------------------------------- strings and numbers

  /** Formats a value for interpolation. */
  static String text(@Nullable Object value) {
    return switch (value) {
      case String _, Number _, Boolean _, byte[] _ -> ValueText.of(value);
      case null, default -> throw unfit("a string or a number", value);
    };
  }

  private static Object integer(@Nullable Object value) {
    return switch (value) {
      case Double real -> cut(real);
      case Float real -> cut(real.doubleValue());
      case Number whole -> whole;
      case String text when WHOLE.matcher(text).matches() -> shortest(new BigInteger(text));
      case String text when REAL.matcher(text).matches() -> cut(Double.parseDouble(text));
      case null, default -> throw unfit("a number", value);
    };
  }

  private static Object cut(double real) {
    if (!Double.isFinite(real)) {
      throw unfit("a number", real);
    }
    return shortest(new BigDecimal(real).toBigInteger());
  }

  private static Number shortest(BigInteger whole) {
    return whole.bitLength() < Long.SIZE ? whole.longValue() : whole;
  }

  private static Object real(@Nullable Object value) {
    return switch (value) {
      case Number number -> number.doubleValue();
      case String text
          when REAL.matcher(text).matches() && Double.isFinite(Double.parseDouble(text)) ->
          Double.parseDouble(text);
      case null, default -> throw unfit("a number", value);
    };
  }

  private static Object flag(@Nullable Object value) {
    return switch (value) {
      case Boolean flag -> flag;
      case String text when text.equals("true") || text.equals("1") -> true;
      case String text when text.equals("false") || text.equals("0") -> false;
      case Long number when number == 1 -> true;
      case Long number when number == 0 -> false;
      case null, default -> throw unfit("true or false", value);
    };
  }

  private static Object absolute(@Nullable Object value) {
    return switch (value) {
      case Double real -> Math.abs(real);
      case Float real -> Math.abs(real);
      case Number whole -> shortest(new BigInteger(whole.toString()).abs());
      case null, default -> throw unfit("a number", value);
    };
  }

  private static int whole(@Nullable Object argument) {
    if (integer(argument) instanceof Number number
        && number.longValue() > 0
        && number.longValue() <= Integer.MAX_VALUE
        && !(number instanceof BigInteger)) {
      return number.intValue();
    }
    throw new ExpressionException("expects a positive number, found " + shown(argument));
  }

  private static Object encoded(@Nullable Object value) {
    byte[] octets =
        value instanceof byte[] binary ? binary : text(value).getBytes(StandardCharsets.UTF_8);
    return Base64.getEncoder().encodeToString(octets);
  }

  private static Object decoded(String text) {
    try {
      byte[] octets = Base64.getDecoder().decode(text);
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(octets)).toString();
    } catch (IllegalArgumentException | CharacterCodingException e) {
      throw new ExpressionException("expects a base64 string, found " + shown(text));
    }
  }

  // ---------------------------------------------------------------------------- lists and maps

  private static List<? extends @Nullable Object> list(@Nullable Object value) {
    if (value instanceof List<?> list) {
      return list;
    }
    throw unfit("a list", value);
  }

  private static Map<?, ? extends @Nullable Object> map(@Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      return map;
    }
    throw unfit("an object", value);
  }

  private static @Nullable Object nth(List<? extends @Nullable Object> list, int number) {
    checkHas(list, number);
    return list.get(number - 1);
  }

  /** Returns {@code number} random elements of a list, or else an integer from 1 to it. */
  private static Object random(@Nullable Object value, int number) {
    if (!(value instanceof List<?> list)) {
      return ThreadLocalRandom.current().nextLong(number) + 1;
    }
    checkHas(list, number);
    List<@Nullable Object> shuffled = new ArrayList<>(list);
    Collections.shuffle(shuffled, ThreadLocalRandom.current());
    return shuffled.subList(0, number);
  }

  private static void checkHas(List<?> list, int number) {
    if (number > list.size()) {
      throw new ExpressionException(
          "needs element " + number + ", but the list's length is " + list.size());
    }
  }

  private static Object extreme(List<? extends @Nullable Object> list, int sign) {
    Object found = "";
    for (int i = 0; i < list.size(); i++) {
      Object element = list.get(i);
      if (sign * compare(element, i == 0 ? element : found) < 0 || i == 0) {
        found = Objects.requireNonNull(element);
      }
    }
    return found;
  }

  private static int compare(@Nullable Object one, @Nullable Object other) {
    if (one instanceof Number number
        && other instanceof Number least
        && Double.isFinite(number.doubleValue())
        && Double.isFinite(least.doubleValue())) {
      return new BigDecimal(one.toString()).compareTo(new BigDecimal(other.toString()));
    }
    if (one instanceof String text && other instanceof String least) {
      return text.compareTo(least);
    }
    throw new ExpressionException("expects a list of numbers or a list of strings");
  }

  private static @Nullable Object get(
      Map<?, ? extends @Nullable Object> map, List<? extends @Nullable Object> arguments) {
    String key = text(arguments.getFirst());
    if (map.containsKey(key)) {
      return map.get(key);
    }
    if (arguments.size() == 1) {
      throw new ExpressionException("finds no " + shown(key), true);
    }
    return arguments.getLast();
  }

  private static Object put(
      Map<?, ? extends @Nullable Object> map, List<? extends @Nullable Object> arguments) {
    Map<String, @Nullable Object> changed = copy(map);
    changed.put(text(arguments.getFirst()), arguments.getLast());
    return changed;
  }

  private static Object merge(
      Map<?, ? extends @Nullable Object> map, List<? extends @Nullable Object> arguments) {
    if (arguments.size() == 1 || PLACE.equals(arguments.getFirst())) {
      return merged(map, map(arguments.getLast()));
    }
    if (PLACE.equals(arguments.getLast())) {
      return merged(map(arguments.getFirst()), map);
    }
    throw new ExpressionException(
        "needs _ as one of its two arguments, to stand for the input value");
  }

  private static Object merged(
      Map<?, ? extends @Nullable Object> under, Map<?, ? extends @Nullable Object> over) {
    Map<String, @Nullable Object> merged = copy(under);
    over.forEach((key, value) -> merged.put(String.valueOf(key), value));
    return merged;
  }

  private static Object chosen(
      Map<?, ? extends @Nullable Object> map,
      List<? extends @Nullable Object> keys,
      boolean isKept) {
    Set<String> named = new HashSet<>();
    keys.forEach(
        key -> {
          if (key instanceof String name) {
            named.add(name);
          }
        });
    Map<String, @Nullable Object> chosen = copy(map);
    chosen.keySet().removeIf(key -> named.contains(key) != isKept);
    return chosen;
  }

  private static Map<String, @Nullable Object> copy(Map<?, ? extends @Nullable Object> map) {
    Map<String, @Nullable Object> copy = new LinkedHashMap<>();
    map.forEach((key, value) -> copy.put(String.valueOf(key), value));
    return copy;
  }

  // ---------------------------------------------------------------------------- errors

  private static ExpressionException unfit(String wanted, @Nullable Object found) {
    return new ExpressionException("wants " + wanted + ", found " + shown(found));
  }

  private static String shown(@Nullable Object value) {
    return switch (value) {
      case null -> "null";
      case String text -> "the text '" + (text.length() > 40 ? text.substring(0, 40) : text) + "'";
      case Map<?, ?> _ -> "an object";
      case List<?> list -> list.isEmpty() ? "an empty list" : "a list";
      case byte[] _ -> "a binary value";
      default -> value.toString();
    };
  }
}
