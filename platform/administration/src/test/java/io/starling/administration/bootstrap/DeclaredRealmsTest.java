package io.starling.administration.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.RealmSettings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.durable.DurableDirectory;
import io.starling.security.model.Group;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Role;
import io.starling.security.password.PasswordSettings;
import io.starling.security.password.Passwords;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.disk.SimulatedDisk;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeclaredRealmsTest {

  private static final Uri MASTER = Uri.of("starling.master");

  @Test
  void observersWhomPeopleHadBeforeTheUpgradeStayWhatTheyAre() throws IOException {
    try (Store store = Store.open(new SimulatedDisk(new Random(1)), StoreSettings.defaults())) {
      SecurityDirectory directory = new SecurityDirectory();
      DurableDirectory durable = DurableDirectory.open(store, directory, RealmSettings::lenient);
      durable.declare(List.of(RealmContent.empty(RealmDefinition.of(MASTER))));
      Group observers = new Group("observers", Set.of(), Map.of("team", "support"));
      durable.run(draft -> draft.putGroup(MASTER, observers));

      new DeclaredRealms(MASTER)
          .lay(durable, new Passwords(PasswordSettings.DEFAULT), name -> name);

      Realm master = Objects.requireNonNull(directory.realm(MASTER));
      assertThat(master.rules().groups()).containsEntry("observers", observers);
      assertThat(master.rules().grants())
          .isNotEmpty()
          .noneMatch(grant -> grant.role().equals(new Role.OfGroup("observers")));
    }
  }
}
