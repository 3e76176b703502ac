package io.starling.distribution.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Quota;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares {@code docs/limits.md} with the limits that there are. */
class LimitsPageTest {
  private static final Path PAGE = Path.of("../docs/limits.md");
  private static final Path KEYS = Path.of("../docs/configuration.md");

  /** A key that fills a cell of a table. */
  private static final Pattern KEY =
      Pattern.compile("(?<=\\| )`((?!starling_)[a-z]+(?:_[a-z]+)+)`(?= \\|)");

  private static List<String> keys() throws IOException {
    return KEY.matcher(Files.readString(PAGE))
        .results()
        .map((MatchResult key) -> key.group(1))
        .toList();
  }

  @Test
  void everyLimitIsOnThePageOnce() throws IOException {
    assertThat(keys())
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(
                    Arrays.stream(Quota.values()).map(Quota::key),
                    Stream.of("rate_burst", "on_rate_limit", "flood_factor"))
                .toList());
  }

  @Test
  void nodesKeyIsTheRealmsWithDashes() throws IOException {
    String configuration = Files.readString(KEYS);

    assertThat(keys())
        .allSatisfy(
            key ->
                assertThat(configuration).contains("| `limits." + key.replace('_', '-') + "` |"));
  }
}
