package io.starling.openid;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.unruly.Asked;
import io.starling.kit.unruly.UnrulyService;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Whether a page of another origin can read a service's response with the login cookie. */
@FullTier
class ForwardedLoginCorsTest {

  private static final String API =
      """
      id: app
      realm_uri: com.shop
      defaults: {security: {type: oidc, provider: company}}
      versions:
        v1:
          base_path: /app
          paths:
            /:name: {get: {action: {type: forward, host: "%s"}}}
            /allowed:
              defaults: {headers: {access-control-allow-credentials: "true"}}
              get: {action: {type: forward, host: "%<s"}}
      """;

  @RegisterExtension final Site site = new Site();

  @Test
  void onlyTheServiceOrTheSpecificationCanAllowIt() throws IOException {
    try (UnrulyService service =
        UnrulyService.scripted(
            line -> {
              for (Asked asked = line.next(); asked != null; asked = line.next()) {
                String cors = "Access-Control-Allow-Origin: " + Site.PAGE + "\r\n";
                line.send(
                    "HTTP/1.1 200 OK\r\n%sContent-Length: 0\r\n\r\n"
                        .formatted(asked.target().equals("/app/opened") ? cors : ""));
              }
            })) {
      site.admin("api.load", API.formatted(service.url()));
      Browser browser = site.loggedIn();

      assertThat(isReadable(browser, "/app/private")).isFalse();
      assertThat(isReadable(browser, "/app/opened")).isTrue();
      assertThat(isReadable(browser, "/app/allowed")).isTrue();
    }
  }

  private static boolean isReadable(Browser browser, String path) {
    HttpResponse<String> response = browser.send("GET", path, "Origin", Site.PAGE);
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.headers().firstValue("Access-Control-Allow-Origin")).contains(Site.PAGE);
    return response.headers().firstValue("Access-Control-Allow-Credentials").isPresent();
  }
}
