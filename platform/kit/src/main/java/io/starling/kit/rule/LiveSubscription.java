package io.starling.kit.rule;

import io.starling.client.session.ClientRoles;
import io.starling.kit.Messaging;
import io.starling.kit.report.Subject;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.EventReceivers;
import io.starling.security.authentication.LoginSecret;
import io.starling.transport.LocalClient;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Subscribes to a topic with a session inside the node, and subscribes again if the session ends.
 *
 * <p>Threads: safe for all. Messages arrive on the session's event loop.
 */
final class LiveSubscription implements LocalClient.Receiver {

  private static final long RETRY_MILLIS = 200;
  private static final String ENDED = "the router has closed the rule's session";

  /** A topic or pattern of a rule's live entries. */
  record RuleTopic(Subject rule, RealmMark.Scope echoScope, MatchPolicy match, Uri topic) {
    static RuleTopic of(Subject subject, BrokerRule rule, OutgoingEntry entry) {
      return new RuleTopic(subject, rule.echoScope(), entry.match(), entry.topic());
    }
  }

  private final Messaging messaging;
  private final RuleTopic key;
  private final RealmMark mark;
  private final Consumer<KeptEvent> events;
  private final Runnable onEcho;
  private volatile @Nullable LocalClient client;
  private volatile @Nullable String problem;
  private volatile boolean isSubscribed;
  private boolean isClosed;

  LiveSubscription(
      LoginSecret loginSecret,
      Messaging messaging,
      RuleTopic key,
      Consumer<KeptEvent> events,
      Runnable onEcho) {
    this.messaging = messaging;
    this.key = key;
    this.mark = RealmMark.of(loginSecret, key.echoScope());
    this.events = events;
    this.onEcho = onEcho;
  }

  /** Returns the name under which a rule receives events. */
  static String authid(Subject rule) {
    return rule.kind() + "." + rule.name();
  }

  synchronized void open() {
    if (!isClosed) {
      HelloDetails details =
          HelloDetails.anonymous(ClientRoles.ANNOUNCED)
              .withAuthMethods(List.of("anonymous"))
              .withAuthid(authid(key.rule()));
      LocalClient connected = messaging.connect(messaging.origin(), this);
      client = connected;
      connected.execute(() -> connected.send(new Hello(key.rule().realm(), details)));
    }
  }

  synchronized void close() {
    isClosed = true;
    disconnect("stopped");
  }

  @Nullable String problem() {
    return problem;
  }

  boolean isReading() {
    return isSubscribed;
  }

  @Override
  public boolean wantsReceiverLists() {
    return true;
  }

  @Override
  public void received(Message message) {
    LocalClient present = client;
    switch (message) {
      case Event event -> add(event);
      case Welcome _ when present != null ->
          present.send(
              new Subscribe(1, SubscribeOptions.DEFAULT.withMatch(key.match()), key.topic()));
      case Subscribed _ -> {
        isSubscribed = true;
        problem = null;
      }
      case Error error -> disconnect("the router refuses the subscription: " + error.error());
      case Abort _, Goodbye _ -> disconnect(ENDED);
      default -> {}
    }
  }

  private void disconnect(String reason) {
    problem = reason;
    LocalClient present = client;
    if (present != null) {
      present.disconnect();
    }
  }

  @Override
  public synchronized void closed() {
    isSubscribed = false;
    client = null;
    if (!isClosed) {
      problem = problem == null ? ENDED : problem;
      Future<?> _ = messaging.loop().schedule(this::open, RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void add(Event event) {
    EventDetails details = event.details();
    if (mark.isIn(details.attributes().get(RealmMark.OPTION))) {
      onEcho.run();
    } else {
      Map<String, Object> attributes = new HashMap<>(details.attributes());
      attributes.remove(EventReceivers.DETAIL);
      events.accept(
          new KeptEvent(
              event.publication(),
              details.topic() == null ? key.topic() : details.topic(),
              0,
              false,
              EventReceivers.of(details),
              details.publisher(),
              details.trustlevel(),
              details.passthru(),
              attributes,
              event.payload().onHeap(),
              null));
    }
  }
}
