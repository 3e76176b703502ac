package io.starling.openid;

import static org.awaitility.Awaitility.await;

import io.starling.administration.AdminProcedure;
import io.starling.client.WampClient;
import io.starling.documents.json.Json;
import io.starling.gateway.api.GatewayFeature;
import io.starling.gateway.api.GatewaySettings;
import io.starling.kit.Extensions;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.Section;
import io.starling.kit.testing.SmallNode;
import io.starling.router.Router;
import io.starling.router.port.Tracer;
import io.starling.security.ticket.RevokedCredentials;
import io.starling.settings.Schema;
import io.starling.transport.http.HttpRoutes;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A node with browser logins and the gateway, a provider, and a clock that only tests advance. */
final class Site implements BeforeEachCallback, AfterEachCallback {

  static final String REALM = "com.shop";
  static final String PATH = "/openid/com.shop/company/";
  static final String PAGE = "https://app.example.com";
  static final String DENIED = "wamp.error.authentication_denied";
  static final String ENDED = "starling.login.ended";

  private static final String CONFIGURATION =
      """
      outbound: {allow: [127.0.0.0/8]}
      secrets: {client: {file: "%s", realms: [com.shop]}}
      openid: {logins-per-user: 3}
      realms:
        - uri: com.shop
          authmethods: [cookie, wampcra]
          groups: [{name: staff}, {name: managers}]
          users: [{username: ann, password: secret, groups: [managers]}]
          sources: [{usernames: all, authmethod: cookie}]
          grants:
            - {permissions: [wamp.call], roles: [staff, managers], uri: starling.session.self}
            - {permissions: [wamp.subscribe], roles: [managers], uri: com.shop.salaries}
        - uri: com.home
          authmethods: [cookie, password, wampcra]
          groups: [{name: family}, {name: parents}]
          users: [{username: bob, password: secret, groups: [family, parents]}]
          sources:
            - {usernames: all, authmethod: cookie}
            - {usernames: all, authmethod: password}
            - {usernames: all, authmethod: wampcra}
          grants: [{permissions: [wamp.register], roles: [parents], uri: com.login}]
      """;

  FakeProvider provider;
  SmallNode node;
  OpenIdFeature feature;
  RevokedCredentials revoked;
  Router router;

  /** The section {@code openid.remember} that the next start reads. */
  OpenIdSettings.Remember remember = remember(Duration.ofDays(7), "com.home");

  private final AtomicReference<Instant> now = new AtomicReference<>();
  private Path secret;
  private WampClient root;

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    now.set(Instant.now());
    provider = new FakeProvider();
    secret = Files.writeString(Files.createTempFile("client", ".secret"), FakeProvider.SECRET);
    node = SmallNode.start(CONFIGURATION.formatted(secret), this::features);
    root = node.joinAsRoot();
    load(Map.of());
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    node.close();
    provider.close();
    Files.delete(secret);
  }

  void restart() {
    node = node.restart();
    root = node.joinAsRoot();
  }

  static OpenIdSettings.Remember remember(Duration lifetime, String... realms) {
    return new OpenIdSettings.Remember(
        Stream.of(realms).map(Uri::of).toList(), List.of(), lifetime, List.of());
  }

  private Feature features(Section written, FeatureContext context) {
    revoked = context.credentials().tickets().revoked();
    OpenIdSettings limits = written.section("openid").as(OpenIdSettings.class);
    feature =
        new OpenIdFeature(
            new OpenIdSettings(limits.providersPerRealm(), limits.loginsPerUser(), remember),
            context,
            now::get);
    return new Both(
        started -> router = started,
        feature,
        new GatewayFeature(
            Schema.defaults(GatewaySettings.class), context, List.of("/ws"), Tracer.NONE));
  }

  /** Loads the provider's document, with some keys added or replaced. */
  Object load(Map<String, ?> changes) {
    Map<String, Object> document =
        new HashMap<>(
            Map.of(
                "name",
                "company",
                "issuer",
                provider.issuer(),
                "client_id",
                FakeProvider.CLIENT,
                "client_secret",
                Map.of("secret", "client"),
                "redirect_uri",
                "https://api.example.com" + PATH + "callback",
                "return_urls",
                List.of(PAGE + "/shop/"),
                "groups_claim",
                "roles",
                "role_mapping",
                Map.of("employee", "staff", "boss", "managers")));
    document.putAll(changes);
    return admin("openid.load", REALM, Json.write(document));
  }

  Object admin(String procedure, Object... args) {
    return root.call("starling." + procedure, args).join().args();
  }

  WampClient root() {
    return root;
  }

  String address() {
    return node.listeners().get("http").getFirst();
  }

  Browser browser() {
    return new Browser(this);
  }

  Browser loggedIn() {
    Browser browser = browser();
    Browser.location(browser.logIn());
    return browser;
  }

  void advance(Duration time) {
    now.updateAndGet(instant -> instant.plus(time));
    feature.sweep();
  }

  /** Lets the default refresh interval pass, and waits for one more refresh with an outcome. */
  void refresh(String outcome) {
    double before = refreshes(outcome);
    advance(Duration.ofMinutes(5));
    await().until(() -> refreshes(outcome) > before);
  }

  /** Returns a column of the provider's status. */
  String status(String column) {
    List<?> rows = (List<?>) ((List<?>) admin("openid.status", REALM)).getFirst();
    return (String) ((Map<?, ?>) rows.getFirst()).get(column);
  }

  int backChannel(Consumer<Map<String, Object>> change) {
    return new HttpApi(node.listeners())
        .send("POST", PATH + "backchannel-logout", "logout_token=" + provider.logoutToken(change))
        .statusCode();
  }

  double refreshes(String outcome) {
    return node.measured(
        "starling.openid.refreshes",
        Map.of("realm", REALM, "provider", "company", "outcome", outcome));
  }

  private record Both(Consumer<Router> onStart, Feature logins, Feature gateway)
      implements Feature {

    @Override
    public List<AdminProcedure> procedures() {
      return Stream.concat(logins.procedures().stream(), gateway.procedures().stream()).toList();
    }

    @Override
    public Extensions extensions() {
      return logins.extensions();
    }

    @Override
    public void addTo(HttpRoutes routes) {
      logins.addTo(routes);
      gateway.addTo(routes);
    }

    @Override
    public void start(Router router) {
      onStart.accept(router);
      logins.start(router);
      gateway.start(router);
    }

    @Override
    public List<Measure> measures() {
      return logins.measures();
    }

    @Override
    public void close() {
      logins.close();
      gateway.close();
    }
  }
}
