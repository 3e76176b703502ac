package io.starling.kafka.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.assignment.LiveNodes;
import io.starling.kit.report.NodeAnswers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Nodes a and b read the rule "shop", and c has no connection. */
class SpareReadersTest {

  private final Map<String, Object> answers =
      new HashMap<>(Map.of("a", List.of("shop"), "b", List.of("shop"), "c", List.of()));
  private final SpareReaders spares =
      new SpareReaders("a", _ -> new NodeAnswers(answers, List.of(), List.of(), List.of()));

  private Set<String> find(Set<String> live, String... full) {
    spares.setNodes(new LiveNodes(live, Set.of(), Set.of(full)));
    return spares.find();
  }

  @Test
  void onlyAFullNodeIsReplacedAndOnlyByAReaderWithRoom() {
    assertThat(find(Set.of("a", "b", "c"), "a")).containsExactly("shop");
    assertThat(find(Set.of("a", "b", "c"))).isEmpty();
    assertThat(find(Set.of("a", "b", "c"), "a", "b")).isEmpty();
    assertThat(find(Set.of("a"), "a")).isEmpty();
  }

  @Test
  void aSilentNodeCountsUntilItIsDown() {
    assertThat(find(Set.of("a", "b", "c"), "a")).containsExactly("shop");
    answers.remove("b");

    assertThat(find(Set.of("a", "b", "c"), "a")).containsExactly("shop");
    assertThat(find(Set.of("a", "c"), "a")).isEmpty();
  }
}
