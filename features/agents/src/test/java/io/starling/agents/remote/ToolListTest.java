package io.starling.agents.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.agents.remote.ScriptedServer.Answer;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server whose list of tools has several pages. */
@Timeout(60)
@FullTier
class ToolListTest {

  private final AtomicInteger requests = new AtomicInteger();

  private Map<Uri, RemoteTool> read(IntFunction<Map<String, ?>> pages) throws Exception {
    Map<String, ?> discovery =
        Map.of("supportedVersions", List.of("2026-07-28"), "capabilities", Map.of());
    try (ScriptedServer server =
        new ScriptedServer(
            asked ->
                Answer.result(
                    asked.method().equals("tools/list")
                        ? pages.apply(requests.incrementAndGet())
                        : discovery))) {
      server.client().connect();
      return new ToolList("far", server.settings(), server.client())
          .read(TimeLimit.of(Duration.ofSeconds(30)));
    }
  }

  private static List<?> tool(String name) {
    return List.of(Map.of("name", name, "inputSchema", Map.of("type", "object")));
  }

  @Test
  void aRepeatedCursorEndsTheRequests() {
    assertThatThrownBy(() -> read(_ -> Map.of("tools", tool("dig"), "nextCursor", "same")))
        .isInstanceOf(ServerFailure.class)
        .hasMessageContaining("does not end");
    assertThat(requests).hasValue(2);
  }

  @Test
  void endlessPagesWithoutNewToolsEndTheRequests() {
    assertThatThrownBy(() -> read(page -> Map.of("tools", List.of(), "nextCursor", "at " + page)))
        .isInstanceOf(ServerFailure.class)
        .hasMessageContaining("does not end");
    assertThat(requests).hasValue(51);
  }

  @Test
  void anEmptyPageAndAConstantCursorCanLeadToMoreTools() throws Exception {
    List<Map<String, ?>> pages =
        List.of(
            Map.of("tools", List.of(), "nextCursor", "scroll"),
            Map.of("tools", tool("dig"), "nextCursor", "scroll"),
            Map.of("tools", tool("fill")));

    assertThat(read(page -> pages.get(page - 1)))
        .containsOnlyKeys(Uri.of("com.dig"), Uri.of("com.fill"));
  }
}
