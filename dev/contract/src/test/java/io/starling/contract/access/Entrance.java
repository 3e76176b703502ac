package io.starling.contract.access;

import io.starling.contract.node.EntranceScan;
import io.starling.contract.node.Tenant;
import java.io.IOException;
import java.util.Set;

/** The routes and protocols through which a client can reach a {@link Vault}. */
enum Entrance {
  RAW_SOCKET(WampVisits::rawSocket, "RawSocketLink"),
  WEB_SOCKET(WampVisits::webSocket, "WebSocketLink"),
  LONG_POLL(WampVisits::longPoll, "LongPollLink"),
  EVENT_STREAM(WampVisits::eventStream, "EventStreamLink"),
  HTTP_BRIDGE(HttpVisits::bridge, "HttpBridge:1"),
  ADMIN_API(HttpVisits::adminApi, "AdminApi:1"),
  GATEWAY(HttpVisits::gateway, "HttpGateway:1"),
  GRAPHQL(HttpVisits::graphQl, "GraphqlFeature:2"),
  GRAPHQL_SOCKET(HttpVisits::graphQlSocket, "SocketProtocol"),
  AGENT(HttpVisits::agent, "AgentEndpoint:3"),
  MQTT(MqttVisit::read, "MqttRealm");

  /** Tries to read the vault, and returns everything that the node has sent. */
  @FunctionalInterface
  interface Visit {
    Object read(Tenant tenant, Credential login) throws IOException;
  }

  /** The result of {@link EntranceScan} that this row covers. */
  final String code;

  @SuppressWarnings("ImmutableEnumChecker") // A static method.
  private final Visit visit;

  Entrance(Visit visit, String code) {
    this.visit = visit;
    this.code = code;
  }

  String read(Tenant tenant, Credential login) throws IOException {
    return visit.read(tenant, login).toString();
  }

  /** Returns the markers that a member must find, which proves that the visit works. */
  Set<String> shownTo(Credential member) {
    if (member.isCookie() && Set.of(RAW_SOCKET, MQTT, ADMIN_API, GATEWAY, AGENT).contains(this)) {
      return Set.of(); // These accept no remembered login.
    }
    return switch (this) {
      case MQTT -> Set.of("event", "topic");
      case AGENT, GRAPHQL, GRAPHQL_SOCKET -> Set.of("event", "schema", "description", "result");
      default ->
          this == ADMIN_API && member.isAnonymous()
              ? Set.of()
              : Set.of("event", "topic", "schema", "description", "result");
    };
  }
}
