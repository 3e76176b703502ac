package io.starling.openid;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.FullTier;
import io.starling.wamp.auth.Hashes;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@FullTier
class LoginFlowTest {

  @RegisterExtension final Site site = new Site();

  @Test
  void theLoginUsesTheCodeFlowWithPkceAndOnlyTheConfiguredScopes() {
    Browser browser = site.browser();
    Map<String, String> first = loginQuery(browser);
    Map<String, String> second = loginQuery(browser);

    assertThat(first)
        .containsEntry("response_type", "code")
        .containsEntry("code_challenge_method", "S256")
        .containsEntry("scope", "openid profile email")
        .containsEntry("redirect_uri", "https://api.example.com" + Site.PATH + "callback");
    for (String value : List.of("state", "nonce", "code_challenge")) {
      assertThat(first.get(value)).hasSize(43).isNotEqualTo(second.get(value));
    }
  }

  private static Map<String, String> loginQuery(Browser browser) {
    return FakeProvider.form(
        URI.create(Browser.location(browser.send("GET", Site.PATH + "login"))).getRawQuery());
  }

  @Test
  void theBrowserGetsAProtectedCookieAndNoToken() {
    Browser browser = site.browser();

    HttpResponse<String> callback = browser.logIn();
    String cookies = browser.cookies();
    browser.verify();
    browser.send("POST", Site.PATH + "logout");

    assertThat(Browser.location(callback)).isEqualTo(Site.PAGE + "/shop/");
    assertThat(cookies).matches("__Host-starling-login~com.shop=\\d+\\.[\\w-]{43}");
    assertThat(callback.headers().allValues("Set-Cookie").getLast())
        .containsIgnoringCase("; HttpOnly")
        .contains("; Secure", "; SameSite=Lax", "; Path=/")
        .doesNotContain("Domain");
    assertThat(browser.seen)
        .doesNotContain(site.provider.issued)
        .doesNotContain(FakeProvider.SECRET);
  }

  @Test
  void theIdentityIsTheIssuerAndSubAndNeverALocalUser() {
    site.provider.roles = List.of("employee", "managers");

    Map<?, ?> welcome = site.loggedIn().welcome();

    assertThat(welcome.get("authid"))
        .isEqualTo("u1@" + Hashes.sha256Hex(site.provider.issuer()).substring(0, 12));
    assertThat(welcome.get("authrole")).isEqualTo("staff");
    assertThat(((Map<?, ?>) welcome.get("authextra")).get("name")).isEqualTo("ann");
  }

  @Test
  void aLocalUserWithTheSameAuthidIsNotTakenOver() {
    Browser browser = site.loggedIn();
    site.admin(
        "user.add",
        Site.REALM,
        Map.of("username", browser.welcome().get("authid"), "groups", List.of("managers")));

    assertThat(browser.welcome().get("reason")).isEqualTo(Site.DENIED);
  }

  @Test
  void groupsCanComeFromTheAccessTokenOrTheUserInfo() {
    site.load(Map.of("groups_claim", "realm_access.roles"));
    site.provider.userInfo = Map.of("realm_access", Map.of("roles", List.of("employee")));
    assertThat(site.loggedIn().welcome().get("authrole")).isEqualTo("staff");

    site.provider.accessClaims =
        Map.of("aud", "account", "realm_access", Map.of("roles", List.of("boss")));
    assertThat(site.loggedIn().welcome().get("authrole")).isEqualTo("managers");
  }

  @Test
  void userInfoOfAnotherSubjectIsRefused() {
    site.load(Map.of("groups_claim", "teams"));
    site.provider.userInfo = Map.of("sub", "u2", "teams", List.of("boss"));

    assertThat(site.browser().logIn().statusCode()).isEqualTo(502);
  }

  @Test
  void aUserWithoutAGroupOrARequiredClaimIsToldWhy() {
    site.provider.roles = List.of("guest");
    assertThat(site.browser().logIn().body()).contains("gives ann none of the realm's groups");

    site.load(
        Map.of("default_groups", List.of("staff"), "required_claims", Map.of("hd", "example.com")));
    assertThat(site.browser().logIn().body()).contains("claim hd does not have the required value");

    site.provider.idClaims = claims -> claims.put("hd", "example.com");
    assertThat(site.loggedIn().welcome().get("authrole")).isEqualTo("staff");
  }

  @Test
  void anUnverifiedAddressNeitherAdmitsNorNamesAUser() {
    site.provider.idClaims =
        claims -> claims.putAll(Map.of("email", "boss@example.com", "email_verified", false));
    site.load(Map.of("name_claim", "email"));
    assertThat(site.loggedIn().welcome().toString()).doesNotContain("boss@example.com");

    site.load(Map.of("required_claims", Map.of("email", "boss@example.com")));
    assertThat(site.browser().logIn().body()).contains("email is not verified");

    site.provider.idClaims = claims -> claims.put("email", "boss@example.com");
    assertThat(site.loggedIn().welcome().get("authrole")).isEqualTo("staff");
  }

  @Test
  void anIdTokenThatIsNotForThisLoginIsRefused() {
    List<Consumer<Map<String, Object>>> changes =
        List.of(
            claims -> claims.put("aud", "another-client"),
            claims -> claims.put("aud", List.of("an-api", "another-client")),
            claims ->
                claims.putAll(
                    Map.of(
                        "aud",
                        List.of(FakeProvider.CLIENT, "another-client"),
                        "azp",
                        "another-client")),
            claims -> claims.put("azp", "another-client"),
            claims -> claims.put("iss", "https://another.example.com"),
            claims -> claims.put("nonce", "another-attempt"),
            claims -> claims.remove("nonce"),
            claims -> claims.remove("sub"),
            claims -> claims.put("exp", 1_000_000_000L),
            _ -> site.provider.signingKey = FakeProvider.newKey());
    for (Consumer<Map<String, Object>> change : changes) {
      site.provider.idClaims = change;
      Browser browser = site.browser();

      assertThat(browser.logIn().statusCode())
          .as("change %d", changes.indexOf(change))
          .isIn(403, 502);
      assertThat(browser.cookies()).doesNotContain("starling-login");
    }
  }

  @Test
  void anIdTokenWithSeveralAudiencesNeedsNoAzp() {
    site.provider.idClaims = claims -> claims.put("aud", List.of(FakeProvider.CLIENT, "an-api"));

    assertThat(site.loggedIn().verify()).isEqualTo(200);
  }

  @Test
  void aReplayedCallbackIsRefusedWithoutAskingTheProvider() {
    Browser browser = site.browser();
    String callback = browser.callback("u1", "s1");
    Browser withAttemptCookie = browser.copy();
    browser.send("GET", callback);

    assertThat(browser.send("GET", callback).body()).contains("invalid_state");
    assertThat(withAttemptCookie.send("GET", callback).body()).contains("invalid_state");
    assertThat(site.provider.tokenRequests).hasValue(1);
    assertThat(browser.verify()).isEqualTo(200);
  }

  @Test
  void aCallbackCountsOnlyInItsBrowserAndForTenMinutes() {
    Browser browser = site.browser();
    String callback = browser.callback("u1", "s1");
    Browser other = site.browser();
    other.callback("u2", "s2");
    Browser altered = browser.copy();
    altered.jar.replaceAll((_, value) -> value + "AA");

    assertThat(other.send("GET", callback).body()).contains("invalid_state");
    assertThat(altered.send("GET", callback).body()).contains("invalid_state");
    site.advance(LoginAttempts.LIFETIME);
    assertThat(browser.send("GET", callback).body()).contains("invalid_state");
  }

  @Test
  void aCodeFromAnotherAttemptFailsPkce() {
    String stolenCode = site.browser().callback("u1", "s1").split("&", 2)[0];
    Browser browser = site.browser();

    String callback = stolenCode + "&" + browser.callback("u2", "s2").split("&", 2)[1];

    assertThat(browser.send("GET", callback).statusCode()).isEqualTo(403);
  }

  @Test
  void aMixedUpIssuerIsRefusedBeforeTheCodeIsSent() {
    site.load(Map.of("name", "partner"));
    Browser browser = site.browser();

    assertThat(browser.send("GET", browser.callback("u1", "s1") + "/other").statusCode())
        .isEqualTo(403);
    assertThat(
            browser
                .send("GET", browser.callback("u1", "s1").replaceFirst("&iss=.*", ""))
                .statusCode())
        .isEqualTo(403);
    assertThat(
            browser
                .send("GET", browser.callback("u1", "s1").replace("company", "partner"))
                .statusCode())
        .isEqualTo(400);
    assertThat(site.provider.tokenRequests).hasValue(0);
  }

  @Test
  void metadataOfAnotherIssuerAreRefused() {
    site.load(Map.of("issuer", site.provider.issuer() + "/"));

    assertThat(site.browser().send("GET", Site.PATH + "login").statusCode()).isEqualTo(502);
    assertThat(site.admin("openid.status", Site.REALM).toString())
        .contains("names a different issuer");
  }

  @Test
  void twentyTabsCanLogInAtOnceAndAttemptsDoNotPileUp() {
    Browser browser = site.browser();
    for (int i = 0; i < 10; i++) {
      browser.send("GET", Site.PATH + "login?return_to=/shop/" + "a".repeat(900));
      site.advance(Duration.ofSeconds(1));
      assertThat(browser.cookies()).hasSizeBetween(1200, 4096);
    }
    String first = browser.callback("u1", "s1");
    for (int i = 0; i < 18; i++) {
      site.advance(Duration.ofSeconds(1));
      browser.send("GET", Site.PATH + "login");
    }
    String second = browser.callback("u1", "s1");
    assertThat(browser.jar).hasSizeGreaterThanOrEqualTo(20);
    assertThat(browser.cookies()).hasSizeLessThanOrEqualTo(4096);

    browser.send("GET", first);
    Tab tab = browser.joined();

    assertThat(browser.send("GET", second).statusCode()).isEqualTo(303);
    assertThat(tab.self().get("authmethod")).isEqualTo("cookie");
    browser.send("POST", Site.PATH + "logout");
    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
  }

  @Test
  void aNewLoginReplacesTheCookieAndEndsTheOldLogin() {
    Browser browser = site.loggedIn();
    Browser before = browser.copy();
    site.advance(Duration.ofSeconds(20));

    browser.logIn();

    assertThat(browser.verify()).isEqualTo(200);
    assertThat(before.verify()).isEqualTo(401);
  }

  @Test
  void scriptsGet401InsteadOfARedirect() {
    Browser browser = site.browser();

    assertThat(browser.send("GET", Site.PATH + "login", "Sec-Fetch-Mode", "cors").statusCode())
        .isEqualTo(401);
    assertThat(
            browser
                .send("GET", Site.PATH + "login", "X-Requested-With", "XMLHttpRequest")
                .statusCode())
        .isEqualTo(401);
    assertThat(browser.verify()).isEqualTo(401);
  }

  @Test
  void aPersonGetsAnErrorAsAPageAndAScriptAsJson() {
    site.provider.roles = List.of("guest");
    site.provider.idClaims = claims -> claims.put("preferred_username", "<b>ann</b>");
    Browser browser = site.browser();
    String callback = browser.callback("u1", "s1");

    HttpResponse<String> page = browser.send("GET", callback, "Accept", "text/html,*/*;q=0.8");

    assertThat(page.statusCode()).isEqualTo(403);
    assertThat(page.headers().firstValue("Content-Type")).contains("text/html; charset=utf-8");
    assertThat(page.body())
        .contains("gives &lt;b&gt;ann&lt;/b&gt; none of", "<a href=\"" + Site.PAGE + "/shop/\">");
    assertThat(browser.jar).isEmpty();
    assertThat(browser.send("GET", callback + "&state=again", "Accept", "text/html").body())
        .contains("<code>invalid_argument</code>");
    assertThat(
            browser.send("GET", callback, "Accept", "text/html", "Sec-Fetch-Mode", "cors").body())
        .startsWith("{\"code\":\"invalid_state\"");
  }

  @Test
  void theProviderCanBeToldToAskTheUser() {
    assertThat(loginQuery(site.browser())).doesNotContainKeys("prompt", "max_age");

    site.load(Map.of("prompt", "consent"));

    assertThat(Browser.location(site.browser().send("GET", Site.PATH + "login?max_age=0")))
        .contains("prompt=consent", "max_age=0");
  }

  @Test
  void aProxyCanPassTheReturnAddressInAHeader() {
    Browser browser = site.browser();
    String header = "X-Starling-Return-To";
    String loginUrl =
        Browser.location(browser.send("GET", Site.PATH + "login", header, "/shop/?a=1&b=%26"));
    String callback = Site.PATH + "callback?" + site.provider.authorize(loginUrl, "u1", "s1");

    assertThat(Browser.location(browser.send("GET", callback)))
        .isEqualTo(Site.PAGE + "/shop/?a=1&b=%26");
    assertThat(browser.send("GET", Site.PATH + "login", header, "//example.org/shop/").statusCode())
        .isEqualTo(400);
  }

  @Test
  void theBrowserReturnsOnlyToAnAllowedAddress() {
    Browser browser = site.browser();
    String loginUrl =
        Browser.location(
            browser.send(
                "GET", Site.PATH + "login?return_to=%2Fshop%2Fcart%3Fa%3D1%7C%7B5%25%7D%23top"));

    assertThat(
            Browser.location(
                browser.send(
                    "GET",
                    Site.PATH + "callback?" + site.provider.authorize(loginUrl, "u1", "s1"))))
        .isEqualTo(Site.PAGE + "/shop/cart?a=1%7C%7B5%25%7D#top");
    assertThat(browser.send("GET", Site.PATH + "login?return_to=https://example.org/").statusCode())
        .isEqualTo(400);
    assertThat(
            browser.send("GET", Site.PATH + "logout?return_to=https://example.org/").statusCode())
        .isEqualTo(400);
  }

  @Test
  void aLongOrUnusualAddressIsReplacedByTheFirstReturnUrl() {
    String rest = "a".repeat(1100);
    for (String address :
        List.of(
            "",
            "/shop/" + rest,
            Site.PAGE + "/shop/?q=" + rest,
            "/shop/?q=a\\b",
            "/shop/[id]",
            "/shop/a b",
            "/shop/#a#b")) {
      Browser browser = site.browser();
      String query = "?return_to=" + URLEncoder.encode(address, StandardCharsets.UTF_8);
      String loginUrl = Browser.location(browser.send("GET", Site.PATH + "login" + query));
      String callback = Site.PATH + "callback?" + site.provider.authorize(loginUrl, "u1", "s1");

      assertThat(Browser.location(browser.send("GET", callback)))
          .as(address)
          .isEqualTo(Site.PAGE + "/shop/");
    }
    assertThat(
            site.browser().send("GET", Site.PATH + "login?return_to=/admin/" + rest).statusCode())
        .isEqualTo(400);
  }

  @Test
  void theRealmMustAllowCookiesAndItsOidcrpSourcesApply() {
    Browser browser = site.loggedIn();
    site.admin("realm.update", Site.REALM, Map.of("authmethods", List.of("cookie", "oidc")));
    site.admin(
        "source.add",
        Site.REALM,
        Map.of("usernames", "all", "authmethod", "oidcrp", "cidr", "10.0.0.0/8"));
    assertThat(browser.welcome().get("reason")).isEqualTo(Site.DENIED);

    site.admin(
        "source.add",
        Site.REALM,
        Map.of("usernames", "all", "authmethod", "oidcrp", "cidr", "127.0.0.0/8"));
    assertThat(browser.welcome().get("authrole")).isEqualTo("staff");

    site.admin("realm.update", Site.REALM, Map.of("authmethods", List.of("wampcra")));
    assertThat(browser.send("GET", Site.PATH + "login").body()).contains("no_authmethod");
  }
}
