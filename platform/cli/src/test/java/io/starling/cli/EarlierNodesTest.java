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
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands at nodes of the first release, which know less. */
class EarlierNodesTest {
  @TempDir private Path directory;

  private static void diff(ServiceCall call) {
    if (call.kwargs().containsKey("beside")) {
      call.error(
          WampUris.INVALID_ARGUMENT, "unknown keyword beside; known here: limit, prune, uploaded");
    } else {
      call.result(List.of(List.of(Map.of("action", "add", "kind", "realm"))));
    }
  }

  @Test
  void realmsAreComparedThatDependOnOthersInTheFile() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("all.yaml"),
            """
            - {uri: com.base, is_prototype: true}
            - {uri: com.shop, prototype_uri: com.base}
            """);
    try (EmbeddedRouter router = routerWith("starling.realm.diff", EarlierNodesTest::diff)) {
      CommandRun run =
          CommandRun.of(
              "diff",
              file.toString(),
              "--url=" + router.url(),
              "--as-realm=realm1",
              "--authmethod=anonymous");

      assertThat(run.err()).isEmpty();
      assertThat(run.out()).contains("com.base  add", "com.shop  add");
    }
  }

  @Test
  void aListIsPrintedWithoutAskingForTheNextPage() {
    try (EmbeddedRouter router = routerWith("starling.key.list", EarlierNodesTest::keys)) {
      CommandRun run =
          CommandRun.of(
              "key",
              "list",
              "realm1",
              "--url=" + router.url(),
              "--as-realm=realm1",
              "--authmethod=anonymous");

      assertThat(run.err()).isEmpty();
      assertThat(run.out()).contains("first-key");
    }
  }

  private static void keys(ServiceCall call) {
    if (call.kwargs().containsKey("paged")) {
      call.error(WampUris.INVALID_ARGUMENT, "unknown keyword paged; known here: after, limit");
    } else {
      call.result(List.of(List.of(Map.of("id", "first-key"))));
    }
  }

  private static EmbeddedRouter routerWith(String name, Consumer<ServiceCall> service) {
    return EmbeddedRouter.start(
        new Ports(
            RealmDirectory.of(List.of(RealmSettings.lenient(Uri.of("realm1")))),
            new AnonymousAuthenticator(),
            Authorizer.ALLOW_ALL,
            (_, procedure) -> procedure.text().equals(name) ? service::accept : null));
  }
}
