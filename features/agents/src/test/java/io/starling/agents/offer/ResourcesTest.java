package io.starling.agents.offer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** URIs that templates of resources stand for. */
class ResourcesTest {

  @ParameterizedTest
  @CsvSource({
    "shop://{name}, shop://ann, {name=ann}",
    "shop://{name}, shop://a%2Fb+c, {name=a/b+c}",
    "shop://{name}, shop://,",
    "shop://{name}, shop://a/b,",
    "shop://{name}, shop://%zz,",
    "shop://{name}, other://ann,",
    "shop://{year}/{month}.txt, shop://2026/07.txt, '{year=2026, month=07}'",
    "shop://{year}/{month}.txt, shop://2026/.txt,",
    "shop://{year}/{month}.txt, shop:///07.txt,",
    "shop://{year}/{month}.txt, shop://2026/07.pdf,",
    "{city}-{day}, new-york-monday, '{city=new-york, day=monday}'",
    "{a}{b}, xyz, '{a=xy, b=z}'",
    "{a}{b}, x,",
    "{a}---{b}, x,"
  })
  void variablesAreFound(String template, String uri, String found) {
    Map<String, String> variables = Resources.variables(template, uri);

    assertThat(variables == null ? null : variables.toString()).isEqualTo(found);
  }

  @Test
  @Timeout(20)
  void aLongUriIsReadInOnePass() {
    String dashes = "-".repeat(1_000_000);

    assertThat(Resources.variables("{a}-{b}-{c}.txt", dashes)).isNull();
    assertThat(Resources.variables("{a}/{b}-{c}.txt", dashes + ".txt")).isNull();
  }
}
