package io.starling.router.broker;

import io.starling.router.loop.Peer;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.meta.Argument;
import io.starling.router.meta.CallerAccess;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.Signature;
import io.starling.router.meta.SlicedList;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.BuiltInProcedure;
import io.starling.router.port.Descriptions;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Rules;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The procedures {@code starling.topic...}, which list topics and return their retained events.
 * They need no grant, because a caller sees only topics that it may subscribe to.
 *
 * <p>Threads: belongs to one loop.
 */
final class TopicMeta {

  private final Rules rules;
  private final RetainedEvents retained;
  private final Descriptions written;

  TopicMeta(Rules rules, RetainedEvents retained, Descriptions written) {
    this.rules = rules;
    this.retained = retained;
    this.written = written;
  }

  void addTo(MetaProcedures meta) {
    meta.add(BuiltInProcedure.TOPIC_LIST, Signature.NONE, this::list);
    meta.add(BuiltInProcedure.TOPIC_GET, Signature.of(Argument.TEXT), this::get);
  }

  private void list(MetaCall call) {
    Map<Uri, Map<String, Object>> described = written.topics(rules.settings().uri());
    CallerAccess.browse(
        rules,
        call,
        described.entrySet().stream()
            .sorted(Comparator.comparing(it -> it.getKey().text()))
            .toList(),
        topic -> AccessRequest.of(Action.SUBSCRIBE, topic.getKey()),
        Long.MAX_VALUE,
        allowed ->
            SlicedList.answer(
                call,
                rules.settings().uri(),
                allowed.stream()
                    .map(it -> Map.of("uri", it.getKey().text(), "description", it.getValue()))));
  }

  /** Answers with the retained event that a new subscriber would get, or null. */
  private void get(MetaCall call) {
    Uri topic = Uri.of(call.text(0));
    CallerAccess.require(
        rules, call, AccessRequest.ofRetained(topic, MatchPolicy.EXACT), _ -> get(call, topic));
  }

  private void get(MetaCall call, Uri topic) {
    Peer caller = call.caller();
    List<KeptEvent> events =
        retained.find(
            MatchPolicy.EXACT,
            topic,
            retained.position(),
            event ->
                event.passthru() == null && event.isAddressedTo(caller.id(), caller.principal()),
            caller.loop().now());
    call.result(events.isEmpty() ? null : told(caller, events.getFirst()));
  }

  private static Map<String, Object> told(Peer caller, KeptEvent event) {
    Map<String, Object> told = new LinkedHashMap<>();
    told.put("topic", event.topic().text());
    told.put("publication", event.id());
    ValueBound bound = new ValueBound();
    told.put("args", caller.loop().payloads().args(event.payload(), bound));
    told.put("kwargs", caller.loop().payloads().kwargs(event.payload(), bound));
    return told;
  }
}
