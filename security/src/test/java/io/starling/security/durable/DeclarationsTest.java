package io.starling.security.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.RealmSettings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.Rules;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.RealmDocuments;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Group;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.security.password.PasswordSettings;
import io.starling.security.password.Passwords;
import io.starling.store.Hlc;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.store.StoreException;
import io.starling.store.StoreSettings;
import io.starling.store.Transaction;
import io.starling.store.Write;
import io.starling.store.disk.SimulatedDisk;
import io.starling.testing.FullTier;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * What the configurations of several nodes do to what administrators have changed: only an edit of
 * a configuration counts, and it counts once.
 */
class DeclarationsTest {

  private static final Uri SHOP = Uri.of("com.shop");

  private static final String FILE =
      """
      {'uri': 'com.shop',
       'users': [{'username': 'ada', 'password': 'secret', 'groups': ['devs']},
                 {'username': 'bob', 'password': 'secret'}],
       'groups': [{'name': 'devs'}, {'name': 'staff'}],
       'sources': [{'usernames': 'all', 'authmethod': 'wampcra'}],
       'grants': [{'roles': ['devs'], 'permissions': ['wamp.call'], 'uri': 'com.', 'match': 'prefix'}]}
      """;

  private static final String EDITED =
      FILE.replace("'bob', 'password': 'secret'", "'bob', 'password': 'edited'");

  private static final Passwords PASSWORDS =
      new Passwords(PasswordSettings.DEFAULT.withPbkdf2(4096).withLengthMin(1));

  private final List<Node> nodes = new ArrayList<>();

  /** All that nodes have written for each other, in one order. */
  private final List<List<Write>> written = new CopyOnWriteArrayList<>();

  /** A node that starts and stops; its disk stays. */
  private final class Node {
    private final SimulatedDisk disk = new SimulatedDisk(new Random(nodes.size()));
    private Store store;
    private SecurityDirectory directory;
    private DurableDirectory durable;

    Node() {
      nodes.add(this);
      start();
    }

    private void start() {
      try {
        store =
            Store.open(
                disk,
                StoreSettings.defaults()
                    .withConflicts(new MergeRules())
                    .withShared(
                        key -> !key.type().equals("declared") && !key.type().equals("store")));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      store.listen(
          commit -> {
            List<Write> shared = commit.writes().stream().filter(store::isShared).toList();
            if (!shared.isEmpty() && shared.getFirst().dot().actor().equals(store.self())) {
              written.add(shared);
            }
          });
      directory = new SecurityDirectory();
      durable = DurableDirectory.open(store, directory, RealmSettings::lenient);
    }

    /** Has what others have written, as every node before it declares anything. */
    Node meet() {
      written.forEach(writes -> store.apply(writes).join());
      store.commit(new Transaction()).join();
      return this;
    }

    /** Starts again with a configuration. */
    Node startWith(String... documents) {
      try {
        store.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      start();
      return meet().declare(documents);
    }

    Node declare(String... documents) {
      List<RealmDocuments.Document> read = new ArrayList<>();
      for (String document : documents) {
        Map<String, Object> map =
            new HashMap<>(
                Dicts.read(
                    SerializerFormat.JSON,
                    document.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
        read.add(new RealmDocuments.Document(map, RealmSettings.lenient(SHOP)));
      }
      durable.declare(RealmDocuments.read(read, durable.passwords(PASSWORDS)).realms());
      nodes.forEach(Node::meet);
      return this;
    }

    void setPassword(String username, String password) {
      durable.run(
          draft ->
              draft.putUser(
                  SHOP,
                  User.of(username)
                      .withPasswords(PASSWORDS.make(password, List.of(AuthMethod.WAMPCRA)))));
      nodes.forEach(Node::meet);
    }

    void removeAll() {
      durable.run(
          draft -> {
            draft.removeUser(SHOP, "bob");
            draft.removeGroup(SHOP, "staff");
            draft.removeGrants(SHOP, List.copyOf(shop().rules().grants()));
            draft.setSources(SHOP, List.of());
          });
      nodes.forEach(Node::meet);
    }

    Realm shop() {
      return Objects.requireNonNull(directory.realm(SHOP));
    }

    boolean accepts(String username, String password) {
      User user = shop().user(username);
      return user != null && Passwords.verify(password, user.passwords());
    }
  }

  @AfterEach
  void close() throws IOException {
    for (Node node : nodes) {
      node.store.close();
    }
  }

  private void assertAllIsRemoved() {
    for (Node node : nodes) {
      assertThat(node.shop().users()).extracting(User::username).containsExactly("ada");
      assertThat(node.shop().rules().groups()).containsOnlyKeys("devs");
      assertThat(node.shop().rules().grants()).isEmpty();
      assertThat(node.shop().sources()).isEmpty();
    }
  }

  private void assertAllAccept(String username, String password) {
    for (Node node : nodes) {
      assertThat(node.accepts(username, password)).isTrue();
    }
  }

  @Test
  void whatWasRemovedStaysSoWhenANodeWithAnEmptyDiskComes() {
    Node first = new Node().declare(FILE);
    first.removeAll();
    first.setPassword("ada", "newer");

    Node joined = new Node().meet().declare(FILE);

    assertAllIsRemoved();
    assertAllAccept("ada", "newer");
    joined.startWith(FILE);
    assertAllIsRemoved();
    assertAllAccept("ada", "newer");
  }

  @Test
  void aUserWhoWasRemovedAndAddedAgainKeepsTheLaterPassword() {
    Node first = new Node().declare(FILE);
    first.removeAll();
    first.setPassword("bob", "newer");

    new Node().meet().declare(FILE);

    assertAllAccept("bob", "newer");
  }

  @Test
  void aNodeWithAnEmptyDiskAddsOnlyWhatNobodyHasDeclared() {
    Node first = new Node().declare(FILE);
    first.removeAll();

    new Node()
        .meet()
        .declare(
            EDITED.replace("[{'username': 'ada'", "[{'username': 'eve'}, {'username': 'ada'"),
            "{'uri': 'com.other', 'users': [{'username': 'eve'}]}");

    for (Node node : nodes) {
      assertThat(node.shop().users())
          .extracting(User::username)
          .containsExactlyInAnyOrder("ada", "eve");
      assertThat(node.directory.realm(Uri.of("com.other"))).isNotNull();
    }
  }

  @Test
  @FullTier
  void anEditCountsOnceWhenAllNodesGetItOneAfterTheOther() {
    Node first = new Node().declare(FILE);
    Node second = new Node().meet().declare(FILE);

    first.startWith(EDITED);
    assertAllAccept("bob", "edited");
    second.startWith(FILE);
    assertAllAccept("bob", "edited");
    second.setPassword("bob", "newer");
    second.startWith(EDITED);
    assertAllAccept("bob", "newer");
    first.startWith(FILE);
    assertAllAccept("bob", "secret");
  }

  @Test
  void soDoesOneOfNodesThatHaveStartedTogether() {
    Node first = new Node();
    Node second = new Node();
    String inStaff = FILE.replace("['devs']", "['staff']");
    first.durable.declare(List.of(content()));
    second.durable.declare(List.of(content()));
    first.startWith(FILE);
    second.startWith(FILE);
    first.startWith(inStaff);
    first.setPassword("ada", "newer");

    second.startWith(inStaff);

    assertAllAccept("ada", "newer");
  }

  private static RealmContent content() {
    return new RealmContent(
        RealmDefinition.of(SHOP),
        List.of(
            User.of("ada").withPasswords(PASSWORDS.make("secret", List.of(AuthMethod.WAMPCRA)))),
        List.of(new Group("devs", Set.of(), Map.of())),
        List.of(),
        List.of());
  }

  @Test
  void whatOneConfigurationHasNoMoreIsRemovedOnceAndNotAddedByTheOthers() {
    Node first = new Node().declare(FILE);
    Node second = new Node().meet().declare(FILE);
    String without =
        FILE.replace("{'username': 'bob', 'password': 'secret'}", "{'username': 'eve'}");

    first.startWith(without);
    second.startWith(FILE);
    new Node().meet().declare(FILE);
    for (Node node : nodes) {
      assertThat(node.shop().user("bob")).isNull();
    }
    first.setPassword("bob", "newer");
    second.startWith(without);
    assertAllAccept("bob", "newer");
    first.startWith(FILE);
    assertAllAccept("bob", "secret");
  }

  @Test
  @FullTier
  void aNodeThatEndsWhileItDeclaresUndoesNothingWhenItGoesOn() {
    String large =
        FILE.replace(
                "{'username': 'bob'",
                "{'username': 'cid'}, {'username': 'eve'}, {'username': 'bob'")
            .replace("'username'", "'meta': {'note': '" + "x".repeat(1_000_000) + "'}, 'username'");
    new Node().declare(large).setPassword("bob", "newer");
    Node second = new Node().meet();
    second.store.listen(
        commit -> {
          if (commit.changes().stream().anyMatch(it -> it.key().id().startsWith("com.shop "))) {
            second.disk.limit(0);
          }
        });

    assertThatThrownBy(() -> second.declare(large.replace("'secret'", "'older'")))
        .isInstanceOf(StoreException.class);
    second.disk.limit(Long.MAX_VALUE);
    second.startWith(large.replace("'secret'", "'older'"));

    assertAllAccept("bob", "newer");
  }

  @Test
  void whoComesBackByAnEditHasTheirDenialsAndSources() {
    String denied =
        FILE.replace(
                "'grants': [",
                "'grants': [{'roles': ['user/bob', 'group/staff'], 'permissions': ['wamp.call'],"
                    + " 'uri': 'com.secret', 'effect': 'deny'}, ")
            .replace("'sources': [", "'sources': [{'usernames': 'bob', 'authmethod': 'ticket'}, ");
    Node first = new Node().declare(denied);
    new Node().meet().declare(denied);
    Rules rules = first.shop().rules();
    List<Source> sources = first.shop().sources();
    first.durable.run(
        draft -> {
          draft.removeUser(SHOP, "bob");
          draft.removeGroup(SHOP, "staff");
        });
    nodes.forEach(Node::meet);

    first.startWith(
        denied
            .replace("{'username': 'bob'", "{'meta': {'floor': 3}, 'username': 'bob'")
            .replace("{'name': 'staff'", "{'meta': {'floor': 3}, 'name': 'staff'"));

    for (Node node : nodes) {
      assertThat(node.shop().user("bob")).isNotNull();
      assertThat(node.shop().rules().grants()).containsExactlyInAnyOrderElementsOf(rules.grants());
      assertThat(node.shop().sources()).containsExactlyInAnyOrderElementsOf(sources);
    }
  }

  @Test
  void whatWasExportedAfterASplitCanBeDeclared() {
    Node node =
        new Node()
            .declare(
                "{'uri': 'com.shop', 'unresolved': ['gone', 'boss'], 'users': ["
                    + "{'username': 'ada', 'groups': ['gone'], 'aliases': ['boss']},"
                    + "{'username': 'bob', 'aliases': ['boss']}]}");

    assertThat(node.shop().user("ada").groups()).containsExactly("gone");
    assertThat(node.shop().userByNameOrAlias("boss")).isNull();
  }

  @Test
  void aRealmThatWasDeletedComesBackWhenItIsEdited() {
    Node first = new Node().declare(FILE);
    Node second = new Node().meet().declare(FILE);
    first.removeAll();
    first.durable.run(draft -> draft.remove(SHOP));
    nodes.forEach(Node::meet);

    second.startWith(FILE);
    new Node().meet().declare(EDITED);
    for (Node node : nodes) {
      assertThat(node.directory.realm(SHOP)).isNull();
    }

    second.startWith(EDITED);
    assertAllAccept("bob", "edited");
    assertAllAccept("ada", "secret");
  }

  @Test
  void aRealmThatWasDeletedAndMadeAgainIsNotOverwritten() {
    Node first = new Node().declare(FILE);
    first.durable.run(
        draft -> {
          draft.remove(SHOP);
          draft.merge(RealmContent.empty(RealmDefinition.of(SHOP)));
        });

    first.startWith(FILE);

    assertThat(first.shop().users()).isEmpty();
  }

  @Test
  void theOrderInWhichMapsAreWrittenIsNoEdit() {
    Map<String, Object> first = new LinkedHashMap<>(Map.of("username", "ada"));
    first.put("meta", inOrder("floor", "room"));
    Map<String, Object> second = new LinkedHashMap<>(Map.of("username", "ada"));
    second.put("meta", inOrder("room", "floor"));
    Key ada = EntryForms.userKey(SHOP, "ada");
    byte[] written = Dicts.write(SerializerFormat.CBOR, first);
    byte[] again = Dicts.write(SerializerFormat.CBOR, second);

    assertThat(again).isNotEqualTo(written);
    assertThat(
            new PastDeclarations(Map.of(ada, written), Map.of())
                .isEdit(new EntryForms.Form(ada, again)))
        .isFalse();
  }

  private static Map<String, Object> inOrder(String... names) {
    Map<String, Object> map = new LinkedHashMap<>();
    for (String name : names) {
      map.put(name, "b12");
    }
    return map;
  }

  @Test
  void aDeletedUsersTrustLevelReturnsOnlyWithTheDeclaredUser() {
    String levels = "'trust_levels_by_authid': {'ada': %d, 'bob': 9}, 'users'";
    Node node = new Node().declare(FILE.replace("'users'", levels.formatted(1)));
    node.durable.run(draft -> draft.removeUser(SHOP, "bob"));

    node.startWith(FILE.replace("'users'", levels.formatted(2)));
    assertThat(node.shop().effectiveRouting().trustLevels().authids()).isEqualTo(Map.of("ada", 2));

    node.startWith(EDITED.replace("'users'", levels.formatted(2)));
    assertThat(node.shop().effectiveRouting().trustLevels().authids())
        .isEqualTo(Map.of("ada", 2, "bob", 9));
  }

  @Test
  void anEditedRoutingSettingLeavesTheOthersAsAnAdministratorHasSetThem() {
    Node node = new Node().declare(FILE);
    node.durable.run(
        draft -> draft.define(node.shop().definition().withRouting(RealmSettings.strict(SHOP))));

    node.startWith(FILE.replace("'users'", "'disclosure': 'never', 'users'"));
    assertThat(node.shop().effectiveRouting().disclosure())
        .isEqualTo(RealmSettings.Disclosure.NEVER);

    node.startWith(FILE);
    assertThat(node.shop().definition().routing()).isEqualTo(RealmSettings.strict(SHOP));
  }

  /** A store can record a removal without the note that the removal has had its effect. */
  private Node withUnnotedRemovalOfAnOpenRealm() {
    String other = "{'uri': 'com.other'}";
    Node node = new Node().declare(other, "{'uri': 'com.shop', 'security_enabled': false}");
    node.declare(other);
    node.durable.run(draft -> draft.define(RealmDefinition.of(SHOP).withSecurityEnabled(false)));
    node.store.commit(new Transaction().remove(new Key("", "abandoned", SHOP.text()))).join();
    return node;
  }

  @Test
  void aRemovalThatHasHadNoEffectClosesAnOpenRealm() {
    Node node = withUnnotedRemovalOfAnOpenRealm();

    assertThat(node.startWith("{'uri': 'com.other'}").shop().allowsConnections()).isFalse();
  }

  @Test
  void aRemovalThatHasHadNoEffectSparesALaterRealmOfTheSameName() {
    Node node = withUnnotedRemovalOfAnOpenRealm();
    long removed = Hlc.millis(node.store.view().hlc());
    await().until(() -> System.currentTimeMillis() > removed);
    node.durable.run(draft -> draft.remove(SHOP));
    node.durable.run(draft -> draft.define(RealmDefinition.of(SHOP).withSecurityEnabled(false)));

    assertThat(node.startWith("{'uri': 'com.other'}").shop().allowsConnections()).isTrue();
  }
}
