package io.starling.mqtt.persistent.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PlacementTest {

  private final Random random = new Random(1);

  private static List<Placement.Member> nodes(int count, int zones) {
    return IntStream.range(0, count)
        .mapToObj(i -> new Placement.Member("node-" + i, "zone-" + i % zones, false))
        .toList();
  }

  private Set<String> holdersOf(Placement.Member node, List<Placement.Member> all) {
    return new Placement(all, 3).holdersOf(Placement.newOrigin(node.name(), random));
  }

  @Test
  void eachNodeHoldsItsOwnMessagesAndThoseOfTwoOthers() {
    List<Placement.Member> all = nodes(50, 1);
    Map<String, Integer> load = new HashMap<>();

    for (Placement.Member node : all) {
      Set<String> holders = holdersOf(node, all);
      assertThat(holders).hasSize(3).contains(node.name()).isEqualTo(holdersOf(node, all));
      holders.forEach(name -> load.merge(name, 1, Integer::sum));
    }

    assertThat(load.values()).containsOnly(3);
  }

  @Test
  void holdersAreInDifferentZones() {
    List<Placement.Member> all = nodes(12, 3);

    for (Placement.Member node : all) {
      Set<String> holders = holdersOf(node, all);
      assertThat(all.stream().filter(it -> holders.contains(it.name())).map(Placement.Member::zone))
          .containsExactlyInAnyOrder("zone-0", "zone-1", "zone-2");
    }
  }

  @Test
  void leavingNodeIsNoHolder() {
    List<Placement.Member> all = new ArrayList<>(nodes(4, 1));
    Placement.Member leaving = new Placement.Member("leaving", "zone-0", true);
    all.add(leaving);

    assertThat(holdersOf(leaving, all)).hasSize(3).doesNotContain("leaving");
  }
}
