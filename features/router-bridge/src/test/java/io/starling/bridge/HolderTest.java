package io.starling.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which node of a cluster has a bridge. */
class HolderTest {

  private static final List<String> BRIDGES =
      IntStream.range(0, 100).mapToObj(number -> "plant-" + number).toList();

  @Test
  void allNodesHaveSome() {
    assertThat(BRIDGES.stream().map(name -> Bridges.holder(name, Set.of("a", "b", "c"))))
        .contains("a", "b", "c");
  }

  @Test
  void onlyTheBridgesOfANodeThatIsGoneMove() {
    for (String name : BRIDGES) {
      String before = Bridges.holder(name, Set.of("a", "b", "c"));
      String after = Bridges.holder(name, Set.of("a", "b"));

      assertThat(after).isEqualTo(before.equals("c") ? after : before).isNotEqualTo("c");
    }
  }
}
