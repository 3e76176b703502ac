package io.starling.tasks;

import io.starling.router.heap.HeapSize;
import io.starling.router.heap.Lease;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Principal;
import io.starling.router.port.Privilege;
import io.starling.router.port.RealmRights;
import io.starling.router.port.ServiceCall;
import io.starling.security.directory.SecurityDirectory;
import io.starling.tasks.run.Reply;
import io.starling.tasks.run.Request;
import io.starling.tasks.run.TaskIds;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Phase;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Submits the requests of clients, and charges each one until it is answered. */
record ClientRequests(SecurityDirectory directory, MemoryBudget budget, TaskStorage storage) {

  private static final int REQUEST_OVERHEAD = 512;

  /** Every entry of a task repeats its caller. */
  private static final int CALLER_EXCESS_MAX = 16 << 10;

  /** Returns the caller, or null after refusing the call. */
  @Nullable Caller callerOf(ServiceCall call) {
    Principal who = call.principal();
    if (who.rights().equals(Principal.Rights.ROUTER)
        || who.rights().equals(Principal.Rights.BRIDGE)) {
      call.error(WampUris.NOT_AUTHORIZED, "only a user's session can use tasks");
      return null;
    }
    if (who.rights().excessBytes() > CALLER_EXCESS_MAX) {
      call.error(WampUris.LIMIT_EXCEEDED, "the session's authid and roles are too long for a task");
      return null;
    }
    return Caller.of(
        who,
        who.createdMillis() == 0
            ? directory.createdMillis(call.realm(), who.authid())
            : who.createdMillis());
  }

  void submit(ServiceCall call, Request request) {
    submit(call, request, reply -> ClientFormat.answer(call, reply));
  }

  void submit(ServiceCall call, Request request, Consumer<Reply> then) {
    if (!trySubmit(call, request, then)) {
      call.decline(
          WampUris.UNAVAILABLE, "the realm has too many open requests about tasks; try again");
    }
  }

  private boolean trySubmit(ServiceCall call, Request request, Consumer<Reply> then) {
    // A new task is in memory a second time while it waits for the disk. The call stays in memory
    // until the reply, even if its caller has canceled it or left.
    Object kept =
        Arrays.asList(
            request, request instanceof Request.Start start ? start.input() : null, call.options());
    MemoryHolder holder = request.waitMillis() > 0 ? MemoryHolder.FOLLOWERS : MemoryHolder.REQUESTS;
    Lease<?> memory =
        Lease.withOverhead(
            kept, REQUEST_OVERHEAD, budget.account(call.realm(), holder).of(userOf(call)));
    if (memory == null) {
      return false;
    }
    storage.submit(
        call.clusterName(),
        request,
        reply -> {
          memory.release();
          then.accept(reply);
        });
    return true;
  }

  /**
   * Reads a task or a page. A dynamic authorizer must still allow the owner to call the procedure.
   */
  void read(ServiceCall call, Request request, Consumer<Reply> then) {
    submit(
        call,
        request,
        reply -> {
          Uri procedure = procedureOf(reply.value());
          if (procedure == null || !needsAuthorizer(call, procedure)) {
            then.accept(reply);
          } else {
            call.authorize(
                procedure,
                HeapSize.of(reply.value()),
                refusal -> then.accept(refusal == null ? reply : refused(refusal)));
          }
        });
  }

  /**
   * Answers with a task or a page. An error counts as read only if the call is still open, because
   * the runner also answers followers that have left.
   */
  void deliver(ServiceCall call, Reply reply) {
    Map<?, ?> task = taskOf(reply.value());
    if (task.containsKey("error") && Phase.FAILED.label().equals(task.get("state"))) {
      Request read =
          new Request.MarkRead(
              TaskIds.parse(String.valueOf(task.get("id"))),
              Instant.parse(String.valueOf(task.get("updated"))).toEpochMilli());
      call.whenWritable(() -> trySubmit(call, read, _ -> {}));
    }
    ClientFormat.answer(call, reply);
  }

  /** Cancels a task, if the caller can read it. */
  void cancel(ServiceCall call, Request.Cancel cancel) {
    read(
        call,
        new Request.Get(cancel.id(), cancel.caller(), Request.Detail.ERROR_URI),
        reply -> {
          if (reply.error() == null) {
            submit(call, cancel);
          } else {
            ClientFormat.answer(call, reply);
          }
        });
  }

  /** Lists the tasks that the caller can read. */
  void list(ServiceCall call, Request.Search search) {
    submit(
        call,
        search,
        reply -> {
          if (reply.value() instanceof Map<?, ?> found
              && found.get("tasks") instanceof List<?> all) {
            List<?> tasks = new ArrayList<>(all);
            Map<Object, @Nullable Object> page = new LinkedHashMap<>(found);
            page.put("tasks", tasks);
            List<Uri> unchecked =
                tasks.stream()
                    .map(task -> Objects.requireNonNull(procedureOf(task)))
                    .distinct()
                    .filter(procedure -> needsAuthorizer(call, procedure))
                    .toList();
            new Listing(call, Reply.of(page), tasks, HeapSize.of(page)).check(unchecked.iterator());
          } else {
            ClientFormat.answer(call, reply);
          }
        });
  }

  /** A page whose tasks are removed as the dynamic authorizer refuses their procedures. */
  private record Listing(ServiceCall call, Reply page, List<?> tasks, long bytes) {

    void check(Iterator<Uri> procedures) {
      if (!procedures.hasNext()) {
        ClientFormat.answer(call, page);
        return;
      }
      Uri procedure = procedures.next();
      call.authorize(
          procedure,
          bytes,
          refusal -> {
            if (refusal == null) {
              check(procedures);
            } else if (refusal.equals(WampUris.NOT_AUTHORIZED)) {
              tasks.removeIf(task -> procedure.text().equals(((Map<?, ?>) task).get("procedure")));
              check(procedures);
            } else {
              ClientFormat.answer(call, refused(refusal));
            }
          });
    }
  }

  private static String userOf(ServiceCall call) {
    return Caller.of(call.principal(), 0).user();
  }

  private static @Nullable Uri procedureOf(@Nullable Object taskOrPage) {
    return taskOf(taskOrPage).get("procedure") instanceof String name ? Uri.of(name) : null;
  }

  /** Returns an empty map for an error's message. */
  private static Map<?, ?> taskOf(@Nullable Object taskOrPage) {
    if (!(taskOrPage instanceof Map<?, ?> view)) {
      return Map.of();
    }
    return view.get("task") instanceof Map<?, ?> task ? task : view;
  }

  private boolean needsAuthorizer(ServiceCall call, Uri procedure) {
    RealmRights grants = storage.rights(call.realm());
    Principal.Rights reader = call.principal().rights();
    return grants.dynamic(reader) != null
        && !grants.has(reader, Privilege.READ_TASKS, procedure, MatchPolicy.EXACT);
  }

  private static Reply refused(Uri refusal) {
    return refusal.equals(WampUris.NOT_AUTHORIZED)
        ? Reply.NO_SUCH_TASK
        : new Reply(WampUris.UNAVAILABLE, "the dynamic authorizer has not decided; try again");
  }
}
