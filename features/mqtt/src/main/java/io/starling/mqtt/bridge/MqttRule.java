package io.starling.mqtt.bridge;

import io.starling.administration.MqttDeadLetters;
import io.starling.kit.history.Durability;
import io.starling.kit.rule.BrokerRule;
import io.starling.kit.rule.OutgoingEntry;
import io.starling.kit.rule.OutgoingEntry.OnFailure;
import io.starling.kit.rule.RealmMark;
import io.starling.mqtt.packet.Version;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A document that connects one realm with one remote broker.
 *
 * @param clientId null unless the rule names one
 * @param starts also has the rule's {@link #INCARNATION}
 */
record MqttRule(
    String name,
    Uri realm,
    String connection,
    Version version,
    @Nullable String clientId,
    Duration sessionExpiry,
    List<Out> out,
    List<In> in,
    Map<String, @Nullable Object> document,
    Map<String, String> starts)
    implements BrokerRule {

  /**
   * The key of a random suffix for the default client id. With it, a rule does not get the session
   * of a deleted rule of the same name, whose messages can belong to a deleted realm.
   */
  static final String INCARNATION = "incarnation";

  /**
   * Events that are sent to the broker.
   *
   * @param retain null for the flag that an MQTT publisher has set
   */
  record Out(
      TopicMapping mapping,
      int qos,
      @Nullable Boolean retain,
      Durability durability,
      @Nullable OnFailure chosenOnFailure,
      @Nullable Uri deadLetter)
      implements OutgoingEntry {

    @Override
    public Uri topic() {
      return mapping.local();
    }

    @Override
    public MatchPolicy match() {
      return mapping.match();
    }

    Out with(Durability other) {
      return new Out(mapping, qos, retain, other, chosenOnFailure, deadLetter);
    }
  }

  /**
   * Messages that are published as events.
   *
   * @param retain null for the flag that the remote publisher has set
   */
  record In(TopicMapping mapping, int qos, @Nullable Boolean retain, @Nullable Uri deadLetter) {}

  /** An event from one broker can still go to another. */
  @Override
  public RealmMark.Scope echoScope() {
    return new RealmMark.Scope("mqtt", "mqtt-bridge " + realm + " " + connection);
  }

  @Override
  public List<Uri> deadLetterTopics() {
    return Stream.concat(
            BrokerRule.super.deadLetterTopics().stream(),
            in.stream().flatMap(entry -> Stream.ofNullable(entry.deadLetter())))
        .toList();
  }

  /** Returns the topic that keeps the incoming messages which have no {@code dead_letter}. */
  Uri ownDeadLetters() {
    return MqttDeadLetters.topicOf(name);
  }

  /** Returns the client id. The default is the same on all nodes, and differs between clusters. */
  String clientIdWith(RealmMark mark) {
    String hash = mark.text().substring(mark.text().indexOf(':') + 1);
    return clientId != null
        ? clientId
        : "starling-" + name + "-" + hash + starts.getOrDefault(INCARNATION, "");
  }

  /** Returns whether the broker queues messages while the rule is disconnected. */
  boolean receivesReliably() {
    return in.stream().anyMatch(entry -> entry.qos() > 0);
  }

  /** Returns whether this rule takes all messages that the broker queues for another version. */
  boolean receivesAllOf(MqttRule before) {
    return before.in.stream()
        .filter(old -> old.qos() > 0)
        .allMatch(old -> in.stream().anyMatch(entry -> entry.mapping().includes(old.mapping())));
  }

  /** Returns whether this rule sends what another one publishes to a topic that it came from. */
  boolean sendsBackEventsOf(MqttRule other) {
    return realm.equals(other.realm)
        && other.in.stream()
            .anyMatch(from -> out.stream().anyMatch(to -> to.mapping().returns(from.mapping())));
  }

  /** Compares this rule with another version of it. */
  boolean sharesSessionWith(MqttRule other) {
    return connection.equals(other.connection) && Objects.equals(clientId, other.clientId);
  }

  MqttRule withStarts(Map<String, String> positions) {
    return new MqttRule(
        name,
        realm,
        connection,
        version,
        clientId,
        sessionExpiry,
        out.stream().map(it -> it.with(durability(it, positions))).toList(),
        in,
        document,
        Map.copyOf(positions));
  }
}
