package io.starling.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreferenceTest {

  private static final List<String> PROVIDED =
      List.of("application/json; charset=utf-8", "application/msgpack", "text/csv");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "                                       | application/json; charset=utf-8",
        "*/*                                    | application/json; charset=utf-8",
        "application/json                       | application/json; charset=utf-8",
        "Application/JSON;version=2             | application/json; charset=utf-8",
        "text/html, *; q=.2, */*; q=.2          | application/json; charset=utf-8",
        "application/json;q=0.5, text/csv       | text/csv",
        "application/json;q=0, */*              | application/msgpack",
        "text/*                                 | text/csv",
        "application/json;q=., text/csv;q=0.9   | application/json; charset=utf-8",
        "image/png                              |"
      })
  void theBestTypeIsFoundByWhatTheClientLikes(String accept, String best) {
    assertThat(Preference.best(accept == null ? "" : accept, PROVIDED)).isEqualTo(best);
  }
}
