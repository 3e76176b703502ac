package io.starling.contract.driver;

import io.starling.contract.node.Tenant;
import io.starling.contract.wire.HttpMessage;
import io.starling.contract.wire.WebSocket;
import io.starling.contract.wire.Wire;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** GraphQL subscriptions to a topic that is not durable. */
class GraphQlDriver implements Driver {

  /** The key of a tenant's number of open subscriptions. */
  static final String OPEN = "subscriptions";

  private static final String PATH = "/graphql/" + Tenant.REALM;

  private static final String SCHEMA =
      """
      type Query { ready: Boolean @call(procedure: "graphql.ready") }
      type Mutation { send(value: JSON): Boolean @publish(topic: "%1$s", args: ["{{args.value}}"]) }
      type Subscription { value(topic: String!): JSON @events(topic: "%2$s{{args.topic}}") }
      """
          .formatted(Tenant.TOPIC, Tenant.TOPIC_PREFIX);

  @Override
  public String name() {
    return "graphql";
  }

  @Override
  public String feature() {
    return "graphql";
  }

  @Override
  public String valueFormat() {
    return "plain JSON";
  }

  /** One of the 100 operations of a WebSocket is the driver's own. */
  @Override
  public int backlogsPerClient() {
    return 99;
  }

  private static void loadSchema(Tenant tenant) {
    tenant.once(
        SCHEMA,
        () -> {
          tenant.call("graphql.load", Tenant.REALM, SCHEMA);
          return tenant.service().register("graphql.ready", _ -> true).join();
        });
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) throws IOException {
    return new Subscriber(tenant, inbox).online();
  }

  @Override
  public Sender sender(Tenant tenant) {
    loadSchema(tenant);
    String query = "mutation ($value: JSON) { send(value: $value) }";
    return value -> {
      Map<String, ?> request =
          Map.of("query", query, "variables", Collections.singletonMap("value", value));
      HttpMessage response = Http.post(tenant, PATH, Map.of(), request);
      return response.status() == 200 && !response.text().contains("\"errors\"");
    };
  }

  /** A WebSocket with one operation for each subscription. */
  static class Subscriber extends Client {

    Subscriber(Tenant tenant, Inbox inbox) {
      super(tenant, inbox);
      loadSchema(tenant);
    }

    String arguments(int subscription) {
      return "topic: \"%s\"".formatted(inbox.topic(subscription).replace(Tenant.TOPIC_PREFIX, ""));
    }

    void received(int subscription, Map<?, ?> extensions) {}

    /**
     * Waits until the node counts subscriptions as active or closed. The protocol confirms neither.
     */
    void awaitChange(int subscriptions) {
      long open = tenant.once(OPEN, AtomicLong::new).addAndGet(subscriptions);
      tenant
          .await()
          .until(() -> tenant.sum("subscriptions", "graphql.status", Tenant.REALM) == open);
    }

    @Override
    public void disconnect() {
      super.disconnect();
      awaitChange(-inbox.subscriptions());
    }

    @Override
    Wire connect() throws IOException {
      WebSocket socket =
          WebSocket.open(tenant.node().address("http"), PATH, "graphql-transport-ws");
      Map<String, ?> login = Map.of("Authorization", Tenant.authorization(inbox.user()));
      socket.send(Map.of("type", "connection_init", "payload", login));
      socket.receive();
      inbox.readFrom(socket.wire(), () -> handle((Map<?, ?>) socket.receive()));
      for (int i = 0; i < inbox.subscriptions(); i++) {
        start(socket, String.valueOf(i), "subscription { value(%s) }".formatted(arguments(i)));
      }
      awaitChange(inbox.subscriptions());
      return socket.wire();
    }

    private static void start(WebSocket socket, String id, String query) throws IOException {
      socket.send(Map.of("type", "subscribe", "id", id, "payload", Map.of("query", query)));
    }

    private void handle(Map<?, ?> message) {
      if (message.get("payload") instanceof Map<?, ?> payload) {
        int subscription = Integer.parseInt((String) message.get("id"));
        if (payload.get("extensions") instanceof Map<?, ?> extensions) {
          received(subscription, extensions);
        }
        if (payload.containsKey("errors")) {
          inbox.miss(1);
        } else {
          inbox.accept(subscription, ((Map<?, ?>) payload.get("data")).get("value"));
        }
      }
    }
  }
}
