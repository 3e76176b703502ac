package io.starling.gateway.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.gateway.api.GatewayNode;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.kit.unruly.Asked;
import io.starling.kit.unruly.Line;
import io.starling.kit.unruly.Page;
import io.starling.kit.unruly.UnrulyService;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an upstream service sends must not reach another realm, or disclose an API's secrets. */
@Timeout(120)
@FullTier
class ForwardIsolationTest {

  private final SmallNode node =
      GatewayNode.start(
          """
          realms: [{uri: north}, {uri: south}]
          gateway: {forward: {allow: [127.0.0.0/8]}}
          """);
  private final WampClient root = node.joinAsRoot();
  private final HttpApi api = new HttpApi(node.listeners());

  @AfterEach
  void stop() {
    node.close();
  }

  private void load(String realm, UnrulyService service, String headers) {
    String specification =
        """
        id: %1$s
        realm_uri: %1$s
        versions:
          "1":
            base_path: /%1$s
            paths:
              /[...]: {get: {action: {type: forward, host: "%2$s", headers: %3$s}}}
        """;
    root.call("starling.api.load", specification.formatted(realm, service.url(), headers)).join();
  }

  /** The worst timing: the repeated response leaves when the next request has arrived. */
  private static void repeatFirstResponse(Line line) throws IOException {
    Asked first = line.next();
    for (Asked next = first; next != null; next = line.next()) {
      line.send(Page.text("for " + first.target()).whole());
    }
  }

  @Test
  void aLateSecondResponseDoesNotReachAnotherRealm() throws IOException {
    try (UnrulyService service =
        UnrulyService.scripted(ForwardIsolationTest::repeatFirstResponse)) {
      load("north", service, "{}");
      load("south", service, "{}");

      assertThat(api.told("GET", "/north/1", "")).contains("for /north/");
      for (int i = 0; i < 10; i++) {
        assertThat(api.told("GET", "/south/1", "")).contains("for /south/");
        assertThat(api.told("GET", "/north/1", "")).contains("for /north/");
      }
      assertThat(service.opened()).as("each realm reuses its connections").isLessThan(21);
    }
  }

  @Test
  void aRemovedRealmLeavesNoConnectionsToItsNamesake() throws IOException {
    try (UnrulyService service =
        UnrulyService.scripted(ForwardIsolationTest::repeatFirstResponse)) {
      load("north", service, "{}");
      api.told("GET", "/north/old", "");

      node.feature().realmRemoved(Uri.of("north"));

      assertThat(api.told("GET", "/north/new", "")).isEqualTo("200 for /north/new");
    }
  }

  @Test
  void literalCredentialsAreHiddenInErrorsWhateverTheHeaderIsCalled() throws IOException {
    try (UnrulyService service =
        UnrulyService.of(asked -> new Page(401, "text/plain", asked.headers().toString()))) {
      load(
          "north",
          service,
          "{x-auth: k7Qz91xW22, authorization: Bearer open-sesame, x-client: shop-gateway}");
      load("south", service, "'{{request.headers |> put(x-auth, k7Qz91xW22)}}'");

      assertThat(api.told("GET", "/north/1", ""))
          .contains("x-auth=(hidden)", "Bearer (hidden)", "shop-gateway");
      assertThat(api.told("GET", "/south/1", "", "x-own", "9z8Y7x6W5v"))
          .contains("x-auth=(hidden)", "9z8Y7x6W5v");
    }
  }
}
