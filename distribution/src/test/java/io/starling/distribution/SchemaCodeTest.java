package io.starling.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Keeps a second evaluator or walker of JSON Schemas out of the product. Either must read $ref. */
class SchemaCodeTest {

  private static final Pattern READS_REFERENCE = Pattern.compile("(?<!Map\\.of\\()\"\\$ref\"");
  private static final Pattern LIBRARY =
      Pattern.compile("dev\\.harrel\\.jsonschema\\.(?!SpecificationVersion)");

  /** These give references a meaning of their own, such as a type's name or another file. */
  private static final List<String> TRANSLATORS =
      List.of(
          "connectors/openapi/LocalFiles",
          "connectors/openapi/References",
          "connectors/openapi/Schemas",
          "contracts/AsyncApi",
          "contracts/generate/Conjunction",
          "contracts/generate/Shapes",
          "contracts/model/SchemaValidation",
          "contracts/schema/Inclusion",
          "contracts/schema/SchemaEquality",
          "contracts/schema/Shape",
          "graphql/SchemaDraft");

  @Test
  void schemasAreEvaluatedAndWalkedOnlyInTheKit() {
    List<String> readers = new ArrayList<>();
    for (Path file : Sources.main()) {
      String code = Sources.read(file);
      if (code.contains("$ref") || code.contains("jsonschema")) {
        String name = file.toString().replaceAll(".*/io/starling/|\\.java$", "");
        assertThat(code)
            .as("%s must validate with WampSchema", name)
            .doesNotContainPattern(LIBRARY);
        if (!name.startsWith("kit/schema/") && READS_REFERENCE.matcher(code).find()) {
          readers.add(name);
        }
      }
    }

    assertThat(readers)
        .as("use StandardForm, Subschemas or SchemaView")
        .containsExactlyInAnyOrderElementsOf(TRANSLATORS);
  }
}
