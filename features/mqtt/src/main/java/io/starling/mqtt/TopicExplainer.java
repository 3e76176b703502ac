package io.starling.mqtt;

import io.starling.administration.Check;
import io.starling.administration.Explainer;
import io.starling.mqtt.node.StoreThread;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.session.MqttRealm;
import io.starling.mqtt.session.MqttService;
import io.starling.mqtt.topic.Topic;
import io.starling.mqtt.topic.TopicFilter;
import io.starling.wamp.uri.Uri;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets {@code starling why} accept MQTT topics, and explains how a URI appears to MQTT clients. */
record TopicExplainer(MqttService service, StoreThread sessions) implements Explainer {

  private static final String RULE = "mqtt";

  /** A name without a slash or a space is read as a URI, because its dots could mean either. */
  @Override
  public @Nullable Uri resolve(String name) {
    boolean looksLikeTopic = name.contains("/") || name.contains(" ");
    String prefix = Subscription.PROCEDURE;
    String topic = name.startsWith(prefix) ? name.substring(prefix.length()) : name;
    return looksLikeTopic && sessions.isRunning() && Topic.isName(topic)
        ? Topic.of(topic).uri()
        : null;
  }

  @Override
  public List<Check> onEvent(Uri realm, Uri uri, String publisher, String subscriber) {
    if (service.realms().stream().map(MqttRealm::uri).noneMatch(realm::equals)) {
      return List.of();
    }
    Topic topic = Topic.of(uri);
    if (topic != null) {
      String note = topic.isSpecial() ? "; filters that start with + or # do not match it" : "";
      return List.of(Check.passes(RULE, "MQTT clients use the topic " + topic + note));
    }
    if (uri.text().contains("/") && TopicFilter.isLegal(uri.text()) && !Topic.isName(uri.text())) {
      return List.of(
          Check.fails(
              RULE,
              uri + " is a topic filter, and no MQTT client can publish or receive it",
              "name one topic that the filter matches"));
    }
    return List.of(
        Check.passes(RULE, "no MQTT topic has this URI, so only WAMP sessions can receive it"));
  }
}
