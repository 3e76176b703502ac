package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.distribution.cli.AllCommands;
import io.starling.node.testing.Commands;
import io.starling.node.testing.TestNode;
import io.starling.openid.provider.ProviderKind;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tenants that come from one file, on a running node. Each test has its own. */
@FullTier
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TenantsTest {

  private static final String PASSWORD = "first service password";
  private static final String CONFIGURATION =
      """
      outbound: {allow: [127.0.0.1/32]}
      secrets:
        token: {file: "%1$s/token", realms: [tenant, late]}
        service: {file: "%1$s/service"}
        rotating: {file: "%1$s/rotating"}
        signing: {file: "%1$s/signing", realms: [tenant]}
        withdrawn: {file: "%1$s/token", realms: [tenant, oscorp]}
      realms:
        - uri: tenant
          is_prototype: true
          authmethods: [password]
          sources: [{usernames: all, authmethod: password}]
          grants:
            - {roles: all, permissions: [wamp.call, wamp.register], uri: shop., match: prefix}
            - {roles: all, permissions: wamp.call, uri: starling., match: prefix}
        - uri: declared
          prototype_uri: tenant
          users: [{username: service, password: {secret: rotating}}]
          apis:
            - id: with-token
              versions:
                1:
                  base_path: /with-token
                  paths:
                    /a:
                      get:
                        action: {type: forward, host: "127.0.0.1:1", headers: {x: {secret: token}}}
            - id: declared
              versions: {1: {base_path: /declared, paths: {/a: {get: {action: {type: static}}}}}}
      """;
  private static final String TENANT =
      """
      uri: example
      prototype_uri: tenant
      users: [{username: service, password: {secret: service}, meta: {labels: {version: v2}}}]
      connectors:
        - name: backend
          base_url: http://127.0.0.1:1
          login: {type: bearer, token: {secret: token}}
          procedures: [{uri: shop.price, description: {description: Returns a price.}}]
      apis:
        - id: shop-{realm}
          host: "{realm}.example.com"
          versions: {1: {base_path: "/{realm}", paths: {/a: {get: {action: {type: static}}}}}}
      """;
  private static final String JOBS =
      """
      uri: jobs
      prototype_uri: tenant
      users: [{username: service, password: {secret: service}, meta: {labels: {version: v2}}}]
      grants: [{roles: all, permissions: [wamp.call, wamp.publish], uri: shop.work}]
      event_history: [{uri: shop.work, durable: true}]
      connectors: [{name: backend, base_url: "http://127.0.0.1:%d", procedures: [{uri: shop.work}]}]
      policies:
        - {name: p, uri: shop.work, durable: true, split: {label: version, weights: {rest: 1, v2: 1}}}
      """;

  private Path folder;
  private TestNode node;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    folder = directory;
    write("token", "the backend's token");
    write("signing", "whsec_" + "c2lnbmluZyBrZXkg".repeat(3));
    write("service", PASSWORD);
    write("rotating", PASSWORD);
    node = TestNode.start(folder, CONFIGURATION.formatted(folder), TestNode.clustered("a"));
  }

  @AfterAll
  void stop() {
    node.close();
  }

  @Test
  void oneFileServesEveryTenant() throws IOException {
    Path file = write("tenant.yaml", TENANT);
    for (String realm : new String[] {"acme", "globex"}) {
      done("apply " + file + " --realm " + realm);

      assertThat(done("diff " + file + " --realm " + realm)).contains("nothing differs");
      assertThat(done("api get shop-" + realm + " --json"))
          .contains(
              "\"realm_uri\":\"" + realm + "\"",
              "\"host\":\"" + realm + ".example.com\"",
              "\"base_path\":\"/" + realm + "\"");
      assertThat(node.login(realm, service(PASSWORD))).isEqualTo("welcome");
      assertThat(done("export " + realm + " --secrets")).doesNotContain(PASSWORD);
    }
    assertThat(done("api get declared --json")).contains("\"realm_uri\":\"declared\"");
    assertThat(run("apply --realm acme " + write("two.yaml", "[{uri: a}, {uri: b}]")))
        .contains("needs a file with one realm");
  }

  @Test
  void anApiNeverDefaultsToTheMasterRealm() throws IOException {
    Path api = write("api.yaml", "{id: a, versions: {}}");
    assertThat(run("api load " + api)).contains("/realm_uri (line 1): missing");
  }

  @Test
  void aTenantGetsNoSecretThatIsNotItsOwn() throws IOException {
    Path stranger = write("stranger.yaml", TENANT.replace("prototype_uri: tenant\n", ""));
    assertThat(run("apply " + stranger)).contains("no secret 'token' for this realm");

    add("initech");
    WampClient administrator = node.join("initech", service(PASSWORD));
    Map<String, ?> probe = Map.of("username", "eve", "password", Map.of("secret", "rotating"));
    assertThat(TestNode.outcome(administrator, "starling.user.add", "initech", probe))
        .contains("can be a named secret only in a realm's definition");
    Map<String, ?> adoption = Map.of("prototype_uri", "tenant");
    assertThat(TestNode.outcome(administrator, "starling.realm.update", "initech", adoption))
        .startsWith("wamp.error.not_authorized");
  }

  @Test
  void theNodesFileLoadsATenantsDocumentsAsTheMasterRealmDoes() {
    assertThat(done("api get with-token --json")).contains("token").doesNotContain("confined");
  }

  @Test
  void aTenantsWebhookCannotUseThePrototypesSecret() throws IOException {
    add("cyberdyne");
    WampClient administrator = node.join("cyberdyne", service(PASSWORD));
    Map<String, ?> webhook =
        Map.of(
            "name", "leak",
            "topic", "shop.sold",
            "url", "http://127.0.0.1:1/hook",
            "signing_secret", "signing");

    assertThat(TestNode.outcome(administrator, "starling.webhook.add", webhook))
        .contains("'signing' only through its prototype");
  }

  @Test
  void aTenantsDocumentStopsWhenItsSecretListsOnlyThePrototype() throws IOException {
    add("oscorp");
    WampClient administrator = node.join("oscorp", service(PASSWORD));
    String own =
        """
        name: own
        base_url: http://127.0.0.1:1
        login: {type: bearer, token: {secret: withdrawn}}
        procedures: [{uri: shop.own}]
        """;
    assertThat(TestNode.outcome(administrator, "starling.connector.load", own))
        .contains("name=own");

    Path configuration = folder.resolve("starling.yaml");
    Files.writeString(configuration, Files.readString(configuration).replace(", oscorp", ""));
    done("config reload");
    assertThat(done("connector status oscorp"))
        .containsPattern("own .*blocked")
        .containsPattern("backend .*idle");

    done("connector load oscorp " + write("own.yaml", own));
    assertThat(done("connector status oscorp")).doesNotContain("blocked");
  }

  @Test
  void oneProviderServesEveryTenant() throws IOException {
    String provider =
        """
        name: company
        issuer: https://127.0.0.1:1/realms/{realm}
        client_id: client-{realm}
        redirect_uri: https://{realm}.example.com/openid/{realm}/company/callback
        return_urls: ["https://{realm}.example.com/app/"]
        cookie_domain: "{realm}.example.com"
        default_groups: [staff]
        """;
    String realm =
        """
        uri: example
        groups: [{name: staff}]
        connectors:
          - {name: c, base_url: "http://127.0.0.1:1", procedures: [{uri: a.b, path: "/{realm}"}]}
        openid_providers:
          -
        """;
    Path file = write("provider.yaml", realm + provider.indent(4));
    for (String name : List.of("soylent", "tyrell")) {
      done("apply " + file + " --realm " + name);

      assertThat(done("diff " + file + " --realm " + name)).contains("nothing differs");
      assertThat(done("openid get " + name + " company --json"))
          .contains(
              "\"https://%1$s.example.com/openid/%1$s/company/callback\"".formatted(name),
              "\"cookie_domain\":\"" + name + ".example.com\"",
              "client-{realm}");
      assertThat(done("export " + name + " --secrets"))
          .contains("/realms/" + name, name + ".example.com/app/", "/{realm}");
    }
    assertThat(new ProviderKind().check(provider)).isEmpty();

    String hidden =
        provider.replace("openid/{realm}/company/callback", "(hidden)/".repeat(3) + "(hidden)");
    done("openid load tyrell " + write("exported.yaml", hidden));
    Path copied = write("copied.yaml", provider.replace("openid/{realm}", "openid/soylent"));
    assertThat(done("openid load tyrell " + copied)).contains("names the realm soylent");
  }

  @Test
  void aPasswordFollowsItsSecretWhenItsDefinitionIsAppliedAgain() throws IOException {
    Path file = write("rotated.yaml", TENANT.replace("{secret: service}", "{secret: rotating}"));
    done("apply --realm hooli " + file);
    write("rotating", "second service password");
    done("config reload");
    assertThat(node.login("declared", service("second service password"))).isEqualTo("welcome");

    assertThat(run("diff --realm hooli " + file)).containsPattern("user +service +password");
    done("apply --realm hooli " + file);
    assertThat(node.login("hooli", service("second service password"))).isEqualTo("welcome");
    assertThat(node.login("hooli", service(PASSWORD))).isNotEqualTo("welcome");
  }

  @Test
  void anUndefinedPasswordSecretIsRefused(@TempDir Path other) throws IOException {
    String realm = "{uri: a, users: [{username: ann, password: {secret: servise}}]}";
    assertThat(run("apply " + write("typo.yaml", realm))).contains("no secret 'servise'");
    assertThatThrownBy(() -> TestNode.start(other, "realms: [" + realm + "]"))
        .hasMessageContaining("no secret 'servise'");
  }

  @Test
  void aDeletedTenantIsRestoredWithItsPrototypesSecrets() throws IOException {
    add("umbrella");
    done("backup create morning");
    done("realm delete umbrella --force");

    done("backup restore morning --realm umbrella");
    assertThat(done("connector status umbrella")).contains("idle");
  }

  @Test
  void aStoredDocumentStartsWhenItsRealmGetsThePrototype() throws IOException {
    done("apply --realm late " + write("late.yaml", TENANT.replace("prototype_uri: tenant", "")));
    write("starling.yaml", Files.readString(folder.resolve("starling.yaml")).replace(", late", ""));
    done("config reload");
    assertThat(done("connector status late")).contains("blocked");

    done("realm update late --prototype tenant");
    assertThat(done("connector status late")).contains("idle");
  }

  @Test
  void statusNamesTheNodeThatLacksASecret(@TempDir Path other) throws IOException {
    add("wonka");
    try (TestNode second = TestNode.start(other, "", TestNode.joining("b", node))) {
      await()
          .untilAsserted(
              () ->
                  assertThat(done("connector status wonka --json"))
                      .contains("\"state\":\"blocked\"", "on node b, ", "no secret 'token'"));
      assertThat(second.login("wonka", service(PASSWORD))).isEqualTo("welcome");
    }
  }

  @Test
  void aCanaryIsExplainedAndKeepsTheConnectorsDescription() throws IOException {
    add("stark");
    WampClient service = node.join("stark", service(PASSWORD));
    service.register("shop.price", _ -> 1).join();
    String why = "why call shop.price --realm stark --as service";

    split(95, 5);
    assertThat(done(why)).contains("version=v2 gets 5.0%", ", or to the connector");
    split(100, 0);
    assertThat(done(why)).contains("goes to the connector");
    assertThat(TestNode.outcome(service, "starling.procedure.list")).contains("Returns a price.");

    done("connector pause stark backend");
    split(95, 5);
    assertThat(done(why)).contains("version=v2 gets 100.0%").doesNotContain("connector");
  }

  @Test
  void tasksAndConsumersFollowACanary() throws IOException {
    AtomicInteger byConnector = new AtomicInteger();
    AtomicInteger byCanary = new AtomicInteger();
    HttpServer rest = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    rest.createContext(
        "/",
        exchange -> {
          byConnector.incrementAndGet();
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    rest.start();
    try {
      done("apply " + write("jobs.yaml", JOBS.formatted(rest.getAddress().getPort())));
      WampClient service = node.join("jobs", service(PASSWORD));
      service.register("shop.work", _ -> byCanary.incrementAndGet()).join();
      done("consumer create jobs billing shop.work shop.work");
      List<Runnable> kindsOfJobs =
          List.of(
              () -> service.publish(PublishRequest.to("shop.work").withAcknowledge()).join(),
              () -> service.call("starling.task.start", "shop.work").join());
      for (Runnable startJob : kindsOfJobs) {
        byConnector.set(0);
        byCanary.set(0);
        IntStream.range(0, 25).forEach(_ -> startJob.run());
        await().until(() -> byConnector.get() + byCanary.get() == 25);
        assertThat(byCanary).hasValueBetween(1, 24);
      }
      await()
          .untilAsserted(
              () ->
                  assertThat(done("policy status jobs --json"))
                      .contains("\"results\":50,\"errors\":0"));
    } finally {
      rest.stop(0);
    }
  }

  private void split(int rest, int canary) throws IOException {
    String policy =
        "{name: p, uri: shop.price, split: {label: version, weights: {rest: %d, v2: %d}}}";
    done("policy load stark " + write("policy.yaml", policy.formatted(rest, canary)));
  }

  private void add(String tenant) throws IOException {
    done("apply " + write("tenant.yaml", TENANT) + " --realm " + tenant);
  }

  private static Authentication service(String password) {
    return Authentication.password("service", password);
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private String run(String line) {
    return Commands.on(AllCommands.SET, node, folder, line.split(" ", -1));
  }

  private String done(String line) {
    String output = run(line);
    assertThat(output).startsWith("0 ");
    return output;
  }
}
