package io.starling.security.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.router.port.RealmSettings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.RealmDocuments;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Group;
import io.starling.security.model.RealmContent;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.security.password.PasswordSettings;
import io.starling.security.password.Passwords;
import io.starling.security.sealing.KeyRing;
import io.starling.security.sealing.SealingCodec;
import io.starling.security.ticket.TicketSettings;
import io.starling.security.ticket.Tickets;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.TokenVerifier;
import io.starling.store.Cell;
import io.starling.store.Entry;
import io.starling.store.Store;
import io.starling.store.StoreException;
import io.starling.store.StoreSettings;
import io.starling.store.Transaction;
import io.starling.store.disk.SimulatedDisk;
import io.starling.testing.FullTier;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What the first version stored opens, whole. Its folders are in {@code resources/stored}: one in
 * clear, and one that was encrypted.
 */
@FullTier
class OlderDataTest {

  private static final Uri SHOP = Uri.of("com.shop");
  private static final Path STORED = Path.of("src/test/resources/stored");
  private static final KeyRing KEYS =
      KeyRing.parse(
          Base64.getEncoder()
              .encodeToString(
                  "thirty-two bytes for golden data".getBytes(StandardCharsets.US_ASCII)));

  private static final Passwords PASSWORDS =
      new Passwords(PasswordSettings.DEFAULT.withPbkdf2(4096).withLengthMin(1));

  @TempDir Path temporary;

  private static Instant written(String folder) throws IOException {
    return Instant.parse(Files.readString(STORED.resolve(folder).resolve("written")).strip());
  }

  private Store open(String folder) throws IOException {
    Path copy = temporary.resolve(folder);
    if (!Files.exists(copy)) {
      Files.createDirectory(copy);
      try (Stream<Path> files = Files.list(STORED.resolve(folder).resolve("store"))) {
        for (Path file : files.toList()) {
          Files.copy(file, copy.resolve(file.getFileName()));
        }
      }
    }
    Instant now = written(folder);
    return Store.open(copy, settings().withCodec(new SealingCodec(KEYS)).withTime(() -> now));
  }

  private static StoreSettings settings() {
    return StoreSettings.defaults().withConflicts(new MergeRules());
  }

  private static SecurityDirectory read(Store store) {
    SecurityDirectory directory = new SecurityDirectory();
    DurableDirectory.open(store, directory, RealmSettings::strict);
    return directory;
  }

  private static Realm shop(SecurityDirectory directory) {
    return Objects.requireNonNull(directory.realm(SHOP));
  }

  private static User user(SecurityDirectory directory, String name) {
    return Objects.requireNonNull(shop(directory).user(name));
  }

  private static void assertWhole(SecurityDirectory directory) {
    User ada = user(directory, "ada");
    assertThat(Passwords.verify("ada-later", ada.passwords())).isTrue();
    assertThat(ada.passwords()).hasSize(2);
    assertThat(ada.withPasswords(List.of()))
        .isEqualTo(
            new User(
                "ada",
                List.of(),
                Set.of("ab".repeat(32)),
                Set.of("devs", "staff"),
                Set.of("countess", "lovelace"),
                true,
                Map.of("floor", 3L, "tags", List.of("first", "programmer")),
                null));
    User bob = user(directory, "bob");
    assertThat(Passwords.verify("bob-secret", bob.passwords())).isTrue();
    assertThat(bob.enabled()).isFalse();
    assertThat(user(directory, "sue").ssoRealmUri()).isEqualTo(Uri.of("com.sso"));
    assertThat(user(directory, "eve").authorizedKeys()).containsExactly("cd".repeat(32));
    assertThat(user(directory, "zoe")).isEqualTo(User.of("zoe"));
    for (int i = 0; i < 40; i++) {
      assertThat(user(directory, "user" + i))
          .isEqualTo(User.of("user" + i).withGroups(Set.of("staff")).withEnabled(i % 3 > 0));
    }
    Realm shop = shop(directory);
    assertThat(shop.users()).hasSize(45);
    assertThat(shop.rules().groups())
        .containsExactly(
            Map.entry("devs", new Group("devs", Set.of("staff"), Map.of("room", "b12"))));
    assertThat(shop.rules().grants())
        .extracting(grant -> grant.role() + " " + grant.effect())
        .containsExactlyInAnyOrder("group/devs ALLOW", "user/ada DENY");
    assertThat(shop.sources())
        .extracting(source -> source.who() + " " + source.method())
        .containsExactly(new Role.OfUser("ada") + " " + AuthMethod.CRYPTOSIGN);
    assertThat(shop.definition().description()).isEqualTo("A shop");
    assertThat(shop.definition().routing())
        .as("as the configuration had it when it was first opened")
        .isEqualTo(RealmSettings.strict(SHOP));
    assertThat(Objects.requireNonNull(shop.prototype()).effectiveMethods()).hasSize(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"clear", "sealed"})
  void allOfItOpensAndStaysInThePresentForm(String folder) throws Exception {
    try (Store store = open(folder)) {
      assertWhole(read(store));
      long version = store.view().version();
      assertWhole(read(store));
      assertThat(store.view().version()).as("nothing is left to do").isEqualTo(version);
    }
    try (Store store = open(folder)) {
      assertWhole(read(store));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"clear", "sealed"})
  void itsTicketsAndKeysAreGood(String folder) throws Exception {
    Clock clock = Clock.fixed(written(folder), ZoneOffset.UTC);
    try (Store store = open(folder)) {
      SecurityDirectory directory = new SecurityDirectory();
      DurableSecrets secrets =
          new DurableSecrets(DurableDirectory.open(store, directory, RealmSettings::lenient));
      Tickets tickets =
          new Tickets(
              directory,
              new RealmKeys(secrets, TicketSettings.DEFAULT.maxExpiryTime(), clock),
              new TokenVerifier(clock, Duration.ofSeconds(30)),
              TicketSettings.DEFAULT,
              secrets,
              clock);
      List<String> tokens = Files.readAllLines(STORED.resolve(folder).resolve("tickets"));

      assertThat(tokens).hasSize(3);
      for (String token : tokens) {
        assertThat(tickets.verify(SHOP, token)).isNotNull();
      }
      assertThat(tickets.keys().of(SHOP)).hasSize(2);
    }
  }

  @Test
  void whatIsDeclaredAsBeforeDoesNotUndoWhatWasChangedSince() throws IOException {
    try (Store store = open("clear")) {
      SecurityDirectory directory = new SecurityDirectory();
      DurableDirectory durable = DurableDirectory.open(store, directory, RealmSettings::strict);
      Map<String, Object> sso =
          Map.of(
              "uri",
              "com.sso",
              "is_sso_realm",
              true,
              "users",
              List.of(Map.of("username", "sue", "password", "sue-secret")));
      durable.run(draft -> draft.removeUser(Uri.of("com.sso"), "sue"));

      durable.declare(declared(durable, sso));

      assertThat(Objects.requireNonNull(directory.realm(Uri.of("com.sso"))).users()).isEmpty();
    }
  }

  private static List<RealmContent> declared(DurableDirectory durable, Map<String, Object> realm) {
    return RealmDocuments.read(
            List.of(
                new RealmDocuments.Document(
                    new HashMap<>(realm), RealmSettings.strict(Uri.of("com.sso")))),
            durable.passwords(PASSWORDS))
        .realms();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 5, 8, 13, 21})
  void migrationThatWasCutOffGoesOn(int syncs) throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new Random(syncs));
    Instant now = written("clear");
    StoreSettings settings = settings().withTime(() -> now);
    try (Store first = open("clear");
        Store copy = Store.open(disk, settings)) {
      Transaction all = new Transaction();
      first.view().entries().forEach(entry -> copy(entry, all));
      copy.commit(all).join();
      disk.failSyncAfter(syncs);
      assertThatThrownBy(() -> Migration.run(copy, RealmSettings::strict, 200))
          .isInstanceOf(CompletionException.class)
          .hasCauseInstanceOf(StoreException.class);
    }
    try (Store store = Store.open(disk.restart(), settings)) {
      assertWhole(read(store));
    }
  }

  private static void copy(Entry entry, Transaction to) {
    entry
        .fields()
        .forEach(field -> to.put(entry.key(), field, Objects.requireNonNull(entry.value(field))));
  }

  /** What the first version read as documents; it refused to start with what is wrong in them. */
  private static final Set<String> READ = Set.of("realm", "user", "group", "grant", "source");

  @Test
  void anOlderVersionTellsThatTheDataAreNewer() throws IOException {
    try (Store store = open("clear")) {
      read(store);
      Entry first =
          store
              .view()
              .entries()
              .filter(entry -> READ.contains(entry.key().type()))
              .findFirst()
              .orElseThrow();

      assertThat(Dicts.read(SerializerFormat.CBOR, first.value(Cell.WHOLE)).get("uri"))
          .asString()
          .contains("newer version");
      for (User user : shop(read(store)).users()) {
        assertThat(
                Dicts.read(
                    SerializerFormat.CBOR,
                    Objects.requireNonNull(store.get(EntryForms.userKey(SHOP, user.username())))
                        .value()))
            .as("it finds nothing else to complain of")
            .containsEntry("username", user.username());
      }
    }
  }
}
