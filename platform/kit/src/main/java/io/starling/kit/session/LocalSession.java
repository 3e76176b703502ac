package io.starling.kit.session;

import io.starling.client.session.ClientRoles;
import io.starling.client.session.ClientSession;
import io.starling.client.session.SessionObserver;
import io.starling.kit.session.ActingSession.Connector;
import io.starling.router.port.Origin;
import io.starling.router.session.SessionHandle;
import io.starling.transport.LocalClient;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Publish;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A WAMP session over a connection inside this process.
 *
 * <p>Threads: lives on the loop of its {@link LocalClient}.
 */
final class LocalSession implements LocalClient.Receiver {

  private final ClientSession session;
  private @Nullable LocalClient client;

  /**
   * Creates a session; call {@link #open} next.
   *
   * @param observer is called on the loop
   */
  LocalSession(SessionObserver observer) {
    this.session = new ClientSession(message -> client().send(message), observer);
  }

  /** Connects, and sends HELLO. */
  void open(Connector connector, Origin origin, Uri realm, HelloDetails details) {
    LocalClient connected = connector.connect(origin, this);
    connected.execute(
        () -> {
          client = connected;
          session.open(new Hello(realm, details));
        });
  }

  /** Returns the node's HELLO details. */
  static HelloDetails introduction(String agent, List<String> methods, @Nullable String authid) {
    return HelloDetails.anonymous(ClientRoles.ANNOUNCED)
        .withAgent(agent)
        .withAuthMethods(methods)
        .withAuthid(authid);
  }

  ClientSession session() {
    return session;
  }

  /** Returns the connection, which also runs work on the loop. */
  LocalClient client() {
    if (client == null) {
      throw new IllegalStateException("not connected yet");
    }
    return client;
  }

  /** Runs work on the session's loop, from any thread. Returns false if the router has stopped. */
  boolean execute(Runnable work) {
    try {
      client().execute(work);
      return true;
    } catch (RejectedExecutionException stopped) {
      return false;
    }
  }

  /** See {@link SessionHandle#lookUpIds}. From any thread. */
  CompletableFuture<@Nullable Void> lookUpIds(List<Publish> planned) {
    return withHandle(
        (handle, end) -> {
          var _ = handle.lookUpIds(planned).thenRun(end);
        });
  }

  /** Starts work that signals its completion. Completes at once if the session has ended. */
  CompletableFuture<@Nullable Void> withHandle(BiConsumer<SessionHandle, Runnable> work) {
    CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    Runnable end = () -> ended.complete(null);
    if (!execute(() -> handle().ifPresentOrElse(it -> work.accept(it, end), end))) {
      end.run();
    }
    return ended;
  }

  Optional<SessionHandle> handle() {
    return Optional.ofNullable(client().handle());
  }

  @Override
  public void received(Message message) {
    session.received(message, System.nanoTime());
  }

  @Override
  public void closed() {
    session.transportClosed(null);
  }
}
