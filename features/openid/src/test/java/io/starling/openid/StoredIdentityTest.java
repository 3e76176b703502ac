package io.starling.openid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.Principal;
import io.starling.security.token.CookieCredential;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What becomes of an identity that was stored for later work, such as a task. */
@FullTier
class StoredIdentityTest {

  private static final Uri REALM = Uri.of(Site.REALM);

  @RegisterExtension final Site site = new Site();

  private String login;
  private Principal stored;

  @BeforeEach
  void logInAsManager() {
    site.revoked.recordIn(_ -> true);
    site.provider.roles = List.of("employee", "boss");
    Browser browser = site.browser();
    browser.logIn("u2", "s2");
    browser.joined();
    List<?> rows = (List<?>) ((List<?>) site.admin("openid.login.list", Site.REALM)).getFirst();
    login = (String) ((Map<?, ?>) rows.getFirst()).get("id");
    stored =
        new Principal(
            "eve",
            "managers,staff",
            "cookie",
            "starling",
            Map.of(),
            Principal.Rights.vouched("eve", Set.of("managers", "staff")),
            CookieCredential.PREFIX + login);
  }

  private void refreshWith(String... roles) {
    site.provider.roles = List.of(roles);
    site.refresh("accepted");
  }

  private String roleAfterLogout() {
    assertThat(site.backChannel(claims -> claims.put("sid", "s2"))).isEqualTo(200);
    assertThat(site.admin("openid.login.list", Site.REALM).toString()).doesNotContain(login);
    assertThat(site.revoked.contains(REALM, stored)).isFalse();
    return site.router.current(REALM, stored).authrole();
  }

  @Test
  void aLogoutDoesNotBringBackALostClaim() {
    refreshWith("employee");

    assertThat(site.router.current(REALM, stored).authrole()).isEqualTo("staff");
    assertThat(roleAfterLogout()).isEqualTo("staff");
  }

  @Test
  void aLogoutDoesNotBringBackALostMapping() {
    site.load(Map.of("role_mapping", Map.of("employee", "staff")));

    assertThat(roleAfterLogout()).isEqualTo("staff");
  }

  @Test
  void aRegainedGroupOutlastsTheLogout() {
    refreshWith("employee");
    refreshWith("employee", "boss");

    assertThat(roleAfterLogout()).isEqualTo("managers,staff");
  }

  @Test
  void losingAllGroupsRevokes() {
    site.provider.roles = List.of();
    site.refresh("refused");

    await().until(() -> site.revoked.contains(REALM, stored));
  }

  @Test
  void anAdministratorRevokes() {
    site.admin("openid.login.revoke", Site.REALM, login);

    await().until(() -> site.revoked.contains(REALM, stored));
  }

  @Test
  void aDeclinedGroupBindsWhileTheLoginHasItAndAfterTheLogout() {
    Principal asStaff =
        site.router.current(REALM, stored.withCredential(stored.credential() + " staff"));
    assertThat(asStaff.authrole()).isEqualTo("staff");
    assertThat(asStaff.bindingGroups()).containsExactlyInAnyOrder("staff", "managers");

    refreshWith("employee");
    assertThat(site.router.current(REALM, asStaff).bindingGroups()).containsExactly("staff");

    refreshWith("employee", "boss");
    roleAfterLogout();
    assertThat(site.router.current(REALM, asStaff)).isEqualTo(asStaff);
  }
}
