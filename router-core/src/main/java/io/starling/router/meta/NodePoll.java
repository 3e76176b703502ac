package io.starling.router.meta;

import io.starling.router.loop.SessionIds;
import io.starling.router.meta.MetaCall.Answers;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs a procedure on several nodes. This node goes first, so that invalid arguments never reach
 * the others.
 *
 * <p>Threads: belongs to one loop.
 */
final class NodePoll {

  private final NodeQuestions questions;
  private final Uri realm;
  private final Uri procedure;
  private final MetaProcedure part;
  private final Payload arguments;
  private final MetaCall call;

  /**
   * Creates a poll.
   *
   * @param part answers for this node
   * @param arguments the call's arguments, which need no release
   */
  NodePoll(
      NodeQuestions questions,
      Uri realm,
      Uri procedure,
      MetaProcedure part,
      Payload arguments,
      MetaCall call) {
    this.questions = questions;
    this.realm = realm;
    this.procedure = procedure;
    this.part = part;
    this.arguments = arguments;
    this.call = call;
  }

  /** Asks all nodes, and answers with their merged results. */
  void askAll(List<RemoteNode> others, ScatterGather.Fold fold) {
    part.handle(
        call.answeredTo(
            new Own() {
              @Override
              public void result(Payload payload) {
                Object mine = first(call.read(payload));
                questions.forward(
                    others, realm, procedure, arguments, replies -> finish(fold, mine, replies));
              }
            }));
  }

  private void finish(
      ScatterGather.Fold fold, @Nullable Object mine, List<Reply<List<@Nullable Object>>> replies) {
    List<@Nullable Object> parts = new ArrayList<>();
    parts.add(mine);
    List<List<@Nullable Object>> results = Reply.results(replies);
    for (List<@Nullable Object> result : results) {
      parts.add(first(result));
    }
    call.attempt(() -> call.result(fold.of(call, parts), replies));
  }

  /** Asks the session's node, or all nodes that share the tag in its id. */
  void askHome(List<RemoteNode> others, long session) {
    int tag = SessionIds.tagOf(session);
    List<RemoteNode> there = others.stream().filter(node -> node.tag() == tag).toList();
    if (there.isEmpty()) {
      part.handle(call);
    } else if (call.loop().nodes().tag() != tag) {
      askThere(there);
    } else {
      MetaCall mine =
          call.answeredTo(
              new Own() {
                @Override
                public void error(Uri error, Payload payload) {
                  if (error.equals(WampUris.NO_SUCH_SESSION)) {
                    askThere(there);
                  } else {
                    super.error(error, payload);
                  }
                }
              });
      mine.attempt(() -> part.handle(mine));
    }
  }

  private void askThere(List<RemoteNode> there) {
    questions.forward(there, realm, procedure, arguments, this::finish);
  }

  private void finish(List<Reply<List<@Nullable Object>>> replies) {
    List<List<@Nullable Object>> results = Reply.results(replies);
    Reply<?> first = replies.getFirst();
    Refusal refusal = first.refusal();
    if (!results.isEmpty()) {
      call.result(Payload.of(results.getFirst(), Map.of()));
    } else if (refusal != null) {
      call.refuse(refusal.error(), refusal.text());
    } else {
      call.refuse(WampUris.NETWORK_FAILURE, "the session's node does not answer: " + first.node());
    }
  }

  static @Nullable Object first(List<@Nullable Object> args) {
    return args.isEmpty() ? null : args.getFirst();
  }

  /** Intercepts this node's response. By default it is passed on to the caller. */
  private abstract class Own implements Answers {

    @Override
    public void result(Payload payload) {
      call.result(payload);
    }

    @Override
    public void error(Uri error, Payload payload) {
      call.refuse(error, payload);
    }
  }
}
