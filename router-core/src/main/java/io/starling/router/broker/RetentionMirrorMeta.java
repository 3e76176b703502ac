package io.starling.router.broker;

import io.starling.router.loop.Peer;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.meta.Argument;
import io.starling.router.meta.IdsByMatch;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.Refusal;
import io.starling.router.meta.Signature;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The procedures with which a bridge mirrors the removal of retained events. They need no grant of
 * their own: a caller sees only topics that it may subscribe to, and withdraws only events that it
 * could replace by publishing.
 *
 * <p>Threads: belongs to one loop.
 */
final class RetentionMirrorMeta {

  private final Rules rules;
  private final RetainedEvents retained;

  RetentionMirrorMeta(Rules rules, RetainedEvents retained) {
    this.rules = rules;
    this.retained = retained;
  }

  void addTo(MetaProcedures procedures) {
    procedures.add(
        "starling.retained.topics", Signature.of(Argument.TEXT, Argument.DICT), this::topics);
    procedures.add(
        "starling.retained.withdraw",
        Signature.of(Argument.TEXTS, Argument.ID),
        call -> withdraw(call, procedures));
  }

  /**
   * Answers with a version and the topics; without the topics if the caller has that version. With
   * the option {@code mirror}, it lists the events of that mirror that the caller could withdraw.
   */
  private void topics(MetaCall call) {
    Peer caller = call.caller();
    Uri pattern = Uri.of(call.text(0));
    MatchPolicy match = IdsByMatch.matchOption(call, 1);
    if (!rules.isValid(pattern, match)) {
      throw new Refusal(WampUris.INVALID_URI, "not a valid topic: " + pattern);
    }
    Predicate<KeptEvent> isListed =
        call.dict(1).get("mirror") instanceof Long mirror
            ? event ->
                mirror.equals(event.attributes().get(Rules.MIRROR))
                    && rules.may(caller, Action.PUBLISH, event.topic())
            : event ->
                event.isFor(caller.id(), caller.principal())
                    && rules.may(caller, Action.SUBSCRIBE, event.topic());
    List<KeptEvent> events = find(call, match, pattern, isListed);
    if (events.size() > rules.limits().events().replay()) {
      throw new Refusal(
          WampUris.LIMIT_EXCEEDED,
          "the pattern matches more retained topics than limits.retained-replay allows; use a"
              + " narrower pattern");
    }
    List<String> topics = events.stream().map(event -> event.topic().text()).sorted().toList();
    long version = version(topics);
    if (call.dict(1).get("since") instanceof Long known && known == version) {
      call.result(version);
    } else {
      call.result(version, topics);
    }
  }

  private static long version(List<String> topics) {
    long hash = 0;
    for (String topic : topics) {
      hash = (hash + topic.hashCode() + 1) * 0x9E37_79B9_7F4A_7C15L;
    }
    return Math.floorMod(hash, Ids.MAX) + 1;
  }

  /** Clears the topics whose retained event came directly from a realm; answers with how many. */
  private void withdraw(MetaCall call, MetaProcedures procedures) {
    long source = call.id(1);
    List<Uri> topics = call.texts(0).stream().map(Uri::of).toList();
    for (Uri topic : topics) {
      if (!rules.isOpenToClients(topic, MatchPolicy.EXACT)
          || rules.refusal(call.caller(), Action.PUBLISH, topic, MatchPolicy.EXACT) != null) {
        throw new Refusal(WampUris.NOT_AUTHORIZED, "may not publish to " + topic);
      }
    }
    long cleared = 0;
    for (Uri topic : topics) {
      if (find(call, MatchPolicy.EXACT, topic, _ -> true).stream()
          .anyMatch(event -> cameFrom(event, source))) {
        long stamp = retained.stamp(call.loop().unixMillis());
        cleared += retained.clear(MatchPolicy.EXACT, topic, stamp, call.loop().now());
        procedures.tellOthers(
            call.loop(), RetentionMeta.CLEAR_UP_TO, Payload.of(topic.text(), Map.of(), stamp));
      }
    }
    call.result(cleared);
  }

  private static boolean cameFrom(KeptEvent event, long realm) {
    return event.attributes().get(Rules.VIA) instanceof List<?> via
        && !via.isEmpty()
        && via.getLast() instanceof Long last
        && last == realm;
  }

  private List<KeptEvent> find(
      MetaCall call, MatchPolicy match, Uri uri, Predicate<KeptEvent> filter) {
    return retained.find(match, uri, retained.position(), filter, call.loop().now());
  }
}
