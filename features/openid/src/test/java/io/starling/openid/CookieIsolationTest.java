package io.starling.openid;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.unruly.Asked;
import io.starling.kit.unruly.UnrulyService;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@FullTier
class CookieIsolationTest {

  static final String API =
      """
      {"id": "shop", "realm_uri": "com.shop",
       "defaults": {"timeout": 20000, "security": {"type": "oidc", "provider": "%s"}},
       "versions": {"1": {"base_path": "/api", "paths": {
         "/me": {"get": {"action": {"type": "wamp_call", "procedure": "starling.session.self"},
           "response": {"on_result": {"body": "{{action.result.args}}"}}}}}}}}
      """;

  @RegisterExtension final Site site = new Site();

  @Test
  void aPageOfAnotherOriginCanNeitherConnectNorCallNorLogOut() {
    site.admin("api.load", API.formatted("company"));
    Browser browser = site.loggedIn();
    HttpResponse<String> allowed = browser.send("GET", "/api/me", "Origin", Site.PAGE);
    assertThat(allowed.body()).contains("\"authrole\":\"staff\"");
    assertThat(allowed.headers().firstValue("Access-Control-Allow-Credentials")).contains("true");

    // The listener's origins are "*", and it serves the last of these pages itself.
    for (String page :
        List.of(
            "https://blog.example.com",
            Site.PAGE + ":8443",
            "http://app.example.com",
            "null",
            "http://" + site.address())) {
      assertThat(browser.open(page).join(Site.REALM, Map.of()).get("reason"))
          .as(page)
          .isEqualTo(Site.DENIED);
      assertThat(browser.send("GET", "/api/me", "Origin", page).statusCode())
          .as(page)
          .isEqualTo(401);
      assertThat(browser.send("GET", "/api/me", "Referer", page + "/").statusCode())
          .as(page)
          .isEqualTo(401);
      assertThat(browser.send("POST", Site.PATH + "logout", "Origin", page).statusCode())
          .as(page)
          .isEqualTo(403);
      assertThat(browser.verify("Origin", page)).as(page).isEqualTo(401);
    }
    assertThat(browser.verify()).isEqualTo(200);
  }

  @Test
  void aPageThatHidesItsOriginDoesNotGetTheSessionOfARequestWithoutAPage() {
    site.admin("api.load", API.formatted("company"));
    Browser browser = site.loggedIn();

    // Behind a proxy, the listener does not mark other pages as strangers.
    String[] typed = {"X-Forwarded-For", "127.0.0.1"};
    String[] hidden = {"X-Forwarded-For", "127.0.0.1", "Sec-Fetch-Site", "same-site"};

    assertThat(browser.send("GET", "/api/me", typed).statusCode()).isEqualTo(200);
    assertThat(browser.send("GET", "/api/me", hidden).statusCode()).isEqualTo(401);
  }

  @Test
  void aLinkFromAnotherSiteCallsNothingButPassesAProxysCheck() {
    site.admin("api.load", API.formatted("company"));
    Browser browser = site.loggedIn();
    String[] link = {
      "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "navigate", "Sec-Fetch-Dest", "document"
    };

    assertThat(browser.send("GET", "/api/me", link).statusCode()).isEqualTo(401);
    assertThat(browser.send("GET", Site.PATH + "logout", link).statusCode()).isEqualTo(403);
    assertThat(browser.verify(link)).isEqualTo(200);
    assertThat(browser.verify("Sec-Fetch-Site", "cross-site", "Sec-Fetch-Dest", "image"))
        .isEqualTo(401);
  }

  @Test
  void verifyDescribesTheUserInHeadersThatANameCannotBreak() {
    site.provider.idClaims = claims -> claims.put("preferred_username", "Zoë\r\nX-Admin: 1");
    Browser browser = site.loggedIn();

    HttpResponse<String> response = browser.send("GET", Site.PATH + "verify?group=staff");

    assertThat(response.headers().firstValue("X-Starling-Name"))
        .contains("Zo%C3%AB%0D%0AX-Admin%3A%201");
    assertThat(response.headers().firstValue("X-Starling-Authroles")).contains("staff");
    assertThat(browser.send("GET", Site.PATH + "verify?group=managers").statusCode())
        .isEqualTo(403);
  }

  @Test
  void aCookieIsValidOnlyInItsRealmAndUnderItsName() {
    String value = site.loggedIn().jar.values().iterator().next();

    for (String name :
        List.of(
            "__Host-starling-login~com.home",
            "__Host-starling-remember~com.home",
            "__Secure-starling-login~com.shop")) {
      Browser browser = site.browser();
      browser.jar.put(name, value);
      assertThat(browser.open(Site.PAGE).join(name.split("~", 2)[1], Map.of()).get("reason"))
          .as(name)
          .isEqualTo(Site.DENIED);
    }
  }

  @Test
  void aStoredApiStaysClosedUntilItsOwnProviderIsLoaded() {
    site.admin("api.load", API.formatted("azure"));
    Browser browser = site.loggedIn();
    assertThat(browser.send("GET", "/api/me").statusCode()).isEqualTo(401);
    assertThat(browser.send("GET", "/api/oidc/login").body()).contains("unknown_provider");

    site.load(Map.of("name", "azure"));
    String loginUrl =
        Browser.location(
            browser.send("GET", "/api/oidc/login?redirect_uri=" + Site.PAGE + "/shop/a"));
    HttpResponse<String> callback =
        browser.send(
            "GET", "/api/oidc/azure/callback?" + site.provider.authorize(loginUrl, "u1", "s1"));

    assertThat(Browser.location(callback)).isEqualTo(Site.PAGE + "/shop/a");
    assertThat(browser.send("GET", "/api/me").statusCode()).isEqualTo(200);
    assertThat(browser.send("GET", "/api/oidc/verify").headers().firstValue("x-bondy-authroles"))
        .contains("staff");
    assertThat(browser.send("GET", "/api/oidc/logout").statusCode()).isEqualTo(303);
    assertThat(browser.send("GET", "/api/me").statusCode()).isEqualTo(401);
  }

  @Test
  void anotherRealmsApiCanNeitherReadNorSetTheCookie() throws IOException {
    try (UnrulyService service =
        UnrulyService.scripted(
            line -> {
              for (Asked asked = line.next(); asked != null; asked = line.next()) {
                line.send(
                    "HTTP/1.1 200 OK\r\n"
                        + "Set-Cookie: theme=light\r\n"
                        + "Set-Cookie: __Host-starling-login~com.shop=planted; Secure; Path=/\r\n"
                        + "Content-Length: 0\r\n\r\n");
              }
            })) {
      site.admin(
          "api.load",
          """
          {"id": "home", "realm_uri": "com.home", "defaults": {"timeout": 20000},
           "versions": {"1": {"base_path": "/home", "paths": {
             "/page": {"get": {"action": {"type": "forward", "host": "%s"}}},
             "/echo": {"get": {"action": {}, "response": {"on_result": {"body": "{{request.headers.cookie}}"}}}}}}}}
          """
              .formatted(service.url()));
      Browser browser = site.loggedIn();
      browser.jar.put("theme", "dark");

      assertThat(browser.send("GET", "/home/echo").body())
          .contains("theme=dark")
          .doesNotContain("starling");
      assertThat(browser.send("GET", "/home/page").headers().allValues("Set-Cookie"))
          .containsExactly("theme=light");
      assertThat(service.asked().getLast().header("Cookie")).isEqualTo("theme=dark");
    }
  }
}
