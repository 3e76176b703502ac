package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.AdminProcedure;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.NodeInternals;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Rules for the administration procedures of all features. */
@Timeout(120)
@FullTier
class AllProceduresTest {
  private static final String MASTER = "starling.master";
  private static final String PASSWORD = "open sesame";

  private static TestNode node;
  private static List<AdminProcedure> procedures;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    node = TestNode.start(directory, "");
    procedures = NodeInternals.procedures(node.node()).all();
    WampClient bootstrap = node.administrator();
    addUser(bootstrap, "olga", "observers");
    addUser(bootstrap, "root", "administrators");
  }

  private static void addUser(WampClient administrator, String name, String group) {
    Map<String, ?> user = Map.of("username", name, "password", PASSWORD, "groups", List.of(group));
    administrator.call("starling.user.add", user).join();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void everyPathIsServed() {
    HttpAdmin root = HttpAdmin.basic(node.node().listeners(), null, "root", PASSWORD);

    assertThat(procedures.stream().flatMap(each -> each.paths().stream()))
        .filteredOn(path -> path.method().equals("GET") && !path.template().contains("{"))
        .isNotEmpty()
        .allSatisfy(
            path ->
                assertThat(root.get(path.template()).body())
                    .as(path.template())
                    .doesNotContain("nothing is here"));
  }

  @Test
  void observersMayCallOnlyProceduresThatRead() {
    WampClient olga = node.join(MASTER, Authentication.wampCra("olga", PASSWORD));

    assertThat(procedures)
        .filteredOn(procedure -> mayCall(olga, "starling." + procedure.name()))
        .isNotEmpty()
        .allSatisfy(
            procedure ->
                assertThat(procedure.paths())
                    .as(procedure.name())
                    .allMatch(path -> path.method().equals("GET")));
  }

  private static boolean mayCall(WampClient olga, String procedure) {
    return olga.call("starling.rbac.authorize", MASTER, "olga", "wamp.call", procedure)
        .join()
        .value()
        .equals(true);
  }
}
