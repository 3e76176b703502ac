package io.starling.graphql;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.FeatureContext;
import io.starling.kit.testing.SmallNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;

/** A small node with the realms {@code shop}, which needs logins, and {@code open}. */
final class Shop implements AutoCloseable {

  static final String ANN =
      "Basic " + Base64.getEncoder().encodeToString("ann:secret".getBytes(StandardCharsets.UTF_8));

  private static final String CONFIGURATION =
      """
      limits: {values-per-request: 8MiB, outbound-soft: 128KiB, outbound-hard: 256KiB}
      graphql: {calls: 10, subscriptions: 3, request-size: 256KiB, aliases: [/api=open]}
      realms:
        - uri: shop
          authmethods: [password, wampcra, ticket]
          users: [{username: ann, password: secret}]
          sources:
            - {usernames: all, authmethod: password}
            - {usernames: all, authmethod: wampcra}
            - {usernames: all, authmethod: ticket}
          grants:
            - {permissions: [wamp.call, wamp.register, wamp.publish], roles: [ann], uri: com.shop.echo}
            - {permissions: [wamp.call, starling.issue], roles: [ann], uri: starling.ticket., match: prefix}
            - {permissions: [wamp.subscribe], roles: [ann], uri: com.shop.news}
        - {uri: open, security_enabled: false}
      """;

  final SmallNode node;
  final WampClient root;
  final WampClient service;

  private final HttpClient http = HttpClient.newHttpClient();
  private final String address;

  Shop() {
    this(CONFIGURATION, UnaryOperator.identity());
  }

  /** Starts a node with other settings, which must have the realm {@code open}. */
  Shop(String configuration, UnaryOperator<FeatureContext> context) {
    node =
        SmallNode.start(
            configuration,
            (written, given) ->
                new GraphqlFeature(
                    written.section("graphql").as(GraphqlSettings.class), context.apply(given)));
    root = node.joinAsRoot();
    service = node.join("open", Authentication.anonymous());
    address = node.listeners().get("http").getFirst();
  }

  Object admin(String procedure, Object... args) {
    return root.call("starling." + procedure, args).join().value();
  }

  /** Returns a column of the status of a realm's only schema. */
  long status(String realm, String column) {
    return (Long) ((Map<?, ?>) ((List<?>) admin("graphql.status", realm)).getFirst()).get(column);
  }

  void publish(String topic, Object value) {
    service.publish(PublishRequest.to(topic).withArgs(value).withAcknowledge()).join();
  }

  HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://" + address + path));
  }

  HttpResponse<String> send(HttpRequest.Builder request) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  HttpResponse<String> post(String path, String json, String... headers) {
    HttpRequest.Builder request = request(path).header("Content-Type", "application/json");
    for (int i = 0; i < headers.length; i += 2) {
      request.setHeader(headers[i], headers[i + 1]);
    }
    return send(request.POST(HttpRequest.BodyPublishers.ofString(json)));
  }

  /** Returns the response to a query in the realm {@code open}, with single quotes. */
  String query(String query) {
    return post("/graphql/open", Json.write(Map.of("query", query))).body().replace('"', '\'');
  }

  /** Opens a WebSocket, and sends nothing. */
  Socket connect(String realm, String... headers) {
    Socket socket = new Socket();
    WebSocket.Builder builder = http.newWebSocketBuilder();
    for (int i = 0; i < headers.length; i += 2) {
      builder.header(headers[i], headers[i + 1]);
    }
    socket.peer =
        builder
            .subprotocols("graphql-transport-ws")
            .buildAsync(URI.create("ws://" + address + "/graphql/" + realm), socket)
            .join();
    return socket;
  }

  Socket join(String realm, String authorization) throws InterruptedException {
    Socket socket = connect(realm);
    socket.send("{'type':'connection_init','payload':{'Authorization':'" + authorization + "'}}");
    assertThat(socket.next()).isEqualTo("{'type':'connection_ack'}");
    return socket;
  }

  @Override
  public void close() {
    http.shutdownNow();
    node.close();
  }

  /** A client whose messages have single quotes. It reads only when the test asks for one. */
  static final class Socket implements WebSocket.Listener, AutoCloseable {

    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final StringBuilder partial = new StringBuilder();
    WebSocket peer;

    void send(String message) {
      peer.sendText(message.replace('\'', '"'), true).join();
    }

    void subscribe(String id, String query) {
      Object message = Map.of("type", "subscribe", "id", id, "payload", Map.of("query", query));
      peer.sendText(Json.write(message), true).join();
    }

    /** Returns the next message, or {@code closed CODE REASON}. */
    String next() throws InterruptedException {
      peer.request(1);
      String message = received.poll(30, SECONDS);
      assertThat(message).as("a message").isNotNull();
      return message.equals("{'type':'ping'}") ? next() : message;
    }

    @Override
    public void onOpen(WebSocket socket) {}

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean isLast) {
      partial.append(text);
      if (isLast) {
        received.add(partial.toString().replace('"', '\''));
        partial.setLength(0);
      } else {
        socket.request(1);
      }
      return null;
    }

    @Override
    public CompletionStage<?> onPong(WebSocket socket, ByteBuffer data) {
      received.add("pong frame of " + data.remaining());
      return null;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
      received.add("closed " + code + " " + reason);
      return null;
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
      received.add("closed 1006 " + error);
    }

    @Override
    public void close() {
      peer.abort();
    }
  }
}
