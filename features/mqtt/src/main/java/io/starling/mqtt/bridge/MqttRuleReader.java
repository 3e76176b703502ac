package io.starling.mqtt.bridge;

import io.starling.kit.document.Reading;
import io.starling.kit.history.Durability;
import io.starling.kit.rule.OutgoingEntry;
import io.starling.mqtt.packet.Version;
import io.starling.mqtt.topic.Topic;
import io.starling.router.port.UriPatterns;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a rule from its keys, and checks what their declarations cannot. */
final class MqttRuleReader {

  private static final int ENTRIES_MAX = 32;
  private static final int NAME_MAX = 1024;

  private MqttRuleReader() {}

  static MqttRule read(Map<String, @Nullable Object> document, Reading reading) {
    Location at = reading.locate(document);
    MqttRuleKeys keys = at.bind(MqttRuleKeys.class);
    at.refuseEmpty("name", "realm", "connection", "client_id");
    Uri realm = Uri.of(keys.realm());
    at.require(
        !at.has("realm") || reading.hasRealm().test(realm), "realm", "there is no realm " + realm);
    Version version = keys.protocol().equals("3.1.1") ? Version.V3_1_1 : Version.V5;
    if (version != Version.V5) {
      at.refuse("has no effect in MQTT 3.1.1, where the broker decides", "session_expiry");
    }
    int entries = keys.out().size() + keys.in().size();
    if (entries == 0 || entries > ENTRIES_MAX) {
      at.error("a rule needs 1 to " + ENTRIES_MAX + " entries in total in 'out' and 'in'");
    }
    MqttRule rule =
        new MqttRule(
            keys.name(),
            realm,
            keys.connection(),
            version,
            keys.clientId(),
            keys.sessionExpiry(),
            keys.out().stream().flatMap(it -> Stream.ofNullable(out(it))).toList(),
            keys.in().stream().flatMap(it -> Stream.ofNullable(in(it))).toList(),
            document,
            Map.of());
    if (entries <= ENTRIES_MAX && entries == rule.out().size() + rule.in().size()) {
      checkOverlaps(rule, at);
    }
    return rule;
  }

  private static void checkOverlaps(MqttRule rule, Location at) {
    List<? extends OutgoingEntry> durable = rule.durableEntries();
    if (durable.stream().map(OutgoingEntry::key).distinct().count() < durable.size()) {
      at.error("out", "has two durable entries for one topic; put one into a second rule");
    }
    for (int i = 0; i < rule.in().size(); i++) {
      TopicMapping mapping = rule.in().get(i).mapping();
      Location entry = at.child("in").item(i);
      if (rule.in().subList(0, i).stream().anyMatch(it -> it.mapping().overlaps(mapping))) {
        entry.error("remote", "overlaps an earlier entry, so the broker could send messages twice");
      }
      if (rule.version() != Version.V5
          && rule.out().stream().anyMatch(it -> it.mapping().overlaps(mapping))) {
        entry.error(
            "remote",
            "overlaps an entry of 'out', and MQTT 3.1.1 would echo the rule's own messages; use"
                + " separate remote topics, or protocol: 5");
      }
    }
  }

  private static MqttRule.@Nullable Out out(MqttRuleKeys.Out keys) {
    Location at = keys.at();
    Durability durability = Durability.of(keys.durable(), keys.qos() > 0);
    at.require(!durability.isDurable() || keys.qos() > 0, "qos", "must be 1 for a durable entry");
    if (keys.deadLetter() != null) {
      at.refuse("has no effect with dead_letter", "on_failure");
    }
    Uri deadLetter = deadLetter(at, keys.deadLetter());
    TopicMapping mapping = mapping(at, keys.match(), keys.topic(), keys.remote());
    return mapping == null
        ? null
        : new MqttRule.Out(
            mapping, keys.qos(), keys.retain(), durability, keys.onFailure(), deadLetter);
  }

  private static MqttRule.@Nullable In in(MqttRuleKeys.In keys) {
    Location at = keys.at();
    at.require(
        !keys.remote().startsWith("$share/"),
        "remote",
        "cannot be a shared subscription; only one node runs the rule, so it needs none");
    if (keys.match() == MqttRuleKeys.Match.EXACT && keys.remote().endsWith("/")) {
      at.report(
          Severity.WARNING,
          "remote",
          "ends with a slash, and matches only that topic; for those below it, add match: prefix");
    }
    Uri deadLetter = deadLetter(at, keys.deadLetter());
    TopicMapping mapping = mapping(at, keys.match(), keys.topic(), keys.remote());
    return mapping == null ? null : new MqttRule.In(mapping, keys.qos(), keys.retain(), deadLetter);
  }

  private static @Nullable Uri deadLetter(Location at, @Nullable String topic) {
    return topic == null || report(at, "dead_letter", topicMistake(MatchPolicy.EXACT, topic))
        ? null
        : Uri.of(topic);
  }

  /** Returns null after an error. */
  private static @Nullable TopicMapping mapping(
      Location at, MqttRuleKeys.Match written, String topic, String remote) {
    MatchPolicy match =
        written == MqttRuleKeys.Match.PREFIX ? MatchPolicy.PREFIX : MatchPolicy.EXACT;
    boolean isTopicWrong = !at.has("topic") || report(at, "topic", topicMistake(match, topic));
    boolean isRemoteWrong = !at.has("remote") || report(at, "remote", remoteMistake(match, remote));
    if (isTopicWrong || isRemoteWrong) {
      return null;
    }
    TopicMapping mapping = TopicMapping.of(match, Uri.of(topic), remote);
    at.require(mapping != null, "topic", "is reserved for the router, or has no MQTT name");
    return mapping;
  }

  private static boolean report(Location at, String key, @Nullable String mistake) {
    if (mistake != null) {
      at.error(key, mistake);
    }
    return mistake != null;
  }

  private static @Nullable String topicMistake(MatchPolicy match, String topic) {
    if (topic.isEmpty() || topic.length() > NAME_MAX) {
      return "must have 1 to " + NAME_MAX + " characters";
    }
    String mistake = UriPatterns.mistake(match, Uri.of(topic));
    return mistake == null && match == MatchPolicy.PREFIX && !topic.endsWith(".")
        ? "a prefix must end with a dot; write '" + topic + ".'"
        : mistake;
  }

  private static @Nullable String remoteMistake(MatchPolicy match, String remote) {
    boolean isPrefix = match == MatchPolicy.PREFIX;
    if (remote.isEmpty()) {
      return isPrefix ? null : "is empty, which needs match: prefix";
    }
    if (remote.length() > NAME_MAX || !Topic.isMqttString(remote)) {
      return "is not an MQTT topic of up to " + NAME_MAX + " characters";
    }
    if (!Topic.isName(remote)) {
      return "cannot have wildcards; write '" + remote.split("[+#]", 2)[0] + "' with match: prefix";
    }
    return isPrefix && !remote.endsWith("/")
        ? "a prefix must end with a slash; write '" + remote + "/'"
        : null;
  }
}
