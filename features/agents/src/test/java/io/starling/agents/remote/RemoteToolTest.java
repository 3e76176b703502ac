package io.starling.agents.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.json.Json;
import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.UriRule;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemoteToolTest {

  private static CallOutcome outcome(String result) {
    return RemoteTool.outcome(Untyped.dict(Json.read(result)));
  }

  @ParameterizedTest
  @CsvSource({
    "forecast, com.forecast",
    "get weather#1, com.get_weather_1",
    "a.b, com.a.b",
    ".a..b., com._a_.b_"
  })
  void everyNameMakesAProcedure(String name, String procedure) {
    RemoteTool tool = RemoteTool.of(Map.of("name", name), "x", "com.");

    assertThat(tool.uri().text()).isEqualTo(procedure);
    assertThat(tool.uri().isValid(UriRule.LOOSE)).isTrue();
  }

  @Test
  void structuredContentIsWhatCallersGet() {
    assertThat(
            outcome(
                """
                {"structuredContent": {"a": 1}, "content": [{"type": "text", "text": "{a: 1}"}]}
                """))
        .isEqualTo(new CallOutcome.Result(List.of(), Map.of("a", 1L)));
    assertThat(outcome("{\"structuredContent\": [1, 2]}"))
        .isEqualTo(new CallOutcome.Result(List.of(List.of(1L, 2L)), Map.of()));
  }

  @Test
  void otherContentIsAnArgumentEach() {
    CallOutcome found =
        outcome(
            """
            {"content": [
              {"type": "text", "text": "one"},
              {"type": "audio", "data": "AQI=", "mimeType": "audio/wav"},
              {"type": "resource", "resource": {"uri": "a:b", "text": "two"}},
              {"type": "resource", "resource": {"uri": "a:c", "blob": "Aw=="}},
              {"type": "resource_link", "uri": "a:d", "name": "d"}]}
            """);

    assertThat(found.args())
        .containsExactly(
            "one",
            new byte[] {1, 2},
            "two",
            new byte[] {3},
            Map.of("type", "resource_link", "uri", "a:d", "name", "d"));
  }

  @Test
  void errorsKeepTheirText() {
    assertThat(
            outcome("{\"isError\": true, \"content\": [{\"type\": \"text\", \"text\": \"no\"}]}"))
        .isInstanceOfSatisfying(
            CallOutcome.Failure.class,
            failure -> assertThat(failure.text()).isEqualTo("wamp.error.runtime_error: no"));
  }
}
