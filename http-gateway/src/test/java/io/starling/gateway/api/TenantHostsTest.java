package io.starling.gateway.api;

import static io.starling.kit.testing.SmallNode.outcome;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.Packed;
import io.starling.gateway.specification.KeptApi;
import io.starling.kit.testing.SmallNode;
import io.starling.security.token.SecretStore.Entry;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The hosts and base paths of tenants whose own administrators load APIs. */
@FullTier
class TenantHostsTest {

  private static final String REALM =
      """
        - uri: %s
          users: [{username: admin, password: of the admin}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants: [{permissions: [wamp.call], roles: [admin], uri: starling., match: prefix}]
      """;
  private static final String REALMS =
      "realms:\n"
          + REALM.formatted("acme")
          + REALM.formatted("globex")
          + REALM.formatted("hooli")
          + "  - uri: plain\n";

  private static final String OWN_HOST = "{realm}.example.com";
  private static final String SHARED = "api.example.com";
  private static final String NO_HOST = "_";
  private static final String NOBODY = "nobody";

  private SmallNode node;
  private WampClient acme;
  private WampClient globex;
  private WampClient hooli;
  private WampClient master;

  @BeforeEach
  void start() {
    join(GatewayNode.start(REALMS));
  }

  private void join(SmallNode started) {
    node = started;
    acme = node.join("acme", Authentication.wampCra("admin", "of the admin"));
    globex = node.join("globex", Authentication.wampCra("admin", "of the admin"));
    hooli = node.join("hooli", Authentication.wampCra("admin", "of the admin"));
    master = node.joinAsRoot();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /** Returns an API that answers with the name of its realm. Its id follows from its place. */
  private static String api(String realm, String host, String base, String path) {
    return """
    {id: "%1$s %2$s %3$s", realm_uri: %1$s, %5$s versions: {"1": {base_path: "%3$s", paths: {
      "%4$s": {get: {action: {type: static}, response: {on_result: {body: %1$s}}}}}}}}
    """
        .formatted(realm, host, base, path, host.equals(NO_HOST) ? "" : "host: '" + host + "',");
  }

  private static void loads(WampClient client, String api) {
    assertThat(tries(client, api)).startsWith("done");
  }

  private static String tries(WampClient client, String api) {
    return outcome(client, "starling.api.load", "# YAML\n" + api);
  }

  /** Returns the realm that answers a request. */
  private String at(String host, String path) throws IOException {
    URI address = URI.create("http://" + node.listeners().get("http").getFirst());
    try (Socket socket = new Socket(address.getHost(), address.getPort())) {
      String request = "GET %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.formatted(path, host).getBytes(UTF_8));
      String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
      return response.startsWith("HTTP/1.1 404")
          ? NOBODY
          : response.split("\r\n\r\n", 2)[1].replace("\"", "");
    }
  }

  @Test
  void anApiWithoutHostDoesNotAnswerOnAnotherTenantsHost() throws IOException {
    loads(globex, api("globex", NO_HOST, "/early", "/login"));
    loads(acme, api("acme", OWN_HOST, "/api", "/orders"));
    loads(globex, api("globex", OWN_HOST, "/api", "/orders"));
    loads(globex, api("globex", NO_HOST, "/api", "/login"));

    for (int run = 0; run < 2; run++) {
      assertThat(at("acme.example.com", "/api/login")).isEqualTo(NOBODY);
      assertThat(at("ACME.example.com.:443", "/api/login")).isEqualTo(NOBODY);
      assertThat(at("acme.example.com", "/early/login")).isEqualTo(NOBODY);
      assertThat(at("acme.example.com", "/api/orders")).isEqualTo("acme");
      assertThat(at("globex.example.com", "/api/orders")).isEqualTo("globex");
      assertThat(at("globex.example.com", "/api/login")).isEqualTo("globex");
      assertThat(at("localhost", "/api/login")).isEqualTo("globex");
      join(node.restart());
    }
  }

  @Test
  void onlyTheMasterRealmLiftsAConfinement() throws IOException {
    loads(acme, api("acme", OWN_HOST, "/api", "/orders"));
    String api = api("globex", NO_HOST, "/a", "/x");
    String free = api.replace("versions", "confined: false, versions");
    loads(globex, free);
    loads(master, api);

    assertThat(at("acme.example.com", "/a/x")).isEqualTo(NOBODY);
    assertThat(outcome(globex, "starling.api.get", "globex _ /a")).contains("confined=true");
    loads(master, free);
    assertThat(at("acme.example.com", "/a/x")).isEqualTo("globex");
  }

  @Test
  void anApiOfTheMasterRealmAnswersOnAllHostsUntilATenantEditsIt() throws IOException {
    loads(acme, api("acme", OWN_HOST, "/api", "/orders"));
    loads(master, api("globex", NO_HOST, "/status", "/now"));
    loads(globex, api("globex", NO_HOST, "/status", "/now"));
    assertThat(at("acme.example.com", "/status/now")).isEqualTo("globex");

    loads(globex, api("globex", NO_HOST, "/status", "/login"));
    assertThat(at("acme.example.com", "/status/login")).isEqualTo(NOBODY);
  }

  @Test
  void onlyTheMasterRealmNamesTheHostOfAnotherRealm() throws IOException {
    loads(acme, api("acme", "shop.test", "/api", "/orders"));
    loads(acme, api("acme", "shop.test", "/more", "/orders"));

    assertThat(tries(globex, api("globex", "[www.]Shop.test", "/login", "/now")))
        .contains("the host shop.test belongs to another realm")
        .doesNotContain("acme");
    assertThat(at("shop.test", "/login/now")).isEqualTo(NOBODY);

    assertThat(tries(master, api("globex", "shop.test", "/login", "/now")))
        .startsWith("done")
        .contains("the host shop.test belongs to the realm acme");
    loads(globex, api("globex", "shop.test", "/login", "/later"));
    assertThat(at("shop.test", "/login/later")).isEqualTo("globex");
  }

  @Test
  void aHostIsNotSharedBecauseTheMasterRealmHasAnApiThere() throws IOException {
    loads(acme, api("acme", "shop.test", "/api", "/orders"));
    loads(master, api("starling.master", "shop.test", "/status", "/now"));
    loads(master, api("starling.master", "admin.test", "/status", "/now"));
    loads(globex, api("globex", NO_HOST, "/login", "/now"));

    for (String host : new String[] {"shop.test", "admin.test"}) {
      assertThat(tries(globex, api("globex", host, "/b", "/x"))).contains("belongs to another");
      assertThat(at(host, "/login/now")).isEqualTo(NOBODY);
    }
    loads(acme, api("acme", "shop.test", "/more", "/orders"));
  }

  @Test
  void aHostWithARealmsNameIsNotSharedBecauseAnotherRealmHasAnApiThere() throws IOException {
    String host = "acme.example.com";
    loads(acme, api("acme", OWN_HOST, "/api", "/orders"));
    String answer = tries(master, api("hooli", host, "/auth", "/login"));
    loads(globex, api("globex", NO_HOST, "/sign-in", "/now"));

    assertThat(at(host, "/sign-in/now")).isEqualTo(NOBODY);
    assertThat(tries(globex, api("globex", host, "/b", "/x"))).contains("belongs to another");
    assertThat(answer).startsWith("done").doesNotContain("all realms can use it");
    loads(hooli, api("hooli", host, "/auth", "/logout"));
    assertThat(at(host, "/auth/logout")).isEqualTo("hooli");
    loads(acme, api("acme", OWN_HOST, "/more", "/orders"));
  }

  @Test
  void aTenantCannotTakeAHostBeforeTheRealmWhoseNameItHas() {
    assertThat(tries(globex, api("globex", "www.acme.example.com", "/login", "/now")))
        .contains("the host www.acme.example.com belongs to another realm");
    loads(acme, api("acme", "[www.]" + OWN_HOST, "/api", "/orders"));
  }

  @Test
  void aTenantCannotTakeTheHostOnWhichOthersAnswerWithoutNamingIt() throws IOException {
    loads(acme, api("acme", NO_HOST, "/{realm}", "/orders"));

    assertThat(tries(globex, api("globex", SHARED, "/shop", "/orders")))
        .contains("other realms may be using the host " + SHARED);
    assertThat(at(SHARED, "/acme/orders")).isEqualTo("acme");
    loads(globex, api("globex", OWN_HOST, "/api", "/orders"));
    loads(acme, api("acme", "shop.test", "/api", "/orders"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/api/"})
  void tenantsShareANamedHostWithoutTheMasterRealm(String start) throws IOException {
    loads(hooli, api("hooli", NO_HOST, "/shop", "/orders"));
    loads(acme, api("acme", SHARED, start + "{realm}", "/orders"));
    assertThat(at(SHARED, "/shop/orders")).isEqualTo("hooli");
    loads(globex, api("globex", SHARED, start + "{realm}", "/orders"));

    assertThat(at(SHARED, start + "acme/orders")).isEqualTo("acme");
    assertThat(at(SHARED, start + "globex/orders")).isEqualTo("globex");
    assertThat(tries(globex, api("globex", SHARED, start + "acme/globex", "/login")))
        .contains("overlaps");
    assertThat(tries(hooli, api("hooli", "acme.example.com", start + "{realm}", "/login")))
        .contains("belongs to another realm");
  }

  @Test
  void aTenantCannotTakeASharedHost() {
    String api = api("acme", SHARED, "/acme", "/orders");
    loads(acme, api);
    loads(globex, api("globex", SHARED, "/globex", "/orders"));

    for (String taking :
        new String[] {
          api("acme", SHARED, "/login", "/now"),
          api("acme", SHARED, "/", "/acme/login"),
          api.replace("base_path: \"/acme", "base_path: \"/login")
        }) {
      assertThat(tries(acme, taking)).as(taking).contains("other realms may be using the host");
    }
  }

  @Test
  void aHostOfTwoTenantsIsClosedToAThird() throws IOException {
    loads(acme, api("acme", "shop.test", "/api", "/orders"));
    loads(master, api("globex", "shop.test", "/billing", "/orders"));
    loads(hooli, api("hooli", NO_HOST, "/login", "/now"));
    loads(globex, api("globex", NO_HOST, "/help", "/now"));

    assertThat(at("shop.test", "/login/now")).isEqualTo(NOBODY);
    assertThat(at("shop.test", "/help/now")).isEqualTo("globex");
    assertThat(tries(hooli, api("hooli", "shop.test", "/hooli", "/x"))).contains("belongs to");
    assertThat(tries(globex, api("globex", NO_HOST, "/api", "/login"))).contains("overlaps");
    loads(globex, api("globex", "shop.test", "/more", "/orders"));
  }

  @Test
  void aTenantThatNamedAHostBelowItsUriGetsNoMoreWhenTheHostGetsAnOwner() {
    loads(globex, api("globex", "shop.test", "/globex", "/orders"));
    loads(master, api("acme", "shop.test", "/api", "/orders"));

    assertThat(tries(globex, api("globex", "shop.test", "/login", "/x"))).contains("belongs to");
    loads(globex, api("globex", "shop.test", "/v2/globex", "/orders"));
  }

  /** Stores an API without a host as the last release did, and returns its id. */
  private String storeWithoutLoader(String realm) {
    String id = realm + " _ /" + realm;
    loads(master, api(realm, NO_HOST, "/" + realm, "/login"));
    Entry stored = node.secrets().find(Uri.of(realm), "api-specification", id);
    String text =
        Packed.write(Map.of("since", 1, "document", KeptApi.of(stored.value()).document()));
    node.secrets()
        .change(
            writing -> {
              writing.put(new Entry(stored.realm(), stored.kind(), id, text, null));
              return null;
            });
    join(node.restart());
    return id;
  }

  @Test
  void anApiOfAnUnknownLoaderIsConfinedIfItsRealmMayLoadApis() throws IOException {
    String host = "acme.example.com";
    loads(acme, api("acme", OWN_HOST, "/api", "/orders"));
    storeWithoutLoader("plain");
    String id = storeWithoutLoader("globex");

    assertThat(at(host, "/globex/login")).isEqualTo(NOBODY);
    assertThat(at("localhost", "/globex/login")).isEqualTo("globex");
    assertThat(at(host, "/plain/login")).isEqualTo("plain");
    assertThat(outcome(master, "starling.api.get", id)).contains("confined=true");

    String api = api("globex", NO_HOST, "/globex", "/login");
    loads(master, api.replace("versions", "confined: false, versions"));
    join(node.restart());
    assertThat(at(host, "/globex/login")).isEqualTo("globex");
    assertThat(outcome(master, "starling.api.get", id)).doesNotContain("confined=true");
  }

  @Test
  void theMasterRealmDoesNotFreeAnApiOfAnUnknownLoaderByLoadingItAgain() throws IOException {
    loads(acme, api("acme", OWN_HOST, "/api", "/orders"));
    storeWithoutLoader("globex");

    loads(master, api("globex", NO_HOST, "/globex", "/login"));
    assertThat(at("acme.example.com", "/globex/login")).isEqualTo(NOBODY);
  }

  @Test
  void aTenantDoesNotFreeAnApiOfAnUnknownLoaderByLoadingItAgain() throws IOException {
    loads(acme, api("acme", OWN_HOST, "/api", "/orders"));
    storeWithoutLoader("globex");

    String api = api("globex", NO_HOST, "/globex", "/login");
    for (String again : List.of(api, api.replace("versions", "confined: false, versions"))) {
      loads(globex, again);
      assertThat(at("acme.example.com", "/globex/login")).isEqualTo(NOBODY);
    }
  }

  @Test
  void aTenantDoesNotFreeAnApiOfAnUnknownLoaderByRevokingAGrant() throws IOException {
    loads(acme, api("acme", OWN_HOST, "/api", "/orders"));
    Map<String, ?> grant =
        Map.of("roles", "all", "permissions", List.of("wamp.call"), "uri", "starling.api.load");
    storeWithoutLoader("plain");
    master.call("starling.grant.create", "plain", grant).join();
    assertThat(at("acme.example.com", "/plain/login")).isEqualTo(NOBODY);

    master.call("starling.grant.revoke", "plain", grant).join();
    assertThat(at("acme.example.com", "/plain/login")).isEqualTo(NOBODY);
  }

  @Test
  void tenantsShareAHostBelowTheirOwnBasePaths() throws IOException {
    loads(master, api("acme", SHARED, "/v2/{realm}", "/orders"));
    loads(master, api("globex", SHARED, "/v2/{realm}", "/orders"));
    loads(hooli, api("hooli", SHARED, "/v2/{realm}", "/orders"));
    assertThat(at(SHARED, "/v2/hooli/orders")).isEqualTo("hooli");

    for (String base : new String[] {"/{realm}", "/api/{realm}"}) {
      loads(acme, api("acme", NO_HOST, base, "/orders"));
      loads(globex, api("globex", NO_HOST, base, "/orders"));
      loads(globex, api("globex", NO_HOST, base, "/:item/price"));
      assertThat(at(SHARED, base.replace("{realm}", "acme") + "/orders")).isEqualTo("acme");
    }
  }

  @Test
  void aTenantClaimsNothingBelowAnotherRealmsBasePath() {
    loads(master, api("acme", NO_HOST, "/api/{realm}", "/orders"));
    loads(master, api("acme", SHARED, "/v2/{realm}", "/orders"));
    loads(master, api("hooli", SHARED, "/v2/{realm}", "/orders"));

    for (String api :
        new String[] {
          api("globex", NO_HOST, "/api/acme", "/login"),
          api("globex", NO_HOST, "/api/acme/globex", "/login"),
          api("globex", NO_HOST, "/", "/api/acme/login"),
          api("globex", NO_HOST, "/", "/api/acme"),
          api("globex", NO_HOST, "/", "/api/:any/login"),
          api("globex", NO_HOST, "/api", "/login"),
          api("globex", NO_HOST, "/v2/acme", "/login"),
          api("globex", SHARED, "/v2/acme", "/login"),
          api("globex", SHARED, "/api/acme", "/login"),
          api("globex", "unnamed.test", "/api/acme", "/login")
        }) {
      assertThat(tries(globex, api)).as(api).contains("overlaps the base path of another realm");
    }
    loads(globex, api("globex", NO_HOST, "/api/acme2", "/login"));
    loads(master, api("globex", NO_HOST, "/api/acme", "/login"));
  }

  @Test
  void theLongestBasePathDecides() {
    loads(master, api("hooli", NO_HOST, "/api", "/status"));
    loads(master, api("acme", NO_HOST, "/api/{realm}", "/orders"));

    loads(acme, api("acme", NO_HOST, "/api/{realm}", "/invoices"));
    loads(hooli, api("hooli", NO_HOST, "/api", "/version"));
    loads(globex, api("globex", OWN_HOST, "/api", "/orders"));
    assertThat(tries(acme, api("acme", NO_HOST, "/", "/api/login"))).contains("overlaps");
    assertThat(tries(hooli, api("hooli", NO_HOST, "/api", "/acme/login"))).contains("overlaps");
  }

  @Test
  void realmsThatTheMasterRealmHasGivenOneBasePathKeepIt() {
    loads(master, api("acme", NO_HOST, "/api", "/orders"));
    loads(master, api("globex", NO_HOST, "/api", "/prices"));

    loads(globex, api("globex", NO_HOST, "/api", "/stock"));
  }
}
