package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.documents.json.Json;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.PathTable;
import io.starling.gateway.specification.Specification;
import io.starling.gateway.specification.SpecificationReader;
import io.starling.kit.document.ParsedDocuments;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a specification can become is bounded by what it is. */
@FullTier
class SpecificationLimitsTest {

  private static ParsedDocuments<Specification> read(
      Map<String, ?> variables, Map<String, ?> paths) {
    Map<String, ?> api =
        Map.of(
            "id",
            "a",
            "realm_uri",
            "r",
            "variables",
            variables,
            "versions",
            Map.of("1", Map.of("base_path", "/", "paths", paths)));
    return ParsedDocuments.offline(
        new ApiKind(SpecificationReader.Surroundings.unknown(path -> false)), Json.write(api));
  }

  private static Map<String, ?> answering(String body) {
    return Map.of("get", Map.of("action", Map.of("type", "static", "body", body)));
  }

  @Test
  void variablesThatDoubleATextAreRefusedWithTheirPlace() {
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put("v0", "x".repeat(100_000));
    for (int i = 1; i < 18; i++) {
      variables.put("v" + i, "\"{{variables.v%d}}{{variables.v%d}}\"".formatted(i - 1, i - 1));
    }
    assertThatThrownBy(() -> read(variables, Map.of("/x", answering("{{variables.v17}}"))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("/variables/v")
        .hasMessageContaining("needs more than");
  }

  @Test
  void aListThatManyPathsCopyIsRefused() {
    Map<String, Object> paths = new LinkedHashMap<>();
    for (int i = 0; i < 1_000; i++) {
      paths.put("/p" + i, answering("{{variables.all}}"));
    }
    Map<String, ?> variables = Map.of("all", Collections.nCopies(20_000, "x"));
    assertThatThrownBy(() -> read(variables, paths))
        .hasMessageContaining("/versions/1/paths/~1p")
        .hasMessageContaining(
            "with the variables substituted up to this point, it needs more than");
  }

  @Test
  @LongTier
  void thousandsOfPathsMayEachDefineSomethingBelowThousandsOfVariables() {
    Map<String, Object> variables = new LinkedHashMap<>();
    Map<String, Object> paths = new LinkedHashMap<>();
    for (int i = 0; i < 5_000; i++) {
      variables.put("v" + i, "text " + i);
      Map<String, Object> path = new LinkedHashMap<>(answering("{{variables.own}}"));
      path.put("variables", Map.of("own", "{{variables.v" + i + "}}"));
      paths.put("/p" + i, path);
    }
    ParsedDocuments<Specification> parsedDocument = read(variables, paths);
    List<PathTable.Place> places = parsedDocument.contents().getFirst().places();
    assertThat(places).hasSize(5_000);
    Endpoint.Action last = places.getLast().endpoint().operations().get("GET").action();
    assertThat(((Endpoint.Action.Fixed) last).body().valueIn(Map.of())).isEqualTo("text 4999");
  }
}
