package io.starling.contract.heap;

import io.starling.contract.wire.RawSocket;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The callee of a {@link Scene}. The name of a task's procedure says what large value it sends. */
final class Worker {

  /** A checkpoint has a low limit of its own. */
  private static final LargeFields CHECKPOINT = new LargeFields(15_000);

  private final RawSocket socket;
  private final LargeFields large;
  private final Set<String> used;
  private final Set<Object> running = ConcurrentHashMap.newKeySet();

  Worker(User session, LargeFields large, Set<String> used) throws IOException {
    this.socket = session.socket();
    this.large = large;
    this.used = used;
    Map<String, ?> options = Map.of("match", "prefix", "invoke", "last");
    session.request(RawSocket.REGISTER, options, "open.");
    session.request(RawSocket.REGISTER, options, "job.");
    socket.wire().repeat(this::answerNext, () -> {});
  }

  /** Returns the ids of the tasks that it has received, and will never finish. */
  Set<Object> running() {
    return Set.copyOf(running);
  }

  private void answerNext() throws IOException {
    List<?> message = socket.receive();
    if (!message.getFirst().equals(RawSocket.INVOCATION)
        || !(message.get(3) instanceof Map<?, ?> details)
        || !(details.get("x_task") instanceof Map<?, ?> task)) {
      return;
    }
    Object request = message.get(1);
    Object id = task.get("id");
    switch ((String) details.get("procedure")) {
      case "job.result" ->
          socket.send(
              RawSocket.YIELD, request, Map.of(), List.of(large.text()), large.structure(0));
      case "job.error" ->
          socket.send(
              RawSocket.ERROR,
              RawSocket.INVOCATION,
              request,
              Map.of(),
              "com." + LargeFields.URI.text(),
              List.of(large.structure(0)));
      case "job.output" -> progress(request, id, Map.of("item", large.text().repeat(2)));
      case "job.checkpoint" ->
          progress(request, id, Map.of("x_checkpoint", CHECKPOINT.structure(0)));
      case "job.text_checkpoint" ->
          progress(request, id, Map.of("x_checkpoint", CHECKPOINT.text()));
      default -> running.add(id);
    }
  }

  private void progress(Object request, Object task, Map<String, ?> kwargs) throws IOException {
    used.addAll(kwargs.keySet());
    socket.send(RawSocket.YIELD, request, Map.of("progress", true), List.of(), kwargs);
    running.add(task);
  }
}
