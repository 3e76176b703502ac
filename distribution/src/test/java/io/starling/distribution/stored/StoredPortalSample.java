package io.starling.distribution.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The part of a stored sample with an enforced contract, a call policy and a browser login. */
final class StoredPortalSample {

  static final String REALM = "com.example.portal";

  private StoredPortalSample() {}

  static void assertContractAndPolicyApply(TestNode node) {
    WampClient ann = node.join(REALM, Authentication.wampCra("ann", "open sesame"));
    CallRequest order = CallRequest.to("portal.order");

    CompletableFuture<CallResult> waiting = ann.call(order.withKwargs(Map.of("count", 1)));
    ann.register("portal.order", _ -> "ordered").join();

    assertThat(waiting.join().value()).isEqualTo("ordered");
    assertThatThrownBy(() -> ann.call(order.withKwargs(Map.of("count", 0))).join())
        .hasMessageContaining("count");
  }

  static void assertCookieLogsIn(TestNode node, String cookie) {
    String address = node.node().listeners().get("http").getFirst();
    CompletableFuture<String> response = new CompletableFuture<>();
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean isLast) {
            response.complete(text.toString());
            socket.abort();
            return response;
          }
        };
    try (HttpClient browser = HttpClient.newHttpClient()) {
      browser
          .newWebSocketBuilder()
          .subprotocols("wamp.2.json")
          .header("Origin", "http://" + address)
          .header("Cookie", cookie)
          .buildAsync(URI.create("ws://" + address + "/ws"), listener)
          .join()
          .sendText(
              "[1,\"%s\",{\"roles\":{\"caller\":{}},\"authmethods\":[\"cookie\"]}]"
                  .formatted(REALM),
              true);
      assertThat(response.join()).startsWith("[2,").contains("\"authid\":\"ann\"");
    }
  }
}
