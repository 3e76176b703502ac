package io.starling.router.broker;

import io.starling.router.loop.Peer;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.meta.Argument;
import io.starling.router.meta.CallerAccess;
import io.starling.router.meta.IdsByMatch;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.Refusal;
import io.starling.router.meta.Signature;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.BuiltInProcedure;
import io.starling.router.protocol.NodeRequest.ClearRetained;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
        BuiltInProcedure.RETAINED_TOPICS, Signature.of(Argument.TEXT, Argument.DICT), this::topics);
    procedures.add(
        BuiltInProcedure.RETAINED_WITHDRAW,
        Signature.of(Argument.TEXTS, Argument.ID).onlyKeywords(),
        call -> withdraw(call, procedures));
  }

  /**
   * Returns a version and the topics, or only the version if the caller already has it. With the
   * option {@code mirror}, lists that mirror's events that the caller could withdraw.
   */
  private void topics(MetaCall call) {
    Peer caller = call.caller();
    Uri pattern = Uri.of(call.text(0));
    MatchPolicy match = IdsByMatch.matchOption(call, 1);
    if (!rules.isValid(pattern, match)) {
      throw new Refusal(WampUris.INVALID_URI, "not a valid topic: " + pattern);
    }
    if (call.dict(1).get("mirror") instanceof Long mirror) {
      Predicate<KeptEvent> isCopy = event -> mirror.equals(event.attributes().get(Rules.MIRROR));
      CallerAccess.filter(
          rules,
          call,
          topics(call, match, pattern, isCopy),
          RetentionMirrorMeta::replacing,
          allowed -> answer(call, allowed));
      return;
    }
    // As for a subscription, an authorizer decides on the pattern and not on each topic.
    CallerAccess.filter(
        rules,
        call,
        List.of(pattern),
        whole -> AccessRequest.ofRetained(whole, match),
        allowed -> {
          Predicate<KeptEvent> isListed =
              event ->
                  event.isAddressedTo(caller.id(), caller.principal())
                      && switch (rules.decide(caller, Action.SUBSCRIBE, event.topic())) {
                        case ALLOW -> true;
                        case ASK -> !allowed.isEmpty();
                        case DENY -> false;
                      };
          answer(call, topics(call, match, pattern, isListed));
        });
  }

  private List<Uri> topics(
      MetaCall call, MatchPolicy match, Uri pattern, Predicate<KeptEvent> filter) {
    return find(call, match, pattern, filter).stream().map(KeptEvent::topic).toList();
  }

  private static AccessRequest replacing(Uri topic) {
    return AccessRequest.of(topic, PublishOptions.DEFAULT.withRetain(true));
  }

  private void answer(MetaCall call, List<Uri> listed) {
    if (listed.size() > rules.limits().events().replay()) {
      throw new Refusal(
          WampUris.LIMIT_EXCEEDED,
          "the pattern matches more retained topics than limits.retained-replay allows; use a"
              + " narrower pattern");
    }
    List<String> topics = listed.stream().map(Uri::text).sorted().toList();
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

  /** Clears the topics whose retained event came directly from a realm, and returns the count. */
  private void withdraw(MetaCall call, MetaProcedures procedures) {

    List<Uri> topics = call.texts(0).stream().map(Uri::of).toList();
    // An event that is published while the authorizer decides is newer, and stays.
    long stamp = retained.stamp(call.loop().unixMillis());
    CallerAccess.filter(
        rules,
        call,
        topics,
        RetentionMirrorMeta::replacing,
        allowed -> {
          Set<Uri> replaceable = new HashSet<>(allowed);
          for (Uri topic : topics) {
            if (!rules.isOpenToClients(topic, MatchPolicy.EXACT) || !replaceable.contains(topic)) {
              throw new Refusal(WampUris.NOT_AUTHORIZED, "may not publish to " + topic);
            }
          }
          withdraw(call, topics, stamp, procedures);
        });
  }

  private void withdraw(MetaCall call, List<Uri> topics, long stamp, MetaProcedures procedures) {
    long source = call.id(1);
    long cleared = 0;
    boolean areAllTold = true;
    for (Uri topic : topics) {
      if (find(call, MatchPolicy.EXACT, topic, _ -> true).stream()
          .anyMatch(event -> cameFrom(event, source))) {

        cleared += retained.clear(MatchPolicy.EXACT, topic, stamp, call.loop().now());
        var request = new ClearRetained(topic, new ClearRetained.Options(null, null, null), stamp);
        areAllTold &= procedures.requests().tellOrDrop(call.loop().nodes().nodes(), request);
      }
    }
    if (!areAllTold) {
      retained.holdTombstones(call.loop().nodes(), call.loop().now());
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
