package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.testing.CommandRun;
import io.starling.router.port.AnonymousAuthenticator;
import io.starling.router.port.Authorizer;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.ServiceCall;
import io.starling.testkit.EmbeddedRouter;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code starling apply} asks a node for. */
class ApplyCommandTest {
  @TempDir private Path directory;

  @Test
  void noListOfDifferencesIsLongerThanAMessage() throws IOException {
    Path file =
        Files.writeString(directory.resolve("two.yaml"), "[{uri: com.one}, {uri: com.two}]");
    List<String> calls = new CopyOnWriteArrayList<>();
    run(
        "apply",
        file,
        (procedure, call) -> {
          calls.add(procedure + " " + call.kwargs().get("limit"));
          call.result(List.of(List.of()));
        });

    assertThat(calls)
        .containsExactly(
            "starling.realm.apply 1",
            "starling.realm.apply 1",
            "starling.realm.apply " + Listing.PART,
            "starling.realm.apply " + Listing.PART);
  }

  private static void run(String command, Path file, BiConsumer<String, ServiceCall> node) {
    Ports ports =
        new Ports(
            RealmDirectory.of(List.of(RealmSettings.lenient(Uri.of("realm1")))),
            new AnonymousAuthenticator(),
            Authorizer.ALLOW_ALL,
            (_, procedure) -> call -> node.accept(procedure.text(), call));
    try (EmbeddedRouter router = EmbeddedRouter.start(ports)) {
      CommandRun run =
          CommandRun.of(
              command,
              file.toString(),
              "--url=" + router.url(),
              "--as-realm=realm1",
              "--authmethod=anonymous");

      assertThat(run.err()).isEmpty();
    }
  }
}
