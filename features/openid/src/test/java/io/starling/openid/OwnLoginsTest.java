package io.starling.openid;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.json.Json;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@FullTier
class OwnLoginsTest {

  @RegisterExtension final Site site = new Site();

  private Browser authenticated(String subject, String session, Duration ago) {
    long time = Instant.now().minus(ago).getEpochSecond();
    site.provider.idClaims = claims -> claims.put("auth_time", time);
    Browser browser = site.browser();
    Browser.location(browser.logIn(subject, session));
    return browser;
  }

  private static List<?> logins(Browser browser) {
    Map<?, ?> body = (Map<?, ?>) Json.read(browser.send("GET", Site.PATH + "logins").body());
    return (List<?>) body.get("logins");
  }

  private static int status(Browser browser, String method, String step, String... headers) {
    return browser.send(method, Site.PATH + step, headers).statusCode();
  }

  @Test
  void usersSeeTheirLoginsAndEndThemAfterARecentLogin() {
    Browser lost = authenticated("u1", "s1", Duration.ofHours(1));
    Browser own = authenticated("u1", "s2", Duration.ZERO);
    Browser stranger = authenticated("u2", "s3", Duration.ZERO);
    Tab tab = lost.joined();
    Object foreign = ((Map<?, ?>) logins(stranger).getFirst()).get("id");

    assertThat(logins(own)).hasSize(2);
    assertThat(status(site.browser(), "GET", "logins")).isEqualTo(401);
    assertThat(status(lost, "POST", "revoke?login=others")).isEqualTo(401);
    assertThat(status(own, "POST", "revoke?login=others", "Origin", "https://example.org"))
        .isEqualTo(401);
    assertThat(status(own, "POST", "revoke?login=" + foreign)).isEqualTo(404);
    assertThat(logins(own)).hasSize(2);

    assertThat(status(own, "POST", "revoke?login=others")).isEqualTo(200);
    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
    assertThat(List.of(lost.verify(), own.verify(), stranger.verify()))
        .containsExactly(401, 200, 200);
  }

  @Test
  void aRequestCanRequireARecentLogin() {
    assertThat(status(site.loggedIn(), "GET", "verify?max_age=300")).isEqualTo(401);

    Browser browser = authenticated("u1", "s2", Duration.ofDays(-1));
    assertThat(status(browser, "GET", "verify?max_age=300")).isEqualTo(200);
    assertThat(((Map<?, ?>) browser.welcome().get("authextra")).get("auth_time")).isNotNull();
    assertThat(status(browser, "GET", "verify?max_age=soon")).isEqualTo(400);

    site.advance(Duration.ofMinutes(6));
    assertThat(status(browser, "GET", "verify?max_age=300")).isEqualTo(401);
    assertThat(browser.verify()).isEqualTo(200);
  }
}
