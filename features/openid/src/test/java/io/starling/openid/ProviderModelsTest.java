package io.starling.openid;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.LongTier;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the documents of {@code docs/openid.md} against models of their providers. */
@LongTier
class ProviderModelsTest {

  private static final String HOME = Site.PAGE + "/";
  private static final String PARTNER = "bbbbcccc-1111-dddd-2222-eeee3333ffff";

  @RegisterExtension final Site site = new Site();

  @ParameterizedTest
  @EnumSource
  void aUserLogsInAndOutIsRefreshedAndIsBlocked(ProviderModel model) throws IOException {
    model.install(site);
    Browser leaving = site.loggedIn();
    Tab first = leaving.joined();
    URI next = URI.create(Browser.location(leaving.send("POST", Site.PATH + "logout")));
    assertThat(first.closeReason()).isEqualTo(Site.ENDED);
    if (model.logoutPath == null) {
      assertThat(next).hasToString(HOME);
    } else {
      assertThat(next).hasPath(model.logoutPath).hasParameter("client_id", FakeProvider.CLIENT);
      assertThat(model.returnAddress(FakeProvider.form(next.getRawQuery()))).isEqualTo(HOME);
    }

    Tab tab = site.loggedIn().joined();
    site.refresh("accepted");
    site.refresh("accepted");
    assertThat(tab.self().get("authrole")).isEqualTo("staff");

    site.provider.onToken = model::block;
    site.refresh("refused");
    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
    assertThat(site.status("refused_refresh")).contains("ann: the provider does not accept");
    assertThat(site.status("error")).isNull();
  }

  @Test
  void twoTabsKeepTheirLoginIfOnlyTheNewestRefreshTokenIsValid() throws IOException {
    ProviderModel.DEX.install(site);
    Browser browser = site.browser();
    List.of(browser.callback("u1", "s1"), browser.callback("u1", "s1"))
        .forEach(callback -> browser.send("GET", callback));

    site.refresh("accepted");

    assertThat(browser.verify()).isEqualTo(200);
  }

  @Test
  void tenantsShareNeitherIdentitiesNorLogouts() throws IOException {
    ProviderModel.ENTRA_TENANTS.install(site);
    Browser own = site.loggedIn();
    actAs(PARTNER);
    Browser partner = site.loggedIn();
    assertThat(partner.joined().self().get("authid"))
        .isNotEqualTo(own.joined().self().get("authid"));

    site.backChannel(claims -> claims.put("sub", "u1"));
    assertThat(List.of(own, partner)).map(Browser::verify).containsExactly(200, 401);

    site.refresh("refused");
    assertThat(site.status("refused_refresh")).contains("belongs to another user");
  }

  @Test
  void aRemovedTenantLosesItsLoginsForGoodAndRaisesNoAlarm() throws IOException {
    String document = ProviderModel.ENTRA_TENANTS.install(site);
    Browser own = site.loggedIn();
    actAs(PARTNER);
    Browser partner = site.loggedIn();

    site.admin("openid.load", Site.REALM, document.replace(", " + PARTNER, ""));
    assertThat(site.browser().logIn().body()).contains(PARTNER + " is not in allowed_tenants");
    assertThat(site.status("error")).isNull();

    site.admin("openid.load", Site.REALM, document);
    assertThat(List.of(own, partner)).map(Browser::verify).containsExactly(200, 401);
  }

  @Test
  void theTenantMustMatchTheIssuer() throws IOException {
    ProviderModel.ENTRA_TENANTS.install(site);
    site.provider.onToken = draft -> draft.id().put("tid", PARTNER);
    assertThat(site.browser().logIn().statusCode()).isEqualTo(502);

    site.provider.onToken =
        draft -> draft.id().put("iss", site.provider.origin() + "/{tenantid}/v2.0");
    assertThat(site.browser().logIn().statusCode()).isEqualTo(502);
  }

  private void actAs(String tenant) {
    site.provider.issuerPath = "/" + tenant + "/v2.0";
  }
}
