package io.starling.kit.session;

import io.starling.client.session.ClientSession;
import io.starling.client.session.RequestListener;
import io.starling.client.session.SessionEnd;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The actions that run on a session's events. All watchers of a topic share one subscription.
 *
 * <p>Threads: confined to the session's loop.
 */
final class Watches {

  private static final class Watch {
    private final List<Runnable> actions = new ArrayList<>();
    private final CompletableFuture<@Nullable Void> begun = new CompletableFuture<>();
    private long subscription;
  }

  private final Runnable answered;
  private final Map<Uri, Watch> byTopic = new HashMap<>();
  private final Map<Long, Watch> bySubscription = new HashMap<>();

  /** Runs {@code answered} after each reply to a SUBSCRIBE or UNSUBSCRIBE. */
  Watches(Runnable answered) {
    this.answered = answered;
  }

  boolean isEmpty() {
    return byTopic.isEmpty();
  }

  /**
   * Runs an action for each event of a topic.
   *
   * @param begun runs when the subscription is active, or has failed
   */
  void add(ClientSession session, Uri topic, Runnable action, Runnable begun) {
    Watch watch = byTopic.get(topic);
    if (watch == null && session.isEstablished()) {
      watch = new Watch();
      byTopic.put(topic, watch);
      session.subscribe(SubscribeOptions.DEFAULT, topic, new Beginning(session, topic, watch));
    }
    if (watch == null) {
      begun.run();
    } else {
      watch.actions.add(action);
      CompletableFuture<?> _ = watch.begun.thenRun(begun);
    }
  }

  void remove(ClientSession session, Uri topic, Runnable action) {
    Watch watch = byTopic.get(topic);
    if (watch != null && watch.actions.remove(action)) {
      endIfUnwanted(session, topic, watch);
    }
  }

  private void endIfUnwanted(ClientSession session, Uri topic, Watch watch) {
    if (watch.actions.isEmpty() && watch.subscription != 0) {
      byTopic.remove(topic);
      bySubscription.remove(watch.subscription);
      if (session.isEstablished()) {
        session.unsubscribe(watch.subscription, new Unheard<>(answered));
      }
    }
  }

  void revoked(long subscription) {
    Watch watch = bySubscription.remove(subscription);
    if (watch != null) {
      byTopic.values().remove(watch);
    }
  }

  void received(Event event) {
    Watch watch = bySubscription.get(event.subscription());
    if (watch != null) {
      List.copyOf(watch.actions).forEach(Runnable::run);
    }
  }

  private final class Beginning implements RequestListener<Subscribed> {
    private final ClientSession session;
    private final Uri topic;
    private final Watch watch;

    Beginning(ClientSession session, Uri topic, Watch watch) {
      this.session = session;
      this.topic = topic;
      this.watch = watch;
    }

    @Override
    public void answered(Subscribed reply) {
      watch.subscription = reply.subscription();
      bySubscription.put(reply.subscription(), watch);
      endIfUnwanted(session, topic, watch);
      watch.begun.complete(null);
      answered.run();
    }

    @Override
    public void refused(Error error) {
      byTopic.remove(topic);
      watch.begun.complete(null);
      answered.run();
    }

    @Override
    public void lost(SessionEnd end) {
      byTopic.remove(topic);
      watch.begun.complete(null);
    }
  }
}
