package io.starling.kit.schema;

import io.starling.kit.schema.LinearPattern.Characters;
import io.starling.kit.schema.LinearPattern.Condition;
import io.starling.kit.schema.LinearPattern.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Parses the JavaScript regular expressions of JSON Schema. It supports lookahead and lookbehind,
 * but no backreferences. Java's regex engine evaluates character classes.
 */
final class PatternReader {

  /** The size limit after counted repetitions are unrolled. */
  static final int STEPS_MAX = 10_000;

  private static final int DEPTH_MAX = 100;

  private static final Pattern FLAGS = Pattern.compile("\\(\\?([is]+)\\)");
  private static final Pattern OR = Pattern.compile("\\|");
  private static final Pattern GROUP = Pattern.compile("\\((?:\\?(?::|<[a-zA-Z]\\w*>|(<?[=!])))?");
  private static final Pattern END_OF_GROUP = Pattern.compile("\\)");
  private static final Pattern REPEATED =
      Pattern.compile("([*+?]|\\{[0-9]{1,9}(?:,[0-9]{0,9})?})\\??");
  private static final Map<String, String> SIGNS = Map.of("*", "{0,}", "+", "{1,}", "?", "{0,1}");
  private static final Pattern PLACE = Pattern.compile("[$^]|\\\\[bB]");

  /** A character, or a class of them. */
  private static final Pattern CHARACTERS =
      Pattern.compile(
          "\\\\(?:[dDwWsSvVhHntrfae]|c[a-zA-Z]|x[0-9a-fA-F]{2}|[pP]\\{\\w+(?:=\\w+)?}"
              + "|u[dD][89abAB][0-9a-fA-F]{2}\\\\u[dD][c-fC-F][0-9a-fA-F]{2}|u[0-9a-fA-F]{4}"
              + "|[^a-zA-Z0-9])"
              + "|\\[\\^?(?:\\\\.|[^\\\\\\]])++]"
              + "|[^\\\\()\\[*+?|]",
          Pattern.DOTALL);

  /** Escapes in a character class, and the characters that only Java treats as special there. */
  private static final Pattern ESCAPED_OR_SPECIAL =
      Pattern.compile("\\\\[pP]\\{\\w++}|\\\\.|[\\[&]", Pattern.DOTALL);

  /** The Unicode properties whose names start with "Is" in Java. */
  private static final Pattern PROPERTY =
      Pattern.compile(
          "(\\\\[pP]\\{)((?:Alphabetic|Letter|Lowercase|Uppercase|Punctuation|White_Space"
              + "|Ideographic|Emoji\\w*|Extended_Pictographic)})");

  /** The escapes that Java lacks, or reads differently. */
  private static final Map<String, String> CLASSES =
      Map.of(
          "\\s", "[\\s\\p{Z}\\x{FEFF}]",
          "\\S", "[^\\s\\p{Z}\\x{FEFF}]",
          "\\p{Regional_Indicator}", "[\\x{1F1E6}-\\x{1F1FF}]");

  private final String text;
  private final Matcher rest;
  private final Map<String, Characters> known = new HashMap<>();
  private int flags;
  private int depth;

  PatternReader(String text) {
    this.text = text;
    this.rest = OR.matcher(text);
  }

  /**
   * Compiles the pattern.
   *
   * @throws IllegalArgumentException if it is invalid or unsupported
   */
  List<Step> read() {
    MatchResult wanted = next(FLAGS);
    if (wanted != null) {
      flags |= wanted.group(1).contains("i") ? Pattern.CASE_INSENSITIVE : 0;
      flags |= wanted.group(1).contains("s") ? Pattern.DOTALL : 0;
    }
    List<Step> all = either();
    if (rest.regionStart() < text.length()) {
      throw unsound("it closes a group that is not open");
    }
    return all;
  }

  private IllegalArgumentException unsound(String why) {
    return new IllegalArgumentException(
        "has a pattern that is not supported: " + text + ": " + why);
  }

  /** Consumes the next token if it matches; else returns null. */
  private @Nullable MatchResult next(Pattern what) {
    if (!rest.usePattern(what).lookingAt()) {
      return null;
    }
    MatchResult found = rest.toMatchResult();
    rest.region(found.end(), text.length());
    return found;
  }

  private List<Step> either() {
    List<List<Step>> ways = new ArrayList<>();
    int end = -2; // The last alternative needs no forks.
    do {
      ways.add(sequence());
      end += ways.getLast().size() + 2;
    } while (next(OR) != null);
    List<Step> all = new ArrayList<>();
    for (List<Step> way : ways.subList(0, ways.size() - 1)) {
      all.add(new Step.Fork(1, way.size() + 2));
      all.addAll(way);
      all.add(new Step.Fork(end - all.size(), end - all.size()));
    }
    all.addAll(ways.getLast());
    return all;
  }

  private List<Step> sequence() {
    List<Step> all = new ArrayList<>();
    while (rest.regionStart() < text.length()
        && "|)".indexOf(text.charAt(rest.regionStart())) < 0) {
      List<Step> part = part();
      MatchResult times = next(REPEATED);
      all.addAll(times == null ? part : repeated(part, times.group(1)));
      checkSize(all.size());
    }
    return all;
  }

  private void checkSize(long steps) {
    if (steps > STEPS_MAX) {
      throw unsound("it is too long, or repeats too much");
    }
  }

  private List<Step> repeated(List<Step> part, String sign) {
    String times = SIGNS.getOrDefault(sign, sign);
    String[] bounds = times.substring(1, times.length() - 1).split(",", -1);
    int least = Integer.parseInt(bounds[0]);
    String end = bounds[bounds.length - 1];
    boolean hasEnd = !end.isEmpty();
    int most = hasEnd ? Integer.parseInt(end) : Math.max(1, least);
    if (most < least) {
      throw unsound(least + " repetitions are required, but the maximum is " + most);
    }
    checkSize((part.size() + 1L) * most);
    List<Step> all = new ArrayList<>();
    for (int time = 0; time < most; time++) {
      if (time >= least) {
        // Skipping one optional repetition skips them all, so few steps are active at a time.
        all.add(new Step.Fork(1, hasEnd ? (most - time) * (part.size() + 1) : part.size() + 2));
      }
      all.addAll(part);
    }
    if (!hasEnd) {
      all.add(new Step.Fork(1, -part.size()));
    }
    return all;
  }

  private List<Step> part() {
    MatchResult group = next(GROUP);
    if (group != null) {
      return group(group.group(1));
    }
    MatchResult place = next(PLACE);
    if (place != null) {
      return List.of(new Step.Where(condition(place.group())));
    }
    MatchResult characters = next(CHARACTERS);
    if (characters == null) {
      throw unsound("at character " + (rest.regionStart() + 1));
    }
    return List.of(new Step.Take(known.computeIfAbsent(characters.group(), this::characters)));
  }

  private List<Step> group(@Nullable String look) {
    if (++depth > DEPTH_MAX) {
      throw unsound("it has more than " + DEPTH_MAX + " nested groups");
    }
    List<Step> inside = either();
    if (next(END_OF_GROUP) == null) {
      throw unsound("it does not close a group");
    }
    depth--;
    if (look == null) {
      return inside;
    }
    Condition there =
        look.startsWith("<") ? LinearPattern.behind(inside) : LinearPattern.ahead(inside);
    boolean isWanted = look.endsWith("=");
    return List.of(new Step.Where((where, at) -> there.holds(where, at) == isWanted));
  }

  private static Condition condition(String place) {
    return switch (place) {
      case "^" -> (_, at) -> at == 0;
      case "$" -> (where, at) -> at == where.length();
      case "\\b" -> PatternReader::isEdge;
      default -> (where, at) -> !isEdge(where, at);
    };
  }

  /** Returns whether a position is a word boundary. */
  private static boolean isEdge(String where, int at) {
    return isWord(where, at - 1) != isWord(where, at);
  }

  private static boolean isWord(String where, int at) {
    char character = at < 0 || at >= where.length() ? ' ' : where.charAt(at);
    return character == '_' || (character < 128 && Character.isLetterOrDigit(character));
  }

  private Characters characters(String part) {
    boolean isClass = part.length() > 2 && part.startsWith("[");
    boolean isOne = !part.equals(".") && part.codePointCount(0, part.length()) == 1;
    String ofJava = isClass ? ofJava(part) : translated(part);
    try {
      return Characters.of(Pattern.compile(ofJava, flags | (isOne ? Pattern.LITERAL : 0)));
    } catch (PatternSyntaxException unread) {
      throw unsound(unread.getDescription());
    }
  }

  private static String ofJava(String ofJavaScript) {
    return "["
        + ESCAPED_OR_SPECIAL
            .matcher(ofJavaScript.substring(1))
            .replaceAll(found -> Matcher.quoteReplacement(inClass(found.group())));
  }

  private static String inClass(String part) {
    return part.length() == 1 ? "\\" + part : translated(part);
  }

  private static String translated(String escape) {
    return CLASSES.getOrDefault(escape, PROPERTY.matcher(escape).replaceFirst("$1Is$2"));
  }
}
