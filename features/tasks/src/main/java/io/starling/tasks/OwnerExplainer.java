package io.starling.tasks;

import io.starling.administration.Explainer;
import io.starling.administration.TimeRange;
import io.starling.tasks.run.Request;
import io.starling.tasks.run.Selection;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Phase;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Finds the users whose waiting tasks would fail if those users were deleted. */
record OwnerExplainer(TaskAdministration tasks) implements Explainer {
  private static final int PAGE = 100;

  /**
   * Each search scans the realm's tasks, so users are searched one by one only in a long backlog.
   */
  @Override
  public List<String> waitingFor(Uri realm, Set<String> users) {
    List<String> newest = owners(realm, "", PAGE);
    return users.stream()
        .filter(
            user ->
                newest.contains(user)
                    || (newest.size() == PAGE && !owners(realm, user, 1).isEmpty()))
        .map(user -> "the waiting tasks of user " + user)
        .toList();
  }

  private List<String> owners(Uri realm, String owner, int limit) {
    Selection waiting = new Selection("", Phase.WAITING.label(), owner, TimeRange.ALL, false);
    Map<?, ?> page =
        (Map<?, ?>)
            Objects.requireNonNull(
                tasks.ask(realm, new Request.Search(Caller.OBSERVER, waiting, limit, "")));
    List<?> found = (List<?>) Objects.requireNonNull(page.get("tasks"));
    return found.stream().map(task -> String.valueOf(((Map<?, ?>) task).get("owner"))).toList();
  }
}
