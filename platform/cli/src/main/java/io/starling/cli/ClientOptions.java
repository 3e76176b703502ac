package io.starling.cli;

import io.starling.client.AbortException;
import io.starling.client.ClientConfig;
import io.starling.client.ConnectionException;
import io.starling.client.WampClient;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.WampUris;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The router, realm and login of a WAMP client command. */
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

  /** Returns a session for calls and acknowledged events, which a script's lines share. */
  public RequestSession session() {
    return joined(() -> connection.session(() -> attempt(this::builder).join()));
  }

  /** Connects and joins the realm, with a session that no other line of a script uses. */
  public WampClient connect() {
    return connect(this::builder);
  }

  /** Connects and joins the realm, for as long as {@code serving} lasts. */
  public WampClient connect(Serving serving) {
    return connect(() -> builder().listener(serving).executor(serving));
  }

  private WampClient connect(Supplier<ClientConfig.Builder> config) {
    KeptSessions.current().closeAll();
    return joined(() -> attempt(config).join());
  }

  /**
   * Tries a project's node if no router at the default address has the realm. The two are not a
   * cluster, so a session never fails over between them.
   */
  private CompletableFuture<WampClient> attempt(Supplier<ClientConfig.Builder> config) {
    CompletableFuture<WampClient> first = connection.connecting(config.get());
    Optional<String> project = connection.alternativeIn(PROJECT_DATA);
    if (project.isEmpty() || !lacksRealm(failureOf(first))) {
      return first;
    }
    connection.connectTo(project.get());
    CompletableFuture<WampClient> second = connection.connecting(config.get());
    // A stopped project leaves its URL behind, which must not hide the first error.
    return failureOf(second) instanceof ConnectionException ? first : second;
  }

  private <T> T joined(Supplier<T> join) {
    try {
      return join.get();
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof AbortException refusal)) {
        throw Replies.failure(Objects.requireNonNullElse(e.getCause(), e));
      }
      throw Replies.failure(
          refusal,
          lacksRealm(refusal) && realm.equals(ConnectionOptions.DEVELOPMENT_REALM)
              ? Optional.of("pass --realm to choose the realm")
              : connection.remedy(refusal));
    }
  }

  private static @Nullable Throwable failureOf(CompletableFuture<WampClient> attempt) {
    try {
      WampClient _ = attempt.join();
      return null;
    } catch (CompletionException e) {
      return e.getCause();
    }
  }

  private static boolean lacksRealm(@Nullable Throwable failure) {
    return failure instanceof ConnectionException
        || (failure instanceof AbortException refusal
            && refusal.uri().equals(WampUris.NO_SUCH_REALM.text()));
  }

  /** Chooses between the default address and a project's node, for the builders that follow. */
  public void findRouter() {
    KeptSessions.current().closeAll();
    if (connection.alternativeIn(PROJECT_DATA).isPresent()) {
      connect().close();
    }
  }

  /** Connects, starts a service, and waits until the client is closed. */
  public void serve(Terminal terminal, Function<WampClient, CompletableFuture<?>> start) {
    Serving serving = new Serving(terminal, 0);
    try (WampClient connected = connect(serving)) {
      Replies.await(start.apply(connected));
      serving.await();
    }
  }

  /** Returns the URLs and the realm, for display. */
  public String target() {
    return String.join(", ", connection.urls()) + " " + realm;
  }

  /** Returns the serializer asked for, or null when the router chooses. */
  public @Nullable SerializerFormat serializer() {
    return connection.serializer();
  }

  public ClientConfig.Builder builder() {
    return connection.builder(realm);
  }

  /** Returns the builder for the session with this index. Routers are assigned round-robin. */
  public ClientConfig.Builder builder(int session) {
    return connection.builder(realm, session);
  }
}
