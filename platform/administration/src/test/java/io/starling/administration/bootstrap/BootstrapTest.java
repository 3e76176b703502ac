package io.starling.administration.bootstrap;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Authenticator;
import io.starling.router.port.Origin;
import io.starling.router.port.Principal;
import io.starling.router.port.RealmSettings;
import io.starling.security.authentication.MasterAccess;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.durable.DurableDirectory;
import io.starling.security.model.PasswordRecord;
import io.starling.security.password.PasswordSettings;
import io.starling.security.password.Passwords;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.disk.SimulatedDisk;
import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.message.PeerRoles;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BootstrapTest {

  private static final Uri MASTER = Uri.of("starling.master");
  private static final Passwords PASSWORDS = new Passwords(PasswordSettings.DEFAULT.withPbkdf2(2));

  private final SecurityDirectory directory = new SecurityDirectory();

  @Test
  void theNextTokenWorksAlthoughALoginUpgradesTheHashOfTheSpentOne(@TempDir Path data)
      throws Exception {
    try (Store store = Store.open(new SimulatedDisk(new Random(1)), StoreSettings.defaults())) {
      DurableDirectory durable = DurableDirectory.open(store, directory, RealmSettings::lenient);
      new DeclaredRealms(MASTER).lay(durable, PASSWORDS, name -> name);
      Bootstrap bootstrap =
          new Bootstrap(
              durable,
              directory,
              MASTER,
              new MasterAccess(directory, MASTER),
              data.resolve(Bootstrap.FILE),
              Runnable::run,
              (_, _) -> {});
      bootstrap.prepare();
      String spent = requireNonNull(bootstrap.token());
      List<PasswordRecord> upgraded = List.of(PASSWORDS.make(spent, Passwords.Form.CRA));
      Thread login = new Thread(() -> logIn(bootstrap));

      durable.run(
          draft -> {
            login.start();
            while (login.isAlive() && login.getState() != Thread.State.WAITING) {
              Thread.onSpinWait(); // The login has to wait for this change.
            }
            draft.restatePasswords(MASTER, Bootstrap.USER, hashes(), upgraded);
          });
      login.join();

      assertThat(Passwords.verify(requireNonNull(bootstrap.token()), hashes())).isTrue();
      assertThat(Passwords.verify(spent, hashes())).isFalse();
    }
  }

  private List<PasswordRecord> hashes() {
    return requireNonNull(requireNonNull(directory.realm(MASTER)).user(Bootstrap.USER)).passwords();
  }

  private static void logIn(Bootstrap bootstrap) {
    Principal user =
        new Principal(Bootstrap.USER, "", "password", "", Map.of(), Principal.Rights.BRIDGE);
    Origin origin = new Origin("admin-http", "http", null, Set.of(), false, null, Map.of());
    Authenticator accepting = (_, next) -> next.accept(new Authenticator.Accept(user));
    bootstrap
        .guard(accepting, accepting)
        .begin(
            new Authenticator.Attempt(
                MASTER, 1, HelloDetails.anonymous(PeerRoles.NONE), origin, ""),
            _ -> {});
  }
}
