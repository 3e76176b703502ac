package io.starling.openid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.documents.json.Json;
import io.starling.testing.FullTier;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The ID token reaches the provider's logout page, but no script. */
@FullTier
class IdTokenHintTest {

  private static final String LOGOUT = Site.PATH + "logout";
  private static final String HOME_PAGE = Site.PAGE + "/shop/";

  @RegisterExtension final Site site = new Site();

  @BeforeEach
  void enableHints() {
    site.load(Map.of("id_token_hint", true));
  }

  @Test
  void aFormIsRedirectedWithTheNewestIdToken() {
    Browser browser = site.loggedIn();
    site.advance(FakeProvider.TOKEN_LIFETIME.minusMinutes(1));
    await().until(() -> site.refreshes("accepted") == 1);
    site.restart();

    assertThat(hintOf(browser.send("POST", LOGOUT, "Origin", Site.PAGE)))
        .isEqualTo(site.provider.newestIdToken);
    assertThat(browser.jar).isEmpty();
  }

  @Test
  void aScriptEndsTheLoginAndOnlyItsNavigationGetsTheToken() {
    Browser browser = site.loggedIn();
    Tab tab = browser.joined();

    URI next = logOutByScript(browser);

    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
    assertThat(browser.verify()).isEqualTo(401);
    assertThat(next.toString()).startsWith("https://api.example.com" + LOGOUT + "?return_to=");
    assertThat(logOutByScript(browser)).isEqualTo(next);
    assertThat(browser.seen).doesNotContain(site.provider.issued);

    String path = next.getRawPath() + "?" + next.getRawQuery();
    assertThat(Browser.location(site.browser().send("GET", path))).isEqualTo(HOME_PAGE);
    assertThat(hintOf(browser.send("GET", path, "Sec-Fetch-Site", "same-site")))
        .isEqualTo(site.provider.newestIdToken);
    assertThat(browser.jar).isEmpty();
  }

  @Test
  void theTokenIsNotSentLaterOrToAnotherClientsLogoutPage() {
    site.load(Map.of("name", "partner", "client_id", "other", "id_token_hint", true));
    Browser browser = site.loggedIn();
    logOutByScript(browser);

    assertThat(Browser.location(browser.send("GET", "/openid/com.shop/partner/logout")))
        .isEqualTo(HOME_PAGE);
    site.advance(Duration.ofMinutes(5));
    assertThat(Browser.location(browser.send("GET", LOGOUT))).isEqualTo(HOME_PAGE);
  }

  @Test
  void turningTheHintOffAppliesToExistingLogins() {
    Browser browser = site.loggedIn();
    site.load(Map.of());

    assertThat(Browser.location(browser.send("POST", LOGOUT)))
        .startsWith(site.provider.issuer())
        .doesNotContain("id_token_hint");
  }

  @Test
  void aPageThatHidesItsOriginEndsNoLogin() {
    Browser browser = site.loggedIn();

    assertThat(browser.send("POST", LOGOUT, "Origin", "null").body()).contains("Referrer-Policy");
    assertThat(browser.verify()).isEqualTo(200);
  }

  @Test
  void aHintForASkippedLogoutPageIsAnError() {
    assertThatThrownBy(() -> site.load(Map.of("id_token_hint", true, "local_logout", true)))
        .hasMessageContaining("has no effect with local_logout");
  }

  private static URI logOutByScript(Browser browser) {
    String body =
        browser.send("POST", LOGOUT, "Origin", Site.PAGE, "Sec-Fetch-Mode", "cors").body();
    return URI.create((String) ((Map<?, ?>) Json.read(body)).get("location"));
  }

  private String hintOf(HttpResponse<String> redirect) {
    String location = Browser.location(redirect);
    assertThat(location).startsWith(site.provider.issuer() + "/logout?");
    return FakeProvider.form(URI.create(location).getRawQuery()).get("id_token_hint");
  }
}
