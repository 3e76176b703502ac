package io.starling.openid;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A login that has ended stays ended, whatever an administrator restores. */
@FullTier
class RevivedLoginsTest {

  @RegisterExtension final Site site = new Site();

  private Browser manager() {
    site.provider.roles = List.of("employee", "boss");
    Browser browser = site.browser();
    browser.logIn("u2", "s2");
    return browser;
  }

  /** A cookie that is unknown and younger than this is waited for. */
  private void letCookiesAge() {
    site.advance(Duration.ofSeconds(20));
  }

  @Test
  void aRecreatedGroupRevivesNoLogin() {
    Browser employee = site.loggedIn();
    Tab tab = employee.joined();
    Browser manager = manager();
    letCookiesAge();

    site.admin("group.delete", Site.REALM, "staff");
    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
    site.admin("group.add", Site.REALM, Map.of("name", "staff"));

    assertThat(employee.verify()).isEqualTo(401);
    assertThat(manager.verify()).isEqualTo(200);
  }

  @Test
  void aGroupThatReturnsInThePrototypeRevivesNoLogin() {
    Map<String, String> guests = Map.of("name", "guests");
    site.admin(
        "realm.create", Map.of("uri", "com.base", "is_prototype", true, "groups", List.of(guests)));
    site.admin("realm.update", Site.REALM, Map.of("prototype_uri", "com.base"));
    site.load(Map.of("role_mapping", Map.of("employee", "guests")));
    Browser guest = site.loggedIn();
    letCookiesAge();

    site.admin("group.delete", "com.base", "guests");
    site.admin("group.add", "com.base", guests);

    assertThat(guest.verify()).isEqualTo(401);
  }

  @Test
  void aRestoredMappingRevivesNoLogin() {
    Browser employee = site.loggedIn();
    Browser manager = manager();
    letCookiesAge();

    site.load(Map.of("role_mapping", Map.of("boss", "managers")));
    site.load(Map.of());

    assertThat(employee.verify()).isEqualTo(401);
    assertThat(manager.verify()).isEqualTo(200);
  }

  @Test
  void aLongerTimeoutRevivesNoLogin() {
    site.load(Map.of("idle_timeout", "5m"));
    Browser idle = site.loggedIn();
    site.advance(Duration.ofMinutes(5));
    Browser recent = manager();

    site.load(Map.of("idle_timeout", "1h"));

    assertThat(idle.verify()).isEqualTo(401);
    assertThat(recent.verify()).isEqualTo(200);
  }
}
