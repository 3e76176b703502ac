package io.starling.agents.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.agents.remote.ScriptedServer.Answer;
import io.starling.agents.remote.ScriptedServer.Asked;
import io.starling.agents.rpc.RpcException;
import io.starling.documents.json.Json;
import io.starling.router.port.ValueLimits;
import io.starling.router.port.ValueMemory;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server of the version without sessions, which may put a call off or want it otherwise. */
@Timeout(60)
@FullTier
class StatelessServerTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Map<String, ?> DONE = Map.of("resultType", "complete");
  private static final Question CALL = new Question("tools/call", Map.of("name", "dig"), MINUTE);

  private volatile Function<Asked, Answer> calls = _ -> Answer.result(DONE);
  private volatile Map<String, ?> schema = Map.of("type", "object");
  private ScriptedServer server;

  @BeforeEach
  void start() throws Exception {
    server = new ScriptedServer(this::answer);
    server.client().connect();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private Answer answer(Asked asked) {
    return switch (asked.method()) {
      case "server/discover" ->
          Answer.result(
              Map.of("supportedVersions", List.of("2026-07-28"), "capabilities", Map.of()));
      case "tools/list" ->
          Answer.result(Map.of("tools", List.of(Map.of("name", "dig", "inputSchema", schema))));
      default -> calls.apply(asked);
    };
  }

  @Test
  void aCallThatIsPutOffComesAgainWithItsState() throws Exception {
    AtomicInteger left = new AtomicInteger(2);
    calls =
        _ ->
            Answer.result(
                left.getAndDecrement() > 0
                    ? Map.of("resultType", "input_required", "requestState", "left " + left)
                    : DONE);

    assertThat(server.client().ask(CALL)).isEqualTo(DONE);
    assertThat(server.asked("tools/call"))
        .extracting(call -> (Object) call.params().get("requestState"))
        .containsExactly(null, "left 1", "left 0");
  }

  @Test
  void aCallThatWaitsForAUserHasFailed() {
    Map<String, ?> question = Map.of("method", "elicitation/create");
    calls =
        _ ->
            Answer.result(
                Map.of("resultType", "input_required", "inputRequests", Map.of("depth", question)));

    assertThatThrownBy(() -> server.client().ask(CALL))
        .isInstanceOf(ServerFailure.class)
        .hasMessageContaining("depth");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"resultType\": \"input_required\"}",
        "{\"resultType\": \"input_required\", \"requestState\": \"s\", \"inputRequests\": [1]}"
      })
  void aCallThatIsPutOffWithoutSenseHasFailed(String result) {
    calls = _ -> Answer.result(Untyped.dict(Json.read(result)));

    assertThatThrownBy(() -> server.client().ask(CALL))
        .isInstanceOf(ServerFailure.class)
        .hasMessageContaining("input_required");
    assertThat(server.asked("tools/call")).hasSize(1);
  }

  /** Neither by this server nor by another callee: the tool has run. */
  @ParameterizedTest
  @ValueSource(ints = {200, 404})
  void aCallForWhoseAnswerThereIsNoMemoryIsNotRepeated(int status) {
    calls = _ -> Answer.error(status, -32000);
    ValueMemory.Share none = new ValueMemory(new ValueLimits(1 << 20, 1)).open();
    Question call =
        new Question(
            "tools/call",
            Map.of("name", "dig"),
            Map.of(),
            null,
            TimeLimit.of(MINUTE),
            _ -> {},
            none,
            null);
    none.close();

    assertThatThrownBy(() -> server.client().ask(call))
        .isInstanceOfSatisfying(
            ServerFailure.class, full -> assertThat(full.hasDoneNothing()).isFalse());
    assertThat(server.asked("tools/call")).hasSize(1);
  }

  @Test
  void aCallThatHasFailedIsNotRepeated() {
    calls = _ -> Answer.error(404, -32000);

    assertThatThrownBy(() -> server.client().ask(CALL)).isInstanceOf(RpcException.class);
    assertThat(server.asked("tools/call")).hasSize(1);
  }

  @Test
  void aResultOfAnotherKindIsNoSuccess() {
    calls = _ -> Answer.result(Map.of("resultType", "task"));

    assertThatThrownBy(() -> server.client().ask(CALL)).hasMessageContaining("task");
  }

  @Test
  void aCallIsRepeatedWithTheHeadersOfAChangedSchema() throws Exception {
    ToolList list = new ToolList("far", server.settings(), server.client());
    RemoteTool known = list.read(TimeLimit.of(MINUTE)).get(Uri.of("com.dig"));
    AtomicInteger outdated = new AtomicInteger();
    ToolCalls tools =
        new ToolCalls("far", server.settings(), server.client(), list, outdated::incrementAndGet);
    schema =
        Map.of("properties", Map.of("depth", Map.of("type", "integer", "x-mcp-header", "Depth")));
    calls =
        asked ->
            "3".equals(asked.headers().getFirst("Mcp-Param-Depth"))
                ? Answer.result(DONE)
                : Answer.error(400, RpcException.HEADER_MISMATCH);
    Map<String, Object> arguments = Map.of("depth", 3L);

    Map<String, ?> result =
        tools.ask(
            known,
            tool ->
                new Question(
                    "tools/call",
                    Map.of("name", tool.name(), "arguments", arguments),
                    tool.mirrored().headers(arguments),
                    null,
                    TimeLimit.of(MINUTE),
                    _ -> {},
                    _ -> {},
                    null));

    assertThat(result).isEqualTo(DONE);
    assertThat(outdated).hasValue(1);
  }
}
