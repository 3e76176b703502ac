package io.starling.tasks.run;

import io.starling.router.heap.Lease;
import io.starling.tasks.state.Task;
import io.starling.wamp.message.WampUris;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;

/** The requests that wait for news about a task. */
final class Followers {

  private static final int FOLLOWER_OVERHEAD = 1 << 10;

  private record Follower(Lease<Request.Follow> request, long until, Runnable answer) {}

  private final RealmContext context;
  private final BiPredicate<Task, String> isCurrent;
  private final Map<Task, List<Follower>> byTask = new LinkedHashMap<>();
  private final Set<Task> changed = new HashSet<>();

  Followers(RealmContext context, BiPredicate<Task, String> isCurrent) {
    this.context = context;
    this.isCurrent = isCurrent;
  }

  /** Returns false if the request can be answered now. */
  boolean await(Task task, Request.Follow request, Runnable answer) {
    if (request.waitMillis() == 0 || !isCurrent.test(task, request.after())) {
      return false;
    }
    Lease<Request.Follow> lease =
        Lease.withOverhead(
            request, FOLLOWER_OVERHEAD, context.room().followers.of(request.caller().user()));
    if (lease == null) {
      throw new TaskRefusal(
          WampUris.UNAVAILABLE, "the realm has no memory for more followers; try again");
    }
    byTask
        .computeIfAbsent(task, _ -> new ArrayList<>())
        .add(new Follower(lease, context.machine().uptime() + request.waitMillis(), answer));
    return true;
  }

  void changed(Task task) {
    if (byTask.containsKey(task) && changed.add(task)) {
      context
          .thread()
          .execute(
              () -> {
                changed.remove(task);
                answerDue(task, context.machine().uptime());
              });
    }
  }

  /** Answers the followers that have news, or whose wait has ended at a time. */
  void answerDue(long uptime) {
    List.copyOf(byTask.keySet()).forEach(task -> answerDue(task, uptime));
  }

  private void answerDue(Task task, long uptime) {
    for (Follower follower : Objects.requireNonNullElse(byTask.remove(task), List.<Follower>of())) {
      if (uptime < follower.until && isCurrent.test(task, follower.request.value().after())) {
        byTask.computeIfAbsent(task, _ -> new ArrayList<>()).add(follower);
      } else {
        follower.request.release();
        follower.answer.run();
      }
    }
  }
}
