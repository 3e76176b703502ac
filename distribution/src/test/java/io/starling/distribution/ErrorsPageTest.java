package io.starling.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.FeatureProvider;
import io.starling.node.config.FeatureSettings;
import io.starling.router.port.KnownErrors;
import io.starling.settings.Schema;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares {@code docs/errors.md} with the sources: a new error needs a row with its cause and
 * cure.
 */
class ErrorsPageTest {
  private static final Path PAGE = Path.of("../docs/errors.md");

  /** The first cell of a row. */
  private static final Pattern ROW = Pattern.compile("^\\| (`.*?) \\|", Pattern.MULTILINE);

  private static final String URI =
      "((?:wamp|starling)\\.(?:error|close|user|ticket|token|credential)\\.[a-z_.]*[a-z])";
  private static final Pattern ON_PAGE = Pattern.compile("`" + URI + "`");
  private static final Pattern ERROR =
      Pattern.compile("\"((?:wamp|starling)\\.(?:error|close)\\.[a-z_.]*[a-z])\"");

  /** Reasons of GOODBYE that are the router's own. */
  private static final Pattern REASON = Pattern.compile("Uri\\.of\\(\\s*\"" + URI + "\"\\)");

  /** Administration names the last part of its errors only. */
  private static final Pattern CODE =
      Pattern.compile(
          "(?:new AdminException\\(\\s*|INVALID_TICKET = |CONFLICT = |_FAILED = )\"([a-z_]*[a-z])\""
              + "|\"(no_such_[a-z_]*[a-z])\"");

  @Test
  void everyErrorIsOnThePageAndTheReverse() throws IOException {
    Set<String> sent = new TreeSet<>();
    for (String source : sources()) {
      found(ERROR, source).map(error -> error.group(1)).forEach(sent::add);
      found(REASON, source).map(reason -> reason.group(1)).forEach(sent::add);
      if (source.contains("AdminException")) {
        found(CODE, source)
            .map(code -> code.group(1) == null ? code.group(2) : code.group(1))
            .map("starling.error."::concat)
            .forEach(sent::add);
      }
    }
    for (FeatureProvider<?> feature : Schema.defaults(FeatureSettings.class).providers()) {
      feature.kinds().forEach(kind -> sent.add("starling.error." + kind.missingError()));
    }
    assertThat(sent).hasSizeGreaterThan(60);

    Set<String> onPage = new TreeSet<>();
    found(ROW, Files.readString(PAGE))
        .flatMap(row -> found(ON_PAGE, row.group(1)))
        .map(error -> error.group(1))
        .forEach(onPage::add);

    assertThat(onPage).containsExactlyInAnyOrderElementsOf(sent);
    assertThat(KnownErrors.ALL.stream().map(Uri::text))
        .as("errors that are counted one by one")
        .containsExactlyInAnyOrderElementsOf(
            onPage.stream().filter(error -> error.contains(".error.")).toList());
  }

  private static Stream<MatchResult> found(Pattern pattern, String text) {
    return pattern.matcher(text).results();
  }

  private static List<String> sources() {
    return Sources.main().stream().map(Sources::read).toList();
  }
}
