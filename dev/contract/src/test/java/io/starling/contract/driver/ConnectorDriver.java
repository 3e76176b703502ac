package io.starling.contract.driver;

import io.starling.client.WampClient;
import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.contract.wire.HttpMessage;
import io.starling.contract.wire.Partner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** HTTP services behind connectors. The inbox's user calls each of them with every message. */
class ConnectorDriver implements Driver {

  private static final String CONNECTOR =
      """
      name: %1$s
      base_url: %2$s
      timeout: 10m
      concurrency: 16
      procedures: [{uri: service.%1$s, %3$s}]
      """;

  private static final String WITH_WRITTEN_SECRETS =
      """
      name: written
      base_url: %1$s/hooks/%2$s?token=%2$s
      headers: {Authorization: Bearer %2$s, X-Token: %2$s}
      procedures:
        - uri: service.written
          query: {key: %2$s}
          headers: {X-Key: %2$s}
          cookies: {session: %2$s}
      """;

  private static final String WITH_NAMED_SECRETS =
      """
      name: named
      base_url: %s
      login: {type: bearer, token: {secret: planted}}
      procedures:
        - uri: service.named
          query: {key: {secret: planted}}
          headers: {X-Key: {secret: planted}}
          cookies: {session: {secret: planted}}
      """;

  @Override
  public String name() {
    return "connectors";
  }

  @Override
  public String feature() {
    return "connectors";
  }

  @Override
  public String valueFormat() {
    return "plain JSON";
  }

  /** Returns the keys that put a call's argument into the request. */
  String request() {
    return "method: POST, body: {value: '{{call.args |> head}}'}";
  }

  Object value(HttpMessage request) {
    return ((Map<?, ?>) request.json()).get("value");
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) {
    String url = HttpService.start(tenant, inbox, this::value);
    String connector = CONNECTOR.formatted(inbox.name(), url, request());
    tenant.call("connector.load", Tenant.REALM, connector);
    List<Consumer<Object>> callers = tenant.once(CONNECTOR, () -> callers(tenant));
    WampClient client = tenant.sessionOf(inbox.user());
    Consumer<Object> caller =
        value ->
            client
                .call("service." + inbox.name(), new Object[] {value})
                .whenComplete((_, failure) -> inbox.miss(failure == null ? 0 : 1));
    callers.add(caller);
    return new Receiver() {
      @Override
      public void disconnect() {
        callers.remove(caller);
      }

      @Override
      public void reconnect() {
        callers.add(caller);
      }

      @Override
      public void edit() {
        tenant.call("connector.load", Tenant.REALM, connector);
      }
    };
  }

  private static List<Consumer<Object>> callers(Tenant tenant) {
    List<Consumer<Object>> callers = new CopyOnWriteArrayList<>();
    tenant.onMessage(value -> callers.forEach(caller -> caller.accept(value)));
    return callers;
  }

  /** The value is in a service's response, which the caller publishes. */
  @Override
  public Sender sender(Tenant tenant) {
    AtomicReference<Object> body = new AtomicReference<>();
    Partner service =
        new Partner(
            wire -> {
              while (true) {
                HttpMessage.read(wire);
                HttpMessage.response(200, body.get()).write(wire);
              }
            });
    tenant.onEnd(service::close);
    String url = "http://" + service.address();
    tenant.call("connector.load", Tenant.REALM, CONNECTOR.formatted("source", url, "method: GET"));
    return value -> {
      body.set(Collections.singletonMap("value", value));
      var call = tenant.service().call("service.source");
      Object result = Testbed.get(call.handle((done, _) -> done == null ? null : done.value()));
      if (result != null) {
        tenant.publish(((Map<?, ?>) result).get("value"));
      }
      return result != null;
    };
  }

  @Override
  public List<Object> leakSecrets(Tenant tenant) {
    try (Echo echo = new Echo()) {
      String written = WITH_WRITTEN_SECRETS.formatted(echo.url(), Testbed.SECRET_CORE);
      tenant.call("connector.load", Tenant.REALM, written);
      tenant.call("connector.load", Tenant.REALM, WITH_NAMED_SECRETS.formatted(echo.url()));
      List<Object> errors = new ArrayList<>();
      for (String procedure : List.of("service.written", "service.named")) {
        errors.add(Tenant.outcome(tenant.join(Tenant.READER).call(procedure)));
      }
      echo.awaitSecret(tenant);
      return errors;
    }
  }
}
