package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.backup.Backups;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.Services.Service;
import io.starling.security.directory.Findings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.durable.DurableDirectory;
import io.starling.security.durable.MergeRules;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.Transaction;
import io.starling.store.ValueCodec;
import io.starling.store.Write;
import io.starling.store.disk.SimulatedDisk;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two nodes that were administered while they were apart, and have joined what does not go
 * together: what they write of it can be read again, and changed.
 */
class AfterSplitTest {

  private static final Uri MASTER = Uri.of("starling.master");
  private static final Uri SHOP = Uri.of("com.shop");
  private static final Uri BASE = Uri.of("com.base");

  @TempDir private Path folder;

  private final List<Node> nodes = new ArrayList<>();
  private Node here;

  private final class Node {
    final Store store;
    final SecurityDirectory directory = new SecurityDirectory();
    final DurableDirectory durable;
    final AdminProcedures procedures;
    final List<List<Write>> written = new CopyOnWriteArrayList<>();

    Node() throws IOException {
      store =
          Store.open(
              new SimulatedDisk(new Random(nodes.size())),
              StoreSettings.defaults().withConflicts(new MergeRules()));
      nodes.add(this);
      store.listen(
          commit -> {
            if (commit.writes().stream().anyMatch(it -> it.dot().actor().equals(store.self()))) {
              written.add(commit.writes());
            }
          });
      durable = DurableDirectory.open(store, directory, RealmSettings::lenient);
      procedures =
          new AdminProcedures(
                  new AdminContext(
                      directory,
                      durable,
                      (password, methods) -> List.of(),
                      (user, password) -> false,
                      RealmSettings::lenient,
                      AdminAct.Witness.NONE,
                      new Uploads(1 << 20)),
                  MASTER,
                  Runnable::run)
              .with(new Backups(folder, store, ValueCodec.PLAIN, InstantSource.system()));
      durable.run(
          draft ->
              draft.merge(
                  new RealmContent(
                      RealmDefinition.of(MASTER),
                      List.of(User.of("admin")),
                      List.of(),
                      List.of(),
                      List.of(grant(new Role.OfUser("admin"), "starling.")))));
    }

    void tell(Node other) {
      written.forEach(writes -> other.store.apply(writes).join());
      written.clear();
    }

    Realm shop() {
      return Objects.requireNonNull(directory.realm(SHOP));
    }

    TestCall call(
        String procedure, Map<String, @Nullable Object> kwargs, @Nullable Object... args) {
      TestCall call = new TestCall(MASTER.text(), "admin", "starling." + procedure, kwargs, args);
      Service service =
          Objects.requireNonNull(procedures.find(call.realm(), call.procedure()), procedure);
      service.handle(call);
      return call;
    }
  }

  /** Has two nodes change realms apart from each other, and joins that. */
  private void apart(Consumer<SecurityDirectory> one, Consumer<SecurityDirectory> other)
      throws IOException {
    Node there = new Node();
    here.tell(there);
    there.tell(here);
    here.durable.run(one);
    there.durable.run(other);
    here.tell(there);
    there.tell(here);
    here.store.commit(new Transaction()).join();
  }

  @BeforeEach
  void addShop() throws IOException {
    here = new Node();
    here.durable.run(
        draft -> {
          draft.merge(RealmContent.empty(prototype(BASE)));
          draft.merge(
              new RealmContent(
                  RealmDefinition.of(SHOP),
                  List.of(User.of("ann"), User.of("bob"), User.of("eve")),
                  List.of(group("devs"), group("staff"), group("temps")),
                  List.of(),
                  List.of()));
        });
  }

  @AfterEach
  void close() throws IOException {
    for (Node node : nodes) {
      node.store.close();
    }
  }

  private static RealmDefinition prototype(Uri uri) {
    return new RealmDefinition(
        uri, "", true, null, false, null, null, null, null, RealmSettings.lenient(uri));
  }

  private static Group group(String name, String... parents) {
    return new Group(name, Set.of(parents), Map.of());
  }

  private static Grant grant(Role role, String prefix) {
    return grant(role, prefix, Grant.Effect.ALLOW);
  }

  private static Grant denial(Role role, String prefix) {
    return grant(role, prefix, Grant.Effect.DENY);
  }

  private static Grant grant(Role role, String prefix, Grant.Effect effect) {
    return new Grant(
        role, new Resource(Uri.of(prefix), MatchPolicy.PREFIX), effect, Set.of("wamp.call"));
  }

  private static User withAlias(String name) {
    return new User(name, List.of(), Set.of(), Set.of(), Set.of("boss"), true, Map.of(), null);
  }

  /** All that can come of changes that were made at once. */
  private void split() throws IOException {
    apart(
        draft -> {
          draft.removeGroup(SHOP, "temps");
          draft.removeUser(SHOP, "eve");
          draft.putUser(SHOP, withAlias("ann"));
          draft.putGroup(SHOP, group("devs", "staff"));
          draft.remove(BASE);
        },
        draft -> {
          draft.putUser(SHOP, withAlias("bob").withGroups(Set.of("temps")));
          draft.addGrants(SHOP, List.of(grant(new Role.OfUser("eve"), "com.")));
          draft.setSources(
              SHOP, List.of(new Source(new Role.OfUser("eve"), null, AuthMethod.TICKET, Map.of())));
          draft.putGroup(SHOP, group("staff", "devs", "temps"));
          draft.define(RealmDefinition.of(SHOP).withPrototype(BASE));
        });
    assertThat(Findings.of(here.directory)).hasSize(6);
  }

  @Test
  void aBackupCanBeRestoredAndTellsWhatDoesNotGoTogether() throws IOException {
    split();
    List<String> findings = Findings.of(here.directory);
    assertThat(
            here.call("backup.create", Map.of(), Map.of("filename", "b", "events", false)).answer())
        .isInstanceOf(Map.class);

    TestCall same = here.call("backup.restore", Map.of(), "b");
    assertThat(same.answer()).isEqualTo(List.of());
    assertThat(same.remarks().get("warnings")).isEqualTo(findings);

    Node other = new Node();
    TestCall elsewhere = other.call("backup.restore", Map.of(), "b");
    assertThat(elsewhere.answer()).isInstanceOf(List.class);
    assertThat(elsewhere.remarks().get("warnings")).isEqualTo(findings);
    assertThat(other.shop().users()).containsExactlyElementsOf(here.shop().users());
    assertThat(other.shop().rules()).isEqualTo(here.shop().rules());
    assertThat(Files.exists(folder.resolve("b"))).isTrue();
  }

  @Test
  @SuppressWarnings("unchecked")
  void anExportCanBeAppliedAndTellsWhatDoesNotGoTogether() throws IOException {
    split();
    List<String> findings = Findings.of(here.directory);
    Map<String, Object> document =
        (Map<String, Object>) here.call("realm.export", Map.of(), SHOP.text()).answer();

    for (boolean prune : List.of(false, true)) {
      for (String procedure : List.of("realm.diff", "realm.apply")) {
        TestCall same = here.call(procedure, Map.of("prune", prune), document);
        assertThat(same.answer()).as(procedure).isEqualTo(List.of());
        assertThat((List<String>) same.remarks().get("warnings")).containsAll(findings);

        Node other = new Node();
        TestCall elsewhere = other.call(procedure, Map.of("prune", prune), document);
        assertThat(elsewhere.answer()).as(procedure).isInstanceOf(List.class);
        assertThat((List<String>) elsewhere.remarks().get("warnings")).containsAll(findings);
      }
    }
  }

  /** Of bob and the temps only the rights are left, as nobody would have it. */
  private void loseBobAndTheTemps() throws IOException {
    apart(
        draft -> {
          draft.removeUser(SHOP, "bob");
          draft.removeGroup(SHOP, "temps");
        },
        draft -> {
          draft.putUser(SHOP, User.of("ann").withGroups(Set.of("temps")));
          draft.putGroup(SHOP, group("staff", "temps"));
          draft.addGrants(
              SHOP,
              List.of(
                  denial(new Role.OfUser("bob"), "com.secret"),
                  denial(new Role.OfGroup("temps"), "com.secret")));
          draft.setSources(
              SHOP, List.of(new Source(new Role.OfUser("bob"), null, AuthMethod.TICKET, Map.of())));
        });
    assertThat(Findings.of(here.directory)).hasSize(4);
  }

  /** What the realm has after {@link #loseBobAndTheTemps}, and both of them. */
  private static RealmContent whole() {
    return new RealmContent(
        RealmDefinition.of(SHOP),
        List.of(User.of("ann").withGroups(Set.of("temps")), User.of("bob"), User.of("eve")),
        List.of(group("devs"), group("staff", "temps"), group("temps")),
        List.of(new Source(new Role.OfUser("bob"), null, AuthMethod.TICKET, Map.of())),
        List.of(
            denial(new Role.OfUser("bob"), "com.secret"),
            denial(new Role.OfGroup("temps"), "com.secret")));
  }

  private RealmContent present() {
    Realm shop = here.shop();
    return new RealmContent(
        shop.definition(),
        List.copyOf(shop.users()),
        List.copyOf(shop.rules().groups().values()),
        shop.sources(),
        shop.rules().grants());
  }

  private void assertShopIs(RealmContent expected) {
    assertThat(present()).usingRecursiveComparison().ignoringCollectionOrder().isEqualTo(expected);
  }

  @Test
  void whoComesBackByABackupHasTheirDenialsAndMemberships() throws IOException {
    Node before = new Node();
    before.durable.run(draft -> draft.merge(whole()));
    before.call("backup.create", Map.of(), Map.of("filename", "b", "realms", SHOP.text()));
    loseBobAndTheTemps();

    assertThat(here.call("backup.restore", Map.of(), "b").answer())
        .asInstanceOf(InstanceOfAssertFactories.LIST)
        .hasSize(2);

    assertShopIs(whole());
  }

  @Test
  @SuppressWarnings("unchecked")
  void whoComesBackByADocumentHasTheirDenialsAndMemberships() throws IOException {
    Node before = new Node();
    before.durable.run(draft -> draft.merge(whole()));
    Map<String, Object> document =
        (Map<String, Object>) before.call("realm.export", Map.of(), SHOP.text()).answer();
    loseBobAndTheTemps();

    here.call("realm.apply", Map.of(), document);

    assertShopIs(whole());
  }

  /** Makes a bob and temps anew, who have nothing of what the last ones have left behind. */
  private void makeAnew() {
    here.durable.run(
        draft -> {
          draft.putUser(SHOP, User.of("bob"));
          draft.putGroup(SHOP, group("temps"));
          draft.putUser(SHOP, User.of("eve").withGroups(Set.of("temps")));
        });
    assertThat(Findings.of(here.directory)).isEmpty();
  }

  @Test
  @SuppressWarnings("unchecked")
  void whoIsMadeAnewGetsNothingByAnExportOfBefore() throws IOException {
    loseBobAndTheTemps();
    Map<String, Object> document =
        new HashMap<>(
            (Map<String, Object>) here.call("realm.export", Map.of(), SHOP.text()).answer());
    RealmContent before = present();
    makeAnew();

    for (String procedure : List.of("realm.diff", "realm.apply")) {
      assertThat(here.call(procedure, Map.of(), document).answer())
          .asString()
          .contains(
              "unresolved[0]: a user 'bob' was created after", "unresolved[1]: a group 'temps'");
    }
    assertThat(here.shop().rules().grants()).isEmpty();
    assertThat(Objects.requireNonNull(here.shop().user("ann")).groups()).isEmpty();

    here.call("realm.apply", Map.of("prune", true), document);
    assertShopIs(before);
    assertThat(here.call("realm.diff", Map.of("prune", true), document).answer())
        .isEqualTo(List.of());

    makeAnew();
    document.remove("unresolved");
    here.call("realm.apply", Map.of(), document);
    assertThat(Objects.requireNonNull(here.shop().user("ann")).groups()).containsExactly("temps");
  }

  @Test
  void aBackupOfBeforeCanBeRestoredAfterSomebodyWasMadeAnew() throws IOException {
    loseBobAndTheTemps();
    here.call("backup.create", Map.of(), Map.of("filename", "b"));
    RealmContent before = present();
    makeAnew();

    here.call("backup.restore", Map.of(), "b");

    assertShopIs(before);
    assertThat(here.call("backup.restore", Map.of(), "b").answer()).isEqualTo(List.of());
  }

  @Test
  @SuppressWarnings("unchecked")
  void aTypingErrorInAnExportIsFound() throws IOException {
    split();
    Map<String, Object> document =
        new HashMap<>(
            (Map<String, Object>) here.call("realm.export", Map.of(), SHOP.text()).answer());
    document.put("users", List.of(Map.of("username", "cid", "groups", List.of("stuff"))));

    for (String procedure : List.of("realm.diff", "realm.apply")) {
      assertThat(here.call(procedure, Map.of(), document).answer())
          .asString()
          .contains("users[0].groups[0]: no group 'stuff'");
    }
  }

  @Test
  void whoIsInAGroupThatIsGoneCanBeChanged() throws IOException {
    split();

    assertThat(here.call("user.disable", Map.of(), SHOP.text(), "bob").answer()).isEqualTo("done");
    here.call("user.update", Map.of(), SHOP.text(), "bob", Map.of("meta", Map.of("floor", 3)));
    here.call("group.update", Map.of(), SHOP.text(), "staff", Map.of("meta", Map.of("floor", 3)));
    here.call("realm.security.disable", Map.of(), SHOP.text());

    User bob = Objects.requireNonNull(here.shop().user("bob"));
    assertThat(bob.enabled()).isFalse();
    assertThat(bob.meta()).isNotEmpty();
    assertThat(here.shop().rules().groups().get("staff").meta()).isNotEmpty();
    assertThat(here.shop().definition().securityEnabled()).isFalse();
    assertThat(
            here.call("user.add_group", Map.of(), SHOP.text(), "ann", "temps").answer().toString())
        .contains("no group 'temps'");
  }
}
