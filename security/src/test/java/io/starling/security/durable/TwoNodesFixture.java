package io.starling.security.durable;

import io.starling.router.port.RealmSettings;
import io.starling.security.authorization.Subjects;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.security.password.PasswordSettings;
import io.starling.security.password.Passwords;
import io.starling.security.ticket.TicketSettings;
import io.starling.security.ticket.Tickets;
import io.starling.security.token.MutableClock;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.TokenVerifier;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.Transaction;
import io.starling.store.Write;
import io.starling.store.disk.SimulatedDisk;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * Two nodes that administer the same realms, and carry the writes of their stores to each other.
 */
abstract class TwoNodesFixture {

  static final Uri SHOP = Uri.of("com.shop");
  static final List<Uri> REALMS = List.of(SHOP, Uri.of("com.bank"));

  static final Passwords PASSWORDS =
      new Passwords(PasswordSettings.DEFAULT.withPbkdf2(4096).withLengthMin(1));

  final MutableClock clock = new MutableClock();

  /** Of two writes the later one is the later one for all nodes, however fast they follow. */
  private final AtomicLong millis = new AtomicLong(clock.millis());

  private final InstantSource everLater = () -> Instant.ofEpochMilli(millis.incrementAndGet());
  Node here;
  Node there;

  final class Node {
    final Store store;
    final SecurityDirectory directory = new SecurityDirectory();
    final DurableDirectory durable;
    final Tickets tickets;

    /** What this node has written, in order, and how much of it the other has. */
    final List<List<Write>> written = new CopyOnWriteArrayList<>();

    int carried;

    Node(long seed) throws IOException {
      store =
          Store.open(
              new SimulatedDisk(new Random(seed)),
              StoreSettings.defaults()
                  .withConflicts(new MergeRules())
                  .withTime(everLater)
                  .withShared(key -> !key.type().equals(PastDeclarations.OWN)));
      store.listen(
          commit -> {
            if (commit.writes().stream().anyMatch(it -> it.dot().actor().equals(store.self()))) {
              written.add(commit.writes());
            }
          });
      durable = DurableDirectory.open(store, directory, RealmSettings::lenient);
      DurableSecrets secrets = new DurableSecrets(durable);
      tickets =
          new Tickets(
              directory,
              new RealmKeys(secrets, TicketSettings.DEFAULT.maxExpiryTime(), clock),
              new TokenVerifier(clock, Duration.ofSeconds(10)),
              TicketSettings.DEFAULT,
              secrets,
              clock);
    }

    /** Carries some writes to another node, which has them then. */
    void tell(Node other, int most) {
      for (int i = 0; i < most && carried < written.size(); i++) {
        other.store.apply(written.get(carried++)).join();
      }
    }

    void tell(Node other) {
      tell(other, Integer.MAX_VALUE);
    }

    Realm shop() {
      return Objects.requireNonNull(directory.realm(SHOP));
    }

    User user(String name) {
      return Objects.requireNonNull(shop().user(name));
    }
  }

  @BeforeEach
  void open() throws IOException {
    here = new Node(1);
    there = new Node(2);
  }

  @AfterEach
  void close() throws IOException {
    here.store.close();
    there.store.close();
  }

  /** Has both nodes know all, what they answer to it included. */
  void exchange() {
    while (here.carried < here.written.size() || there.carried < there.written.size()) {
      here.tell(there);
      there.tell(here);
      for (Node node : List.of(here, there)) {
        node.store.commit(new Transaction()).join();
      }
    }
  }

  /** Advances the time of both nodes and their stores. */
  void advance(Duration time) {
    clock.advance(time);
    millis.addAndGet(time.toMillis());
  }

  void addShop(User... users) {
    here.durable.run(
        draft ->
            draft.merge(
                new RealmContent(
                    RealmDefinition.of(SHOP),
                    List.of(users),
                    List.of(group("devs"), group("staff")),
                    List.of(),
                    List.of(grant(new Role.OfGroup("devs")), grant(new Role.OfGroup("staff"))))));
    exchange();
  }

  static Group group(String name, String... parents) {
    return new Group(name, Set.of(parents), Map.of());
  }

  /** On a URI of the role's own. */
  static Grant grant(Role role) {
    return new Grant(
        role,
        new Resource(uriOf(role), MatchPolicy.EXACT),
        Grant.Effect.ALLOW,
        Set.of("wamp.call"));
  }

  static Uri uriOf(Role role) {
    return Uri.of("com.of." + role.toString().replace('/', '.'));
  }

  static boolean mayCall(Realm realm, String user, Role what) {
    Role.OfUser himself = new Role.OfUser(user);
    return Subjects.policy(realm)
        .of(rolesOf(realm, himself))
        .allows("wamp.call", uriOf(what), MatchPolicy.EXACT);
  }

  private static Set<Role> rolesOf(Realm realm, Role.OfUser user) {
    Set<Role> roles = new HashSet<>(Set.of(user));
    Objects.requireNonNull(realm.user(user.username()))
        .groups()
        .forEach(group -> roles.add(new Role.OfGroup(group)));
    return roles;
  }

  static User withAliases(String name, String... aliases) {
    return new User(name, List.of(), Set.of(), Set.of(), Set.of(aliases), true, Map.of(), null);
  }
}
