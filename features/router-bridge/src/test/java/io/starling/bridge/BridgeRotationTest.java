package io.starling.bridge;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The centre and the bridge present and trust the same self-signed certificate. */
@FullTier
class BridgeRotationTest {

  private static final String CENTRE =
      """
      realms:
        - uri: shop
          authmethods: [wampcra]
          users: [{username: plant, password: open sesame}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants: [{permissions: [wamp.publish], roles: [plant], uri: com.orders}]
      """;

  @TempDir private Path plantFolder;
  @TempDir private Path centreFolder;
  private TestNode plant;
  private TestNode centre;
  private WampClient root;
  private Line line;

  @BeforeEach
  void start(@TempDir Path issuer) throws IOException {
    issueCertificate(issuer);
    centre =
        TestNode.start(
            centreFolder,
            CENTRE,
            "listeners.https.bind=127.0.0.1:0",
            "listeners.https.tls.client-auth=required",
            "listeners.https.tls.trust=" + centreFolder.resolve("tls.crt"),
            "listeners.https.tls.certificate=" + centreFolder.resolve("tls.crt"),
            "listeners.https.tls.key=" + centreFolder.resolve("tls.key"));
    line = new Line(centre.node().listeners().get("https").getFirst());
    plant = TestNode.start(plantFolder, TwoSites.OPEN);
    root = plant.administrator();
  }

  @AfterEach
  void stop() throws IOException {
    plant.close();
    line.close();
    centre.close();
  }

  @Test
  void reconnectsWithTheLatestUsableFiles(@TempDir Path issuer) throws IOException {
    open(line.url().replace("ws:", "wss:"));
    assertThat(plant.node().reload()).doesNotContainKey("rejected");

    Path certificate = plantFolder.resolve("tls.crt");
    Files.writeString(certificate, Files.readString(certificate).substring(0, 200));
    Files.writeString(plantFolder.resolve("tls.key"), "");
    assertThat(String.valueOf(plant.node().reload().get("rejected"))).contains("bridge b");
    reconnect();

    issueCertificate(issuer);
    assertThat(centre.node().reload()).doesNotContainKey("rejected");
    assertThat(plant.node().reload()).doesNotContainKey("rejected");
    reconnect();
  }

  @Test
  void anUnencryptedBridgeNeedsNoUsableFiles() throws IOException {
    Files.delete(plantFolder.resolve("tls.crt"));

    open("ws://" + centre.node().listeners().get("http").getFirst() + "/ws");
  }

  /** Gives both sites the development certificate of a temporary node. */
  private void issueCertificate(Path issuer) throws IOException {
    TestNode.start(issuer, TwoSites.OPEN, "listeners.http.tls.development-certificate=true")
        .close();
    try (Stream<Path> files = Files.walk(issuer)) {
      Path issued = files.filter(it -> it.endsWith("development.crt")).findFirst().orElseThrow();
      for (Path site : new Path[] {plantFolder, centreFolder}) {
        Files.copy(issued, site.resolve("tls.crt"), REPLACE_EXISTING);
        Files.copy(
            issued.resolveSibling("development.key"), site.resolve("tls.key"), REPLACE_EXISTING);
      }
    }
  }

  private void open(String url) {
    String document =
        """
        {"name": "b", "urls": ["%1$s"],
         "tls": {"ca": "%2$s/tls.crt", "certificate": "%2$s/tls.crt", "key": "%2$s/tls.key"},
         "realms": [{"uri": "shop", "authid": "plant", "password": "open sesame",
                     "topics": [{"uri": "com.orders"}]}]}
        """
            .formatted(url, plantFolder);
    root.call("starling.bridge.load", document).join();
    awaitOpen();
  }

  private void reconnect() {
    line.cut();
    await().until(() -> !"open".equals(BridgeTest.status(root).get("state")));
    line.mend();
    awaitOpen();
  }

  private void awaitOpen() {
    await()
        .untilAsserted(() -> assertThat(BridgeTest.status(root).toString()).contains("state=open"));
  }
}
