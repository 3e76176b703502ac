package io.starling.administration;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.backup.Backups;
import io.starling.router.port.RealmSettings;
import io.starling.security.directory.MemoryChanges;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Grant;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Resource;
import io.starling.security.model.Role;
import io.starling.security.model.User;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.ValueCodec;
import io.starling.store.disk.SimulatedDisk;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupProceduresTest {

  private static final Uri MASTER = Uri.of("starling.master");

  @TempDir private Path directory;

  @Test
  void aMissingBackupIsNotFound() throws IOException {
    SecurityDirectory realms = new SecurityDirectory();
    Grant all =
        new Grant(
            new Role.OfUser("admin"),
            new Resource(Uri.of("starling."), MatchPolicy.PREFIX),
            Grant.Effect.ALLOW,
            Set.of("wamp.call"));
    realms.merge(
        new RealmContent(
            RealmDefinition.of(MASTER),
            List.of(User.of("admin")),
            List.of(),
            List.of(),
            List.of(all)));
    try (Store store = Store.open(new SimulatedDisk(new Random(1)), StoreSettings.defaults())) {
      AdminProcedures procedures =
          new AdminProcedures(
                  new AdminContext(
                      realms,
                      new MemoryChanges(realms),
                      (password, methods) -> List.of(),
                      (user, password) -> false,
                      RealmSettings::lenient,
                      AdminAct.Witness.NONE,
                      new Uploads(0)),
                  MASTER,
                  Runnable::run)
              .with(new Backups(directory, store, ValueCodec.PLAIN, InstantSource.system()));
      for (String procedure : List.of("starling.backup.status", "starling.backup.restore")) {
        TestCall call = new TestCall(MASTER.text(), "admin", procedure, Map.of(), "monday");
        Objects.requireNonNull(procedures.find(call.realm(), call.procedure())).handle(call);
        assertThat(call.answer())
            .asString()
            .startsWith(
                "starling.error.no_such_backup: this node has no backup monday in " + directory);
      }
    }
  }
}
