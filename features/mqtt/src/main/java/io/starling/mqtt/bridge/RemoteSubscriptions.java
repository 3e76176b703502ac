package io.starling.mqtt.bridge;

import io.starling.kit.history.DurableHistories;
import io.starling.kit.report.Contact;
import io.starling.kit.report.Evidence;
import io.starling.kit.rule.RuleContext;
import io.starling.kit.rule.RuleCounts;
import io.starling.mqtt.packet.BrokerReason;
import io.starling.mqtt.packet.ClientPacketEncoder;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.packet.Version;
import io.starling.mqtt.topic.Topic;
import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the broker's subscriptions equal to a rule's incoming entries. One request is open at a
 * time, so a broker that refuses a filter by disconnecting shows which one it was.
 *
 * <p>In MQTT 5, every connection subscribes again, because a broker can keep a session and still
 * lose its subscriptions. In MQTT 3.1.1, that would repeat the retained messages. They cannot be
 * told from queued ones, whose retain flag some brokers keep, so a present session is trusted.
 *
 * <p>The checkpoint lists the filters that the broker has granted. From that list, a later job
 * knows what an edit has removed, and whether a missing session is a loss. It also lists the
 * recently removed filters, because the broker still sends what it had queued for them.
 *
 * <p>Threads: belongs to the rule's event loop, except for the {@code addTo} methods.
 */
final class RemoteSubscriptions {

  /** No message gets this packet identifier. */
  static final int PACKET_ID = 0xFFFF;

  private static final String LOST = "lost";
  private static final String REMOVED = "removed ";
  private static final Duration REMOVAL_KEPT = Duration.ofHours(1);
  private static final Backoff AFTER_REFUSAL =
      Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(15));

  /** The state of one filter. */
  private static final class FilterState {
    final String filter;

    /** Null if an edit has removed the filter. */
    final MqttRule.@Nullable In entry;

    long dueAt = System.nanoTime();
    int failures;
    boolean isSettled;
    boolean repeatsRetained;
    volatile boolean wasAnswered;
    volatile @Nullable String problem;

    FilterState(String filter, MqttRule.@Nullable In entry) {
      this.filter = filter;
      this.entry = entry;
    }
  }

  private final MqttRule rule;
  private final RuleContext context;
  private final ClientPacketEncoder encoder;
  private final String keyPrefix;

  /** The QoS of each filter that the broker has ever granted, or {@link #LOST}. */
  private final Map<String, String> granted = new ConcurrentSkipListMap<>();

  /** When the broker confirmed the removal of each filter, in Unix milliseconds. */
  private final Map<String, Long> removed = new ConcurrentSkipListMap<>();

  /** Its failure is a message that nothing explains. No later message shows a repair. */
  private final Contact topics = Contact.onDemand(System::nanoTime);

  private final List<FilterState> filters = new CopyOnWriteArrayList<>();
  private final Random random = new Random();
  private boolean isSessionPresent;
  private @Nullable FilterState requested;
  private long requestedAt;

  RemoteSubscriptions(MqttRule rule, RuleContext context, Map<String, String> checkpoint) {
    this.rule = rule;
    this.context = context;
    this.encoder = new ClientPacketEncoder(rule.version());
    this.keyPrefix =
        "filter " + rule.connection() + " " + Objects.toString(rule.clientId(), "") + " ";
    rule.in().forEach(entry -> filters.add(new FilterState(entry.mapping().filter(), entry)));
    if (!rule.in().isEmpty()) { // Otherwise the connection starts a clean session.
      checkpoint.keySet().stream()
          .filter(key -> key.startsWith(keyPrefix))
          .forEach(key -> granted.put(key.substring(keyPrefix.length()), checkpoint.get(key)));
    }
    checkpoint.keySet().stream()
        .filter(key -> key.startsWith(REMOVED))
        .forEach(
            key -> removed.put(key.substring(REMOVED.length()), Long.valueOf(checkpoint.get(key))));
    // These come last, so that a filter which replaces one of them misses no message.
    granted.keySet().stream()
        .filter(old -> filters.stream().noneMatch(it -> it.filter.equals(old)))
        .forEach(old -> filters.add(new FilterState(old, null)));
  }

  void connected(boolean hasSession) {
    isSessionPresent = hasSession;
    requested = null;
    if (!hasSession) {
      sessionLost();
    }
    for (FilterState state : filters) {
      MqttRule.In entry = state.entry;
      state.repeatsRetained = false;
      state.isSettled =
          rule.version() != Version.V5
              && entry != null
              && String.valueOf(entry.qos()).equals(granted.get(state.filter));
      state.wasAnswered |= state.isSettled;
    }
  }

  private void sessionLost() {
    granted.replaceAll((_, _) -> LOST);
    if (!granted.isEmpty() && rule.receivesReliably()) {
      context.lost(
          MqttBridgeLosses.SESSION_LOST,
          1,
          "the broker has lost the rule's session, so incoming messages may be missing");
    }
  }

  /** Sends the next request that is due, unless one is open. */
  void request(BrokerChannel channel) {
    for (int i = 0; i < filters.size() && requested == null; i++) {
      FilterState state = filters.get(i);
      if (!state.isSettled && System.nanoTime() - state.dueAt >= 0) {
        requested = state;
        requestedAt = System.nanoTime();
        MqttRule.In entry = state.entry;
        if (entry == null) {
          encoder.unsubscribe(channel.output(), PACKET_ID, state.filter);
        } else {
          encoder.subscribe(channel.output(), PACKET_ID, subscription(entry));
        }
      }
    }
  }

  private Packet.Subscription subscription(MqttRule.In entry) {
    Packet.RetainHandling handling =
        wantsRetained(entry) ? Packet.RetainHandling.IF_NEW : Packet.RetainHandling.NEVER;
    return new Packet.Subscription(
        entry.mapping().filter(),
        new Packet.SubscriptionOptions(entry.qos(), true, true, handling, 0));
  }

  /** After a lost session, retained messages restore the state. A history would get them twice. */
  private boolean wantsRetained(MqttRule.In entry) {
    TopicMapping mapping = entry.mapping();
    return !granted.containsKey(mapping.filter())
        || (!isSessionPresent
            && !DurableHistories.mayStoreAny(
                context.realms().directory().realm(rule.realm()),
                mapping.match(),
                mapping.local()));
  }

  /** Returns whether an entry's messages with the retain flag are unwanted repeats. */
  boolean repeatsRetained(MqttRule.In entry) {
    return filters.get(rule.in().indexOf(entry)).repeatsRetained;
  }

  /**
   * Counts a message that no entry matches. Returns the problem, or null if an edit explains it.
   */
  @Nullable String unmatched(Topic topic) {
    if (Stream.concat(granted.keySet().stream(), recentlyRemoved().keySet().stream())
        .anyMatch(filter -> TopicMapping.matches(filter, topic.name()))) {
      context.counts().skip(MqttBridgeLosses.UNMATCHED, 1);
      return null;
    }
    String problem =
        "the broker has sent a message under the topic "
            + RuleCounts.shorten(topic.name())
            + ", which no entry matches; if the broker rewrites topics, use its spelling in remote,"
            + " and otherwise give the rule a new client_id";
    topics.failed(problem);
    context.lost(MqttBridgeLosses.UNEXPECTED_TOPIC, 1, problem);
    return problem;
  }

  private Map<String, Long> recentlyRemoved() {
    long oldest = System.currentTimeMillis() - REMOVAL_KEPT.toMillis();
    removed.values().removeIf(at -> at < oldest);
    return removed;
  }

  boolean isWaiting() {
    return requested != null;
  }

  boolean isOverdue(long limit) {
    return requested != null && requestedAt - limit < 0;
  }

  /** Handles SUBACK or UNSUBACK. */
  void answered(BrokerReason reason) {
    FilterState state = requested;
    if (state == null) {
      return;
    }
    MqttRule.In entry = state.entry;
    if (reason.isFailure()) {
      postpone(state, "the broker refuses it: " + reason, AFTER_REFUSAL);
      return;
    }
    requested = null;
    if (entry == null) {
      removed.put(state.filter, System.currentTimeMillis());
      granted.remove(state.filter);
      filters.remove(state);
      return;
    }
    // In a new session of MQTT 3.1.1, only the repeated messages have the retain flag.
    state.repeatsRetained =
        rule.version() != Version.V5 && !isSessionPresent && !wantsRetained(entry);
    state.isSettled = true;
    state.failures = 0;
    state.problem =
        reason.code() < entry.qos()
            ? "the broker grants only QoS 0; set qos: 0 to accept that"
            : null;
    state.wasAnswered = true;
    granted.put(state.filter, String.valueOf(Math.min(reason.code(), entry.qos())));
  }

  /** Returns whether the end of the connection can be the answer to a request. */
  boolean blame(String reason) {
    FilterState state = requested;
    if (state != null) {
      postpone(state, reason, OutgoingTopic.AFTER_DISCONNECT);
    }
    return state != null;
  }

  private void postpone(FilterState state, String problem, Backoff pauses) {
    requested = null;
    state.problem = problem;
    state.dueAt = System.nanoTime() + pauses.delay(++state.failures, random).toNanos();
  }

  /** Unsubscribes from everything, without waiting for answers. */
  void removeAll(BrokerChannel channel) {
    int packetId = PACKET_ID;
    for (String filter : granted.keySet()) {
      encoder.unsubscribe(channel.output(), packetId--, filter);
    }
  }

  void addTo(Map<String, String> checkpoint) {
    granted.forEach((filter, qos) -> checkpoint.put(keyPrefix + filter, qos));
    recentlyRemoved().forEach((filter, at) -> checkpoint.put(REMOVED + filter, at.toString()));
  }

  void addTo(Evidence evidence) {
    evidence.partner(topics);
    for (FilterState state : filters) {
      evidence.part(
          (state.entry == null ? "unsubscribing from " : "subscription to ") + state.filter,
          new Evidence().connecting(!state.wasAnswered).obstacle(state.problem));
    }
  }
}
