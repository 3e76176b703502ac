package io.starling.node.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code metrics.procedures}. */
@Timeout(60)
@FullTier
class ProcedureMetricsTest {

  private static final String SHOP =
      """
      realms: [{uri: shop, security_enabled: false}]
      metrics: {procedures: [{uri: app.orders., match: prefix}]}
      """;

  @TempDir private Path first;
  @TempDir private Path second;

  @Test
  void aCallCountsOnceOnTheNodeOfItsCaller() throws IOException {
    try (TestNode one = TestNode.start(first, SHOP, TestNode.clustered("a"));
        TestNode other = TestNode.start(second, SHOP, TestNode.joining("b", one))) {
      WampClient callee = other.join("shop", Authentication.anonymous());
      callee
          .register(
              "app.orders.add",
              call -> {
                if (call.args().isEmpty()) {
                  throw new WampException("app.empty", "nothing was ordered");
                }
                return 1;
              })
          .join();
      callee.register("app.stock", call -> 1).join();
      WampClient caller = one.join("shop", Authentication.anonymous());
      await().ignoreExceptions().until(() -> caller.call("app.stock").join() != null);

      caller.call("app.orders.add", "tea").join();
      TestNode.outcome(caller, "app.orders.add");
      TestNode.outcome(caller, "app.orders.typo");
      assertThat(series(other, "")).isEmpty();
      callee.close();
      TestNode.outcome(caller, "app.orders.add");

      assertThat(series(one, "calls_total"))
          .containsExactly(
              "{procedure=\"app.orders.add\",realm=\"shop\"} 3.0",
              "{procedure=\"others\",realm=\"shop\"} 1.0");
      assertThat(series(one, "errors_total"))
          .containsExactly(
              "{procedure=\"app.orders.add\",realm=\"shop\"} 2.0",
              "{procedure=\"others\",realm=\"shop\"} 1.0");
    }
  }

  @Test
  void seriesEndWithTheirSelectionOrTheirRealm() throws IOException {
    try (TestNode node = TestNode.start(first, SHOP)) {
      Map<String, Object> realm = Map.of("uri", "tenant", "security_enabled", false);
      node.administrator().call("starling.realm.create", realm).join();
      WampClient client = node.join("tenant", Authentication.anonymous());
      for (String procedure : List.of("app.orders.add", "app.orders.get", "app.stock")) {
        client.register(procedure, call -> 1).join();
        client.call(procedure).join();
      }

      select(node, "[{uri: app.orders.add}, {uri: app.stock, realm: tenant}]");
      client.call("app.stock").join();
      TestNode.outcome(node.join("shop", Authentication.anonymous()), "app.stock");

      assertThat(series(node, "seconds_count"))
          .containsExactly(
              "{procedure=\"app.orders.add\",realm=\"tenant\"} 1",
              "{procedure=\"app.stock\",realm=\"tenant\"} 1");

      node.administrator()
          .call(
              CallRequest.to("starling.realm.delete")
                  .withArgs("tenant")
                  .withKwargs(Map.of("force", true)))
          .join();
      await().untilAsserted(() -> assertThat(series(node, "")).isEmpty());

      assertThatThrownBy(() -> select(node, "[{uri: app.*}]"))
          .hasMessageContainingAll("metrics.procedures[0].uri", "write 'app.' with match: prefix");
    }
  }

  private void select(TestNode node, String procedures) throws IOException {
    Path file = first.resolve("starling.yaml");
    Files.writeString(
        file,
        Files.readString(file).replaceFirst("procedures: .*", "procedures: " + procedures + "}"));
    assertThat(node.node().reload()).containsEntry("restart", List.of());
  }

  private static List<String> series(TestNode node, String name) {
    String prefix = "starling_procedure_" + name;
    return HttpAdmin.basic(node.node().listeners(), null, "", "")
        .get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }
}
