package io.starling.security.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.router.heap.NodeMemory;
import io.starling.router.port.RealmSettings;
import io.starling.security.directory.Changer;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.RealmDocuments;
import io.starling.security.document.RealmDocuments.Document;
import io.starling.security.model.Grant;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.SecretStore;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.Transaction;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreQuotaTest {

  private static final Uri SHOP = Uri.of("com.shop");
  private static final Uri HOME = Uri.of("com.home");
  private static final int PER_REALM = 100_000;
  private static final Map<String, Object> NOTE = Map.of("note", "x".repeat(10_000));

  private final SecurityDirectory directory = new SecurityDirectory();
  private final NodeMemory node = new NodeMemory(Runtime.getRuntime().maxMemory());
  private Store store;
  private DurableDirectory durable;
  private StoreQuota quota;

  /** The store is shared, as in a cluster, so deletions leave tombstones. */
  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    store = Store.open(folder, StoreSettings.defaults().withShared(_ -> true));
    durable = DurableDirectory.open(store, directory, RealmSettings::lenient);
    for (Uri realm : List.of(SHOP, HOME)) {
      Document document = new Document(Map.of("uri", realm.text()), RealmSettings.lenient(realm));
      durable.declare(RealmDocuments.read(List.of(document), (_, _) -> List.of()).realms());
    }
    quota = durable.limit(new StoreLimits(PER_REALM, 150_000, new HistoryLimits(10, 10)), node);
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private static User user(String name, Map<String, Object> meta) {
    return new User(name, List.of(), Set.of(), Set.of(), Set.of(), true, meta, null);
  }

  private void inSession(Consumer<SecurityDirectory> change) {
    Changer.as(1, () -> durable.run(change));
  }

  private void addUsers(Uri realm, int count) {
    for (int i = 0; i < count; i++) {
      User user = user("user" + i, NOTE);
      inSession(draft -> draft.putUser(realm, user));
    }
  }

  /** Exceeds the limit the way that a configuration or another node can. */
  private void overfill() {
    for (int i = 0; i < 20; i++) {
      User user = user("user" + i, NOTE);
      durable.run(draft -> draft.putUser(SHOP, user));
    }
  }

  private void put(String kind, String id, String value, @Nullable Instant expires) {
    new DurableSecrets(durable)
        .change(
            writing -> {
              writing.put(new SecretStore.Entry(SHOP, kind, id, value, expires));
              return true;
            });
  }

  @Test
  void aRealmStopsAtItsLimitAndOtherRealmsContinue() {
    assertThatThrownBy(() -> addUsers(SHOP, 10))
        .isInstanceOf(QuotaExceeded.class)
        .hasMessageContainingAll("com.shop", "limits.store-per-realm");

    addUsers(HOME, 1);
    assertThat(directory.realm(SHOP).user("user2")).isNotNull();
    assertThat(directory.realm(SHOP).user("user3")).isNull();
    assertThat(quota.nearlyFull()).containsOnlyKeys("com.shop");
  }

  @Test
  void realmsTogetherStopAtTheNodesLimit() {
    addUsers(SHOP, 3);

    assertThatThrownBy(() -> addUsers(HOME, 3)).hasMessageContaining("limits.store-size");
  }

  @Test
  void aFullRealmTakesDenialsAndNewKeysUpToABound() {
    assertThatThrownBy(() -> addGrants(Grant.Effect.ALLOW, 1_000))
        .isInstanceOf(QuotaExceeded.class);
    RealmKeys keys =
        new RealmKeys(new DurableSecrets(durable), Duration.ofDays(1), Clock.systemUTC());

    addGrants(Grant.Effect.DENY, 10);
    Changer.as(1, () -> keys.rotate(SHOP));
    Changer.as(1, () -> keys.rotate(SHOP));

    assertThat(keys.of(SHOP)).hasSize(2);
    assertThatThrownBy(
            () ->
                inSession(
                    draft -> {
                      draft.addGrants(SHOP, List.of(grant(Grant.Effect.DENY, 10)));
                      draft.putUser(SHOP, User.of("ann"));
                    }))
        .isInstanceOf(QuotaExceeded.class);
    assertThatThrownBy(() -> addGrants(Grant.Effect.DENY, 1_000)).isInstanceOf(QuotaExceeded.class);
  }

  @Test
  void aShortHeapTakesRestrictionsAndTicketsButLittleElse() {
    NodeMemory small = new NodeMemory(3 << 20);
    durable.limit(new StoreLimits(1 << 20, 1 << 20, new HistoryLimits(10, 10)), small);
    RealmKeys keys =
        new RealmKeys(new DurableSecrets(durable), Duration.ofDays(1), Clock.systemUTC());
    RealmContent another = RealmContent.empty(RealmDefinition.of(Uri.of("com.new")));
    small.setShort(true);

    addUsers(SHOP, 1);
    assertThatThrownBy(() -> addUsers(HOME, 10)).hasMessageContaining("low on memory");
    addGrants(Grant.Effect.DENY, 100);
    Changer.as(1, () -> keys.rotate(SHOP));
    Changer.as(1, () -> put("ticket", "t", "{}", Instant.now().plusSeconds(60)));
    inSession(draft -> draft.putUser(SHOP, user("user0", NOTE).withEnabled(false)));
    inSession(draft -> draft.removeUser(SHOP, "user0"));

    small.setShort(false);
    addUsers(HOME, 10);
    small.setShort(true);
    assertThatThrownBy(() -> inSession(draft -> draft.merge(another)))
        .hasMessageContaining("low on memory");
  }

  private void addGrants(Grant.Effect effect, int count) {
    for (int i = 0; i < count; i++) {
      Grant grant = grant(effect, i);
      inSession(draft -> draft.addGrants(SHOP, List.of(grant)));
    }
  }

  private static Grant grant(Grant.Effect effect, int number) {
    Uri topic = Uri.of("com." + "x".repeat(200) + number);
    return new Grant(
        Role.ALL, new Resource(topic, MatchPolicy.EXACT), effect, Set.of("wamp.publish"));
  }

  @Test
  void realmsTakeAtMostHalfOfTheHeap() {
    durable.limit(
        new StoreLimits(PER_REALM, 150_000, new HistoryLimits(10, 10)), new NodeMemory(128 << 10));
    inSession(draft -> draft.merge(RealmContent.empty(RealmDefinition.of(Uri.of("com.third")))));

    assertThatThrownBy(
            () ->
                inSession(
                    it -> it.merge(RealmContent.empty(RealmDefinition.of(Uri.of("com.more"))))))
        .isInstanceOf(QuotaExceeded.class)
        .hasMessageContaining("room for 3 realms");
    durable.run(
        draft -> draft.merge(RealmContent.empty(RealmDefinition.of(Uri.of("com.configured")))));
    inSession(draft -> draft.putUser(SHOP, User.of("ann")));
  }

  @Test
  void valuesAreChargedByTheirParsedSize() {
    List<?> small = Collections.nCopies(2_000, Map.of());
    String json = "{\"a\":[" + "{},".repeat(2_000) + "{}]}";

    assertThatThrownBy(() -> inSession(it -> it.putUser(SHOP, user("ann", Map.of("a", small)))))
        .isInstanceOf(QuotaExceeded.class);
    assertThatThrownBy(() -> Changer.as(1, () -> put("document", "d", json, null)))
        .isInstanceOf(QuotaExceeded.class);
  }

  @Test
  void aRealmAboveItsLimitCanDeleteAndDisableAndGetsItsRoomBack() {
    overfill();
    assertThatThrownBy(() -> inSession(draft -> draft.putUser(SHOP, User.of("ann"))))
        .isInstanceOf(QuotaExceeded.class);

    inSession(draft -> draft.putUser(SHOP, user("user0", NOTE).withEnabled(false)));
    Changer.as(
        1, () -> durable.deleteEvents(SHOP, MatchPolicy.EXACT, Uri.of("com.orders"), "", ""));
    for (int i = 0; i < 20; i++) {
      String name = "user" + i;
      inSession(draft -> draft.removeUser(SHOP, name));
    }

    inSession(draft -> draft.putUser(SHOP, user("ann", NOTE)));
    assertThat(quota.nearlyFull()).isEmpty();
  }

  @Test
  void aRealmAboveItsLimitSavesProgressAndIssuesABoundedNumberOfTickets() {
    overfill();
    Instant expires = Instant.now().plus(Duration.ofHours(1));

    put("progress", "p", "x".repeat(10_000), null);
    put("ticket", "first", "x".repeat(10_000), expires);

    assertThatThrownBy(() -> put("ticket", "second", "x".repeat(10_000), expires))
        .isInstanceOf(QuotaExceeded.class);
  }

  @Test
  void writesThatBypassTheDirectoryAreCountedButNotRefused() {
    Key key = new Key(SHOP.text(), "document", "replicated");
    store.commit(new Transaction().put(key, new byte[PER_REALM])).join();

    assertThatThrownBy(() -> addUsers(SHOP, 1)).isInstanceOf(QuotaExceeded.class);
  }

  @Test
  void tombstonesWithLongNamesAreCharged() {
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 20; i++) {
                String id = "x".repeat(10_000) + i;
                Changer.as(1, () -> put("document", id, "{}", null));
                store.commit(new Transaction().remove(new Key("com.shop", "document", id))).join();
              }
            })
        .isInstanceOf(QuotaExceeded.class);
  }
}
