package io.starling.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cluster.simulation.SimulatedNode;
import io.starling.cluster.simulation.SimulatedNode.End;
import io.starling.cluster.simulation.Simulation;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.ObjectForms;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Nodes that lose their disks in a cluster that is administered: their configurations name much
 * that was removed or changed long ago. {@code -Dseed=} replays a run, {@code -Dseeds=} has more.
 */
class DeclarationsSimulationTest {

  private static final int SEEDS = 4;
  private static final int NAMES = 4;
  private static final Uri SHOP = Uri.of("com.shop");
  private static final Duration A_WHILE = Duration.ofMinutes(1);

  /** After this time nodes remember no removals any more. */
  private static final Duration LONG = Duration.ofHours(1);

  @Test
  @Sweep
  void aNodeWithAnEmptyDiskUndoesNothing() {
    Seeds.sweep(SEEDS, seed -> run(new Simulation(seed)));
  }

  private static void run(Simulation simulation) {
    RandomGenerator random = simulation.random();
    for (int size = 2 + random.nextInt(3); size > 0; size--) {
      simulation.add(node -> new DirectoryProgram(node, configuration("secret")));
    }
    simulation.run(A_WHILE);
    for (int joins = 0; joins < 4; joins++) {
      for (int changes = random.nextInt(12); changes > 0; changes--) {
        DirectoryProgram.of(any(simulation)).administer(change(random));
        simulation.run(Duration.ofMillis(random.nextLong(500)));
      }
      simulation.run(random.nextBoolean() ? A_WHILE : LONG);
      SimulatedNode lost = any(simulation);
      SimulatedNode kept =
          simulation
              .nodes()
              .get((simulation.nodes().indexOf(lost) + 1) % simulation.nodes().size());
      Map<String, Object> left = content(kept);
      String key = DirectoryProgram.of(kept).derivedKey();

      lost.end(End.DISK_LOST);
      if (random.nextBoolean()) {
        cutOff(simulation, lost); // It will have waited for the others in vain.
      }
      lost.start();
      simulation.run(A_WHILE);
      simulation.calm();

      await()
          .pollDelay(Duration.ZERO)
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> {
                simulation.run(A_WHILE);
                assertThat(simulation.nodes())
                    .allSatisfy(
                        node -> {
                          assertThat(content(node).entrySet())
                              .containsExactlyElementsOf(left.entrySet());
                          assertThat(DirectoryProgram.of(node).overruled())
                              .as("what a removal has taken with it")
                              .noneMatch(told -> told.contains(" was lost: "));
                        });
              });
      assertThat(simulation.nodes())
          .as("a key that is derived from the cluster's secret")
          .extracting(node -> DirectoryProgram.of(node).derivedKey())
          .containsOnly(key);
    }
  }

  private static SimulatedNode any(Simulation simulation) {
    return simulation.nodes().get(simulation.random().nextInt(simulation.nodes().size()));
  }

  private static void cutOff(Simulation simulation, SimulatedNode node) {
    for (SimulatedNode other : simulation.nodes()) {
      simulation.network().cut(node, other);
      simulation.network().cut(other, node);
    }
  }

  private static Map<String, Object> configuration(String password) {
    return Map.of(
        "uri",
        SHOP.text(),
        "authmethods",
        List.of("wampcra"),
        "groups",
        named(name -> Map.of("name", "group" + name)),
        "users",
        named(
            name ->
                Map.of(
                    "username",
                    "user" + name,
                    "password",
                    password,
                    "groups",
                    List.of("group" + name))),
        "sources",
        named(name -> Map.of("usernames", List.of("user" + name), "authmethod", "wampcra")),
        "grants",
        named(
            name ->
                Map.of(
                    "roles",
                    List.of("group" + name),
                    "permissions",
                    List.of("wamp.call"),
                    "uri",
                    "com.shop",
                    "match",
                    "exact")));
  }

  private static List<Object> named(IntFunction<Object> make) {
    return new ArrayList<>(IntStream.range(0, NAMES).mapToObj(make).toList());
  }

  private static Consumer<SecurityDirectory> change(RandomGenerator random) {
    String user = "user" + random.nextInt(NAMES);
    Role.OfGroup role = new Role.OfGroup("group" + random.nextInt(NAMES));
    int kind = random.nextInt(7);
    String password = "later" + random.nextInt(1000);
    return draft -> {
      Realm shop = Objects.requireNonNull(draft.realm(SHOP));
      switch (kind) {
        case 0, 1 -> draft.removeUser(SHOP, user);
        case 2, 3 ->
            draft.putUser(
                SHOP,
                User.of(user)
                    .withPasswords(
                        DirectoryProgram.PASSWORDS.make(password, List.of(AuthMethod.WAMPCRA))));
        case 4 -> draft.removeGroup(SHOP, role.name());
        case 5 -> {
          draft.putGroup(SHOP, new Group(role.name(), Set.of(), Map.of("since", password)));
          draft.addGrants(
              SHOP,
              List.of(
                  new Grant(
                      role,
                      new Resource(SHOP, MatchPolicy.EXACT),
                      Grant.Effect.ALLOW,
                      Set.of("wamp.call"))));
        }
        default -> draft.setSources(SHOP, shop.sources().stream().skip(1).toList());
      }
    };
  }

  private static Map<String, Object> content(SimulatedNode node) {
    Realm shop = Objects.requireNonNull(DirectoryProgram.of(node).directory().realm(SHOP));
    Map<String, Object> all = new TreeMap<>();
    all.put("realm", shop.definition());
    shop.users().forEach(user -> all.put(user.username(), ObjectForms.user(user)));
    all.put("groups", shop.rules().groups());
    all.put("grants", Set.copyOf(shop.rules().grants()));
    all.put("sources", Set.<Source>copyOf(shop.sources()));
    return all;
  }
}
