package io.starling.rabbitmq;

import io.starling.client.session.ClientRoles;
import io.starling.router.memory.KeptEvent;
import io.starling.transport.LocalClient;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.message.Welcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Subscribes to live events with a session inside the node.
 *
 * <p>Threads: safe for all. Messages arrive on the session's event loop.
 */
final class LiveSource implements EventSource, LocalClient.Receiver {

  private final RuleContext rule;
  private final Rule.Out entry;
  private final SendQueue queue;
  private final Runnable wake;
  private volatile @Nullable LocalClient client;
  private volatile @Nullable String problem;
  private volatile boolean isSubscribed;
  private boolean isClosed;

  LiveSource(RuleContext rule, Rule.Out entry, SendQueue queue, Runnable wake) {
    this.rule = rule;
    this.entry = entry;
    this.queue = queue;
    this.wake = wake;
  }

  @Override
  public synchronized void open() {
    if (client == null && !isClosed) {
      HelloDetails details =
          HelloDetails.anonymous(ClientRoles.ANNOUNCED)
              .withAuthMethods(List.of("anonymous"))
              .withAuthid(rule.authid());
      LocalClient connected = rule.node().connect(rule.node().origin(), this);
      client = connected;
      connected.execute(() -> connected.send(new Hello(rule.realm(), details)));
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    disconnect("stopped");
  }

  @Override
  public @Nullable String problem() {
    return problem;
  }

  @Override
  public void received(Message message) {
    LocalClient present = client;
    switch (message) {
      case Event event -> add(event);
      case Welcome _ when present != null ->
          present.send(
              new Subscribe(1, SubscribeOptions.DEFAULT.withMatch(entry.match()), entry.topic()));
      case Subscribed _ -> {
        isSubscribed = true;
        problem = null;
      }
      case Error error -> disconnect("the router refuses the subscription: " + error.error());
      case Abort _, Goodbye _ -> disconnect("the router has closed the rule's session");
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
  public void closed() {
    isSubscribed = false;
    client = null;
    if (problem == null) {
      problem = "the router has closed the rule's session";
    }
    wake.run();
  }

  @Override
  public boolean isReading() {
    return isSubscribed;
  }

  private void add(Event event) {
    EventDetails details = event.details();
    if (rule.mark().isIn(details.attributes().get(RealmMark.OPTION))) {
      return;
    }
    KeptEvent kept =
        new KeptEvent(
            event.publication(),
            details.topic() == null ? entry.topic() : details.topic(),
            0,
            false,
            Receivers.ALL,
            details.publisher(),
            details.trustlevel(),
            details.passthru(),
            details.attributes(),
            event.payload().onHeap(),
            null);
    if (queue.offer(kept, System.currentTimeMillis())) {
      wake.run();
    } else {
      rule.lost(RabbitLosses.BUFFER_FULL, 1, kept.topic() + ": the buffer is full");
    }
  }
}
