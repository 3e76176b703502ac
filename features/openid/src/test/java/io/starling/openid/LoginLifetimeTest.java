package io.starling.openid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@FullTier
class LoginLifetimeTest {

  private static final Duration UNTIL_REFRESH = Duration.ofMinutes(8);

  @RegisterExtension final Site site = new Site();

  private void refresh() {
    double before = site.refreshes("accepted");
    site.advance(UNTIL_REFRESH);
    await().until(() -> site.refreshes("accepted") > before);
  }

  @Test
  void aSessionOutlivesItsTokensAndGetsNewGroups() {
    Tab tab = site.loggedIn().joined();
    assertThat(tab.canSubscribe("com.shop.salaries")).isFalse();

    refresh();
    site.provider.roles = List.of("boss");
    refresh();

    await().until(() -> tab.self().get("authrole").equals("managers"));
    assertThat(tab.canSubscribe("com.shop.salaries")).isTrue();
    assertThat(site.provider.tokenRequests).hasValue(3);
  }

  @Test
  void aSessionThatAskedForOneRoleGetsNoOthersFromARefresh() {
    Browser browser = site.loggedIn();
    Tab limited = browser.open(Site.PAGE);
    limited.join(Site.REALM, Map.of("authrole", "staff"));
    Tab other = browser.joined();

    site.provider.roles = List.of("employee", "boss");
    refresh();

    await().until(() -> other.self().get("authrole").equals("managers,staff"));
    assertThat(limited.canSubscribe("com.shop.salaries")).isFalse();
  }

  @Test
  void aChangedMappingAppliesAtOnce() {
    site.provider.roles = List.of("employee", "boss");
    Tab tab = site.loggedIn().joined();

    site.load(Map.of("role_mapping", Map.of("employee", "staff")));

    await().until(() -> tab.self().get("authrole").equals("staff"));
    assertThat(tab.canSubscribe("com.shop.salaries")).isFalse();
  }

  @Test
  void aUserWhomTheProviderDisablesIsLoggedOutAtTheNextRefresh() {
    Browser browser = site.loggedIn();
    Tab tab = browser.joined();

    site.provider.endAllSessions();
    site.advance(UNTIL_REFRESH);

    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
    assertThat(browser.verify()).isEqualTo(401);
  }

  @Test
  void aRefreshForAnotherSubjectEndsTheLogin() {
    Tab tab = site.loggedIn().joined();

    site.provider.idClaims = claims -> claims.put("sub", "u2");
    site.advance(UNTIL_REFRESH);

    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
  }

  @Test
  void aRotatedRefreshTokenSurvivesAnUnusableResponseAndARestart() {
    Browser browser = site.loggedIn();
    site.provider.idClaims = claims -> claims.put("aud", "another-client");
    site.advance(UNTIL_REFRESH);
    await().until(() -> site.refreshes("failed") > 0);

    site.provider.idClaims = _ -> {};
    site.restart();

    await().until(() -> site.refreshes("accepted") > 0);
    await().until(() -> browser.verify() == 200);
  }

  @Test
  void anOutageEndsLoginsGraduallyAndHidesSecrets() {
    site.load(Map.of("idle_timeout", "12h"));
    for (int i = 0; i < 30; i++) {
      site.browser().logIn("u" + i, "s" + i);
    }
    site.provider.isDown = true;

    site.advance(FakeProvider.TOKEN_LIFETIME.plusMinutes(29));
    await().until(() -> site.refreshes("failed") > 0);
    assertThat(validLogins()).isEqualTo(30);
    assertThat(
            site.admin("openid.status", Site.REALM).toString()
                + site.feature.conditions().getFirst().wrong().get())
        .contains("overdue=30", "status 503", "outage_grace")
        .doesNotContain(FakeProvider.SECRET)
        .doesNotContain(site.provider.issued);

    site.advance(Duration.ofMinutes(16));
    int remaining = validLogins();
    assertThat(remaining).isBetween(1, 29);

    site.provider.isDown = false;
    await()
        .until(
            () -> {
              site.advance(Duration.ofSeconds(1));
              return site.admin("openid.status", Site.REALM)
                      .toString()
                      .contains("overdue=0, error=null")
                  && site.feature.conditions().getFirst().wrong().get().isEmpty();
            });
    assertThat(validLogins()).isPositive();
  }

  private int validLogins() {
    return ((List<?>) ((List<?>) site.admin("openid.login.list", Site.REALM)).getFirst()).size();
  }

  @Test
  void withoutARefreshTokenALoginEndsWithItsAccessToken() {
    site.provider.issuesRefreshTokens = false;
    Tab tab = site.loggedIn().joined();

    site.advance(FakeProvider.TOKEN_LIFETIME);

    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
  }

  @Test
  void aLoginIsListedWithItsTrueEnd() {
    assertThat(listedLifetime(site.loggedIn())).isEqualTo(Duration.ofHours(12));

    site.admin("openid.login.revoke_all", Site.REALM);
    site.provider.issuesRefreshTokens = false;

    assertThat(listedLifetime(site.loggedIn())).isEqualTo(FakeProvider.TOKEN_LIFETIME);
  }

  /** Returns the lifetime of the only login, after checking that its user sees the same end. */
  private Duration listedLifetime(Browser browser) {
    List<?> logins = (List<?>) ((List<?>) site.admin("openid.login.list", Site.REALM)).getFirst();
    Map<?, ?> login = (Map<?, ?>) logins.getFirst();
    long end = ((Number) login.get("expires_at")).longValue();
    for (String path : List.of("verify", "logins")) {
      assertThat(browser.send("GET", Site.PATH + path).body()).contains("\"expires_at\":" + end);
    }
    return Duration.ofSeconds(end - ((Number) login.get("issued_at")).longValue());
  }

  @Test
  void theStatusSaysHowToGetMissingRefreshTokens() {
    site.loggedIn();
    assertThat(site.status("warning")).isNull();

    site.provider.issuesRefreshTokens = false;
    site.loggedIn();
    assertThat(site.status("warning")).contains("no refresh token for 1 login,", "to scopes");

    site.load(Map.of("scopes", List.of("openid", "offline_access")));
    assertThat(site.status("warning")).contains("set prompt: consent");

    site.load(Map.of("scopes", List.of("openid", "offline_access"), "prompt", "consent"));
    assertThat(site.status("warning")).contains("at the provider").doesNotContain("prompt");
  }

  @Test
  void anUnusedLoginEndsButAnOpenSessionCountsAsUse() {
    site.load(Map.of("idle_timeout", "5m"));
    Browser idle = site.loggedIn();
    Browser active = site.browser();
    active.logIn("u2", "s2");
    Tab tab = active.joined();
    CompletableFuture<Boolean> isUseSaved = new CompletableFuture<>();
    site.node
        .secrets()
        .follow("unarchived_login_use", changes -> changes.forEach(_ -> isUseSaved.complete(true)));

    site.advance(Duration.ofMinutes(3));
    await()
        .until(
            () -> {
              site.feature.sweep();
              return isUseSaved.isDone();
            });
    site.advance(Duration.ofMinutes(3));

    assertThat(idle.verify()).isEqualTo(401);
    assertThat(tab.self().get("authrole")).isEqualTo("staff");
  }

  @Test
  void aLoginEndsAtItsMaximumLifetime() {
    site.load(Map.of("max_lifetime", "5m"));
    Tab tab = site.loggedIn().joined();

    site.advance(Duration.ofMinutes(5));

    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
  }

  @Test
  void aLogoutClosesSessionsRefusesCopiesAndRevokesTheRefreshToken() {
    Browser browser = site.loggedIn();
    Browser copy = browser.copy();
    Tab tab = browser.joined();

    String next = Browser.location(browser.send("POST", Site.PATH + "logout", "Origin", Site.PAGE));

    assertThat(next)
        .startsWith(site.provider.issuer() + "/logout?")
        .contains("client_id=", "post_logout_redirect_uri=");
    assertThat(browser.jar).isEmpty();
    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
    assertThat(copy.welcome().get("reason")).isEqualTo(Site.DENIED);
    await().until(() -> site.provider.revoked.size() == 1);
  }

  @Test
  void aLocalLogoutSkipsTheProvidersPage() {
    site.load(Map.of("local_logout", true));
    Browser browser = site.loggedIn();
    Tab tab = browser.joined();

    assertThat(Browser.location(browser.send("POST", Site.PATH + "logout")))
        .isEqualTo(Site.PAGE + "/shop/");
    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
  }

  @Test
  void aLogoutWorksWhileTheProviderIsDown() {
    Browser browser = site.loggedIn();
    Browser copy = browser.copy();
    site.provider.isDown = true;
    site.restart();

    assertThat(Browser.location(browser.send("POST", Site.PATH + "logout")))
        .isEqualTo(Site.PAGE + "/shop/");
    assertThat(copy.verify()).isEqualTo(401);
  }

  @Test
  void aBackChannelLogoutEndsOneSessionOrAllOfAUser() {
    List<Browser> browsers = Stream.generate(site::browser).limit(3).toList();
    browsers.get(0).logIn("u1", "s1");
    browsers.get(1).logIn("u1", "s2");
    browsers.get(2).logIn("u2", "s3");
    Tab tab = browsers.getFirst().joined();

    assertThat(site.backChannel(claims -> claims.putAll(Map.of("sub", "u1", "sid", "s1"))))
        .isEqualTo(200);
    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
    assertThat(browsers).map(Browser::verify).containsExactly(401, 200, 200);

    site.backChannel(claims -> claims.put("sub", "u1"));
    assertThat(browsers).map(Browser::verify).containsExactly(401, 401, 200);
  }

  @Test
  void anInvalidLogoutTokenEndsNothing() {
    Browser browser = site.loggedIn();
    List<Consumer<Map<String, Object>>> changes =
        List.of(
            claims -> claims.remove("events"),
            claims -> claims.remove("sub"),
            claims -> claims.put("nonce", "n"),
            claims -> claims.put("aud", "another-client"),
            claims -> claims.put("exp", 1_000_000_000L),
            _ -> site.provider.signingKey = FakeProvider.newKey());

    for (Consumer<Map<String, Object>> change : changes) {
      assertThat(
              site.backChannel(
                  claims -> {
                    claims.put("sub", "u1");
                    change.accept(claims);
                  }))
          .isEqualTo(400);
    }
    assertThat(browser.verify()).isEqualTo(200);
  }

  @Test
  void strictLogoutTokensMustHaveTheirOwnType() {
    site.provider.logoutType = "JWT";
    assertThat(site.backChannel(claims -> claims.put("sub", "u1"))).isEqualTo(200);

    site.load(Map.of("strict_logout_tokens", true));
    assertThat(site.backChannel(claims -> claims.put("sub", "u1"))).isEqualTo(400);
    site.provider.logoutType = "logout+jwt";
    assertThat(site.backChannel(claims -> claims.put("sub", "u1"))).isEqualTo(200);
  }

  @Test
  void anAdministratorCanEndTheLoginsOfAUser() {
    Tab tab = site.loggedIn().joined();
    site.browser().logIn("u1", "s2");

    assertThat(site.admin("openid.login.revoke", Site.REALM, tab.self().get("authid")))
        .isEqualTo(List.of(2L));
    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
  }

  @Test
  void anAdministratorCanEndAllLoginsOfARealm() {
    Tab tab = site.loggedIn().joined();
    Browser other = site.browser();
    other.logIn("u2", "s2");

    assertThat(site.admin("openid.login.revoke_all", "com.home")).isEqualTo(List.of(0L));
    assertThat(site.admin("openid.login.revoke_all", Site.REALM)).isEqualTo(List.of(2L));
    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
    assertThat(other.verify()).isEqualTo(401);
  }

  @Test
  void aLoginBeyondTheLimitEndsTheOldest() {
    List<Browser> browsers = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      browsers.add(site.loggedIn());
      site.advance(Duration.ofSeconds(20));
    }

    assertThat(browsers).map(Browser::verify).containsExactly(401, 200, 200, 200);
  }

  @Test
  void aRecreatedProviderInheritsNoLogins() {
    Browser browser = site.loggedIn();
    Tab tab = browser.joined();
    assertThatThrownBy(() -> site.admin("openid.delete", Site.REALM, "company"))
        .hasMessageContaining("1 browser login");
    assertThatThrownBy(() -> site.load(Map.of("client_id", "other")))
        .hasMessageContaining("1 browser login");

    site.root()
        .call(
            CallRequest.to("starling.openid.delete")
                .withArgs(Site.REALM, "company")
                .withKwargs(Map.of("force", true)))
        .join();
    site.load(Map.of());

    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
    assertThat(browser.verify()).isEqualTo(401);
  }
}
