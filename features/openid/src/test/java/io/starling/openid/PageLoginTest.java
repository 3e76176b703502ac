package io.starling.openid;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.testing.HttpApi;
import io.starling.kit.unruly.Asked;
import io.starling.kit.unruly.UnrulyService;
import io.starling.testing.FullTier;
import io.starling.transport.http.HttpSettings.Strangers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A browser opens gateway paths that have {@code oidc} security. */
@FullTier
class PageLoginTest {

  private static final String API =
      """
      id: app
      realm_uri: com.shop
      defaults: {timeout: 20000, security: {type: oidc, provider: company}}
      versions:
        "1":
          base_path: /app
          paths:
            /home: {get: {action: {type: forward, host: "URL"}}, post: {action: {type: forward, host: "URL"}}}
            /same: {get: {action: {type: forward, host: "URL", http_method: "{{request.method}}"}}}
            /head: {get: {action: {type: forward, host: "URL", http_method: head}}}
            /static: {get: {action: {type: static}, response: {on_result: {body: hello}}}}
            /delete: {get: {action: {type: forward, host: "URL", http_method: delete}}}
            /chosen: {get: {action: {type: forward, host: "URL", http_method: "{{request.query_params.m}}"}}}
            /call: {get: {action: {type: wamp_call, procedure: starling.session.self}}}
            /publish: {get: {action: {type: wamp_publish, topic: com.shop.news}}}
            /any: {security: {type: oidc}, get: {action: {type: static}, response: {on_result: {body: hello}}}}
        "2":
          base_path: /other
          paths:
            /static: {get: {action: {type: static}, response: {on_result: {body: hello}}}}
      """;

  /** What a browser sends for a link on another site, and on its way back from the provider. */
  private static final String[] LINK = {
    "Sec-Fetch-Site", "cross-site",
    "Sec-Fetch-Mode", "navigate",
    "Sec-Fetch-Dest", "document",
    "Accept", "text/html,*/*;q=0.8"
  };

  @RegisterExtension final Site site = new Site();

  private UnrulyService service;
  private String application;

  @BeforeEach
  void serveApplication() throws IOException {
    service =
        UnrulyService.scripted(
            line -> {
              for (Asked asked = line.next(); asked != null; asked = line.next()) {
                line.send(
                    "HTTP/1.1 200 OK\r\nLocation: http://%s%slogout\r\nContent-Length: 0\r\n\r\n"
                        .formatted(asked.header("host"), Site.PATH));
              }
            });
    application = "http://" + site.address() + "/app/";
    site.load(Map.of("return_urls", List.of(application)));
    site.admin("api.load", API.replace("URL", service.url()));
  }

  @AfterEach
  void stopApplication() throws IOException {
    service.close();
  }

  private static HttpResponse<String> follow(Browser browser, HttpResponse<String> redirect) {
    URI url = URI.create(Browser.location(redirect));
    return browser.send(
        "GET", url.getRawPath() + (url.getQuery() == null ? "" : "?" + url.getRawQuery()), LINK);
  }

  /** Follows a page's redirect to the provider, and returns the response of the callback. */
  private HttpResponse<String> logIn(Browser browser, HttpResponse<String> page) {
    String loginUrl = Browser.location(follow(browser, page));
    return browser.send(
        "GET", Site.PATH + "callback?" + site.provider.authorize(loginUrl, "u1", "s1"), LINK);
  }

  @Test
  void aLinkOpensPagesThatOnlyRead() {
    Browser browser = site.loggedIn();

    for (String path : List.of("home", "same", "head", "static", "any")) {
      assertThat(browser.send("GET", "/app/" + path, LINK).statusCode()).as(path).isEqualTo(200);
    }
  }

  @Test
  void aServiceCanRedirectToTheLogout() {
    assertThat(site.loggedIn().send("GET", "/app/home", LINK).headers().firstValue("location"))
        .hasValue(Site.PATH + "logout");
  }

  @Test
  void aLinkOpensPagesInDevelopmentMode() {
    site.node.open(
        "local",
        listener ->
            listener.withHttp(listener.http().withPages(List.of("*"), Strangers.REFUSED_BY_NAME)));
    HttpApi local = new HttpApi(Map.of("http", site.node.listeners().get("local")));
    String[] headers =
        Stream.concat(Stream.of(LINK), Stream.of("Cookie", site.loggedIn().cookies()))
            .toArray(String[]::new);

    assertThat(local.send("GET", "/app/home", "", headers).statusCode()).isEqualTo(200);
    assertThat(local.send("GET", "/app/call", "", headers).statusCode()).isEqualTo(403);
  }

  @Test
  void aLinkNeitherCallsNorPublishesNorSendsAnotherMethod() {
    for (Browser browser : List.of(site.loggedIn(), site.browser())) {
      for (String path : List.of("call", "publish", "delete", "chosen?m=delete")) {
        assertThat(browser.send("GET", "/app/" + path, LINK).statusCode()).as(path).isEqualTo(401);
      }
      assertThat(browser.send("POST", "/app/home", LINK).statusCode()).isEqualTo(401);
    }
    assertThat(service.asked()).isEmpty();
  }

  @Test
  void scriptsFramesAndImagesOfAnotherSiteGet401() {
    for (Browser browser : List.of(site.loggedIn(), site.browser())) {
      browser.send("GET", "/app/static", LINK);
      for (String kind : List.of("cors empty", "navigate iframe", "no-cors image")) {
        String[] fetch = kind.split(" ", 2);
        String[] headers = {
          "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", fetch[0], "Sec-Fetch-Dest", fetch[1]
        };
        assertThat(browser.send("GET", "/app/static", headers).statusCode())
            .as(kind)
            .isEqualTo(401);
      }
    }
    assertThat(site.browser().send("GET", "/app/static").statusCode()).isEqualTo(401);
  }

  @Test
  void aBrowserWithoutALoginGoesToTheProviderAndReturnsToItsPage() {
    Browser browser = site.browser();

    HttpResponse<String> page = browser.send("GET", "/app/home?a=1&b=%26", LINK);
    HttpResponse<String> callback = logIn(browser, page);

    assertThat(Browser.location(page))
        .as("a step that every node of a rolling upgrade serves")
        .startsWith("https://api.example.com" + Site.PATH + "login?");
    assertThat(Browser.location(callback)).isEqualTo(application + "home?a=1&b=%26");
    assertThat(follow(browser, callback).statusCode()).isEqualTo(200);
  }

  @Test
  void aBrowserWhoseLoginHasEndedGoesToTheProviderAgain() {
    Browser browser = site.loggedIn();
    site.advance(Duration.ofHours(13));

    HttpResponse<String> callback = logIn(browser, browser.send("GET", "/app/home", LINK));
    assertThat(follow(browser, callback).statusCode()).isEqualTo(200);

    browser.send("POST", Site.PATH + "logout");
    callback = logIn(browser, browser.send("GET", "/app/home", LINK));
    assertThat(follow(browser, callback).statusCode()).isEqualTo(200);
  }

  @Test
  void aTabThatIsStillAtTheProviderOrAnotherTabsLoginIsNoLoop() {
    Browser browser = site.browser();
    HttpResponse<String> first = browser.send("GET", "/app/home", LINK);
    HttpResponse<String> second = browser.send("GET", "/app/static", LINK);
    follow(browser, first);

    assertThat(follow(browser, logIn(browser, first)).statusCode()).isEqualTo(200);
    assertThat(follow(browser, logIn(browser, second)).statusCode()).isEqualTo(200);
  }

  @Test
  void aPageThatDoesNotGetTheNewCookieEndsOnAnErrorPage() {
    Browser browser = site.browser();
    HttpResponse<String> callback = logIn(browser, browser.send("GET", "/app/home", LINK));

    // The page is on another host, or a proxy removes its cookies.
    HttpResponse<String> again = follow(site.browser(), callback);
    HttpResponse<String> error = follow(browser, again);

    assertThat(error.statusCode()).isEqualTo(401);
    assertThat(error.body()).contains("<h1>", "login_not_accepted");
    assertThat(Browser.location(follow(browser, again)))
        .as("the user can try again")
        .startsWith(site.provider.issuer());
  }

  @Test
  void thereIsNoRedirectWithoutAProviderOrOutsideItsReturnUrls() {
    assertThat(site.browser().send("GET", "/app/any", LINK).statusCode()).isEqualTo(401);
    assertThat(site.browser().send("GET", "/other/static", LINK).statusCode()).isEqualTo(401);

    site.admin("openid.delete", Site.REALM, "company");
    assertThat(site.browser().send("GET", "/app/static", LINK).statusCode()).isEqualTo(401);
  }

  @Test
  void aPageBehindAProxyThatEndsTlsIsRedirected() {
    String secure = application.replace("http:", "https:");
    site.load(Map.of("return_urls", List.of(secure)));
    Browser browser = site.browser();

    assertThat(Browser.location(logIn(browser, browser.send("GET", "/app/home", LINK))))
        .isEqualTo(secure + "home");
  }
}
