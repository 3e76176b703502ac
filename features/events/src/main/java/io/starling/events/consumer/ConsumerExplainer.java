package io.starling.events.consumer;

import io.starling.administration.Check;
import io.starling.administration.Explainer;
import io.starling.events.consumer.definition.CreatorRights;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.running.Consumers;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.Fate;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.util.List;

/** Explains to {@code starling why event} what the consumer of a name does with an event. */
record ConsumerExplainer(Consumers consumers) implements Explainer {

  @Override
  public List<Queue> queues(Uri realm, Uri topic, String subscriber, Receivers receivers) {
    return consumers.definitions().in(realm).stream()
        .filter(consumer -> consumer.name().equals(subscriber))
        .map(it -> new Queue(null, 0, check(it, topic, receivers), "is queued for the consumer"))
        .toList();
  }

  private Check check(Definition consumer, Uri topic, Receivers receivers) {
    String name = consumer.subject().label();
    Uri pattern = consumer.document().topic();
    String reads = name + " reads " + pattern + " (" + consumer.document().match().wireName() + ")";
    if (!TopicMatch.matches(consumer.document().match(), pattern, topic)) {
      return Check.fails("consumer", reads, "check the topic against the consumer's document")
          .causedBy(Fate.NO_SUBSCRIPTION);
    }
    if (!consumers.hasHistory(consumer)) {
      return Check.fails(
          "history",
          reads + ", which has no durable history",
          "add one with `starling history set`");
    }
    CreatorRights rights = consumers.rightsOf(consumer);
    String refusal = rights.refusal();
    if (refusal != null) {
      return Check.fails("right", name + " waits, because " + refusal, Fate.NOT_AUTHORIZED);
    }
    if (!rights.isAmong(receivers)) {
      return Check.fails("lists", name + " is excluded by the PUBLISH options", Fate.NOT_LISTED);
    }
    boolean isPaused = consumer.pause() != Definition.Pause.NONE;
    return Check.passes("consumer", reads + (isPaused ? ", once it is resumed" : ""));
  }
}
