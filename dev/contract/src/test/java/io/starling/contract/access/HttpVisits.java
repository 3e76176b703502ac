package io.starling.contract.access;

import static io.starling.contract.node.Tenant.REALM;

import io.starling.contract.driver.AgentDriver;
import io.starling.contract.node.Tenant;
import io.starling.contract.wire.HttpMessage;
import io.starling.contract.wire.WebSocket;
import io.starling.contract.wire.Wire;
import io.starling.documents.json.Json;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads a {@link Vault} through the features that serve HTTP. */
final class HttpVisits {

  /** The bridge has no logins, so one endpoint has the members' role. */
  static final String CONFIGURATION =
      """
      http-bridge:
        endpoints:
          - {type: caller, path: /members, realm: shop, role: members, public: true}
          - {type: caller, path: /anyone, realm: shop, role: anonymous}
      """;

  private static final String GRAPHQL = "/graphql/" + REALM;

  private HttpVisits() {}

  static Object bridge(Tenant tenant, Credential login) throws IOException {
    return callAll(tenant, "http", login.isAnonymous() ? "/anyone" : "/members", Map.of());
  }

  static Object adminApi(Tenant tenant, Credential login) throws IOException {
    Map<String, String> headers = new HashMap<>(login.headers());
    headers.put("starling-realm", REALM);
    return callAll(tenant, "admin-http", "/services/call", headers);
  }

  private static Object callAll(
      Tenant tenant, String listener, String path, Map<String, String> headers) throws IOException {
    List<Object> output = new ArrayList<>();
    for (Vault.Read read : Vault.READS) {
      output.add(
          exchange(
              tenant,
              listener,
              HttpMessage.post(
                  path, headers, Map.of("procedure", read.procedure(), "args", read.args()))));
    }
    return output;
  }

  static Object gateway(Tenant tenant, Credential login) throws IOException {
    tenant.once(Entrance.GATEWAY, () -> tenant.call("api.load", api(login)));
    Map<String, String> headers =
        login.method().equals("ticket") ? Map.of("x-api-key", login.secret()) : login.headers();
    List<Object> output = new ArrayList<>();
    for (Vault.Read read : Vault.READS) {
      output.add(post(tenant, "/vault/" + read.name(), headers, Map.of()));
    }
    return output;
  }

  private static String api(Credential login) {
    String security =
        switch (login.method()) {
          case "password" -> "type: basic";
          case "ticket" -> "type: api_key, header_name: x-api-key";
          case "oauth2" -> "type: oauth2";
          default -> "";
        };
    String path =
        """
        /%s: {post: {action: {type: wamp_call, procedure: %s, args: %s},
          response: {on_result: {body: "{{action.result.args}}"}}}},
        """;
    return """
    id: vault
    realm_uri: shop
    defaults: {security: {%s}}
    versions: {"1": {base_path: /vault, paths: {%s}}}
    """
        .formatted(security, forEachRead(path).replace('\n', ' '));
  }

  private static String forEachRead(String format) {
    return String.join(
        " ",
        Vault.READS.stream()
            .map(it -> format.formatted(it.name(), it.procedure(), Json.write(it.args())))
            .toList());
  }

  static Object graphQl(Tenant tenant, Credential login) throws IOException {
    return post(tenant, GRAPHQL, login.headers(), prepareQuery(tenant));
  }

  static Object graphQlSocket(Tenant tenant, Credential login) throws IOException {
    Map<String, ?> query = prepareQuery(tenant);
    WebSocket socket =
        WebSocket.open(
            tenant.node().address("http"), GRAPHQL, "graphql-transport-ws", login.cookies());
    try (Wire _ = socket.wire()) {
      socket.send(Map.of("type", "connection_init", "payload", login.headers()));
      Object acknowledgement = socket.receive();
      socket.send(Map.of("type", "subscribe", "id", "1", "payload", query));
      return List.of(acknowledgement, socket.receive());
    } catch (EOFException refused) {
      return refused;
    }
  }

  private static Map<String, ?> prepareQuery(Tenant tenant) {
    // GraphQL writes the keys of an object without quotes.
    String fields =
        forEachRead("%s: JSON @call(procedure: \"%s\", args: %s)").replaceAll("\"(\\w+)\":", "$1:");
    tenant.once(GRAPHQL, () -> tenant.call("graphql.load", REALM, "type Query {" + fields + "}"));
    return Map.of("query", "{" + forEachRead("%s") + "}");
  }

  static Object agent(Tenant tenant, Credential login) throws IOException {
    String resource = "wamp://" + REALM + "/" + Vault.TOPIC;
    List<HttpMessage> requests = new ArrayList<>();
    for (String method : List.of("tools/list", "resources/list", "resources/read")) {
      requests.add(AgentDriver.request(method, resource, Map.of("uri", resource)));
    }
    requests.add(AgentDriver.toolCall("com_vault_open", Map.of("marked_schema", "key")));
    List<Object> output = new ArrayList<>();
    for (HttpMessage request : requests) {
      request.headers().putAll(login.headers());
      output.add(exchange(tenant, "http", request));
    }
    return output;
  }

  static HttpMessage post(Tenant tenant, String path, Map<String, String> headers, Object json)
      throws IOException {
    return exchange(tenant, "http", HttpMessage.post(path, headers, json));
  }

  private static HttpMessage exchange(Tenant tenant, String listener, HttpMessage request)
      throws IOException {
    try (Wire wire = Wire.connect(tenant.node().address(listener))) {
      request.write(wire);
      return HttpMessage.read(wire);
    }
  }
}
