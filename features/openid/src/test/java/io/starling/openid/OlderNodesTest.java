package io.starling.openid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.testing.FullTier;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@FullTier
class OlderNodesTest {

  private static final List<String> B = List.of("b");
  private static final List<String> NONE = List.of();
  private static final int OLDER = 5;
  private static final int CURRENT = 6;

  @RegisterExtension final Site site = new Site();

  private static void assertWaitsForTheUpgrade(HttpResponse<String> response) {
    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.body()).contains("until all nodes are upgraded");
    assertThat(response.headers().allValues("Set-Cookie")).isEmpty();
  }

  @Test
  void anOlderNodeEndsAllLoginsForGoodAndStillCountsAfterARestart() {
    site.otherNodes(B, NONE, NONE, NONE);
    Browser browser = site.loggedIn();
    Browser late = site.browser();
    String callback = late.callback("u2", "s2");

    site.otherNodes(NONE, NONE, NONE, B);
    site.otherNodes(NONE, B, NONE, NONE);
    site.link("b", OLDER);
    assertThat(browser.verify()).isNotEqualTo(200);
    assertWaitsForTheUpgrade(late.send("GET", callback));

    site.otherNodes(NONE, NONE, NONE, B);
    site.restart();
    assertWaitsForTheUpgrade(late.send("GET", Site.PATH + "login"));

    site.otherNodes(B, NONE, NONE, NONE);
    Browser.location(late.send("GET", callback));
    assertThat(late.verify()).isEqualTo(200);
    assertThat(browser.verify()).isEqualTo(401);
  }

  @Test
  void openSessionsEndAtAnOlderNodesLinkWithoutWaitingForItsAnswerOrTheDisk() {
    site.admin("api.load", CookieIsolationTest.API.formatted("company"));
    site.otherNodes(B, NONE, NONE, NONE);
    Browser browser = site.loggedIn();
    Tab tab = browser.joined();
    assertThat(browser.send("GET", "/api/me").statusCode()).isEqualTo(200);
    assertThat(browser.verify()).isEqualTo(200);
    site.otherNodes(NONE, NONE, NONE, B);

    // No other change of the store can begin during this one.
    site.node
        .secrets()
        .change(
            _ -> {
              site.otherNodes(NONE, NONE, B, NONE);
              site.link("b", OLDER);

              assertThat(browser.verify()).isIn(401, 503);
              assertThat(browser.send("GET", "/api/me").statusCode()).isNotEqualTo(200);
              assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
              return true;
            });
  }

  @Test
  void anOlderNodeThatDiesBeforeItAnswersEndsAllLogins() {
    site.otherNodes(B, NONE, NONE, NONE);
    Browser browser = site.loggedIn();
    site.otherNodes(NONE, NONE, NONE, B);

    site.otherNodes(NONE, NONE, B, NONE);
    site.link("b", OLDER);
    site.otherNodes(NONE, NONE, NONE, B);
    assertWaitsForTheUpgrade(site.browser().send("GET", Site.PATH + "login"));

    site.restart();
    site.link("b", CURRENT);
    site.otherNodes(B, NONE, NONE, NONE);
    assertThat(site.loggedIn().verify()).isEqualTo(200);
    assertThat(browser.verify()).isEqualTo(401);
  }

  @Test
  void aConfirmedNodeCanBeDownAndReturnWithoutInterruptingLogins() {
    site.otherNodes(B, NONE, NONE, NONE);
    Browser browser = site.loggedIn();
    assertThat(site.data.resolve("login-secret")).isNotEmptyDirectory();

    site.otherNodes(NONE, NONE, NONE, B);
    site.restart();
    await().until(() -> browser.verify() == 200);

    site.link("b", CURRENT);
    site.otherNodes(NONE, NONE, B, NONE);
    assertThat(browser.verify("Origin", Site.PAGE)).isEqualTo(200);
  }

  @Test
  void cookiesWaitUntilANewMemberIsConfirmed() {
    Browser browser = site.loggedIn();

    site.otherNodes(NONE, NONE, B, NONE);
    assertThat(browser.verify()).isEqualTo(503);

    site.otherNodes(B, NONE, NONE, NONE);
    await().until(() -> browser.welcome().containsKey("authid"));
  }
}
