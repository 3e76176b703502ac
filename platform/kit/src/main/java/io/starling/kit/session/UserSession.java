package io.starling.kit.session;

import io.starling.client.session.ClientSession;
import io.starling.client.session.InvocationListener;
import io.starling.client.session.OpenCall;
import io.starling.client.session.OpenInvocation;
import io.starling.client.session.RequestListener;
import io.starling.client.session.SessionEnd;
import io.starling.client.session.SessionObserver;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.Origin;
import io.starling.router.session.SessionHandle;
import io.starling.security.authentication.NodeLogins;
import io.starling.security.directory.Realm;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Challenge;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.Revocation;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A session that the node opens in a user's name, without the user's credentials. The router checks
 * its requests like the user's own. Requests fail with {@link SessionEnded} once it has ended.
 *
 * <p>Threads: safe for all.
 */
public final class UserSession implements AutoCloseable {

  /**
   * A user, and when that user was created.
   *
   * @param externalGroups the groups of a user whom the realm does not store; otherwise null
   */
  public record Identity(
      Realm realm, String username, long createdMillis, @Nullable Set<String> externalGroups) {

    /** Creates the identity of a stored user. */
    public Identity(Realm realm, String username, long createdMillis) {
      this(realm, username, createdMillis, null);
    }

    private Map<String, Object> authExtra() {
      return externalGroups == null
          ? NodeLogins.asUser(realm, username, createdMillis)
          : NodeLogins.asExternalUser(externalGroups, createdMillis);
    }
  }

  private final LocalSession local = new LocalSession(new Observer());
  private final ClientSession session = local.session();
  private final CompletableFuture<UserSession> opened = new CompletableFuture<>();
  private final CompletableFuture<String> interrupted = new CompletableFuture<>();
  private final LongConsumer memory;
  private volatile Consumer<Event> subscriber = _ -> {};

  private UserSession(LongConsumer memory) {
    this.memory = memory;
  }

  /**
   * Joins a realm as one of its users.
   *
   * @param origin the node's own origin, which needs no credentials
   * @param memory is charged with parsed results
   */
  public static CompletableFuture<UserSession> open(
      ActingSession.Connector connector, Origin origin, Identity identity, LongConsumer memory) {
    return new UserSession(memory)
        .join(connector, origin, identity.realm.uri(), identity.username, identity.authExtra());
  }

  /** Like {@link #open}, for a session that needs no grants. Denials to {@code all} apply to it. */
  public static CompletableFuture<UserSession> openAsBridge(
      ActingSession.Connector connector,
      Origin origin,
      Uri realm,
      String authid,
      LongConsumer memory) {
    return new UserSession(memory).join(connector, origin, realm, authid, NodeLogins.asBridge());
  }

  /** Like {@link #open}, for an HTTP endpoint; see {@link NodeLogins#asEndpoint}. */
  public static CompletableFuture<UserSession> openAsEndpoint(
      ActingSession.Connector connector,
      Origin origin,
      Uri realm,
      String authid,
      String role,
      String endpoint) {
    return new UserSession(_ -> {})
        .join(connector, origin, realm, authid, NodeLogins.asEndpoint(role, endpoint));
  }

  private CompletableFuture<UserSession> join(
      ActingSession.Connector connector,
      Origin origin,
      Uri realm,
      String authid,
      Map<String, Object> authExtra) {
    local.open(
        connector,
        origin,
        realm,
        LocalSession.introduction("starling", List.of("anonymous"), authid)
            .withAuthExtra(authExtra));
    return opened;
  }

  /**
   * Makes the next publications wait for slow subscribers; see {@link SessionHandle#beginBatch}.
   */
  public void beginBatch(Duration patience) {
    local.execute(() -> local.handle().ifPresent(it -> it.beginBatch(patience)));
  }

  /** Ends a batch whose publications are answered, and completes when its subscribers have room. */
  public CompletableFuture<@Nullable Void> endBatch() {
    return local.withHandle(SessionHandle::endBatch);
  }

  /** See {@link SessionHandle#lookUpIds}. */
  public CompletableFuture<@Nullable Void> lookUpIds(List<Publish> planned) {
    return local.lookUpIds(planned);
  }

  /** Calls a procedure. */
  public CompletableFuture<CallOutcome> call(Uri procedure, Payload payload, CallOptions options) {
    return start(procedure, payload, options, memory).outcome();
  }

  /** Starts a call, and charges the parsed result to the memory of one request. */
  public RunningCall start(
      Uri procedure, Payload payload, CallOptions options, LongConsumer resultMemory) {
    RunningCall running = new RunningCall();
    request(
        running.outcome(),
        resultMemory,
        pending -> {
          OpenCall call = session.call(options, procedure, payload, pending, System.nanoTime());
          running.begun(() -> local.execute(() -> session.cancel(call, CancelMode.KILLNOWAIT)));
        });
    return running;
  }

  /** Publishes an event. The result's keyword {@code publication_id} identifies it. */
  public CompletableFuture<CallOutcome> publish(
      Uri topic, Payload payload, PublishOptions options) {
    return request(
        pending ->
            session.publish(
                options.withAcknowledge(true), topic, payload, pending.ofPublication()));
  }

  /**
   * Subscribes to a topic. A session can have one subscription.
   *
   * @param events runs on the session's loop, and must copy a payload to keep it
   */
  public CompletableFuture<CallOutcome> subscribe(
      Uri topic, SubscribeOptions options, Consumer<Event> events) {
    subscriber = events;
    return request(pending -> session.subscribe(options, topic, new Subscribing(pending)));
  }

  /** Completes with the reason when the session ends or loses its subscription. */
  public CompletableFuture<String> interrupted() {
    return interrupted;
  }

  private CompletableFuture<CallOutcome> request(Consumer<PendingOutcome> sending) {
    CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();
    request(outcome, memory, sending);
    return outcome;
  }

  private void request(
      CompletableFuture<CallOutcome> outcome,
      LongConsumer resultMemory,
      Consumer<PendingOutcome> sending) {
    PendingOutcome pending =
        new PendingOutcome(
            outcome,
            () -> {},
            _ -> {},
            resultMemory,
            (work, _) -> Thread.startVirtualThread(work),
            false);
    boolean isAccepted =
        local.execute(
            () -> {
              try {
                sending.accept(pending);
              } catch (IllegalStateException ended) {
                outcome.completeExceptionally(new SessionEnded("the session has ended"));
              } catch (RuntimeException unsendable) {
                outcome.completeExceptionally(unsendable);
              }
            });
    if (!isAccepted) {
      outcome.completeExceptionally(new SessionEnded("the node has stopped"));
    }
  }

  /** Leaves the realm, which cancels an open call. */
  @Override
  public void close() {
    local.execute(() -> session.leave(WampUris.CLOSE_REALM));
  }

  private record Subscribing(PendingOutcome pending) implements RequestListener<Subscribed> {

    @Override
    public void answered(Subscribed reply) {
      pending.outcome().complete(new CallOutcome.Result(List.of(), Map.of()));
    }

    @Override
    public void refused(Error error) {
      pending.refused(error);
    }

    @Override
    public void lost(SessionEnd end) {
      pending.lost(end);
    }
  }

  private final class Observer implements SessionObserver {

    @Override
    public void challenged(Challenge challenge) {
      session.refuse(
          WampUris.AUTHENTICATION_FAILED,
          "the node acts for this user, and cannot answer a login challenge");
    }

    @Override
    public void joined(Welcome welcome) {
      opened.complete(UserSession.this);
    }

    @Override
    public void received(Event event) {
      subscriber.accept(event);
    }

    @Override
    public InvocationListener invoked(OpenInvocation open, Invocation invocation) {
      throw new IllegalStateException("nothing was registered");
    }

    @Override
    public void subscriptionRevoked(Revocation revocation) {
      interrupted.complete("the router has revoked the subscription");
    }

    @Override
    public void registrationRevoked(Revocation revocation) {}

    @Override
    public void ended(SessionEnd end) {
      String reason =
          switch (end) {
            case SessionEnd.Aborted aborted -> aborted.reason() + " " + aborted.message();
            case SessionEnd.ClosedByRouter closed -> closed.reason().text();
            default -> "the connection was closed";
          };
      String text = "the session has ended: " + reason.strip();
      opened.completeExceptionally(new SessionEnded(text));
      interrupted.complete(text);
      local.client().disconnect();
    }
  }
}
