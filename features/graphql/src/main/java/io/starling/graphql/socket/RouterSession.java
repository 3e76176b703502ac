package io.starling.graphql.socket;

import io.starling.client.session.ClientRoles;
import io.starling.client.session.ClientSession;
import io.starling.client.session.InvocationListener;
import io.starling.client.session.OpenInvocation;
import io.starling.client.session.RequestListener;
import io.starling.client.session.SessionEnd;
import io.starling.client.session.SessionObserver;
import io.starling.kit.session.Credential;
import io.starling.kit.session.Unheard;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Link;
import io.starling.router.port.PageGate;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.router.session.Connection;
import io.starling.transport.link.StreamLink;
import io.starling.wamp.message.Challenge;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Revocation;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A WAMP session in which a WebSocket subscribes. A session has one subscription and one position
 * for each topic, so the socket opens another session when it needs a topic twice. All of them
 * report the socket's queue to the router, which applies its rules for slow subscribers. A watch
 * has a session to itself, so that pacing it holds up no other subscription.
 *
 * <p>Threads: confined to the socket's loop.
 */
final class RouterSession implements Link, SessionObserver {

  private record Topic(Uri uri, MatchPolicy match) {}

  private final Transport transport;
  private final StreamLink link;
  private final ClientSession session = new ClientSession(this::submit, this);
  private final CompletableFuture<RouterSession> joined = new CompletableFuture<>();
  private final Set<Topic> topics = new HashSet<>();
  private final Map<Long, Member> members = new HashMap<>();
  private @Nullable Connection connection;
  private @Nullable Credential credential;
  private @Nullable WatchedMap map;

  RouterSession(Transport transport) {
    this.transport = transport;
    this.link = transport.link();
  }

  void connected(Connection established) {
    connection = established;
  }

  /** Logs in. If the router refuses, the socket is closed and the future never completes. */
  CompletableFuture<RouterSession> join(Credential user) {
    credential = user;
    session.open(
        new Hello(
            user.realm(),
            HelloDetails.anonymous(ClientRoles.ANNOUNCED)
                .withAgent("starling-graphql")
                .withAuthMethods(user.methods())
                .withAuthid(user.authid())));
    return joined;
  }

  boolean isFreeFor(Source source) {
    return (map == null && source.map() == null)
        ? !topics.contains(new Topic(source.topic(), source.match()))
        : topics.isEmpty();
  }

  /** Subscribes as soon as the session has joined, and returns the action that unsubscribes. */
  Runnable subscribe(Source source, Subscription subscription) {
    Member member = new Member(new Topic(source.topic(), source.match()), subscription);
    topics.add(member.topic);
    map = source.map();
    var _ = joined.thenRun(() -> session.subscribe(source.options(), source.topic(), member));
    return member::leave;
  }

  private void free(Topic topic) {
    topics.remove(topic);
    map = null;
  }

  /** Lets the router resume the publishers that wait for this socket. */
  void caughtUp() {
    withRouter(open -> link.loop().core().writable(open, System.nanoTime()));
  }

  void disconnect() {
    withRouter(
        open -> {
          connection = null;
          link.loop().core().disconnected(open, System.nanoTime());
        });
  }

  private void submit(Message message) {
    withRouter(open -> link.loop().core().receive(open, message, System.nanoTime()));
  }

  /** The router may be running right now, and must not be re-entered. */
  private void withRouter(Consumer<Connection> action) {
    link.execute(
        () -> {
          if (connection != null) {
            action.accept(connection);
          }
        });
  }

  /** One subscription, from SUBSCRIBE until UNSUBSCRIBE or its revocation. */
  private final class Member implements RequestListener<Subscribed> {

    private final Topic topic;
    private final Subscription subscription;
    private long id;
    private boolean isWanted = true;

    Member(Topic topic, Subscription subscription) {
      this.topic = topic;
      this.subscription = subscription;
    }

    @Override
    public void answered(Subscribed reply) {
      id = reply.subscription();
      members.put(id, this);
      if (isWanted) {
        subscription.confirmed();
      } else {
        leave();
      }
    }

    @Override
    public void refused(io.starling.wamp.message.Error error) {
      free(topic);
      PayloadReader reader = new PayloadReader(Serializers.NESTING_LIMIT);
      ValueBound memory = new ValueBound();
      subscription.refused(
          new CallOutcome.Failure(
              error.error(),
              new ArrayList<>(reader.args(error.payload(), memory)),
              new HashMap<>(reader.kwargs(error.payload(), memory))));
    }

    @Override
    public void lost(SessionEnd end) {}

    void leave() {
      isWanted = false;
      if (members.remove(id, this) && session.isEstablished()) {
        free(topic);
        session.unsubscribe(id, new Unheard<>());
      }
    }
  }

  // Messages from the router.

  @Override
  public void challenged(Challenge challenge) {
    Credential user = Objects.requireNonNull(credential);
    if (!Credential.takesLong(challenge)) {
      session.authenticate(user.answer(challenge), Map.of());
      return;
    }
    var _ =
        transport
            .endpoint()
            .onWorker(() -> user.answer(challenge))
            .whenCompleteAsync(
                (signature, _) -> {
                  if (signature == null) {
                    transport.close(CloseCode.TRY_AGAIN_LATER, "too many logins at once");
                  } else {
                    session.authenticate(signature, Map.of());
                  }
                },
                link::execute);
  }

  @Override
  public void joined(Welcome welcome) {
    joined.complete(this);
  }

  @Override
  public void received(Event event) {
    Member member = members.get(event.subscription());
    if (member != null) {
      member.subscription.add(event);
    }
  }

  @Override
  public void subscriptionRevoked(Revocation revocation) {
    Member member = members.remove(revocation.id());
    if (member != null) {
      free(member.topic);
      member.subscription.revoked(revocation.reason());
    }
  }

  @Override
  public void ended(SessionEnd end) {
    switch (end) {
      case SessionEnd.Aborted(Uri reason, String message) -> dismiss(reason, message);
      case SessionEnd.ClosedByRouter(Uri reason, String message) -> dismiss(reason, message);
      default -> transport.close(CloseCode.TRY_AGAIN_LATER, "the session has ended");
    }
  }

  private void dismiss(Uri reason, String message) {
    CloseCode code =
        reason.equals(WampUris.SYSTEM_SHUTDOWN)
            ? CloseCode.GOING_AWAY
            : reason.equals(WampUris.UNAVAILABLE) || reason.equals(WampUris.LIMIT_EXCEEDED)
                ? CloseCode.TRY_AGAIN_LATER
                : CloseCode.FORBIDDEN;
    transport.close(code, message.isEmpty() ? reason.text() : reason + ": " + message);
  }

  @Override
  public InvocationListener invoked(OpenInvocation open, Invocation invocation) {
    throw new IllegalStateException("a GraphQL client registers no procedures");
  }

  @Override
  public void registrationRevoked(Revocation revocation) {}

  // The router's link to an additional session. The first session's link is the transport.

  @Override
  public SendResult send(Message message, @Nullable SharedFrames frames) {
    if (!link.isConnected()) {
      return SendResult.CLOSED;
    }
    session.received(message, link.loop().now());
    return SendResult.SENT;
  }

  @Override
  public boolean mustDeliver(Event event) {
    return transport.mustDeliver(event);
  }

  @Override
  public long queuedBytes() {
    long queued = transport.socketQueuedBytes();
    return map == null ? queued : Math.max(queued, map.queuedBytes(link.outboundSoft()));
  }

  @Override
  public PageGate pageGate() {
    return transport.pageGate();
  }

  @Override
  public void pauseReading() {}

  @Override
  public void resumeReading() {}

  @Override
  public void close(CloseCause cause) {
    transport.close(cause);
  }
}
