package io.starling.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.simulation.SimulatedNode;
import io.starling.cluster.simulation.Simulation;
import io.starling.router.port.RealmSettings;
import io.starling.security.directory.Findings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.ObjectForms;
import io.starling.security.document.RealmDocuments;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Two nodes that are administered while they are apart, with the same few names on both sides: what
 * they write of their realms when they have met again can be read by a node that has none. {@code
 * -Dseed=} replays a run, {@code -Dseeds=} has more.
 */
class DocumentsAfterSplitTest {

  private static final int SEEDS = 30;
  private static final int NAMES = 3;
  private static final Uri SHOP = Uri.of("com.shop");
  private static final Uri BASE = Uri.of("com.base");

  @Test
  @Sweep
  void whatIsWrittenOfARealmCanBeReadAgain() {
    AtomicLong unsound = new AtomicLong();
    Seeds.sweep(
        SEEDS,
        seed -> {
          Simulation simulation = new Simulation(seed);
          unsound.addAndGet(run(simulation) ? 1 : 0);
          for (SimulatedNode node : simulation.nodes()) {
            DirectoryProgram.of(node).close();
          }
        });
    if (Seeds.isWholeSweep(SEEDS)) {
      assertThat(unsound).as("runs that left something behind").hasPositiveValue();
    }
  }

  /** Returns whether there is something that does not go together. */
  private static boolean run(Simulation simulation) {
    Map<String, Object> configuration = Map.of("uri", SHOP.text());
    for (int i = 0; i < 2; i++) {
      simulation.add(node -> new DirectoryProgram(node, configuration));
    }
    simulation.run(Duration.ofMinutes(1));
    SimulatedNode one = simulation.nodes().getFirst();
    SimulatedNode other = simulation.nodes().getLast();
    simulation.network().cut(one, other);
    simulation.network().cut(other, one);
    simulation.run(Duration.ofSeconds(10));
    for (int i = 0; i < 20; i++) {
      for (SimulatedNode node : simulation.nodes()) {
        administer(node, simulation.random());
      }
      simulation.run(Duration.ofSeconds(1));
    }
    simulation.network().heal();
    simulation.run(Duration.ofMinutes(1));

    SecurityDirectory written = DirectoryProgram.of(one).directory();
    assertThat(Findings.of(DirectoryProgram.of(other).directory())).isEqualTo(Findings.of(written));
    SecurityDirectory read = new SecurityDirectory();
    RealmDocuments.read(
            written.realms().stream().map(realm -> document(realm, written)).toList(),
            (password, methods) -> List.of())
        .realms()
        .forEach(read::merge);
    for (Realm realm : written.realms()) {
      Realm again = Objects.requireNonNull(read.realm(realm.uri()));
      assertThat(again.definition()).isEqualTo(realm.definition());
      assertThat(again.users()).containsExactlyElementsOf(realm.users());
      assertThat(again.rules().groups()).isEqualTo(realm.rules().groups());
      assertThat(again.rules().grants()).hasSameElementsAs(realm.rules().grants());
    }
    assertThat(Findings.of(read)).isEqualTo(Findings.of(written));
    return !Findings.of(written).isEmpty();
  }

  private static void administer(SimulatedNode node, RandomGenerator random) {
    try {
      DirectoryProgram.of(node).administer(change(random));
    } catch (IllegalArgumentException _) {
      // It would not go together with what is there.
    }
  }

  private static Consumer<SecurityDirectory> change(RandomGenerator random) {
    String user = "user" + random.nextInt(NAMES);
    String group = "group" + random.nextInt(NAMES);
    String parent = "group" + random.nextInt(NAMES);
    String alias = random.nextBoolean() ? "boss" : "user" + random.nextInt(NAMES);
    Role role = random.nextBoolean() ? new Role.OfUser(user) : new Role.OfGroup(group);
    return switch (random.nextInt(8)) {
      case 0 -> draft -> draft.removeUser(SHOP, user);
      case 1 -> draft -> draft.removeGroup(SHOP, group);
      case 2 -> draft -> draft.putUser(SHOP, User.of(user).withGroups(Set.of(group)));
      case 3 -> draft -> draft.putUser(SHOP, User.of(user).withAliases(Set.of(alias)));
      case 4 -> draft -> draft.putGroup(SHOP, new Group(group, Set.of(parent), Map.of()));
      case 5 -> draft -> draft.putGroup(SHOP, new Group(group, Set.of(), Map.of()));
      case 6 -> draft -> draft.addGrants(SHOP, List.of(grant(role)));
      default ->
          random.nextBoolean()
              ? draft -> draft.remove(BASE)
              : draft -> {
                draft.merge(RealmContent.empty(prototype()));
                draft.define(RealmDefinition.of(SHOP).withPrototype(BASE));
              };
    };
  }

  private static RealmDefinition prototype() {
    return new RealmDefinition(
        BASE, "", true, null, false, null, null, null, null, RealmSettings.lenient(BASE));
  }

  private static Grant grant(Role role) {
    return new Grant(
        role, new Resource(SHOP, MatchPolicy.EXACT), Grant.Effect.ALLOW, Set.of("wamp.call"));
  }

  private static RealmDocuments.Document document(Realm realm, SecurityDirectory directory) {
    Map<String, Object> document =
        ObjectForms.definition(realm.definition(), Findings.in(realm, directory::realm).names());
    document.put("users", realm.users().stream().map(ObjectForms::user).toList());
    document.put(
        "groups", realm.rules().groups().values().stream().map(ObjectForms::group).toList());
    document.put("grants", realm.rules().grants().stream().map(ObjectForms::grant).toList());
    return new RealmDocuments.Document(document, realm.definition().routing());
  }
}
