package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.wire.ControlMessage.Ids;
import io.starling.cluster.wire.Octets;
import io.starling.testing.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class IdSourceTest {

  private record Node(UUID id, IdSource ids) {

    static Node of(int number, RandomGenerator random) {
      UUID id = new UUID(0, number);
      return new Node(id, new IdSource(id, random));
    }

    void hear(Node other) {
      ids.meet(other.id, other.ids.told(), _ -> false);
    }
  }

  /** Each tells each other one, in any order, until nobody has anything new to say. */
  private static void talk(List<Node> nodes, RandomGenerator random) {
    int before;
    do {
      before = versions(nodes);
      List<Node[]> pairs = new ArrayList<>();
      for (Node one : nodes) {
        for (Node other : nodes) {
          if (one != other) {
            pairs.add(new Node[] {one, other});
          }
        }
      }
      Collections.shuffle(pairs, random);
      pairs.forEach(pair -> pair[0].hear(pair[1]));
    } while (versions(nodes) != before);
  }

  private static int versions(List<Node> nodes) {
    return nodes.stream().mapToInt(node -> node.ids.version()).sum();
  }

  private static List<Node> nodes(RandomGenerator random) {
    List<Node> nodes = new ArrayList<>();
    int count = 2 + random.nextInt(5);
    for (int i = 0; i < count; i++) {
      nodes.add(Node.of(i, random));
    }
    return nodes;
  }

  @Test
  void nodesThatStartApartMakeTheSameIds() {
    Seeds.check(
        random -> {
          byte[] kept = new byte[32];
          random.nextBytes(kept);
          Node one = Node.of(1, random);
          Node other = Node.of(2, random);
          one.ids.keepTo(() -> kept);
          other.ids.keepTo(() -> kept);

          assertThat(one.ids.key()).isEqualTo(other.ids.key()).isEqualTo(kept);

          Node late = Node.of(3, random);
          late.ids.keepTo(() -> new byte[32]);
          late.hear(one);
          assertThat(late.ids.key()).as("what others use counts").isEqualTo(kept);
        });
  }

  @Test
  void freshNodesEndWithTheKeyOfTheLowestId() {
    Seeds.check(
        random -> {
          for (int run = 0; run < 200; run++) {
            List<Node> nodes = nodes(random);
            byte[] lowest = nodes.getFirst().ids.told().key().bytes();
            talk(nodes, random);
            assertThat(nodes).allSatisfy(node -> assertThat(node.ids.key()).isEqualTo(lowest));
          }
        });
  }

  @Test
  void theKeyThatIsInUseWins() {
    Seeds.check(
        random -> {
          for (int run = 0; run < 200; run++) {
            List<Node> nodes = nodes(random);
            byte[] used = nodes.get(random.nextInt(nodes.size())).ids.key();
            talk(nodes, random);
            assertThat(nodes).allSatisfy(node -> assertThat(node.ids.key()).isEqualTo(used));
          }
        });
  }

  @Test
  void nodesThatHadClientsBeforeTheyMetKeepTheirKeysAndSaySo() {
    RandomGenerator random = RandomGenerator.getDefault();
    Node a = Node.of(1, random);
    Node b = Node.of(2, random);
    byte[] first = a.ids.key();
    byte[] second = b.ids.key();

    talk(List.of(a, b), random);

    assertThat(a.ids.key()).isEqualTo(first);
    assertThat(b.ids.key()).isEqualTo(second);
    assertThat(a.ids.isAtOddsWith(b.ids.told())).isTrue();
    assertThat(b.ids.isAtOddsWith(a.ids.told())).isTrue();
  }

  @Test
  void ofTwoNodesWithOneTagTheOneDrawsAnewThatDoesNotUseIt() {
    RandomGenerator random = RandomGenerator.getDefault();
    Node node = Node.of(1, random);
    int drawn = node.ids.told().tag();
    UUID lower = new UUID(0, 0);
    UUID higher = new UUID(0, 2);

    node.ids.meet(higher, tagged(drawn, false), _ -> false);
    assertThat(node.ids.told().tag()).isEqualTo(drawn);

    node.ids.meet(lower, tagged(drawn, false), _ -> false);
    int second = node.ids.told().tag();
    node.ids.meet(higher, tagged(second, true), tag -> tag == second);
    assertThat(node.ids.told().tag()).isNotEqualTo(second);

    int kept = node.ids.tag();
    node.ids.meet(lower, tagged(kept, true), _ -> false);
    assertThat(node.ids.tag()).isEqualTo(kept);
    assertThat(node.ids.told().tagInUse()).isTrue();
  }

  private static Ids tagged(int tag, boolean inUse) {
    return new Ids(new UUID(0, 9), Octets.of(new byte[32]), false, tag, inUse);
  }
}
