package io.starling.kit.assignment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlacementTest {

  private final Random random = new Random(Long.getLong("seed", 1));

  private static List<String> keys(int count) {
    return IntStream.range(0, count).mapToObj(number -> "orders-" + number).toList();
  }

  private static Map<String, String> place(List<String> keys, Set<String> nodes) {
    Placement<String> placement = new Placement<>(nodes);
    keys.forEach(placement::add);
    placement.balance();
    return keys.stream().collect(Collectors.toMap(key -> key, placement::nodeOf));
  }

  private Set<String> randomNodes() {
    String prefix = Integer.toString(random.nextInt(1 << 20), 36);
    return IntStream.range(0, 2 + random.nextInt(6))
        .mapToObj(number -> prefix + number)
        .collect(Collectors.toSet());
  }

  private static long moved(Map<String, String> before, Map<String, String> after) {
    return before.keySet().stream().filter(key -> !before.get(key).equals(after.get(key))).count();
  }

  @Test
  void everyNodeIsWithinAFifthOfTheAverageOrWithinOneKey() {
    for (int round = 0; round < 300; round++) {
      Set<String> nodes = round == 0 ? Set.of("east", "west") : randomNodes();
      List<String> keys = keys(round == 0 ? 100 : random.nextInt(200));
      double average = (double) keys.size() / nodes.size();

      Map<String, String> owners = place(keys, nodes);

      for (String node : nodes) {
        assertThat((double) Collections.frequency(owners.values(), node))
            .as("%s of %s", node, nodes)
            .isCloseTo(average, within(Math.max(1, average / 5) + 1e-9));
      }
    }
  }

  @Test
  void aJoiningNodeMovesLittleMoreThanItsShare() {
    long moved = 0;
    long share = 0;
    for (int round = 0; round < 100; round++) {
      Set<String> nodes = randomNodes();
      Set<String> more = new HashSet<>(nodes);
      more.add("new");

      moved += moved(place(keys(120), nodes), place(keys(120), more));
      share += 120 / more.size();
    }

    assertThat((double) moved / share).isLessThan(1.25);
  }

  @Test
  void aNewKeyRarelyMovesAnother() {
    Set<String> nodes = Set.of("a", "b", "c");

    long moved =
        IntStream.range(0, 100)
            .mapToLong(count -> moved(place(keys(count), nodes), place(keys(count + 1), nodes)))
            .sum();

    assertThat(moved).isLessThan(40);
  }

  @Test
  void theOrderOfChangesDoesNotMatter() {
    List<String> shuffled = new ArrayList<>(keys(60));
    Collections.shuffle(shuffled, random);
    Placement<String> placement = new Placement<>(Set.of("z"));
    shuffled.forEach(placement::add);
    placement.setNodes(Set.of("a", "b", "c", "d", "e"));
    placement.balance();

    keys(60).subList(30, 60).forEach(placement::remove);
    placement.balance();

    place(keys(30), Set.of("a", "b", "c", "d", "e"))
        .forEach((key, node) -> assertThat(placement.nodeOf(key)).isEqualTo(node));
  }

  /** Nodes of different versions must compute the same owners. */
  @Test
  void theOwnersArePinned() {
    Map<String, String> owners = place(keys(24), Set.of("a", "b", "c", "d"));

    assertThat(keys(24).stream().map(owners::get).collect(Collectors.joining()))
        .isEqualTo("bcdcabcbbacaddbbdadbcadd");
  }
}
