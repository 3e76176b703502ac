package io.starling.kit.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.kit.admin.ConsoleLogins.Browser;
import io.starling.kit.endpoint.Answer;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.session.Credential;
import io.starling.kit.testing.HttpApi;
import io.starling.security.authentication.LoginSecret;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

@FullTier
class ConsoleLoginsTest {

  private static final String KEY = "1".repeat(64);
  private static final Uri REALM = Uri.of("com.shop");

  private Instant now = Instant.EPOCH;
  private final ConsoleLogins logins = node();
  private final String header = logIn(false);
  private final String cookie = header.substring(0, header.indexOf(';'));
  private final Browser browser = new Browser(KEY, "other=1; " + cookie, false);

  @Test
  void everyNodeOfTheClusterRecoversTheCredential() {
    assertThat(node().credential(browser)).isEqualTo(Credential.password(REALM, "ann", "sesame"));
  }

  @Test
  void theCookieIsHiddenFromScriptsAndOtherSites() {
    assertThat(header).containsIgnoringCase("; HttpOnly").endsWith("; SameSite=Strict");
    assertThat(header).doesNotContain("; Secure");
    assertThat(logIn(true)).contains("; Secure");
  }

  @Test
  void aMissingOrDamagedHalfIsRefused() {
    String name = cookie.substring(0, cookie.indexOf('=') + 1);
    for (String cookies : List.of("", name, name + "AAAA", name + "%", name + "A".repeat(99))) {
      assertRefused(new Browser(KEY, cookies, false));
    }
    assertRefused(new Browser("2".repeat(64), cookie, false));
  }

  @Test
  void aLoginExpires() {
    now = now.plus(ConsoleLogins.LIFETIME).minusSeconds(1);
    assertThat(logins.credential(browser).authid()).isEqualTo("ann");

    now = now.plusSeconds(1);
    assertRefused(browser);
  }

  @Test
  void aLogoutDeletesTheCookieAndRefusesItsCopies() {
    assertThat(setCookie(logins.logOut(browser))).contains("=; Max-Age=0");
    assertRefused(browser);
  }

  private ConsoleLogins node() {
    return new ConsoleLogins(LoginSecret.of(new byte[LoginSecret.BYTES]), () -> now);
  }

  private String logIn(boolean isSecure) {
    return setCookie(
        logins.logIn(new Browser(KEY, "", isSecure), REALM, HttpApi.basic("ann", "sesame")));
  }

  private static String setCookie(Answer answer) {
    return Objects.requireNonNull(answer.headers().get("Set-Cookie")).getFirst();
  }

  private void assertRefused(Browser asking) {
    assertThatThrownBy(() -> logins.credential(asking))
        .isInstanceOfSatisfying(ApiError.class, error -> assertThat(error.status()).isEqualTo(401));
  }
}
