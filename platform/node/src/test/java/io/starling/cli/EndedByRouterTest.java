package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cli.testing.CommandRun;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A command that stays connected reports why the router has ended its work. */
@FullTier
@Timeout(120)
class EndedByRouterTest extends NodeCommands {

  private static final String URI = "com.shop.orders";

  private CommandRun changeGrant(String verb, String command) {
    return run(
        "grant", verb, "com.shop", "--role=ann", "--permission=wamp." + command, "--uri=" + URI);
  }

  private CompletableFuture<CommandRun> serve(String command, String list) throws IOException {
    makeShop();
    changeGrant("create", command.split(" ")[0]);
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(List.of(URI, "--url=" + url(), "--realm=com.shop", "--authid=ann"));
    words.add("--secret-file=" + directory.resolve("password"));
    String[] line = words.toArray(String[]::new);
    CompletableFuture<CommandRun> serving =
        CompletableFuture.supplyAsync(() -> CommandRun.of(line), Thread::startVirtualThread);
    await().until(() -> run(list, "list", "com.shop").out().contains(URI));
    return serving;
  }

  @ParameterizedTest
  @CsvSource({
    "subscribe, subscription, unsubscribed",
    "register --echo, registration, unregistered"
  })
  void aRevocationIsReportedWithItsReason(String command, String list, String error)
      throws IOException {
    CompletableFuture<CommandRun> serving = serve(command, list);

    changeGrant("revoke", command.split(" ")[0]);

    assertThat(serving.join().code()).isEqualTo(ExitCode.FAILED);
    assertThat(serving.join().err())
        .contains("{\"error\":\"wamp.error." + error, "no longer authorized");
  }

  @Test
  void aClosedSessionIsReportedWithItsReason() throws IOException {
    CompletableFuture<CommandRun> serving = serve("subscribe", "subscription");

    done("session", "kill", "com.shop", "--user=ann", "--message=maintenance");

    assertThat(serving.join().code()).isEqualTo(ExitCode.FAILED);
    assertThat(serving.join().err()).contains("{\"error\":\"wamp.close.killed\"", "maintenance");
  }
}
