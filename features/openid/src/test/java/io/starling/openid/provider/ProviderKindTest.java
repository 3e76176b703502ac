package io.starling.openid.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.kit.document.Reading;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProviderKindTest {

  private static final ProviderKind KIND = new ProviderKind();
  private static final String EXAMPLE = KIND.examples().getFirst();

  private static ProviderSettings parse(Object document) {
    return Reading.offline().parse(KIND, document);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          return_urls: ["https://*.example.org/"] | contains no user name, '*' or '#'
          return_urls: ["http://app.example.org/"] | only for localhost
          client_secret: hunter2 | set secrets.NAME.file
          scopes: [email] | includes openid
          algorithms: [HS256] | allowed: ES256
          authid_claim: email | name_claim
          idle_timeout: 30 | needs a unit
          cookie_domain: ample.org | parent domains
          cookie_same_site: true | lax, strict, none
          required_claims: | has no value
          algorithms: | has no value
          refresh_interval: 1s | 10s to 400d
          allowed_tenants: [a] | needs an issuer such as
          authorization_parameters: {State: a} | the router controls
          authorization_parameters: {nonce: a} | the router controls
          authorization_parameters: {code_challenge_method: plain} | the router controls
          authorization_parameters: {request_uri: a} | the router controls
          authorization_parameters: {scope: a} | the key scopes
          authorization_parameters: {audience: } | expected a string
          token_parameters: {redirect_uri: a} | the router controls
          logout_parameters: {logout_uri: {return_to}} | put braces in quotes
          logout_parameters: {logout_uri: "{{return_to}}"} | the only placeholder
          authorization_endpoint: https://example.org/?state=a | the router controls
          token_endpoint: none | expected a URL
          token_endpoint_auth_method: client_secret_post | without client_secret
          """)
  void aMistakeIsReportedWithItsLineAndRemedy(String line, String message) {
    assertThatThrownBy(() -> KIND.check(EXAMPLE + line))
        .hasMessageContaining("line 7")
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://app.example.org.example.com/shop/",
        "https://myapp.example.org/shop/",
        "http://app.example.org/shop/",
        "https://app.example.org:8443/shop/",
        "https://app.example.org@example.com/shop/",
        "https://app.example.org/shopping",
        "https://app.example.org/shop/../admin",
        "https://app.example.org/shop/%2E%2e/admin",
        "https://app.example.org\\@example.com/shop/",
        "//example.com/shop/",
        "/\\example.com/shop/",
        "/shop/\n",
        "javascript:alert(1)",
        "shop/",
        "https://app.example.org/admin?a=\\",
        "https://app.example.org .example.com/shop/",
        "https://example.com/shop/[1]"
      })
  void anAddressThatOnlyResemblesAnAllowedOneIsRefused(String address) {
    ProviderSettings provider =
        parse(KIND.read(EXAMPLE + "return_urls: [https://app.example.org/shop/]"));

    assertThat(provider.returnUrl(address)).isNull();
    assertThat(provider.returnUrl("https://APP.example.org:443/shop/cart")).isNotNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | accounts.google.com |
          true  | accounts.google.com | required_claims: {email_verified: true}
          false | accounts.google.com | required_claims: {hd: example.com}
          false | accounts.google.com | required_claims: {aud: starling}
          true  | appleid.apple.com |
          true  | gitlab.com |
          false | gitlab.company.example |
          true  | example.eu.auth0.com/ |
          true  | cognito-idp.eu-west-1.amazonaws.com/eu-west-1_EXAMPLE |
          true  | login.microsoftonline.com/9188040d-6c67-4c5b-b112-36a304b66dad/v2.0 |
          false | login.microsoftonline.com/aaaabbbb-0000-cccc-1111-dddd2222eeee/v2.0 |
          true  | login.microsoftonline.com/{tenantid}/v2.0 | allowed_tenants: [9188040d-6c67-4c5b-b112-36a304b66dad]
          """)
  void defaultGroupsThatAnyoneCanGetAreRefused(boolean isOpen, String issuer, String line) {
    String mapped = EXAMPLE.replace("login.example.org", issuer) + Objects.toString(line, "");

    assertThat(KIND.check(mapped)).isEmpty();
    String forAll = mapped + "\ndefault_groups: [staff]";
    if (isOpen) {
      assertThatThrownBy(() -> KIND.check(forAll)).hasMessageContaining("required_claims");
    } else {
      assertThat(KIND.check(forAll)).isEmpty();
    }
  }

  @Test
  void aBondyProviderIsConvertedWithoutItsSecret() {
    BondyProviders converted =
        BondyProviders.of(
            KIND.read(
                """
                [{"uri": "com.shop", "info": {"oidc_providers": {"azure": {
                  "issuer": "https://login.example.org", "client_id": "shop", "client_secret": "hunter2",
                  "redirect_uri": "https://api.example.org/v1.0/oidc/azure/callback", "authid_claim": "upn",
                  "role_mapping": {"Staff": "staff"}, "auto_provision": true, "ticket_expiry_secs": 7200}}}}]
                """));

    ProviderSettings provider = parse(converted.documents().getFirst());

    assertThat(provider.groups(List.of("Staff", "managers"))).containsExactly("staff");
    assertThat(provider.nameClaim()).isEqualTo("upn");
    assertThat(provider.lifetimes().max()).hasHours(2);
    assertThat(converted.toString())
        .contains("secrets.azure", "auto_provision is left out")
        .doesNotContain("hunter2");
  }

  @Test
  void anIssuerForAllTenantsNeedsAList() {
    assertThatThrownBy(
            () -> KIND.check(EXAMPLE.replace("login.example.org", "login.example.org/{tenantid}")))
        .hasMessageContaining("allowed_tenants");
  }
}
