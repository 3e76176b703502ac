package io.starling.security.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.RealmSettings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.security.ticket.TicketRequest;
import io.starling.security.ticket.TicketScope;
import io.starling.security.token.SigningKey;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Two nodes agree after random changes, once they have exchanged all writes. */
class NodeConvergenceTest extends TwoNodesFixture {

  static LongStream seeds() {
    return Seeds.stream(8);
  }

  @ParameterizedTest(name = "-Dseed={0}")
  @MethodSource("seeds")
  @Sweep
  void nodesThatHaveToldEachOtherAllAreAlike(long seed) {
    Random random = new Random(seed);
    for (int step = 0; step < 150; step++) {
      clock.advance(Duration.ofSeconds(1));
      boolean isHere = random.nextBoolean();
      Node node = isHere ? here : there;
      Node other = isHere ? there : here;
      // The other's writes come before, in the middle of, and after what is done here.
      if (random.nextInt(3) == 0) {
        other.tell(node, random.nextInt(4));
      }
      try {
        administer(node, random, () -> other.tell(node, random.nextInt(3)));
      } catch (IllegalArgumentException unsound) {
        assertThat(unsound.getMessage()).matches("there is no .*|.* would be a member of itself");
      }
      assertFollows(node, seed, step);
    }
    exchange();

    assertThat(contentOf(here)).as("seed %d", seed).isEqualTo(contentOf(there));
    assertFollows(here, seed, -1);
    assertFollows(there, seed, -1);
  }

  /** What a node has in memory is what another process would find in the store. */
  private void assertFollows(Node node, long seed, int step) {
    SecurityDirectory fresh = new SecurityDirectory();
    DurableDirectory.open(node.store, fresh, RealmSettings::lenient);
    assertThat(contentOf(node.directory))
        .as("seed %d, step %d", seed, step)
        .isEqualTo(contentOf(fresh));
  }

  private static void administer(Node node, Random random, Runnable meanwhile) {
    Uri realm = REALMS.get(random.nextInt(2));
    String name = "user" + random.nextInt(3);
    if (random.nextInt(4) == 0 && node.directory.realm(realm) != null) {
      meanwhile.run();
      node.tickets.issue(
          new TicketRequest(
              realm, name, "wampcra", TicketScope.LOCAL, null, "" + random.nextInt(3), null));
      return;
    }
    Consumer<SecurityDirectory> change = change(realm, name, random);
    boolean[] isTold = new boolean[1];
    node.durable.run(
        draft -> {
          change.accept(draft);
          if (!isTold[0]) {
            isTold[0] = true;
            meanwhile.run();
          }
        });
  }

  private static Consumer<SecurityDirectory> change(Uri realm, String name, Random random) {
    String group = "group" + random.nextInt(3);
    String parent = "group" + random.nextInt(3);
    Role role = random.nextBoolean() ? new Role.OfUser(name) : new Role.OfGroup(group);
    boolean isEnabled = random.nextInt(4) > 0;
    int kind = random.nextInt(12);
    return draft -> {
      if (draft.realm(realm) == null) {
        draft.merge(
            new RealmContent(
                RealmDefinition.of(realm),
                List.of(User.of(name)),
                List.of(group(group)),
                List.of(),
                List.of()));
        return;
      }
      switch (kind) {
        case 0, 1 ->
            draft.putUser(realm, User.of(name).withGroups(Set.of(group)).withEnabled(isEnabled));
        case 2 -> draft.removeUser(realm, name);
        case 3 -> draft.putGroup(realm, group(group));
        case 4 -> draft.removeGroup(realm, group);
        case 5, 6 -> draft.addGrants(realm, List.of(grant(role)));
        case 7 -> draft.removeGrants(realm, List.of(grant(role)));
        case 8 -> draft.setSources(realm, List.of(Source.everywhere(Role.ALL, AuthMethod.WAMPCRA)));
        case 9 -> draft.define(RealmDefinition.of(realm).withSecurityEnabled(isEnabled));
        case 10 -> {
          if (!group.equals(parent)) {
            draft.putGroup(realm, group(group));
            draft.putGroup(realm, group(parent, group));
          }
        }
        default -> {
          if (!isEnabled) {
            draft.remove(realm);
          }
        }
      }
    };
  }

  private static Map<String, Object> contentOf(Node node) {
    Map<String, Object> all = contentOf(node.directory);
    for (Uri realm : REALMS) {
      for (int i = 0; i < 3; i++) {
        all.put(realm + " tickets of " + i, node.tickets.of(realm, "user" + i));
      }
      all.put(
          realm + " keys",
          node.tickets.keys().of(realm).stream().map(SigningKey::id).sorted().toList());
    }
    return all;
  }

  private static Map<String, Object> contentOf(SecurityDirectory directory) {
    Map<String, Object> all = new TreeMap<>();
    for (Realm realm : directory.realms()) {
      String uri = realm.uri().text();
      all.put(uri, realm.definition());
      all.put(uri + " users", Set.copyOf(realm.users()));
      all.put(uri + " groups", realm.rules().groups());
      all.put(uri + " grants", setOf(realm.rules().grants()));
      all.put(uri + " sources", setOf(realm.sources()));
    }
    return all;
  }

  private static <T> Set<T> setOf(Collection<T> all) {
    return Set.copyOf(all);
  }
}
