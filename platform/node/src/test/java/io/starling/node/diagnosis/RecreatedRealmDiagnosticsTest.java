package io.starling.node.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A realm's diagnostics name its users and URIs, so a later realm of that name must not see them.
 */
@FullTier
class RecreatedRealmDiagnosticsTest {

  @TempDir private Path directory;

  @Test
  void aRecreatedRealmStartsWithoutDiagnosticsAndOtherRealmsKeepTheirs() throws IOException {
    try (TestNode node = TestNode.start(directory, "")) {
      WampClient root = node.administrator();
      for (String realm : List.of("tenant.a", "tenant.b")) {
        create(root, realm);
        leaveTraces(node, realm);
      }
      assertThat(diagnostics(root, "tenant.a")).allMatch(text -> text.contains("secret"));

      root.call("starling.realm.delete", "tenant.a").join();
      create(root, "tenant.a");

      assertThat(diagnostics(root, "tenant.a")).noneMatch(text -> text.contains("secret"));
      assertThat(diagnostics(root, "tenant.b")).allMatch(text -> text.contains("secret"));
    }
  }

  private static void create(WampClient root, String realm) {
    Map<String, Object> document =
        Map.of(
            "uri", realm,
            "authmethods", List.of("anonymous"),
            "sources",
                List.of(Map.of("usernames", List.of("anonymous"), "authmethod", "anonymous")),
            "grants",
                List.of(
                    Map.of("permissions", List.of("wamp.publish"), "uri", "*", "roles", "all")));
    root.call("starling.realm.create", document).join();
  }

  private static void leaveTraces(TestNode node, String realm) {
    WampClient client = node.join(realm, Authentication.anonymous());
    client.publish("com.secret.topic").join();
    TestNode.outcome(client, "com.secret.procedure");
    node.login(realm, Authentication.wampCra("secret-agent", "wrong"));
  }

  private static List<String> diagnostics(WampClient root, String realm) {
    return List.of("starling.top", "starling.why.dropped", "starling.why.login").stream()
        .map(procedure -> TestNode.outcome(root, procedure, realm))
        .peek(outcome -> assertThat(outcome).startsWith("done"))
        .toList();
  }
}
