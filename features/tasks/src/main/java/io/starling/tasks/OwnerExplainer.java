package io.starling.tasks;

import io.starling.administration.Explainer;
import io.starling.administration.TimeRange;
import io.starling.tasks.run.Request;
import io.starling.tasks.run.Selection;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Phase;
import io.starling.wamp.uri.Uri;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Finds the users whose waiting tasks would fail if those users were deleted. */
record OwnerExplainer(BiFunction<Uri, Request.Search, @Nullable Object> tasks)
    implements Explainer {
  private static final int PAGE = 1000;

  private record Page(List<String> owners, @Nullable String next) {}

  /**
   * Each search scans the realm's tasks. This reads the backlog in pages, until that has cost as
   * much as one search for each remaining user.
   */
  @Override
  public List<String> waitingFor(Uri realm, Set<String> users) {
    Set<String> unseen = new HashSet<>(users);
    String after = "";
    for (int pages = 0; after != null && pages < unseen.size(); pages++) {
      Page page = search(realm, "", PAGE, after);
      page.owners().forEach(unseen::remove);
      after = page.next();
    }
    if (after != null) {
      unseen.removeIf(user -> !search(realm, user, 1, "").owners().isEmpty());
    }
    return users.stream()
        .filter(user -> !unseen.contains(user))
        .map(user -> "the waiting tasks of user " + user)
        .toList();
  }

  private Page search(Uri realm, String owner, int limit, String after) {
    Selection waiting = new Selection("", Phase.WAITING.label(), owner, TimeRange.ALL, false);
    Map<?, ?> page =
        (Map<?, ?>)
            Objects.requireNonNull(
                tasks.apply(realm, new Request.Search(Caller.OBSERVER, waiting, limit, after)));
    List<?> found = (List<?>) Objects.requireNonNull(page.get("tasks"));
    return new Page(
        found.stream().map(task -> String.valueOf(((Map<?, ?>) task).get("owner"))).toList(),
        (String) page.get("next"));
  }
}
