package io.starling.settings;

import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * Parses and formats the values of one Java type.
 *
 * <p>Apart from the built-in types, an enum is parsed by its constants' names in lower case with
 * dashes (or by their {@code toString}, where that differs from the name). Any other class needs a
 * public static {@code parse(String)}, or {@code of(String)} if every string is valid, and is
 * formatted by its {@code toString}.
 *
 * @param noun what the reference page calls the type
 * @param parse throws an {@link IllegalArgumentException} whose message follows the quoted input:
 *     {@code is not a duration; write it like ...}
 */
public record TextForm(String noun, Function<String, Object> parse) {
  private static final Map<Class<?>, TextForm> KNOWN =
      Map.of(
          String.class, new TextForm("text", text -> text),
          Boolean.class, new TextForm("boolean", TextForm::parseBoolean),
          Integer.class, new TextForm("integer", TextForm::parseInt),
          Long.class, new TextForm("integer", TextForm::parseLong),
          Double.class, new TextForm("number", TextForm::parseDouble),
          Path.class, new TextForm("path", TextForm::parsePath),
          Duration.class, new TextForm("duration", Durations::parse));

  private static final ClassValue<TextForm> FORMS =
      new ClassValue<>() {
        @Override
        protected TextForm computeValue(Class<?> type) {
          return make(type);
        }
      };

  public static TextForm of(Class<?> type) {
    return FORMS.get(type);
  }

  /** Returns the form of an amount of bytes that is kept as {@code int} or {@code long}. */
  static TextForm ofBytes(Class<?> type) {
    return new TextForm(
        "byte-size",
        text -> {
          long bytes = ByteSize.parse(text).bytes();
          if (type != int.class) {
            return bytes;
          }
          if (bytes > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("is not allowed; it must be less than 2GiB");
          }
          return (int) bytes;
        });
  }

  private static TextForm make(Class<?> type) {
    TextForm known = KNOWN.get(MethodType.methodType(type).wrap().returnType());
    if (known != null) {
      return known;
    }
    return type.isEnum() ? ofChoices(choices(type)) : ofParseMethod(type);
  }

  /** Formats a value so that it can be parsed again. */
  public static String format(Object value) {
    return switch (value) {
      case Duration duration -> Durations.format(duration);
      case Enum<?> constant -> enumText(constant);
      default -> value.toString();
    };
  }

  /** Returns the form of some words or enum constants. */
  static TextForm ofChoices(Object[] choices) {
    List<String> words =
        Arrays.stream(choices).map(TextForm::format).filter(word -> !word.isEmpty()).toList();
    return new TextForm(
        String.join(" or ", words),
        text -> {
          for (Object choice : choices) {
            if (normalized(format(choice)).equals(normalized(text))) {
              return choice;
            }
          }
          throw new IllegalArgumentException(
              "is not allowed; "
                  + Suggestion.of(text, words).orElse("allowed: " + String.join(", ", words)));
        });
  }

  /** An enum can restrict its constants with a public static method {@code choices()}. */
  public static Object[] choices(Class<?> type) {
    try {
      return (Object[]) type.getMethod("choices").invoke(null);
    } catch (NoSuchMethodException _) {
      return type.getEnumConstants();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + ".choices() cannot be called", e);
    }
  }

  /** Node settings use dashes and realms use underscores, so a choice accepts both spellings. */
  private static String normalized(String choice) {
    return choice.toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String enumText(Object constant) {
    String name = ((Enum<?>) constant).name();
    String text = constant.toString();
    return text.equals(name) ? name.toLowerCase(Locale.ROOT).replace('_', '-') : text;
  }

  private static TextForm ofParseMethod(Class<?> type) {
    for (String name : List.of("parse", "of")) {
      try {
        Method parse = type.getMethod(name, String.class);
        String noun = name.equals("of") ? "text" : Schema.dashed(type.getSimpleName());
        return new TextForm(noun, invoking(parse));
      } catch (NoSuchMethodException _) {
        // Try the next name.
      }
    }
    throw new IllegalStateException(type + " cannot be a value of the configuration");
  }

  private static Function<String, Object> invoking(Method parse) {
    return text -> {
      try {
        return parse.invoke(null, text);
      } catch (InvocationTargetException e) {
        if (e.getCause() instanceof IllegalArgumentException refusal) {
          throw refusal;
        }
        throw new IllegalStateException(parse + " failed", e);
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(parse + " must be public", e);
      }
    };
  }

  private static Object parseBoolean(String text) {
    return switch (text) {
      case "true", "True", "TRUE" -> true;
      case "false", "False", "FALSE" -> false;
      default -> throw new IllegalArgumentException("is not allowed; write true or false");
    };
  }

  /** {@code 5.0} is 5, but {@code 5.000} may mean five thousand. */
  private static String withoutZeroFraction(String text) {
    return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
  }

  private static Object parseInt(String text) {
    try {
      return Integer.parseInt(withoutZeroFraction(text));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "is not a whole number of at most " + Integer.MAX_VALUE, e);
    }
  }

  private static Object parseLong(String text) {
    try {
      return Long.parseLong(withoutZeroFraction(text));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("is not a whole number of at most " + Long.MAX_VALUE, e);
    }
  }

  private static Object parseDouble(String text) {
    try {
      double number = Double.parseDouble(text);
      if (Double.isFinite(number)) {
        return number;
      }
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("is not a number", e);
    }
    throw new IllegalArgumentException("is not a finite number");
  }

  private static Object parsePath(String text) {
    try {
      if (!text.isEmpty()) {
        return HomePath.of(text);
      }
    } catch (InvalidPathException e) {
      throw new IllegalArgumentException("is not a path: " + e.getReason(), e);
    }
    throw new IllegalArgumentException("is not a path; to use the default, omit the key");
  }
}
