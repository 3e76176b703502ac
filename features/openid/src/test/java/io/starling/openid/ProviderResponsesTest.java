package io.starling.openid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.documents.json.Json;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Large, incomplete and unusual responses. A comment names another product's bug report. */
@FullTier
class ProviderResponsesTest {

  @RegisterExtension final Site site = new Site();

  private static List<String> groups(int count) {
    return Stream.concat(
            Stream.generate(() -> UUID.randomUUID().toString()).limit(count), Stream.of("boss"))
        .toList();
  }

  private Object roleOfNewLogin() {
    return site.loggedIn().welcome().get("authrole");
  }

  @Test
  void manyGroupsWorkInBothTokensAndTooManyRefuseOnlyTheirUser() {
    site.load(Map.of("id_token_hint", true));
    site.provider.roles = groups(2_000);
    site.provider.accessClaims = Map.of("teams", groups(2_000));
    assertThat(roleOfNewLogin()).isEqualTo("managers");
    site.load(Map.of("groups_claim", "teams"));
    assertThat(roleOfNewLogin()).isEqualTo("managers");

    site.provider.roles = groups(6_000);
    assertThat(site.browser().logIn().body()).contains("larger than 256 KiB");
    assertThat(site.status("error")).isNull();
  }

  @Test
  void aGroupOverageIsNamed() {
    site.load(Map.of("groups_claim", "groups"));
    site.provider.idClaims = claims -> claims.put("_claim_names", Map.of("groups", "src1"));

    assertThat(site.browser().logIn().body())
        .contains("group overage")
        .doesNotContain("role_mapping");
    assertThat(site.status("refused_login")).contains("group overage");
  }

  @ParameterizedTest
  @CsvSource({
    "401, invalid_client, the secret has expired",
    "401, access_denied, Unauthorized",
    "400, invalid_request, AADSTS90009",
    "429, invalid_grant, slow down",
    "500, invalid_request, storage is down"
  })
  void aFaultOfTheClientOrTheProviderIsShownAndEndsNoLogin(int status, String code, String text) {
    site.load(Map.of("token_parameters", Map.of("partner", "marker-of-a-parameter")));
    Browser browser = site.loggedIn();
    site.provider.onToken =
        draft -> draft.refuse(status, code, text + "\r\n" + FakeProvider.SECRET + draft.form());

    site.refresh("failed");

    assertThat(site.status("error"))
        .contains(code + ": " + text, "partner=(hidden)")
        .doesNotContain("marker", "\n")
        .doesNotContain(site.provider.issued);
    assertThat(browser.verify()).isEqualTo(200);
    assertThat(site.browser().logIn().body()).doesNotContain(text);
  }

  @Test
  void aRefusedCallbackAndARefusedBackChannelLogoutAreShown() {
    Browser browser = site.browser();
    String callback =
        browser
            .callback("u1", "s1")
            .replaceFirst("code=[^&]+", "error=access_denied&error_description=not+assigned");

    assertThat(browser.send("GET", callback).body()).contains("access_denied: not assigned");
    site.backChannel(claims -> claims.put("aud", "another-client"));

    assertThat(site.status("refused_login")).contains("not assigned");
    assertThat(site.status("refused_logout")).contains("another-client");
    assertThat(site.status("error")).isNull();
  }

  @Test
  void aRefreshWithoutAnIdTokenKeepsItsClaimsButCannotPassANewRule() {
    site.load(Map.of("required_claims", Map.of("preferred_username", "ann")));
    Browser browser = site.loggedIn();
    site.provider.onToken = draft -> draft.response().remove("id_token");
    site.refresh("accepted");
    site.refresh("accepted");
    assertThat(browser.welcome().get("authrole")).isEqualTo("staff");

    site.load(Map.of("required_claims", Map.of("preferred_username", "bob")));
    site.refresh("refused");
  }

  @Test
  void groupsThatTheUserInfoStopsSendingAreLost() {
    site.provider.userInfo = Map.of("roles", List.of("employee"));
    Tab tab = site.loggedIn().joined();
    site.provider.onToken = draft -> draft.response().remove("id_token");

    site.provider.userInfo = Map.of();
    site.refresh("refused");

    assertThat(site.status("refused_refresh")).contains("ann: role_mapping no longer gives");

    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
  }

  @Test
  void theUserInfoMayFailIfOnlyTheNameIsMissing() {
    site.provider.userInfo = Map.of("status", 429);
    site.provider.idClaims = claims -> claims.remove("preferred_username");
    assertThat(roleOfNewLogin()).isEqualTo("staff");

    site.provider.idClaims = claims -> claims.remove("roles");
    assertThat(site.browser().logIn().statusCode()).isEqualTo(502);
  }

  @Test
  void aShorterRefreshIntervalAppliesToExistingLogins() {
    site.provider.onToken = draft -> draft.response().put("expires_in", 86_400);
    site.loggedIn();

    site.load(Map.of("refresh_interval", "30s"));
    site.advance(Duration.ofSeconds(30));

    await().until(() -> site.refreshes("accepted") == 1);
  }

  @Test
  void tokensCanBeAForm() {
    site.provider.encoding =
        body ->
            body.containsKey("access_token")
                ? body.entrySet().stream().map(Object::toString).collect(Collectors.joining("&"))
                : Json.write(body);

    assertThat(roleOfNewLogin()).isEqualTo("staff");
    site.refresh("accepted");
  }

  /** quarkusio/quarkus, report 42341. */
  @Test
  void theUserInfoCanBeSigned() {
    site.load(Map.of("groups_claim", "teams"));
    site.provider.userInfo = Map.of("teams", List.of("boss"));
    site.provider.encoding =
        body -> body.containsKey("teams") ? site.provider.sign("JWT", body) : Json.write(body);

    assertThat(roleOfNewLogin()).isEqualTo("managers");
  }

  /** panva/openid-client, report 134. */
  @Test
  void theSecretCanBeSentInTheBody() {
    site.provider.acceptsBasic = false;
    assertThat(site.browser().logIn().statusCode()).isEqualTo(502);

    site.load(Map.of("token_endpoint_auth_method", "client_secret_post"));
    assertThat(roleOfNewLogin()).isEqualTo("staff");
  }

  @Test
  void endpointsReplaceDiscoveryAndAnEditCannotRedirectStoredTokens() {
    site.provider.onDiscovery = Map::clear;
    String origin = site.provider.origin();
    Map<String, String> endpoints =
        new HashMap<>(
            Map.of(
                "authorization_endpoint",
                origin + "/auth?p=signin",
                "token_endpoint",
                origin + "/token",
                "jwks_uri",
                origin + "/keys"));
    site.load(endpoints);
    assertThat(Browser.location(site.browser().send("GET", Site.PATH + "login")))
        .contains("p=signin");
    assertThat(roleOfNewLogin()).isEqualTo("staff");

    endpoints.put("token_endpoint", origin + "/other");
    assertThatThrownBy(() -> site.load(endpoints)).hasMessageContaining("1 browser login");
  }
}
