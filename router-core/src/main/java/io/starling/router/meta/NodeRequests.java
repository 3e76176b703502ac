package io.starling.router.meta;

import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.WhenFull;
import io.starling.router.protocol.NodeRequest;
import io.starling.router.protocol.RecordCodec;
import io.starling.router.protocol.RequestType;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Sends {@link NodeRequest}s to other nodes.
 *
 * <p>Threads: belongs to one loop.
 *
 * @param realm the cluster name of the realm that the requests concern, or {@link #NO_REALM}
 * @param patience how much longer than {@link #REPLY_TIME} a node may work on a request of {@link
 *     #ask}
 */
public record NodeRequests(NodeQuestions questions, Uri realm, Duration patience) {

  public static final Uri NO_REALM = Uri.of("");

  /** How long a healthy node takes to reply, at most. */
  public static final Duration REPLY_TIME = Duration.ofSeconds(2);

  public NodeRequests in(Uri otherRealm) {
    return new NodeRequests(questions, otherRealm, patience);
  }

  public NodeRequests waiting(Duration longer) {
    return new NodeRequests(questions, realm, longer);
  }

  /**
   * Collects one reply for each node, and waits for a link's backlog. A silent node is down, or has
   * had the request for the whole time; see {@link ReplyDeadline}. Without nodes, it continues at
   * once.
   */
  public <R> void ask(
      List<RemoteNode> nodes, NodeRequest<R> request, Consumer<List<Reply<R>>> then) {
    if (nodes.isEmpty()) {
      then.accept(List.of());
      return;
    }
    Duration time = REPLY_TIME.plus(patience);
    questions.ask(
        time, nodes, realm, request.procedure(), request.payload(), readerOf(request), then);
  }

  /**
   * Like {@link #ask}, for a caller that prefers an early and partial result. A backlog on the link
   * makes a healthy node seem silent, so silence must lead to no conclusion.
   */
  public <R> void askWithin(
      Duration time,
      List<RemoteNode> nodes,
      NodeRequest<R> request,
      Consumer<List<Reply<R>>> then) {
    if (nodes.isEmpty()) {
      then.accept(List.of());
      return;
    }
    questions.askWithin(
        time, nodes, realm, request.procedure(), request.payload(), readerOf(request), then);
  }

  /**
   * Runs an action once a node has had some time to reply to this loop's messages so far, and such
   * replies would have arrived. See {@link ReplyDeadline}.
   */
  public void whenOverdue(RemoteNode node, Duration replyTime, Runnable then) {
    questions.whenOverdue(node, realm, replyTime, then);
  }

  @SuppressWarnings("unchecked") // The codec returns the declared type of the reply.
  private static <R> NodeQuestions.Reader<R> readerOf(NodeRequest<R> request) {
    RequestType type = RequestType.of(request);
    return args -> (R) RecordCodec.decode(type.reply(), args, Map.of());
  }

  /** Sends a request that needs no reply. The caller bounds what it has in flight. */
  public void tell(List<RemoteNode> nodes, NodeRequest<?> request) {
    tell(nodes, request, WhenFull.PAUSE);
  }

  /** Like {@link #tell}, for a source that never pauses. Returns false if a node misses it. */
  public boolean tellOrDrop(List<RemoteNode> nodes, NodeRequest<?> request) {
    return tell(nodes, request, WhenFull.SHED_LATE);
  }

  private boolean tell(List<RemoteNode> nodes, NodeRequest<?> request, WhenFull whenFull) {
    return nodes.isEmpty()
        || questions.tell(nodes, realm, request.procedure(), request.payload(), whenFull);
  }
}
