package io.starling.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.simulation.SimulatedNode;
import io.starling.cluster.simulation.Simulation;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What one side of a split was told to keep, and the other has removed, is told afterwards. */
class SwallowedChangesTest {

  private static final Uri SHOP = Uri.of("com.shop");

  private final Simulation simulation = new Simulation(Long.getLong("seed", 1));

  /** Changes a realm on both sides of a split, and returns what all nodes tell of it then. */
  private List<String> apart(Consumer<SecurityDirectory> one, Consumer<SecurityDirectory> other) {
    Map<String, Object> configuration =
        Map.of(
            "uri",
            SHOP.text(),
            "users",
            new ArrayList<>(List.of(Map.of("username", "ann"), Map.of("username", "bob"))));
    for (int i = 0; i < 4; i++) {
      simulation.add(node -> new DirectoryProgram(node, configuration));
    }
    simulation.run(Duration.ofMinutes(1));
    List<SimulatedNode> left = simulation.nodes().subList(0, 2);
    List<SimulatedNode> right = simulation.nodes().subList(2, 4);
    for (SimulatedNode here : left) {
      for (SimulatedNode there : right) {
        simulation.network().cut(here, there);
        simulation.network().cut(there, here);
      }
    }
    simulation.run(Duration.ofSeconds(10));
    DirectoryProgram.of(left.getFirst()).administer(one);
    DirectoryProgram.of(right.getFirst()).administer(other);
    simulation.run(Duration.ofSeconds(10));

    simulation.network().heal();
    simulation.run(Duration.ofMinutes(1));

    List<String> told = DirectoryProgram.of(left.getFirst()).overruled();
    for (SimulatedNode node : simulation.nodes()) {
      assertThat(DirectoryProgram.of(node).overruled()).isEqualTo(told);
    }
    return told;
  }

  @Test
  void whatWasAddedToARealmThatIsGone() {
    Role eve = new Role.OfUser("eve");
    List<String> told =
        apart(
            draft -> draft.remove(SHOP),
            draft -> {
              draft.putUser(SHOP, User.of("eve").withPasswords(password()));
              draft.putUser(
                  SHOP,
                  Objects.requireNonNull(Objects.requireNonNull(draft.realm(SHOP)).user("ann"))
                      .withPasswords(password()));
              draft.putGroup(SHOP, new Group("devs", Set.of(), Map.of()));
              draft.addGrants(
                  SHOP,
                  List.of(
                      new Grant(
                          eve,
                          new Resource(SHOP, MatchPolicy.EXACT),
                          Grant.Effect.ALLOW,
                          Set.of("wamp.call"))));
            });

    String rest =
        " was lost: during a network partition, one side wrote it while the other removed the"
            + " realm";
    assertThat(told)
        .containsExactlyInAnyOrder(
            "com.shop: user eve with a password" + rest,
            "com.shop: the password of user ann" + rest,
            "com.shop: group devs" + rest,
            "com.shop: grant user/eve ALLOW wamp.call exact \"com.shop\"" + rest);
  }

  @Test
  void thePasswordOfAUserWhoIsGone() {
    assertThat(
            apart(
                draft -> draft.removeUser(SHOP, "ann"),
                draft -> draft.putUser(SHOP, User.of("ann").withPasswords(password()))))
        .containsExactly(
            "com.shop: the password of user ann was lost: during a network partition, one side"
                + " wrote it while the other removed the user");
  }

  @Test
  void whatWasRemovedByWhoKnewItIsNotTold() {
    assertThat(apart(draft -> draft.remove(SHOP), draft -> {})).isEmpty();
  }

  private static List<PasswordRecord> password() {
    return DirectoryProgram.PASSWORDS.make("secret", List.of(AuthMethod.WAMPCRA));
  }
}
