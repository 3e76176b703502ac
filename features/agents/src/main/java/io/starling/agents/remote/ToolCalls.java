package io.starling.agents.remote;

import io.starling.agents.rpc.OriginalResult;
import io.starling.agents.rpc.RpcException;
import io.starling.kit.session.ServedCall;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.WampUris;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards WAMP calls to a server's tools.
 *
 * <p>Threads: safe for all; each call runs on its own virtual thread.
 */
final class ToolCalls {

  private static final Logger LOG = LoggerFactory.getLogger(ToolCalls.class);

  private final String server;
  private final ToolServerSettings settings;
  private final McpClient client;
  private final ToolList list;
  private final Runnable outdated;
  private final Semaphore places;
  private final LongAdder calls = new LongAdder();
  private final LongAdder errors = new LongAdder();

  /**
   * Creates the forwarder for one server.
   *
   * @param outdated runs when the cached tool list turns out to be stale
   */
  ToolCalls(
      String server,
      ToolServerSettings settings,
      McpClient client,
      ToolList list,
      Runnable outdated) {
    this.server = server;
    this.settings = settings;
    this.client = client;
    this.list = list;
    this.outdated = outdated;
    this.places = new Semaphore(settings.calls());
  }

  long count() {
    return calls.sum();
  }

  long errors() {
    return errors.sum();
  }

  /** Calls a tool, unless too many calls are open. */
  void take(RemoteTool tool, ServedCall call) {
    calls.increment();
    if (places.tryAcquire()) {
      Thread.startVirtualThread(
          () -> {
            try {
              answer(call, outcome(tool, call));
            } finally {
              places.release();
            }
          });
    } else {
      String limit = "agents.servers." + server + ".calls";
      answer(call, ServerFailure.away(limit + " are open: " + settings.calls()).outcome());
    }
  }

  private void answer(ServedCall call, CallOutcome outcome) {
    if (outcome instanceof CallOutcome.Failure) {
      errors.increment();
    }
    call.answer(outcome);
  }

  private CallOutcome outcome(RemoteTool tool, ServedCall call) {
    try {
      Map<String, @Nullable Object> result = result(tool, call);
      return call.wantsMcpResult() ? OriginalResult.wrap(result) : RemoteTool.outcome(result);
    } catch (ServerFailure failed) {
      return failed.outcome();
    } catch (RpcException refused) {
      return CallOutcome.Failure.of(
          refused.code() == RpcException.INVALID_PARAMS
              ? WampUris.INVALID_ARGUMENT
              : WampUris.RUNTIME_ERROR,
          String.valueOf(refused.getMessage()));
    } catch (ValueMemory.Refusal full) {
      return CallOutcome.Failure.of(full.error(), full.text());
    } catch (IllegalArgumentException unsound) {
      return CallOutcome.Failure.of(
          WampUris.INVALID_ARGUMENT, String.valueOf(unsound.getMessage()));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return CallOutcome.Failure.of(WampUris.CANCELED, "the node is stopping");
    } catch (RuntimeException bug) {
      LOG.atError().setCause(bug).addKeyValue("uri", tool.uri()).log("a tool call failed");
      return CallOutcome.Failure.of(WampUris.INTERNAL_ERROR, "see the node's log for the cause");
    }
  }

  private Map<String, @Nullable Object> result(RemoteTool tool, ServedCall call)
      throws InterruptedException {
    Map<String, @Nullable Object> arguments = tool.arguments(call.args(), call.kwargs());
    TimeLimit limit = TimeLimit.of(settings.callTimeout());
    return ask(tool, present -> question(present, arguments, call, limit));
  }

  /**
   * Calls a tool. A header mismatch means that the cached schema is stale and the tool has not run,
   * so the tools are listed again and the call is retried.
   *
   * @param question builds the request for a tool
   */
  Map<String, @Nullable Object> ask(RemoteTool tool, Function<RemoteTool, Question> question)
      throws InterruptedException {
    Question first = question.apply(tool);
    try {
      return client.ask(first);
    } catch (RpcException refused) {
      if (refused.code() != RpcException.HEADER_MISMATCH) {
        throw refused;
      }
      outdated.run();
      RemoteTool present = list.read(first.limit()).get(tool.uri());
      if (present == null || present.mirrored().equals(tool.mirrored())) {
        throw refused;
      }
      return client.ask(question.apply(present));
    }
  }

  private static Question question(
      RemoteTool tool, Map<String, @Nullable Object> arguments, ServedCall call, TimeLimit limit) {
    return new Question(
        "tools/call",
        Map.of("name", tool.name(), "arguments", arguments),
        tool.mirrored().headers(arguments),
        call.takesProgress() ? said -> call.progress(List.of(), told(said)) : null,
        limit,
        call::onGivenUp,
        call.memory(),
        call.trace());
  }

  /** Returns the progress parameters for the caller, without MCP's token and metadata. */
  private static Map<String, @Nullable Object> told(Map<String, ?> said) {
    Map<String, @Nullable Object> told = new HashMap<>(said);
    told.remove("progressToken");
    told.remove("_meta");
    return told;
  }
}
