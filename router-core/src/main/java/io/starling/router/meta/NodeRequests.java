package io.starling.router.meta;

import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.port.RemoteNode;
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
 * @param patience how much longer than the usual two seconds a reply may take
 */
public record NodeRequests(NodeQuestions questions, Uri realm, Duration patience) {

  public static final Uri NO_REALM = Uri.of("");

  public NodeRequests in(Uri otherRealm) {
    return new NodeRequests(questions, otherRealm, patience);
  }

  public NodeRequests waiting(Duration longer) {
    return new NodeRequests(questions, realm, longer);
  }

  /** Collects one reply for each node, even a silent one. Without nodes, it continues at once. */
  @SuppressWarnings("unchecked") // The codec returns the declared type of the reply.
  public <R> void ask(
      List<RemoteNode> nodes, NodeRequest<R> request, Consumer<List<Reply<R>>> then) {
    if (nodes.isEmpty()) {
      then.accept(List.of());
      return;
    }
    RequestType type = RequestType.of(request);
    NodeQuestions.Reader<R> reader = args -> (R) RecordCodec.decode(type.reply(), args, Map.of());
    questions.ask(nodes, realm, type.name(), request.payload(), patience, reader, then);
  }

  /** Sends a request, and ignores any reply. */
  public void tell(List<RemoteNode> nodes, NodeRequest<?> request) {
    if (!nodes.isEmpty()) {
      questions.tell(nodes, realm, request.procedure(), request.payload());
    }
  }
}
