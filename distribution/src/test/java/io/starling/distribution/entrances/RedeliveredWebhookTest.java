package io.starling.distribution.entrances;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.HttpApi;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A sender repeats a delivery for hours, so a node can have started since the first attempt. */
@FullTier
@Timeout(120)
class RedeliveredWebhookTest {

  private static final String SECRET = "hush hush";

  private static final String CONFIGURATION =
      """
      secrets: {hush: {file: "%s", realms: [shop]}}
      realms:
        - uri: shop
          authmethods: [wampcra, password]
          users: [{username: ann, password: hush hush}]
          sources: [{usernames: all, authmethod: wampcra}, {usernames: all, authmethod: password}]
          grants: [{roles: [ann], permissions: [wamp.publish, wamp.subscribe], uri: shop.paid}]
          event_history: [{uri: shop.paid, durable: true, copies: 1}]
      """;

  private static final String API =
      """
      id: shop
      realm_uri: shop
      versions:
        "1":
          base_path: /shop
          paths:
            /paid:
              security: {type: signature, scheme: github, secret: {secret: hush}, user: ann, password: {secret: hush}}
              post: {action: {type: wamp_publish, topic: shop.paid, args: ["{{request.body}}"]}}
      """;

  @TempDir private Path folder;

  @Test
  void aNodeThatMissedTheFirstDeliveryRecognisesItsRepetition() throws Exception {
    try (TestNode first = start("a", TestNode.clustered("a"))) {
      first.administrator().call("starling.api.load", API).join();
      await().until(() -> deliver(first, "1") == 204);

      try (TestNode late = start("b", TestNode.joining("b", first))) {
        List<Object> received = new CopyOnWriteArrayList<>();
        WampClient subscriber = first.join("shop", Authentication.wampCra("ann", SECRET));
        subscriber.subscribe("shop.paid", event -> received.add(event.value())).join();
        AtomicInteger probe = new AtomicInteger(100);
        await()
            .until(() -> deliver(late, "" + probe.incrementAndGet()) == 204 && !received.isEmpty());

        assertThat(deliver(late, "1")).isEqualTo(204);
        assertThat(deliver(late, "3")).isEqualTo(204);

        await().until(() -> received.contains(3L));
        assertThat(received).doesNotContain(1L);
      }
    }
  }

  private TestNode start(String name, String... settings) throws IOException {
    Path secret = Files.writeString(folder.resolve(name + ".secret"), SECRET);
    return TestNode.start(
        Files.createDirectory(folder.resolve(name)), CONFIGURATION.formatted(secret), settings);
  }

  /** The number is both the body and the delivery id. */
  private static int deliver(TestNode node, String number) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(SECRET.getBytes(UTF_8), "HmacSHA256"));
    String signature = "sha256=" + HexFormat.of().formatHex(mac.doFinal(number.getBytes(UTF_8)));
    String[] headers = {
      "Content-Type", "application/json",
      "X-Hub-Signature-256", signature,
      "X-GitHub-Delivery", number
    };
    return new HttpApi(node.node().listeners())
        .send("POST", "/shop/paid", number, headers)
        .statusCode();
  }
}
