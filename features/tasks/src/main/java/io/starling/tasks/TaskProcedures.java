package io.starling.tasks;

import io.starling.kit.OtherFeatures;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.ServiceCall;
import io.starling.router.port.Services;
import io.starling.router.port.Services.Service;
import io.starling.router.port.TaskUris;
import io.starling.security.authentication.LoginSecret;
import io.starling.security.directory.SecurityDirectory;
import io.starling.tasks.run.Request;
import io.starling.tasks.run.TaskIds;
import io.starling.tasks.run.TaskSettings;
import io.starling.tasks.state.Caller;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The procedures {@code starling.task.*}, which need no grant of their own. */
final class TaskProcedures implements Services {

  private final ClientRequests requests;
  private final Map<Uri, Service> procedures;

  TaskProcedures(
      TaskSettings settings,
      SecurityDirectory directory,
      LoginSecret loginSecret,
      MemoryBudget budget,
      OtherFeatures features,
      TaskStorage storage) {
    this.requests = new ClientRequests(directory, budget, storage);
    this.procedures =
        Map.of(
            TaskUris.START, new StartProcedure(loginSecret, features, settings, requests),
            TaskUris.GET, procedure(this::get),
            TaskUris.FOLLOW, procedure(this::follow, "after", "wait"),
            TaskUris.CANCEL, procedure(this::cancel),
            TaskUris.LIST, procedure(this::list, "procedure", "state", "limit", "after"));
  }

  @Override
  public @Nullable Service find(Uri realm, Uri procedure) {
    return procedures.get(procedure);
  }

  private Service procedure(BiConsumer<ServiceCall, Caller> work, String... keywords) {
    return call -> {
      if (call.isLong()) {
        throw new IllegalArgumentException("the arguments are too large");
      }
      ClientFormat.requireKeywords(call, keywords);
      Caller caller = requests.callerOf(call);
      if (caller != null) {
        // An answer releases the arguments' memory, even if the caller has left.
        call.onEnd(() -> call.error(WampUris.CANCELED, "the call has ended"));
        work.accept(call, caller);
      }
    };
  }

  private static UUID idOf(ServiceCall call) {
    if (call.args().size() == 1 && call.args().getFirst() instanceof String id) {
      return TaskIds.parse(id);
    }
    throw new IllegalArgumentException("expected the task's id as the only positional argument");
  }

  private void get(ServiceCall call, Caller caller) {
    requests.read(
        call,
        new Request.Get(idOf(call), caller, Request.Detail.OUTCOME),
        reply -> requests.deliver(call, reply));
  }

  private void cancel(ServiceCall call, Caller caller) {
    requests.cancel(call, new Request.Cancel(idOf(call), caller));
  }

  private void list(ServiceCall call, Caller caller) {
    if (!call.args().isEmpty()) {
      throw new IllegalArgumentException("this procedure takes only keyword arguments");
    }
    requests.list(call, ClientFormat.search(call, caller, ClientFormat.selection(call)));
  }

  private void follow(ServiceCall call, Caller caller) {
    long wait =
        ClientFormat.millis(
            call, "wait", Request.Follow.WAIT_MAX, Duration.ofMillis(Request.Follow.WAIT_MAX));
    Request.Follow request =
        new Request.Follow(
            idOf(call), caller, ClientFormat.text(call, "after"), call.takesProgress() ? 0 : wait);
    if (call.takesProgress()) {

      stream(call, request);
    } else {
      requests.read(call, request, reply -> requests.deliver(call, reply));
    }
  }

  /** Sends one page at a time. Each is authorized with the session's present credential. */
  private void stream(ServiceCall call, Request.Follow request) {
    requests.read(
        call,
        request,
        reply -> {
          if (!(reply.value() instanceof Map<?, ?> page) || Boolean.TRUE.equals(page.get("done"))) {
            requests.deliver(call, reply);
            return;
          }
          String position = String.valueOf(page.get("position"));
          if (request.waitMillis() == 0 || !position.equals(request.after())) {
            call.progress(Collections.singletonList(ClientFormat.expand(page)));
          }
          call.whenWritable(
              () -> {
                Caller caller = requests.callerOf(call);
                if (caller != null) {
                  stream(
                      call,
                      new Request.Follow(request.id(), caller, position, Request.Follow.WAIT_MAX));
                }
              });
        });
  }
}
