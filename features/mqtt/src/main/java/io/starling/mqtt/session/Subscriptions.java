package io.starling.mqtt.session;

import io.starling.mqtt.packet.Delivery;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.packet.ReasonCode;
import io.starling.mqtt.payload.Attributes;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.topic.TopicFilter;
import io.starling.router.port.SendResult;
import io.starling.router.port.SharedFrames;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.message.Unsubscribe;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of one client, and the delivery of their events.
 *
 * <p>The router sends an event once for each matching subscription, but the client gets one copy.
 * The oldest matching subscription delivers it. That one also existed when the event was routed, so
 * the rule needs no memory of earlier events.
 */
final class Subscriptions {

  private static final int[] NO_IDS = {};

  /** Another broker's form of a shared subscription. It would be accepted and get no message. */
  static final String QUEUE = "$queue/";

  private final MqttSession session;
  private final Filters filters = new Filters();
  private @Nullable SystemTopics systemTopics;
  private boolean usesNoLocal;
  private boolean isChanging;

  /** The filters whose retained messages wait for their stored subscription. */
  private @Nullable Queue<TopicFilter> deferredReplays;

  /** Whether the events that arrive now are the client's own. */
  private boolean isPublishing;

  Subscriptions(MqttSession session) {
    this.session = session;
  }

  /** Subscribes to a filter, and reports the outcome. */
  void subscribe(Packet.Subscription wanted, Consumer<Outcome> then) {
    Outcome refusal = refusalOf(wanted.filter());
    if (refusal != null) {
      then.accept(refusal);
      return;
    }
    if (wanted.filter().startsWith(Subscription.SHARED)) {
      session.stored().join(wanted, then);
      return;
    }
    Packet.SubscriptionOptions asked = wanted.options();
    Packet.SubscriptionOptions options =
        session.isBridge()
            ? new Packet.SubscriptionOptions(
                asked.qos(), true, true, asked.retainHandling(), asked.identifier())
            : asked;
    TopicFilter pattern = TopicFilter.of(wanted.filter());
    Filter present = find(pattern);
    subscribe(
        present == null ? firstChoice(pattern) : present.pattern(),
        options,
        outcome -> {
          PersistentSession persistent = session.persistent();
          if (persistent != null && !outcome.reason().isFailure()) {
            Subscription stored =
                new Subscription(wanted.filter(), filters.get(pattern) == null, options);
            boolean isNew = session.stored().put(stored);
            if (options.qos() > 0 && (isNew || hasDeferredReplay())) {
              persistent.lateEvents().subscribed(isNew);
            }
          }
          then.accept(outcome);
        });
  }

  private @Nullable Outcome refusalOf(String filter) {
    if (filter.startsWith(QUEUE)) {
      return Outcome.invalid(
          ReasonCode.TOPIC_FILTER_INVALID,
          QUEUE + " is not supported; subscribe to $share/GROUP/FILTER instead");
    }
    boolean isStored = session.persistent() != null || filter.startsWith(Subscription.SHARED);
    return isStored ? session.stored().refusalOf(filter) : null;
  }

  /** Returns whether a {@link FilterRequest} is running. */
  boolean isChanging() {
    return isChanging;
  }

  void setChanging(boolean isRunning) {
    isChanging = isRunning;
  }

  /** Returns false if the grants are certain to refuse a filter. */
  boolean mayBeAllowed(TopicFilter pattern) {
    return !isRefused(firstChoice(pattern)) || isFiltered(pattern);
  }

  /** Returns whether the grants allow only some topics of a filter, and the client gets those. */
  boolean isFiltered(TopicFilter pattern) {
    return session.handle().filtersSubscription(pattern.uri(), pattern.match());
  }

  /**
   * A filtered subscription follows later grants, so it is preferred. If the node refuses those,
   * the parent topic is omitted at once, so that no refusal is reported.
   */
  TopicFilter firstChoice(TopicFilter pattern) {
    TopicFilter narrower = secondChoice(pattern);
    return narrower != null && isRefused(pattern) && !isFiltered(pattern) ? narrower : pattern;
  }

  /**
   * Returns the fallback for a refused pattern, or null. A grant on the prefix {@code a.} allows
   * {@code a/#}, but without the parent topic {@code a}.
   */
  @Nullable TopicFilter secondChoice(TopicFilter pattern) {
    TopicFilter narrower = pattern.withoutParent();
    return narrower == null || isRefused(narrower) ? null : narrower;
  }

  private boolean isRefused(TopicFilter pattern) {
    return session.handle().refusesSubscription(pattern.uri(), pattern.match());
  }

  /** Asks the router whether the client can subscribe to a pattern, and reports any refusal. */
  void authorize(TopicFilter pattern, Consumer<@Nullable Outcome> then) {
    if (filters.get(pattern) != null) {
      then.accept(null);
      return;
    }
    long request = session.nextRequest();
    session.submit(
        request,
        new Subscribe(request, SubscribeOptions.DEFAULT.withMatch(pattern.match()), pattern.uri()),
        answer ->
            session
                .link()
                .execute(
                    () -> {
                      if (answer instanceof Subscribed done) {
                        session.submit(new Unsubscribe(session.nextRequest(), done.subscription()));
                      }
                      then.accept(answer instanceof Error error ? Outcome.of(error) : null);
                    }));
  }

  private void subscribe(
      TopicFilter pattern, Packet.SubscriptionOptions options, Consumer<Outcome> then) {
    Filter present = filters.get(pattern);
    boolean replays =
        switch (options.retainHandling()) {
          case ALWAYS -> true;
          case IF_NEW -> present == null;
          case NEVER -> false;
        };
    // A value that changed between the replay and the stored subscription would never arrive.
    boolean defers = replays && options.qos() > 0 && session.persistent() != null;
    long request = session.nextRequest();
    session.submit(
        request,
        new Subscribe(
            request,
            SubscribeOptions.DEFAULT.withMatch(pattern.match()).withGetRetained(replays && !defers),
            pattern.uri()),
        answer -> {
          if (answer instanceof Subscribed done) {
            long order = present == null ? request : present.order();
            add(new Filter(pattern, done.subscription(), order, options), replays);
            if (defers) {
              deferredReplays = deferredReplays == null ? new ArrayDeque<>() : deferredReplays;
              deferredReplays.add(pattern);
            }
            then.accept(new Outcome(ReasonCode.granted(options.qos()), ""));
          } else {
            refused(pattern, options, Outcome.of((Error) answer), then);
          }
        });
  }

  boolean hasDeferredReplay() {
    return deferredReplays != null;
  }

  /** Starts the next replay, now that every node queues the later messages of its filter. */
  void startDeferredReplay() {
    Queue<TopicFilter> waiting = Objects.requireNonNull(deferredReplays);
    TopicFilter pattern = waiting.remove();
    deferredReplays = waiting.isEmpty() ? null : waiting;
    Objects.requireNonNull(session.persistent()).lateEvents().replaying(pattern);
    session.handle().replayRetained(pattern.uri(), pattern.match());
  }

  private void add(Filter filter, boolean replays) {
    filters.put(filter);
    usesNoLocal |= filter.options().noLocal();
    if (SystemTopics.concern(filter.pattern())) {
      if (systemTopics == null) {
        systemTopics = new SystemTopics(session, filters);
      }
      systemTopics.subscribed(filter, replays);
    }
  }

  private void refused(
      TopicFilter pattern,
      Packet.SubscriptionOptions options,
      Outcome refusal,
      Consumer<Outcome> then) {
    TopicFilter narrower = secondChoice(pattern);
    if (refusal.reason() == ReasonCode.NOT_AUTHORIZED && narrower != null) {
      Consumer<Outcome> asWritten =
          retried -> then.accept(retried.reason().isFailure() ? refusal : retried);
      session.link().execute(() -> subscribe(narrower, options, asWritten));
    } else {
      then.accept(refusal);
    }
  }

  private @Nullable Filter find(TopicFilter pattern) {
    Filter whole = filters.get(pattern);
    TopicFilter narrower = pattern.withoutParent();
    return whole == null && narrower != null ? filters.get(narrower) : whole;
  }

  /** Ends the subscription to a filter, and reports the outcome. */
  void unsubscribe(String text, Consumer<Outcome> then) {
    boolean wasStored = session.hasStored() && session.stored().remove(text);
    Filter filter = find(TopicFilter.of(text));
    if (filter == null) {
      then.accept(
          new Outcome(wasStored ? ReasonCode.SUCCESS : ReasonCode.NO_SUBSCRIPTION_EXISTED, ""));
      return;
    }
    long request = session.nextRequest();
    session.submit(
        request,
        new Unsubscribe(request, filter.subscription()),
        _ -> {
          filters.remove(filter);
          then.accept(new Outcome(ReasonCode.SUCCESS, ""));
        });
  }

  /** The connection is gone. */
  void clear() {
    if (systemTopics != null) {
      systemTopics.stop();
    }
  }

  /** The router's session has ended. */
  void discardFilters() {
    filters.clear();
  }

  // Messages.

  /** Publishes a message of the client, which it gets back unless it asked for No Local. */
  void publish(long request, MqttMessage message) {
    boolean excludeMe = usesNoLocal && refusesOwn(message.topic().uri());
    isPublishing = true;
    try {
      session.submit(Publications.confirmed(request, message, excludeMe));
    } finally {
      isPublishing = false;
    }
  }

  private boolean refusesOwn(Uri topic) {
    List<Filter> matching = overlapOf(topic).filters();
    return !matching.isEmpty() && matching.stream().allMatch(filter -> filter.options().noLocal());
  }

  /** Returns whether a subscription has QoS 1 or 2, and gets its messages over cluster links. */
  boolean promisesDelivery(long subscription) {
    Filter filter = filters.get(subscription);
    return filter != null && filter.options().qos() > 0;
  }

  /** Returns the QoS at which an event is delivered. */
  int qosOf(Event event) {
    Filter via = filters.get(event.subscription());
    int granted = via == null ? 0 : overlapOf(via.topicOf(event)).qos();
    return Math.min(granted, Attributes.qos(event.details().attributes()));
  }

  SendResult deliver(Event event, @Nullable SharedFrames frames) {
    Filter via = filters.get(event.subscription());
    if (via == null) {
      return SendResult.CLOSED;
    }
    Uri topic = via.topicOf(event);
    boolean isReplayed = event.details().retained();
    Overlap overlap = isReplayed || !filters.hasSeveral() ? null : overlapOf(topic);
    Filter oldest = overlap == null ? null : overlap.oldest();
    if (oldest != null && oldest.order() < via.order()) {
      return SendResult.CLOSED;
    }
    MqttMessage message = session.loop().messageOf(event, topic);
    if (message == null) {
      return SendResult.UNREPRESENTABLE;
    }
    if (isReplayed && message.properties().expirySeconds() == 0) {
      return SendResult.CLOSED;
    }
    Delivery delivery =
        overlap != null && overlap.filters().size() > 1
            ? merged(message, overlap.filters())
            : through(via, message, isReplayed);
    PersistentSession persistent = session.persistent();
    return persistent == null
        ? session.outbound().send(delivery, frames)
        : persistent.deliver(event, delivery, frames);
  }

  boolean matches(Uri topic) {
    return !overlapOf(topic).filters().isEmpty();
  }

  /** Returns whether a topic matches one of some filters that the client still has. */
  boolean matches(Uri topic, Set<TopicFilter> among) {
    return overlapOf(topic).filters().stream().map(Filter::pattern).anyMatch(among::contains);
  }

  /** Returns the delivery of a message through one subscription. */
  static Delivery through(Filter filter, MqttMessage message, boolean isReplayed) {
    return through(filter.options(), message, isReplayed);
  }

  static Delivery through(
      Packet.SubscriptionOptions options, MqttMessage message, boolean isReplayed) {
    return new Delivery(
        message,
        Math.min(message.qos(), options.qos()),
        isReplayed || (message.retain() && options.retainAsPublished()),
        identifiers(options));
  }

  static int[] identifiers(Packet.SubscriptionOptions options) {
    return options.identifier() == 0 ? NO_IDS : new int[] {options.identifier()};
  }

  /** One copy has the highest QoS and all identifiers of the matching subscriptions. */
  private Delivery merged(MqttMessage message, List<Filter> overlapping) {
    List<Packet.SubscriptionOptions> all =
        overlapping.stream()
            .map(Filter::options)
            .filter(options -> !(isPublishing && options.noLocal()))
            .toList();
    int granted = all.stream().mapToInt(Packet.SubscriptionOptions::qos).max().orElse(0);
    return new Delivery(
        message,
        Math.min(message.qos(), granted),
        message.retain() && all.stream().anyMatch(Packet.SubscriptionOptions::retainAsPublished),
        all.stream()
            .mapToInt(Packet.SubscriptionOptions::identifier)
            .filter(id -> id != 0)
            .toArray());
  }

  private Overlap overlapOf(Uri topic) {
    return filters.overlapOf(topic, session.loop().matches);
  }
}
