package io.starling.contract.heap;

import io.starling.contract.driver.AgentDriver;
import io.starling.contract.driver.Http;
import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.contract.wire.HttpMessage;
import io.starling.contract.wire.Wire;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * HTTP requests that stay open, because their callee does not answer or their client does not read.
 */
final class HttpLoads {

  /** Together, these scripts exceed the cache of compressed files. */
  private static final int SCRIPTS = 200;

  private static final String CONFIGURATION =
      """
      gateway: {files: [{path: /files, directory: '%s'}]}
      http-bridge: {endpoints: [{type: caller, path: /call, realm: shop, role: staff, public: true}]}
      """;

  private static final String API =
      """
      id: slow
      realm_uri: shop
      defaults: {security: {type: basic}}
      versions:
        "1":
          base_path: /slow
          paths:
            /call: {post: {action: {type: wamp_call, procedure: slow, args: ["{{request.body}}"]}}}
      """;

  private static final String SCHEMA =
      "type Query { slow(v: JSON): Int @call(procedure: \"slow\") }";

  private HttpLoads() {}

  /** Writes the files to serve, and returns the node's settings. */
  static String prepare(Path files) throws IOException {
    Random random = new Random(1);
    for (int i = 0; i < SCRIPTS; i++) {
      Files.write(files.resolve(i + ".js"), script(random, 130_000));
    }
    Files.write(files.resolve("large.js"), script(random, 8_000_000));
    return CONFIGURATION.formatted(files);
  }

  private static byte[] script(Random random, int length) {
    byte[] bytes = new byte[length / 4 * 3];
    random.nextBytes(bytes);
    return Base64.getEncoder().encode(bytes);
  }

  static List<Load> all() {
    return List.of(
        unread("FileDirectory:1", "http", "/files/large.js"),
        unread("DescriptionRoute:1", "admin-http", "/openapi.json"),
        unread("AdminRoutes:2", "admin-http", "/metrics"),
        unanswered(
            "HttpGateway:1",
            "http",
            tenant -> tenant.call("api.load", API),
            value -> HttpMessage.post("/slow/call", Map.of(), value)),
        unanswered(
            "GraphqlFeature:2",
            "http",
            tenant -> tenant.call("graphql.load", Tenant.REALM, SCHEMA),
            value ->
                HttpMessage.post(
                    "/graphql/" + Tenant.REALM,
                    Map.of(),
                    Map.of(
                        "query",
                        "query($v: JSON) { slow(v: $v) }",
                        "variables",
                        Map.of("v", value)))),
        unanswered(
            "AgentEndpoint:3",
            "http",
            tenant -> tenant.call("tool.load", Tenant.REALM, Map.of("procedure", "slow")),
            value -> AgentDriver.toolCall("slow", value)),
        unanswered(
            "HttpBridge:1",
            "http",
            tenant ->
                tenant.call("grant.create", Tenant.REALM, Tenant.grant(Tenant.STAFF, "", "call")),
            value -> call("/call", value)),
        unanswered("AdminApi:1", "admin-http", _ -> {}, value -> call("/services/call", value)));
  }

  private static HttpMessage call(String path, Map<String, ?> value) {
    return HttpMessage.post(
        path, Map.of("starling-realm", Tenant.REALM), Map.of("procedure", "slow", "kwargs", value));
  }

  private static Load unread(String routes, String listener, String path) {
    return load(
        routes,
        (tenant, _) ->
            _ -> {
              HttpMessage head = HttpMessage.readHead(send(tenant, listener, download(path)));
              Load.require(head.status() == 200, head);
            });
  }

  private static Load unanswered(
      String routes,
      String listener,
      Consumer<Tenant> preparation,
      Function<Map<String, ?>, HttpMessage> request) {
    return load(
        routes,
        (tenant, large) -> {
          Testbed.get(tenant.service().register("slow", _ -> new CompletableFuture<>()));
          preparation.accept(tenant);
          return number -> {
            Map<String, ?> value = Map.of("text", large.text(), "nested", large.structure(number));
            Wire wire = send(tenant, listener, Http.as(Tenant.READER, request.apply(value)));
            Load.requireWaiting(tenant, wire, number);
          };
        });
  }

  private static Load load(String routes, Load.Opener opener) {
    return new Load("http " + routes, 2, Set.of(routes), opener);
  }

  /** Requests one of the small scripts, and leaves the response unread. */
  static Wire downloadScript(Tenant tenant, int number) throws IOException {
    return send(tenant, "http", download("/files/" + number % SCRIPTS + ".js"));
  }

  private static HttpMessage download(String path) {
    return HttpMessage.request("GET", path, Map.of("accept-encoding", "gzip"), new byte[0]);
  }

  private static Wire send(Tenant tenant, String listener, HttpMessage request) throws IOException {
    Wire wire = Wire.connect(tenant.node().address(listener));
    tenant.onEnd(wire::close);
    request.write(wire);
    return wire;
  }
}
