package io.starling.cli.messaging;

import io.starling.cli.ClientOptions;
import io.starling.cli.CommandHelp;
import io.starling.cli.ExitCode;
import io.starling.cli.PayloadOptions;
import io.starling.cli.Replies;
import io.starling.cli.RequestSession;
import io.starling.cli.Terminal;
import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.wamp.message.ValuePayload;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling call}. */
@Command(
    name = "call",
    description =
        "Calls a procedure, and prints its result as a line of JSON. If the call fails,"
            + " prints the error on standard error and exits with code 1.",
    footer = CommandHelp.EXAMPLE + "starling call shop.add 2 3 --realm shop")
public final class CallCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Mixin private PayloadOptions payload = new PayloadOptions();

  @Option(
      names = "--progress",
      description = "Requests progressive results, and prints them with \"progress\":true.")
  private boolean progress;

  @Option(names = "--disclose-me", description = "Discloses your identity to the callee.")
  private boolean discloseMe;

  @Mixin private ClientOptions client = new ClientOptions();

  CallCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    CallRequest request = request();
    try (RequestSession connected = client.session()) {
      CompletableFuture<@Nullable CallResult> end = connected.call(request).thenApply(it -> it);
      if (progress) {
        terminal.onUnread(() -> end.complete(null));
      }
      CallResult result = Replies.await(end);
      if (result != null) {
        print(result);
      }
    }
    return ExitCode.DONE;
  }

  private CallRequest request() {
    ValuePayload said = payload.payload();
    CallRequest request =
        CallRequest.to(payload.uri()).withArgs(said.args()).withKwargs(said.kwargs());
    Duration timeout = client.timeout();
    if (timeout != null) {
      request = request.withTimeout(timeout);
    }
    if (progress) {
      request = request.withProgress(this::print);
    }
    return discloseMe ? request.withDiscloseMe() : request;
  }

  private void print(CallResult result) {
    Map<String, Object> first = result.isProgressive() ? Map.of("progress", true) : Map.of();
    terminal.print(Replies.payload(first, result.args(), result.kwargs()));
  }
}
