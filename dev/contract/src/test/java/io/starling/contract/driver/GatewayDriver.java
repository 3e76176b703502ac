package io.starling.contract.driver;

import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.contract.wire.HttpMessage;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Clients of the HTTP API gateway. */
final class GatewayDriver implements Driver {

  private static final String API =
      """
      id: traffic
      realm_uri: shop
      defaults: {security: {type: basic}, timeout: 600000}
      versions:
        "1":
          base_path: /traffic
          paths:
            /next:
              post:
                action: {type: wamp_call, procedure: %s, args: ["{{request.body}}"]}
                response: {on_result: {body: "{{action.result.args |> head}}"}}
            /send:
              post:
                action: {type: wamp_publish, topic: %s, args: ["{{request.body.value}}"]}
      """
          .formatted(Poller.NEXT, Tenant.TOPIC);

  private static final String API_WITH_SECRETS =
      """
      id: secrets
      realm_uri: shop
      defaults: {security: {type: basic}}
      versions:
        "1":
          base_path: /secrets
          paths:
            /written:
              post:
                action:
                  type: forward
                  host: %1$s
                  query_string: key=%2$s
                  headers: {authorization: Bearer %2$s, x-token: %2$s, cookie: id=%2$s}
                response: {on_error: {body: refused}}
            /named:
              post:
                action:
                  type: forward
                  host: %1$s
                  headers: {x-token: {secret: planted}}
      """;

  @Override
  public String name() {
    return "gateway";
  }

  @Override
  public String feature() {
    return "gateway";
  }

  @Override
  public String valueFormat() {
    return "WAMP";
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) throws IOException {
    tenant.once(API, () -> tenant.call("api.load", API));
    return new Poller(tenant, inbox) {
      @Override
      HttpMessage request(String feed) {
        return HttpMessage.post("/traffic/next", Map.of(), feed);
      }

      @Override
      Map<?, ?> result(HttpMessage response) {
        // The gateway reports a completed call whose result it cannot return with 200 too.
        return response.json() instanceof Map<?, ?> body && body.containsKey("value") ? body : null;
      }
    }.online();
  }

  @Override
  public Sender sender(Tenant tenant) {
    tenant.once(API, () -> tenant.call("api.load", API));
    return value -> {
      Object body = Collections.singletonMap("value", value);
      return Http.post(tenant, "/traffic/send", Map.of(), body).status() < 300;
    };
  }

  @Override
  public List<Object> leakSecrets(Tenant tenant) throws IOException {
    try (Echo echo = new Echo()) {
      tenant.call("api.load", API_WITH_SECRETS.formatted(echo.url(), Testbed.SECRET_CORE));
      Object written = Http.post(tenant, "/secrets/written", Map.of(), 1);
      Object named = Http.post(tenant, "/secrets/named", Map.of(), 1);
      echo.awaitSecret(tenant);
      return List.of(written, named);
    }
  }
}
