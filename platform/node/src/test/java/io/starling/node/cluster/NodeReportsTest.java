package io.starling.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.json.Json;
import io.starling.kit.report.NodeAnswers;
import io.starling.router.port.CallOutcome;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The node {@code a} asks the node {@code b}. Each has some realms, with their incarnations. */
class NodeReportsTest {

  private static final Map<String, Object> BOTH = Map.of("a", "of a", "b", "of b");

  @Test
  void aNodeThatHasMissedADeletionIsOmitted() {
    NodeAnswers answers = ask(Map.of("shop", 1L), Map.of("shop", 0L));

    assertThat(answers.byNode()).isEqualTo(Map.of("a", "of a"));
    assertThat(answers.silent()).containsExactly("b");
  }

  @Test
  void aNodeThatHasMissedADeletionGetsNoReportOfTheNewRealm() {
    assertThat(ask(Map.of("shop", 0L), Map.of("shop", 1L)).byNode()).containsOnlyKeys("a");
  }

  @Test
  void aRealmThatOnlyOneNodeHasOmitsNoNode() {
    Map<String, Long> onA = Map.of("shop", 2L, "gone", 1L);
    Map<String, Long> onB = Map.of("shop", 2L, "new", 3L);

    assertThat(ask(onA, onB).byNode()).isEqualTo(BOTH);
  }

  private static NodeAnswers ask(Map<String, Long> onA, Map<String, Long> onB) {
    NodeReports b = node("b", onB, null);
    return node("a", onA, request -> b.report(request).toCompletableFuture().join())
        .askAboutRealms("status", Map.of());
  }

  private static NodeReports node(
      String name, Map<String, Long> realms, Function<String, Object> peer) {
    NodeReports reports =
        new NodeReports(
            name,
            Uri.of("starling.master"),
            (_, _, _, keywords) -> {
              Object answer = Json.read(Json.write(peer.apply((String) keywords.get("name"))));
              return new CallOutcome.Result(List.of(Map.of("b", answer)), Map.of());
            },
            List::of,
            new RealmIncarnations(() -> realms));
    reports.addQuery("status", _ -> "of " + name);
    return reports;
  }
}
