package io.starling.connectors.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.documents.json.Json;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connectors follow their named secrets and the outbound policy while the node runs. */
@FullTier
class ConnectorRotationTest {

  private static final String LOGIN = "login: {type: bearer, token: {secret: key}}";
  private static final String GET = "method: GET, path: /";

  @TempDir private Path directory;
  @AutoClose private ConnectorSite site;

  @BeforeEach
  void start() throws IOException {
    site = new ConnectorSite(directory);
    site.load("billing", LOGIN, GET);
  }

  private String sentToken() {
    site.call("billing", Map.of());
    return site.sent("billing").header("Authorization").replace("Bearer ", "");
  }

  private void reloadWith(String old, String replacement) throws IOException {
    Path file = directory.resolve("starling.yaml");
    Files.writeString(file, Files.readString(file).replace(old, replacement));
    assertThat(site.node.node().reload()).isEqualTo(Map.of("restart", List.of()));
  }

  private String alarms() {
    return String.valueOf(site.administer("alarm.list"));
  }

  @Test
  void reloadSendsTheNewTokenAndStillHidesTheOldOne() throws IOException {
    site.load("paused", LOGIN, GET);
    site.administer("connector.pause", "shop", "paused");
    Files.writeString(directory.resolve("key"), "second-Zr2Kd9w\n");

    assertThat(site.node.node().reload()).isEqualTo(Map.of("restart", List.of()));

    assertThat(sentToken()).isEqualTo("second-Zr2Kd9w");
    assertThat(site.status("paused")).contains("paused=true");
    site.service.on(
        "billing",
        _ -> RecordingService.Response.of(200, Json.write(Map.of("old", ConnectorSite.KEY))));
    assertThat(site.call("billing", Map.of())).isEqualTo(Map.of("old", "(hidden)"));
  }

  @Test
  void emptyFileKeepsTheTokenAndIsReportedUntilItIsReplaced() throws IOException {
    Files.writeString(directory.resolve("key"), "");
    assertThat(String.valueOf(site.node.node().reload().get("rejected")))
        .contains("secrets.key", "is empty");
    await().until(() -> alarms().contains("credential_rejected"));
    assertThat(sentToken()).isEqualTo(ConnectorSite.KEY);

    // Kubernetes replaces a link, and sends no signal.
    Path next = Files.writeString(directory.resolve("next"), "second-Zr2Kd9w");
    Files.move(
        Files.createSymbolicLink(directory.resolve("link"), next),
        directory.resolve("key"),
        StandardCopyOption.ATOMIC_MOVE);

    await().until(() -> sentToken().equals("second-Zr2Kd9w"));
    await().until(() -> !alarms().contains("credential_rejected"));
  }

  @Test
  void documentKeepsAValueWhoseSuccessorItCannotUse() throws IOException {
    site.load("hidden", "{secret: url}", "", GET);
    Files.writeString(directory.resolve("url"), "htt");

    assertThat(String.valueOf(site.node.node().reload().get("rejected")))
        .contains("connector shop hidden");

    site.call("hidden", Map.of());
    assertThat(site.sent("private").target()).contains(ConnectorSite.URL_TOKEN);
    Files.writeString(directory.resolve("url"), site.service.url() + "/moved");
    assertThat(site.node.node().reload()).doesNotContainKey("rejected");
    site.call("hidden", Map.of());
    assertThat(site.service.requests("moved")).hasSize(1);
  }

  @Test
  void withdrawnSecretOrNetworkStopsTheConnectorUntilItReturns() throws IOException {
    assertThat(sentToken()).isEqualTo(ConnectorSite.KEY);
    reloadWith("127.0.0.1/32", "127.0.0.2/32");
    assertThat(site.error("billing", Map.of())).hasMessageContaining("outbound.allow");
    reloadWith("127.0.0.2/32", "127.0.0.1/32");

    reloadWith("realms: [shop]", "realms: [other]");
    assertThat(site.error("billing", Map.of()).uri()).isEqualTo("wamp.error.no_such_procedure");
    reloadWith("realms: [other]", "realms: [shop]");

    assertThat(sentToken()).isEqualTo(ConnectorSite.KEY);
  }
}
