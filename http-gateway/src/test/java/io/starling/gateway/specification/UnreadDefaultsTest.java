package io.starling.gateway.specification;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.Findings;
import io.starling.documents.json.Json;
import io.starling.gateway.specification.SpecificationReader.Surroundings;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An API's {@code defaults} can have any key, but one that nothing reads has no effect. */
class UnreadDefaultsTest {

  @Test
  void onlyTheDefaultThatNothingReadsGetsAWarning() {
    String text =
        """
        {"id": "shop", "realm_uri": "com.shop",
         "defaults": {"rate_limit": 10, "greeting": "hello", "timeout": 5000},
         "versions": {"1": {"base_path": "/", "paths": {"/": {"get": {
           "response": {"on_result": {"body": "{{defaults.greeting}}"}}}}}}}}
        """;
    Findings findings = new Findings();

    assertThat(
            new SpecificationReader(Surroundings.unknown(_ -> false), findings)
                .read((Map<?, ?>) Json.read(text)))
        .isNotNull();
    assertThat(findings.warnings(text))
        .singleElement()
        .asString()
        .contains("rate_limit", "no effect");
  }
}
