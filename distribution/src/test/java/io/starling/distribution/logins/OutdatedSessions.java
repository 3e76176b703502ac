package io.starling.distribution.logins;

import static io.starling.node.NodeInternals.awaitSpread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpApi;
import io.starling.node.testing.CutLine;
import io.starling.node.testing.TestNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A realm with sessions whose credentials have since expired, been replaced or been renewed. Each
 * session exists twice, and one of the two is detached. They are on one node, and another revokes.
 *
 * <p>A child is a derived ticket for the client {@code app}. The first key, parent ticket and login
 * are behind the original credentials, and the second ones behind the renewals.
 */
final class OutdatedSessions implements AutoCloseable {

  static final int SHORT_SECONDS = 15;

  private static final String REALM =
      """
      uri: %s
      authmethods: [password, wampcra, ticket, oauth2]
      oauth2_close_on_expiry: false
      ticket_close_on_expiry: false
      groups: [{name: api_clients}, {name: resource_owners}]
      sources:
        - {usernames: all, authmethod: password}
        - {usernames: all, authmethod: wampcra}
        - {usernames: all, authmethod: ticket}
        - {usernames: all, authmethod: oauth2}
      grants:
        - {permissions: [wamp.call], roles: all, uri: "*"}
        - {permissions: [wamp.call], roles: all, uri: starling.ticket., match: prefix}
        - {permissions: [starling.issue], roles: all, uri: starling.ticket.scope., match: prefix}
      """;
  private static final String API =
      """
      {"id": "%1$s", "realm_uri": "%1$s", "versions": {"1": {"base_path": "/%1$s", "paths": {
        "/": {"get": {"action": {"type": "static"}}}}}},
       "defaults": {"security": {"type": "oauth2"}}}
      """;

  private final String realm;
  private final TestNode revoking;
  private final TestNode serving;
  private final WampClient master;
  private final CutLine line;
  private final List<WampClient> clients = new ArrayList<>();
  private final Map<String, Long> sessions = new TreeMap<>();
  private final WampClient observer;
  private final WampClient second;
  private final String firstParent;
  private final String secondParent;
  private final String firstKey;
  private final String secondKey;
  private final Map<?, ?> firstLogin;
  private final Map<?, ?> secondLogin;

  /** Returns a realm as an element of the configuration's list. */
  static String declaration(String realm) {
    return "  - " + REALM.formatted(realm).indent(4).stripLeading();
  }

  OutdatedSessions(String realm, TestNode revoking, TestNode serving) throws IOException {
    this.realm = realm;
    this.revoking = revoking;
    this.serving = serving;
    master = revoking.administrator();
    line = new CutLine(URI.create("ws://" + address(serving, "http")).getPort());
    Map.of("ann", "resource_owners", "app", "api_clients", "observer", "resource_owners")
        .forEach(
            (name, group) ->
                change(
                    "user.add",
                    Map.of(
                        "username", name, "password", password(name), "groups", List.of(group))));
    master.call("starling.api.load", API.formatted(realm)).join();
    awaitSpread(revoking.node(), serving.node());
    observer = serving.join(realm, Authentication.wampCra("observer", password("observer")));

    WampClient ann = serving.join(realm, Authentication.wampCra("ann", password("ann")));
    firstParent = issue(ann, Map.of("device_id", "first"));
    firstKey = signingKey();
    WampClient first = serving.join(realm, Authentication.ticket("ann", firstParent));
    String shortTicket = derive(first, "short", SHORT_SECONDS);
    firstLogin = logIn("first");
    String expiring = issue(ann, Map.of("device_id", "short", "expiry_time_secs", SHORT_SECONDS));
    open("ticket, expired", Authentication.ticket("ann", expiring));
    open("ticket, replaced", Authentication.ticket("ann", issue(ann, Map.of())));
    open("child, expired", Authentication.ticket("ann", shortTicket));
    open("child, replaced", Authentication.ticket("ann", derive(first, "replaced", 3_600)));
    open("token, expired", bearer(firstLogin));
    List<WampClient> byTicket = open("renewed child", Authentication.ticket("ann", shortTicket));
    List<WampClient> byToken = open("renewed token", bearer(firstLogin));
    first.close();

    change("key.rotate");
    secondKey = signingKey();
    issue(ann, Map.of());
    secondParent = issue(ann, Map.of("device_id", "second"));
    second = serving.join(realm, Authentication.ticket("ann", secondParent));
    renew(byTicket, derive(second, "replaced", SHORT_SECONDS));
    secondLogin = logIn("second");
    renew(byToken, secondLogin.get("access_token"));
    line.cut();
  }

  void awaitExpiry() {
    await().until(() -> !serving.login(realm, bearer(secondLogin)).equals("welcome"));
    derive(second, "other", 3_600); // Removes the expired tickets from the store.
    awaitSpread(serving.node(), revoking.node());
  }

  void revoke(String revocation) {
    switch (revocation) {
      case "first key" -> change("key.revoke", firstKey);
      case "second key" -> change("key.revoke", secondKey);
      case "all tickets" -> change("ticket.revoke_all", "ann");
      case "first parent" -> change("ticket.revoke", firstParent);
      case "second parent" -> change("ticket.revoke", secondParent);
      case "first logout" ->
          revoking
              .join(realm, Authentication.ticket("ann", firstParent))
              .leave("wamp.close.logout");
      case "first login" -> post(revoking, "revoke", "token=" + firstLogin.get("refresh_token"));
      case "all logins" -> master.call("bondy.oauth2.token.revoke_all", realm, "any", "ann").join();
      case "password changed" -> change("user.change_password", "ann", "another password");
      case "user disabled" -> change("user.disable", "ann");
      case "user deleted" -> change("user.delete", "ann");
      case "client disabled" -> change("user.disable", "app");
      case "client deleted" -> change("user.delete", "app");
      default -> throw new IllegalArgumentException(revocation);
    }
  }

  @Override
  public void close() {
    line.close();
    clients.forEach(WampClient::close);
  }

  /** Returns the names of the sessions that the router still has. */
  List<String> stillOpen() {
    List<?> ids = (List<?>) observer.call("wamp.session.list").join().value();
    return sessions.keySet().stream().filter(name -> ids.contains(sessions.get(name))).toList();
  }

  private List<WampClient> open(String name, Authentication login) {
    return List.of(
        open(name + ", attached", address(serving, "http"), login),
        open(name + ", detached", "127.0.0.1:" + line.port(), login));
  }

  private WampClient open(String name, String address, Authentication login) {
    ClientConfig config =
        ClientConfig.builder("ws://" + address + "/ws", realm)
            .authentication(login)
            .resumable()
            .build();
    WampClient client = WampClient.connect(config).join();
    clients.add(client);
    sessions.put(name, client.session().orElseThrow().id());
    return client;
  }

  private static void renew(List<WampClient> sessions, Object credential) {
    sessions.forEach(session -> session.call("starling.session.renew", credential).join());
  }

  private static String derive(WampClient parent, String device, int seconds) {
    return issue(
        parent, Map.of("client_id", "app", "device_id", device, "expiry_time_secs", seconds));
  }

  private static String issue(WampClient session, Map<String, Object> options) {
    CallRequest request = CallRequest.to("starling.ticket.issue").withKwargs(options);
    return String.valueOf(((Map<?, ?>) session.call(request).join().value()).get("ticket"));
  }

  private String signingKey() {
    awaitSpread(serving.node(), revoking.node());
    awaitSpread(revoking.node(), serving.node());
    List<?> keys = (List<?>) master.call("starling.key.list", realm).join().value();
    return String.valueOf(((Map<?, ?>) keys.getFirst()).get("id"));
  }

  private Map<?, ?> logIn(String device) {
    String form = "grant_type=password&username=ann&password=%s&client_device_id=%s";
    return (Map<?, ?>) Json.read(post(serving, "token", form.formatted(password("ann"), device)));
  }

  private String post(TestNode node, String endpoint, String form) {
    HttpResponse<String> answer =
        new HttpApi(node.node().listeners())
            .send(
                "POST",
                "/" + realm + "/oauth/" + endpoint,
                form,
                "Content-Type",
                "application/x-www-form-urlencoded",
                "Authorization",
                HttpApi.basic("app", password("app")));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return answer.body().strip();
  }

  private static Authentication bearer(Map<?, ?> login) {
    return EndedLoginsTest.bearer(String.valueOf(login.get("access_token")));
  }

  private void change(String procedure, Object... args) {
    master
        .call("starling." + procedure, Stream.concat(Stream.of(realm), Stream.of(args)).toArray())
        .join();
  }

  private static String password(String user) {
    return "password-of-" + user;
  }

  static String address(TestNode node, String listener) {
    return node.node().listeners().get(listener).getFirst();
  }
}
