package io.starling.mqtt.persistent.state;

import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.topic.TopicFilter;
import java.util.Objects;

/**
 * A stored subscription.
 *
 * @param filter as the client wrote it, including a {@code $share/GROUP/} prefix
 * @param excludesParent whether {@code a/#} was granted without the topic {@code a}
 */
public record Subscription(
    String filter, boolean excludesParent, Packet.SubscriptionOptions options) {

  /** The prefix of a shared subscription's filter. */
  public static final String SHARED = "$share/";

  /** The prefix of a filter that registers a procedure. */
  public static final String PROCEDURE = "$rpc/";

  private static final int OVERHEAD_BYTES = 340;

  /** Drops Retain Handling, because a restored subscription gets no retained messages. */
  public Subscription {
    options =
        new Packet.SubscriptionOptions(
            options.qos(),
            options.noLocal(),
            options.retainAsPublished(),
            Packet.RetainHandling.NEVER,
            options.identifier());
  }

  /** Returns the approximate heap that a subscription to a filter takes, including its route. */
  public static long memoryOf(String filter) {
    return OVERHEAD_BYTES + 4L * filter.length();
  }

  /** Returns whether the subscriber is a member of a group. */
  public boolean isShared() {
    return filter.startsWith(SHARED);
  }

  /** Returns whether the client serves a procedure. Calls are not queued. */
  public boolean isProcedure() {
    return filter.startsWith(PROCEDURE);
  }

  /** Returns whether matching messages are queued. QoS 0 queues nothing, except for a group. */
  boolean hasQueue() {
    return isShared() || (options.qos() > 0 && !isProcedure());
  }

  /** Returns the group's name, or an empty string if there is none. */
  public String group() {
    int end = filter.indexOf('/', SHARED.length());
    return isShared() && end > 0 ? filter.substring(SHARED.length(), end) : "";
  }

  /** Returns the filter without a group. */
  public String topicFilter() {
    return withoutGroup(filter);
  }

  /** Returns a filter without its {@code $share/GROUP/}, if it has one. */
  public static String withoutGroup(String filter) {
    int end = filter.startsWith(SHARED) ? filter.indexOf('/', SHARED.length()) : -1;
    return end > SHARED.length() ? filter.substring(end + 1) : filter;
  }

  /** Returns the pattern of the topics that the subscription matches. */
  public TopicFilter pattern() {
    TopicFilter whole = TopicFilter.of(topicFilter());
    return excludesParent ? Objects.requireNonNull(whole.withoutParent()) : whole;
  }
}
