package io.starling.distribution.released;

import io.starling.distribution.Sources;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The names of the product's loggers, which operators use in {@code log.levels} and in log filters.
 * A class that moves keeps its logger's name by passing it as a string literal.
 */
final class LoggerNames {
  private static final Pattern LOGGER =
      Pattern.compile("getLogger\\(\\s*(?:\"(io\\.starling[\\w.]+)\"|(\\w+)\\.class)");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^package (.+);");

  private LoggerNames() {}

  static Promises promises() {
    Promises names = new Promises();
    Sources.main().stream()
        .filter(file -> !file.startsWith("../dev"))
        .map(Sources::read)
        .flatMap(source -> LOGGER.matcher(source).results().map(call -> name(call, source)))
        .forEach(name -> names.add("loggers", name));
    return names;
  }

  private static String name(MatchResult call, String source) {
    String type = call.group(2);
    if (type == null) {
      return call.group(1);
    }
    return Pattern.compile("(?m)^import (.+)\\." + type + ";")
        .matcher(source)
        .results()
        .findFirst()
        .or(() -> PACKAGE.matcher(source).results().findFirst())
        .map(declaration -> declaration.group(1) + "." + type)
        .orElseThrow();
  }
}
