package io.starling.kit.http;

import io.starling.transport.http.UrlEncoded;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The ways in which a service may read a path. Servers normalize paths differently, and so do the
 * proxies in front of them: nginx decodes {@code %2F} and merges slashes, Tomcat removes {@code ;}
 * parameters, and IIS takes a backslash for a slash.
 */
public final class PathReadings {

  private static final Pattern PARAMETERS = Pattern.compile(";[^/]*+");
  private static final Pattern SLASHES = Pattern.compile("//++");

  /** A service may apply any subset of these, so a path has at most 48 readings. */
  private static final List<UnaryOperator<String>> NORMALIZATIONS =
      List.of(
          PathReadings::withoutParameters,
          UrlEncoded::percentDecoded,
          UrlEncoded::percentDecoded,
          path -> path.replace('\\', '/'),
          PathReadings::withoutParameters,
          path -> SLASHES.matcher(path).replaceAll("/"));

  private PathReadings() {}

  /** Returns a path and all its possible normalized forms. */
  public static Set<String> of(String path) {
    if (!path.contains("%")
        && !path.contains(";")
        && !path.contains("\\")
        && !path.contains("//")) {
      return Set.of(path);
    }
    Set<String> readings = new HashSet<>(Set.of(path));
    NORMALIZATIONS.forEach(step -> readings.addAll(readings.stream().map(step).toList()));
    return readings;
  }

  /** Returns whether a service may find {@code .} or {@code ..} among a path's segments. */
  public static boolean hasDotSegment(String path) {
    return of(path).stream()
        .map(reading -> "/" + reading + "/")
        .anyMatch(reading -> reading.contains("/./") || reading.contains("/../"));
  }

  private static String withoutParameters(String path) {
    return PARAMETERS.matcher(path).replaceAll("");
  }
}
