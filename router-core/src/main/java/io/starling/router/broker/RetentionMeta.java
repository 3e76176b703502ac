package io.starling.router.broker;

import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.meta.Argument;
import io.starling.router.meta.IdsByMatch;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.Refusal;
import io.starling.router.meta.Signature;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.BuiltInProcedure;
import io.starling.router.protocol.NodeRequest.ClearRetained;
import io.starling.router.realm.Rules;
import io.starling.router.realm.Visibility;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The procedures {@code starling.retained...}. WAMP itself cannot list or remove retained events.
 *
 * <p>Threads: belongs to one loop.
 */
final class RetentionMeta {

  private final Rules rules;
  private final RetainedEvents retained;

  RetentionMeta(Rules rules, RetainedEvents retained) {
    this.rules = rules;
    this.retained = retained;
  }

  void addTo(MetaProcedures procedures) {
    procedures.add(
        BuiltInProcedure.RETAINED_CLEAR,
        Signature.of(Argument.TEXT).optionally(Argument.DICT).onlyKeywords(),
        call -> clear(call, procedures));
    procedures.serve(ClearRetained.class, this::clearUpTo);
    procedures.add(
        BuiltInProcedure.RETAINED_LIST,
        Signature.of(Argument.TEXT).optionally(Argument.DICT),
        this::list);
    new RetentionMirrorMeta(rules, retained).addTo(procedures);
  }

  /** A writer's removal leaves a tombstone even if the value has not arrived yet. */
  private void clearUpTo(
      ClearRetained request, MetaCall call, Consumer<ClearRetained.Cleared> reply) {
    Long revision = request.options().revision();
    if (revision != null) {
      Uri topic = valid(request.uri(), MatchPolicy.EXACT);
      retained.put(
          RetainedEvents.Change.removal(topic, request.stamp(), revision), call.loop().now());
      reply.accept(new ClearRetained.Cleared(null));
    } else {
      reply.accept(new ClearRetained.Cleared(clear(request, call.loop().now())));
    }
  }

  /** Returns the matching retained topics that the caller may see, up to the replay limit. */
  private void list(MetaCall call) {
    Visibility visibility = rules.sight(call.caller(), Action.CALL, call.procedure());
    List<KeptEvent> events =
        retained.find(
            match(call),
            valid(Uri.of(call.text(0)), match(call)),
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

  private static boolean resetsRevisions(MetaCall call) {
    return switch (call.dict(1).get("reset_revisions")) {
      case null -> false;
      case Boolean flag -> flag;
      default -> throw Refusal.invalidArgument("reset_revisions: expected a bool");
    };
  }

  /**
   * Clears retained events on all nodes up to one shared timestamp. The result is the number of
   * topics cleared.
   */
  private void clear(MetaCall call, MetaProcedures procedures) {
    Signature.refuseUnknown("option", call.dict(1).keySet(), List.of("match", "reset_revisions"));
    long stamp = retained.stamp(call.loop().unixMillis());
    MatchPolicy given = call.dict(1).containsKey("match") ? match(call) : null;
    var options = new ClearRetained.Options(given, resetsRevisions(call) ? true : null, null);
    ClearRetained request = new ClearRetained(Uri.of(call.text(0)), options, stamp);
    long here = clear(request, call.loop().now());
    procedures.surveyOthers(
        call, request, replies -> call.result(mostOf(here, Reply.results(replies)), replies));
  }

  private long clear(ClearRetained request, long now) {
    MatchPolicy match = Objects.requireNonNullElse(request.options().match(), MatchPolicy.EXACT);
    long cleared = retained.clear(match, valid(request.uri(), match), request.stamp(), now);
    if (Boolean.TRUE.equals(request.options().resetRevisions())) {
      retained.resetRevisions(match, request.uri(), request.stamp(), now);
    }
    return cleared;
  }

  /** All nodes have the same events, except those for which a node had no room. */
  private static long mostOf(long here, List<ClearRetained.Cleared> there) {
    return there.stream()
        .mapToLong(it -> Objects.requireNonNullElse(it.topics(), 0L))
        .reduce(here, Math::max);
  }

  private static MatchPolicy match(MetaCall call) {
    return IdsByMatch.matchOption(call, 1);
  }

  private Uri valid(Uri uri, MatchPolicy match) {
    if (!rules.isValid(uri, match)) {
      throw new Refusal(WampUris.INVALID_URI, "not a valid topic: " + uri);
    }
    return uri;
  }
}
