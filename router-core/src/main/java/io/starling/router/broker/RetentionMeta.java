package io.starling.router.broker;

import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedInMemory;
import io.starling.router.meta.Argument;
import io.starling.router.meta.IdsByMatch;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.Refusal;
import io.starling.router.meta.Signature;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.realm.Rules;
import io.starling.router.realm.Visibility;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;

/**
 * The procedures {@code starling.retained...}: WAMP has no way to see which topics have a retained
 * event, nor to take one back.
 *
 * <p>Threads: belongs to one loop.
 */
final class RetentionMeta {

  static final String CLEAR_UP_TO = "starling.nodes.clear_retained";

  /** A node that cannot reset revisions does not know this question. */
  private static final String CAN_RESET = "starling.nodes.can_reset_revisions";

  private final Rules rules;
  private final RetainedInMemory retained;

  RetentionMeta(Rules rules, RetainedInMemory retained) {
    this.rules = rules;
    this.retained = retained;
  }

  void addTo(MetaProcedures procedures) {
    procedures.add(
        "starling.retained.clear",
        Signature.of(Argument.TEXT).optionally(Argument.DICT).onlyKeywords(),
        call -> clearIfSupported(call, procedures));
    procedures.addPart(CAN_RESET, Signature.NONE, call -> call.result(true));
    procedures.addPart(
        CLEAR_UP_TO, Signature.of(Argument.TEXT, Argument.DICT, Argument.ID), this::clearUpTo);
    procedures.add(
        "starling.retained.list",
        Signature.of(Argument.TEXT).optionally(Argument.DICT),
        this::list);
    new RetentionMirrorMeta(rules, retained).addTo(procedures);
  }

  /** Returns the arguments of {@link #CLEAR_UP_TO} for a writer's removal. */
  static Payload removal(RetainedEvents.Change change) {
    return Payload.of(change.topic().text(), Map.of("revision", change.revision()), change.stamp());
  }

  /** A writer's removal leaves a tombstone even if the value has not arrived yet. */
  private void clearUpTo(MetaCall call) {
    if (call.dict(1).get("revision") instanceof Long revision) {
      retained.put(
          RetainedEvents.Change.removal(uri(call), call.id(2), revision), call.loop().now());
      call.result();
    } else {
      call.result(clear(call, call.id(2)));
    }
  }

  /** Answers with the topics of the events that a subscriber of everything would get. */
  private void list(MetaCall call) {
    Visibility visibility = rules.sight(call.caller(), Action.CALL, call.procedure());
    List<KeptEvent> events =
        retained.find(
            match(call),
            uri(call),
            retained.position(),
            event -> visibility.hasTopic(event.topic(), MatchPolicy.EXACT),
            call.caller().loop().now());
    int most = rules.limits().events().replay();
    call.result(
        events.stream()
            .skip(Math.max(0, events.size() - most))
            .map(event -> event.topic().text())
            .toList());
  }

  private void clearIfSupported(MetaCall call, MetaProcedures procedures) {
    Signature.refuseUnknown("option", call.dict(1).keySet(), List.of("match", "reset_revisions"));
    if (!resetsRevisions(call)) {
      clear(call, procedures);
      return;
    }
    procedures.askOthers(
        call,
        CAN_RESET,
        Payload.EMPTY,
        _ -> true,
        replies -> {
          if (replies.stream()
              .anyMatch(
                  reply ->
                      reply.refusal() != null
                          && reply.refusal().error().equals(WampUris.NO_SUCH_PROCEDURE))) {
            throw new Refusal(
                WampUris.FEATURE_NOT_SUPPORTED, "upgrade all nodes before you reset revisions");
          }
          clear(call, procedures);
        });
  }

  private static boolean resetsRevisions(MetaCall call) {
    return switch (call.dict(1).get("reset_revisions")) {
      case null -> false;
      case Boolean flag -> flag;
      default -> throw Refusal.invalidArgument("reset_revisions: expected a bool");
    };
  }

  /**
   * Answers with the number of topics whose retained events were forgotten. All nodes forget what
   * is older than one and the same moment.
   */
  private void clear(MetaCall call, MetaProcedures procedures) {
    long stamp = retained.stamp(call.loop().unixMillis());
    long here = clear(call, stamp);
    procedures.askOthers(
        call,
        CLEAR_UP_TO,
        Payload.of(call.text(0), call.dict(1), stamp),
        result -> (Long) result.getFirst(),
        replies -> call.result(mostOf(here, Reply.results(replies)), replies));
  }

  private long clear(MetaCall call, long stamp) {
    long cleared = retained.clear(match(call), uri(call), stamp, call.loop().now());
    if (resetsRevisions(call)) {
      retained.resetRevisions(match(call), uri(call), stamp, call.loop().now());
    }
    return cleared;
  }

  /** Nodes have the same events, but for what one of them had no room for. */
  private static long mostOf(long here, List<Long> there) {
    return there.stream().mapToLong(Long::longValue).reduce(here, Math::max);
  }

  private static MatchPolicy match(MetaCall call) {
    return IdsByMatch.matchOption(call, 1);
  }

  private Uri uri(MetaCall call) {
    Uri uri = Uri.of(call.text(0));
    if (!rules.isValid(uri, match(call))) {
      throw new Refusal(WampUris.INVALID_URI, "not a valid topic: " + uri);
    }
    return uri;
  }
}
