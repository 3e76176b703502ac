package io.starling.administration.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.RealmSettings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.RealmDocuments;
import io.starling.security.durable.DurableDirectory;
import io.starling.security.durable.MergeRules;
import io.starling.security.durable.StoredDocuments;
import io.starling.security.password.Passwords;
import io.starling.security.sealing.KeyRing;
import io.starling.security.sealing.SealingCodec;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.disk.SimulatedDisk;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups of the first version can be loaded and restored, in clear and encrypted. */
class OlderBackupsTest {

  private static final Path STORED = Path.of("../../security/src/test/resources/stored");
  private static final KeyRing KEYS =
      KeyRing.parse(
          Base64.getEncoder()
              .encodeToString(
                  "thirty-two bytes for golden data".getBytes(StandardCharsets.US_ASCII)));

  @ParameterizedTest
  @ValueSource(strings = {"clear", "sealed"})
  void allOfItIsThere(String folder) throws IOException {
    Path stored = STORED.resolve(folder);
    Backup backup = Backup.read(stored.resolve("backup"), new SealingCodec(KEYS));
    Instant now = Instant.parse(Files.readString(stored.resolve("written")).strip());
    SecurityDirectory restored = new SecurityDirectory();
    try (Store store =
        Store.open(
            new SimulatedDisk(new Random(1)),
            StoreSettings.defaults().withConflicts(new MergeRules()).withTime(() -> now))) {
      DurableDirectory.open(store, new SecurityDirectory(), RealmSettings::strict);
      backup.restoreTo(store, null);
      DurableDirectory.open(store, restored, RealmSettings::strict);
    }
    SecurityDirectory documents = new SecurityDirectory();
    RealmDocuments.read(
            StoredDocuments.of(backup.entries(), RealmSettings::strict),
            (password, methods) -> List.of())
        .realms()
        .forEach(documents::merge);

    for (SecurityDirectory directory : List.of(restored, documents)) {
      Realm shop = Objects.requireNonNull(directory.realm(Uri.of("com.shop")));
      assertThat(shop.users()).hasSize(45);
      assertThat(
              Passwords.verify("ada-later", Objects.requireNonNull(shop.user("ada")).passwords()))
          .isTrue();
      assertThat(shop.rules().groups()).containsOnlyKeys("devs");
      assertThat(shop.rules().grants()).hasSize(2);
      assertThat(shop.sources()).hasSize(1);
      assertThat(directory.realm(Uri.of("com.sso"))).isNotNull();
    }
  }
}
