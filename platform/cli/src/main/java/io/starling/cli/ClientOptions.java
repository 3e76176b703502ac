package io.starling.cli;

import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.wamp.message.SerializerFormat;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where a command of the WAMP client connects, and as whom. */
public final class ClientOptions {
  private static final Path PROJECT_DATA = Path.of("data");

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Option(
      names = "--realm",
      defaultValue = "${env:STARLING_REALM:-" + ConnectionOptions.DEVELOPMENT_REALM + "}",
      description = "The realm to join. Default: STARLING_REALM, or ${DEFAULT-VALUE}.")
  private String realm = "";

  public ClientOptions() {}

  /** Returns the time limit, or null when none was given. */
  public @Nullable Duration timeout() {
    return connection.timeout();
  }

  /** Connects and joins the realm. */
  public WampClient connect() {
    return connection.connect(builder());
  }

  /** Connects and joins the realm, for as long as {@code serving} lasts. */
  public WampClient connect(Serving serving) {
    return connection.connect(builder().listener(serving).executor(serving));
  }

  /** Connects, starts a service, and waits until the session has ended for good. */
  public void serve(Terminal terminal, Function<WampClient, CompletableFuture<?>> start) {
    Serving serving = new Serving(terminal, 0);
    try (WampClient connected = connect(serving)) {
      Replies.await(start.apply(connected));
      serving.await();
    }
  }

  /** Returns the router, for people. */
  public String target() {
    return String.join(", ", located().withFallback(connection.urls())) + " " + realm;
  }

  /** Returns the serializer asked for, or null when the router chooses. */
  public @Nullable SerializerFormat serializer() {
    return connection.serializer();
  }

  /** Returns where and as whom to connect. */
  public ClientConfig.Builder builder() {
    return located().builder(realm);
  }

  /** Returns the same for the session of a number, so that sessions take the routers in turn. */
  public ClientConfig.Builder builder(int session) {
    return located().builder(realm, session);
  }

  private ConnectionOptions located() {
    connection.fallBackToNodeIn(PROJECT_DATA);
    return connection;
  }
}
