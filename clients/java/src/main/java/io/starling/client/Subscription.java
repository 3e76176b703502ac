package io.starling.client;

import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.uri.MatchPolicy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client's subscription. It lasts until {@link #unsubscribe()}, until the router revokes it, or
 * until the client is closed. After a reconnect, it is restored with a new id.
 *
 * <p>May be used from any thread.
 */
public final class Subscription {

  private static final Logger LOG = LoggerFactory.getLogger(Subscription.class);

  /** An event's approximate size without its arguments. */
  private static final int EVENT_BYTES = 256;

  private final SubscribeRequest request;
  private final EventHandler handler;
  private final Lane lane;
  private final Verbs verbs;
  private final AtomicLong waitingBytes = new AtomicLong();
  private final AtomicBoolean hasExcessGap = new AtomicBoolean();
  private volatile @Nullable Loads loads;
  private volatile long id;
  private volatile boolean active = true;
  private volatile @Nullable String startPosition;

  // Only the home loop uses the remaining fields.
  private final boolean isRecovering;
  private final Position position = new Position();
  private boolean awaitsRetained;
  private boolean isSeparate;
  private long dropped;

  /** Waits for the next SUBSCRIBED, because a load before that would leave another gap. */
  private @Nullable Gap deferredGap;

  /** Counts the events dropped since the last accepted one, until the gap is reported. */
  private @Nullable AtomicLong overflow;

  Subscription(
      SubscribeRequest request,
      EventHandler handler,
      Lane lane,
      Verbs verbs,
      boolean isRecovering) {
    this.request = request;
    this.handler = handler;
    this.lane = lane;
    this.verbs = verbs;
    this.isRecovering = isRecovering && !(handler instanceof MapReplica); // A map reloads instead.
    this.awaitsRetained = request.options().getRetained();
    this.isSeparate = request.options().has(SubscribeOptions.SEPARATE);
  }

  /** Returns the original request. */
  public SubscribeRequest request() {
    return request;
  }

  /** Returns the topic or pattern. */
  public String topic() {
    return request.topic();
  }

  /** Returns the id in the current session, or 0 if there is none. */
  public long id() {
    return id;
  }

  /**
   * Returns the position before the first event, if the topic is durable and the client is
   * {@linkplain ClientConfig.Builder#recovering recovering}. See {@link Event#position}.
   */
  public Optional<String> startPosition() {
    return Optional.ofNullable(startPosition);
  }

  /** Returns true until the subscription ends. */
  public boolean isActive() {
    return active;
  }

  /** Returns the approximate size of the events that the handler has not finished. */
  public long waitingBytes() {
    return waitingBytes.get();
  }

  /**
   * Ends the subscription. The handler gets no more events, but a running call finishes. The future
   * completes when the router has confirmed the request.
   */
  public CompletableFuture<@Nullable Void> unsubscribe() {
    active = false;
    return verbs.unsubscribe(this);
  }

  MatchPolicy match() {
    return request.options().match();
  }

  EventHandler handler() {
    return handler;
  }

  Lane lane() {
    return lane;
  }

  /** Queues an event for the handler, or returns false if the queue is full. Home loop only. */
  boolean offer(Event event, long bytesMax, Consumer<Event> handle) {
    if (handler instanceof MapReplica) {
      handle.accept(event);
      return true;
    }
    long bytes = (long) EVENT_BYTES + event.size();
    boolean isTaken =
        waitingBytes.getAndAdd(bytes) < bytesMax
            && lane.offer(
                () -> {
                  try {
                    if (isRecovering) {
                      Gap.before(this, event.details().attributes()).ifPresent(this::tell);
                    }
                    handle.accept(event);
                  } finally {
                    waitingBytes.addAndGet(-bytes);
                  }
                });
    if (isTaken) {
      overflow = null;
    } else {
      waitingBytes.addAndGet(-bytes);
    }
    return isTaken;
  }

  void bind(long newId) {
    id = newId;
    if (newId != 0 && handler instanceof MapReplica<?> map) {
      map.subscribed();
    }
    Gap due = deferredGap;
    deferredGap = null;
    if (due != null) {
      missed(due);
    }
  }

  void loadWith(StateLoader loader) {
    loads = new Loads(this, loader);
  }

  /** Returns whether it has an id and a position of its own at the router. */
  boolean isSeparate() {
    return isSeparate;
  }

  void separate() {
    isSeparate = true;
  }

  boolean isSupportedBy(SessionInfo session) {
    return !isSeparate || session.hasExtension("separate");
  }

  Position position() {
    return position;
  }

  /** Takes the position from the details of SUBSCRIBED or of an event, if it follows positions. */
  void advance(Map<String, Object> details) {
    if (isRecovering || request.hasAfter()) {
      position.advance(details);
    }
  }

  /** Records where a new subscription starts. */
  void started() {
    startPosition = position.place();
    if (loads != null) {
      lane.add(loads::untilSuccess);
    }
  }

  /** Returns whether it accepts the position of other subscriptions of its topic. */
  boolean sharesPosition() {
    return isRecovering && !request.hasAfter();
  }

  /** Returns the options of the next SUBSCRIBE. */
  SubscribeOptions nextOptions(SessionInfo session) {
    if (handler instanceof MapReplica<?> map) {
      return map.options(request.options(), session);
    }
    Map<String, Object> attributes = new HashMap<>(request.options().attributes());
    String place = position.place();
    if (place != null) {
      attributes.put(SubscribeRequest.AFTER, place);
    }
    if (isRecovering && session.hasExtension("subscribe_details")) {
      attributes.put(SubscribeOptions.DETAILS, true);
      attributes.putIfAbsent(SubscribeRequest.AFTER, "latest");
    }
    if (isRecovering && session.hasExtension("history_gaps")) {
      attributes.put(SubscribeOptions.HISTORY_GAPS, true);
    }
    if (isRecovering && session.hasExtension("gaps")) {
      attributes.put(SubscribeOptions.GAPS, true);
    }
    if (isRecovering && awaitsRetained && session.hasExtension("retained_end")) {
      attributes.put(SubscribeOptions.RETAINED_END, true);
    }
    if (isRecovering && awaitsRetained && request.hasAfter()) {
      attributes.put(SubscribeOptions.RETAINED_ONCE, true);
    }
    if (isSeparate) {
      attributes.put(SubscribeOptions.SEPARATE, true);
    }
    return request.options().withGetRetained(awaitsRetained).withAttributes(attributes);
  }

  boolean awaitsRetained() {
    return awaitsRetained;
  }

  /** Returns whether an event that has arrived is for the handler. */
  boolean needs(long publication, EventDetails details) {
    // Another subscription of the topic may have asked for the retained events.
    boolean isForAnother =
        isRecovering
            && details.retained()
            && !awaitsRetained
            && !request.options().attributes().containsKey("x_retain_as_published");
    return !isForAnother && position.needs(publication);
  }

  void retainedEnded(long omitted) {
    if (handler instanceof MapReplica<?> map) {
      map.setLoaded(true);
    } else if (awaitsRetained && !position.isBehind()) {
      awaitsRetained = !isRecovering;
      lane.add(() -> handler.retainedEnded(omitted));
    }
  }

  /** Called in a new session, before the subscription is restored. */
  void reconnected() {
    if (position.place() == null && !request.hasAfter()) {
      missed(Gap.ofUnknownSize(this, Gap.Cause.DISCONNECTED));
      awaitsRetained = request.options().getRetained();
    }
  }

  /** Gives up a position that the router has refused; returns false if the subscription ends. */
  boolean startOver() {
    if (!sharesPosition() || position.place() == null) {
      return false;
    }
    missed(Gap.ofUnknownSize(this, Gap.Cause.DELETED));
    position.forget();
    awaitsRetained = request.options().getRetained();
    return true;
  }

  /** Reports a gap. The gaps that find the lane full share one notice. */
  void missed(Gap gap) {
    if (loads != null && id == 0) {
      deferredGap = gap;
    } else if (isRecovering && !lane.offer(() -> tell(gap)) && !hasExcessGap.getAndSet(true)) {
      lane.add(
          () -> {
            hasExcessGap.set(false);
            tell(Gap.ofUnknownSize(this, gap.cause()));
          });
    }
  }

  /** Reports an event that was dropped from a full queue. Consecutive drops share a notice. */
  void overflowed() {
    if (!isRecovering) {
      return;
    }
    AtomicLong count = overflow == null ? new AtomicLong() : overflow;
    overflow = count;
    if (count.getAndIncrement() == 0) {
      lane.add(() -> tell(new Gap(this, Gap.Cause.OVERFLOW, OptionalLong.of(count.getAndSet(0)))));
    }
  }

  private void tell(Gap gap) {
    try {
      if (active) {
        handler.gap(gap);
      }
    } catch (RuntimeException e) {
      LOG.atWarn().addKeyValue("uri", topic()).setCause(e).log("a gap handler failed");
    }
    if (loads != null) {
      loads.untilSuccess();
    }
  }

  void end() {
    active = false;
    id = 0;
  }

  /** Counts a dropped event; only on the home loop. */
  long countDropped() {
    return ++dropped;
  }

  @Override
  public String toString() {
    return "subscription " + id + " to " + topic() + " (" + match().wireName() + ")";
  }
}
