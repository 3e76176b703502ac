package io.starling.security.authentication;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.LoginCookies;
import io.starling.router.port.Principal;
import io.starling.security.model.AuthMethod;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class CookieMethodTest {

  @Test
  void aPasswordResetRevokesTheWorkOfALoginThatIsNoLongerStored() {
    try (Logins logins = new Logins(AuthMethod.COOKIE)) {
      logins.addUser("ann");
      for (int reset = 0; reset < 2; reset++) { // The clock stands still.
        Principal before = logIn(logins, "before" + reset);

        logins.addUser("ann");

        assertThat(logins.tickets.revoked().contains(Logins.REALM, before)).isTrue();
        assertThat(logins.tickets.revoked().contains(Logins.REALM, logIn(logins, "after")))
            .isFalse();
      }
    }
  }

  private static Principal logIn(Logins logins, String id) {
    logins.authenticator.acceptCookies(
        new CookieLogins() {
          @Override
          public void use(Uri realm, LoginCookies cookies, Consumer<CookieLogins.Login> then) {
            then.accept(
                new CookieLogins.Login(
                    id, "ann", CookieLogins.Kind.STORED_USER, Set.of(), Map.of()));
          }
        });
    return Logins.accepted(logins.hello(Logins.Client.of(null, "cookie")));
  }
}
