package io.starling.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.AbortException;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testkit.StarlingProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The testkit with the packaged node. The end-to-end suite {@code spring} runs it on Java 21. */
@FullTier
class StarlingProcessIT {
  private static final String REALM =
      """
      uri: shop
      sources: [{usernames: all, authmethod: password}]
      users: [{username: ada, password: open sesame}]
      grants:
        - roles: [ada]
          permissions: [wamp.call, wamp.register, wamp.publish, wamp.subscribe]
          uri: shop.
          match: prefix
      event_history: [{uri: shop.sold, durable: true}]
      policies: [{name: export, uri: shop.export, durable: true}]
      """;

  private final StarlingProcess.Builder builder =
      StarlingProcess.builder().home(Path.of(System.getProperty("starling.tree")));

  private final List<ProcessHandle> earlierChildren = ProcessHandle.current().children().toList();

  @TempDir private Path directory;

  @Test
  void aRealmFileProvidesLoginsHistoriesAndTasks() throws IOException {
    Path realm = Files.writeString(directory.resolve("my realm.yaml"), REALM);
    WampClient ada;
    try (StarlingProcess node = builder.realmFile(realm).start()) {
      ada = node.connect("shop", Authentication.password("ada", "open sesame"));
      assertThatThrownBy(() -> node.connect("shop", Authentication.anonymous()))
          .hasCauseInstanceOf(AbortException.class);

      ada.publish(
              PublishRequest.to("shop.sold")
                  .withArgs("book")
                  .withAcknowledge()
                  .withPublisherIncluded())
          .join();
      assertThat(ada.history("shop.sold", 10).join().events()).hasSize(1);

      ada.register("shop.export", _ -> "exported").join();
      assertThat(ada.tasks().start("shop.export").join().result().join().value())
          .isEqualTo("exported");
      assertThat(node.run("task", "list", "shop")).contains("shop.export");
      assertThat(runningNodes()).hasSize(1);
    }
    assertThat(ada.closed().isDone()).isTrue();
    assertThat(runningNodes()).isEmpty();
  }

  @Test
  @LongTier
  void twoNodesRunAtOnceWithAnOpenRealm() {
    try (StarlingProcess first = builder.start();
        StarlingProcess second = builder.start()) {
      assertThat(first.url()).isNotEqualTo(second.url());
      assertThat(second.connect("realm1", Authentication.anonymous()).session()).isPresent();
    }
  }

  @Test
  @LongTier
  void aFailedStartNamesTheMistakeAndLeavesNoProcess() throws IOException {
    Path realm = Files.writeString(directory.resolve("realm.yaml"), "{uri: shop, usres: []}");

    assertThatThrownBy(builder.realmFile(realm)::start).hasMessageContaining("usres");
    assertThatThrownBy(builder.set("node.nmae", "a")::start).hasMessageContaining("nmae");
    assertThat(runningNodes()).isEmpty();
  }

  @Test
  @LongTier
  void theNodeAndItsCommandsIgnoreTheSettingsOfTheShell() throws Exception {
    Path program =
        Files.writeString(
            directory.resolve("Main.java"),
            """
            void main() {
              try (var node = io.starling.testkit.StarlingProcess.builder().start()) {
                IO.println(node.run("realm", "list"));
              }
            }
            """);
    String java = ProcessHandle.current().info().command().orElseThrow();
    ProcessBuilder test =
        new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), program.toString());
    test.environment().put("STARLING_HOME", System.getProperty("starling.tree"));
    test.environment().put("STARLING_AUTHID", "root");
    test.environment().put("STARLING__REALMS", "[{uri: production}]");

    Process process = test.redirectErrorStream(true).start();

    assertThat(process.inputReader().readAllAsString())
        .contains("realm1")
        .doesNotContain("production");
    assertThat(process.waitFor()).isZero();
  }

  @Test
  void aMissingProgramNamesTheRemedy() {
    assertThatThrownBy(builder.home(directory)::start).hasMessageContaining("Set STARLING_HOME");
  }

  private List<ProcessHandle> runningNodes() {
    return ProcessHandle.current()
        .children()
        .filter(child -> !earlierChildren.contains(child))
        .toList();
  }
}
