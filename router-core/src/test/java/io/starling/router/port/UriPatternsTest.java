package io.starling.router.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UriPatternsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          EXACT    | com.shop.*     | write 'com.shop.' with match: prefix
          PREFIX   | com.shop.**    | write 'com.shop.' with match: prefix
          EXACT    | com.shop*      | write 'com.shop' with match: prefix
          EXACT    | *              | write '' with match: prefix
          WILDCARD | com.*.orders   | write 'com..orders' with match: wildcard
          EXACT    | com.*.orders.* | write 'com..orders.' with match: wildcard
          PREFIX   | com.shop.*.    | write 'com.shop.' with match: prefix
          EXACT    | com.a*b.orders | with an empty component for any value
          EXACT    | com.shop.      | add match: prefix, or remove the dot
          EXACT    | com..orders    | needs match: wildcard
          PREFIX   | com..orders    | needs match: wildcard
          EXACT    | com.shop.#     | is not a valid URI for match: exact
          EXACT    | ""             | is not a valid URI for match: exact
          """)
  void aMistakeComesWithItsCorrection(MatchPolicy match, String uri, String correction) {
    assertThat(UriPatterns.mistake(match, Uri.of(uri)))
        .startsWith("'" + uri + "' ")
        .endsWith(correction);
  }

  @ParameterizedTest
  @CsvSource({
    "EXACT, com.shop.orders",
    "PREFIX, com.shop.",
    "PREFIX, com.shop",
    "PREFIX, ''",
    "WILDCARD, com..orders",
    "WILDCARD, com.shop."
  })
  void validPatternsPass(MatchPolicy match, String uri) {
    assertThat(UriPatterns.mistake(match, Uri.of(uri))).isNull();
  }
}
