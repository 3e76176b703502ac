package io.starling.cli.messaging;

import io.starling.cli.ClientOptions;
import io.starling.cli.CommandHelp;
import io.starling.cli.ExitCode;
import io.starling.cli.PayloadOptions;
import io.starling.cli.Replies;
import io.starling.cli.RequestSession;
import io.starling.cli.Terminal;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.documents.json.Json;
import io.starling.wamp.message.ValuePayload;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling publish}. */
@Command(
    name = "publish",
    description = "Publishes an event, and reports a refusal.",
    footer = CommandHelp.EXAMPLE + "starling publish shop.sold book --kwarg price=12 --realm shop")
public final class PublishCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Mixin private PayloadOptions payload = new PayloadOptions();

  @Option(
      names = "--acknowledge",
      negatable = true,
      description =
          "Prints the publication id. With --no-acknowledge, the command does not wait, and you do"
              + " not learn of a refusal.")
  private @Nullable Boolean acknowledge;

  @Option(names = "--disclose-me", description = "Discloses your identity to subscribers.")
  private boolean discloseMe;

  @Mixin private ClientOptions client = new ClientOptions();

  PublishCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() {
    PublishRequest request = request();
    if (Boolean.FALSE.equals(acknowledge)) {
      // Only the end of the session orders this event before a script's next line.
      try (WampClient connected = client.connect()) {
        OptionalLong _ = Replies.await(connected.publish(request));
      }
      return ExitCode.DONE;
    }
    try (RequestSession connected = client.session()) {
      OptionalLong publication = Replies.await(connected.publish(request));
      if (Boolean.TRUE.equals(acknowledge)) {
        terminal.print(Json.write(Map.of("publication", publication.orElseThrow())));
      }
    }
    return ExitCode.DONE;
  }

  private PublishRequest request() {
    ValuePayload said = payload.payload();
    PublishRequest request =
        PublishRequest.to(payload.uri())
            .withArgs(said.args())
            .withKwargs(said.kwargs())
            .withAcknowledge(!Boolean.FALSE.equals(acknowledge));
    return discloseMe ? request.withDiscloseMe() : request;
  }
}
