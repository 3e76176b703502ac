package io.starling.mqtt.bridge;

import io.starling.mqtt.topic.Topic;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * Pairs a topic of the realm with a topic of the remote broker, or a prefix with a prefix. The
 * levels after a prefix are converted as the MQTT server converts them.
 *
 * @param local ends with a dot if it is a prefix
 * @param localName the MQTT name of {@code local}
 * @param remote ends with a slash if it is a prefix, or is empty for all topics
 */
record TopicMapping(MatchPolicy match, Uri local, String localName, String remote) {

  /** Returns null if the local topic has no MQTT name. */
  static @Nullable TopicMapping of(MatchPolicy match, Uri local, String remote) {
    String text = local.text();
    boolean isPrefix = match == MatchPolicy.PREFIX;
    Topic topic = Topic.of(isPrefix ? Uri.of(text.substring(0, text.length() - 1)) : local);
    return topic == null
        ? null
        : new TopicMapping(match, local, topic.name() + (isPrefix ? "/" : ""), remote);
  }

  /** Returns the filter that subscribes to the remote topics. */
  String filter() {
    return match == MatchPolicy.PREFIX ? remote + "#" : remote;
  }

  /** Returns whether the {@link #filter} matches a topic. */
  boolean covers(String name) {
    return match == MatchPolicy.EXACT ? name.equals(remote) : isBelow(remote, name);
  }

  /** Returns whether a filter that some mapping has returned matches a topic. */
  static boolean matches(String filter, String name) {
    return filter.endsWith("#")
        ? isBelow(filter.substring(0, filter.length() - 1), name)
        : name.equals(filter);
  }

  /** {@code a/#} also matches {@code a}. */
  private static boolean isBelow(String prefix, String name) {
    return prefix.isEmpty()
        ? !name.startsWith("$")
        : name.startsWith(prefix) || name.equals(withoutSlash(prefix));
  }

  /** Returns whether the filter matches all topics of another mapping's filter. */
  boolean includes(TopicMapping other) {
    return covers(other.remote)
        && (match == MatchPolicy.PREFIX || other.match == MatchPolicy.EXACT);
  }

  /** Returns whether the filters of two mappings have a topic in common. */
  boolean overlaps(TopicMapping other) {
    return covers(other.remote) || other.covers(remote);
  }

  /** Returns whether a message that comes in by another mapping goes out by this one to it. */
  boolean returns(TopicMapping incoming) {
    String shared =
        localName.length() > incoming.localName.length() ? localName : incoming.localName;
    return coversLocal(shared)
        && incoming.coversLocal(shared)
        && incoming.covers(remote + shared.substring(localName.length()));
  }

  private boolean coversLocal(String name) {
    return match == MatchPolicy.PREFIX ? name.startsWith(localName) : name.equals(localName);
  }

  /** Returns the local topic for one that the filter matches; null if its name is too long. */
  @Nullable Topic toLocal(Topic topic) {
    String name = topic.name();
    return topicOrNull(
        name.startsWith(remote)
            ? localName + name.substring(remote.length())
            : withoutSlash(localName));
  }

  /** Returns the remote topic for a matching URI; null if MQTT has no name for it. */
  @Nullable Topic toRemote(Uri uri) {
    Topic topic = Topic.of(uri);
    return topic == null ? null : topicOrNull(remote + topic.name().substring(localName.length()));
  }

  private static @Nullable Topic topicOrNull(String name) {
    return Topic.isName(name) ? Topic.of(name) : null;
  }

  private static String withoutSlash(String prefix) {
    return prefix.substring(0, prefix.length() - 1);
  }
}
