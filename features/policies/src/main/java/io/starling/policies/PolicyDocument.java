package io.starling.policies;

import io.starling.kit.attempt.RetrySchedule;
import io.starling.router.policy.CallPolicy;
import io.starling.router.policy.CallPolicy.Ejection;
import io.starling.router.policy.CallPolicy.Waiting;
import io.starling.router.policy.Split;
import io.starling.router.policy.TaskPolicy;
import io.starling.router.port.UriPatterns;
import io.starling.settings.DocumentKeys;
import io.starling.settings.Key;
import io.starling.settings.Key.Exposure;
import io.starling.settings.binding.Location;
import io.starling.wamp.message.Copies;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys of a call policy. The constructors remove defaults that have no effect from exports. */
@DocumentKeys(digits = true)
record PolicyDocument(
    @Key(
            pattern = "[a-z0-9][a-z0-9._-]{0,127}",
            expected = "up to 128 lower-case letters, digits, dots and dashes",
            doc = "Unique in the realm.")
        String name,
    @Key(max = "512", doc = "The procedure or pattern.") String uri,
    @Key(fallback = "exact", doc = "How `uri` is matched.") MatchPolicy match,
    @Key(
            unset = "none",
            name = "wait",
            min = "10ms",
            max = "1h",
            doc = "How long a call waits for a callee.")
        @Nullable Duration waitTime,
    @Key(fallback = "10000", min = "1", max = "1000000", doc = "Maximum waiting calls on one node.")
        @Nullable Long maxWaiting,
    @Key(unset = "as described", needsValue = true, doc = "Whether a call may run twice.")
        @Nullable Boolean idempotent,
    @Key(doc = "Limits for retries.") Retries retries,
    @Key(
            unset = "none",
            needsValue = true,
            exposure = Exposure.PUBLIC,
            doc = "Divides calls by a label.")
        @Nullable Variants split,
    @Key(
            unset = "none",
            min = "10ms",
            max = "1h",
            doc = "Time until a new callee gets its full share.")
        @Nullable Duration slowStart,
    @Key(unset = "none", needsValue = true, doc = "Stops calls to a callee that keeps failing.")
        @Nullable Eject eject,
    @Key(unset = "false", doc = "Whether the procedures can be started as tasks.")
        @Nullable Boolean durable,
    @Key(doc = "Settings for the tasks of a durable policy.") @Nullable Tasks tasks,
    Location at) {

  record Tasks(
      @Key(
              fallback = "5",
              min = "1",
              max = "1000",
              doc = "A task fails when this many of its attempts have failed.")
          int attempts,
      @Key(unset = "false", doc = "Whether every error of a worker is retried, except a rejection.")
          @Nullable Boolean retryErrors,
      @Key(
              unset = "`{initial: 1s, factor: 2, max: 1m}`",
              verbatim = true,
              as = RetrySchedule.Exponential.class,
              doc =
                  "Delays between attempts: a list such as `[1s, 1m, 1h]`, or `initial`, `factor`"
                      + " and `max`.")
          @Nullable Object backoff,
      @Key(
              fallback = "24h",
              min = "1s",
              max = "365d",
              doc = "A task fails if it has not ended this long after it was due.")
          Duration deadline,
      @Key(
              unset = "none",
              min = "1s",
              max = "365d",
              doc = "An attempt fails if its worker sends no progress for this long.")
          @Nullable Duration timeout,
      @Key(
              fallback = "100",
              min = "1",
              max = "100000",
              doc = "Maximum running tasks of each procedure, in the whole cluster.")
          int concurrency,
      @Key(
              fallback = "24h",
              min = "1s",
              max = "365d",
              doc = "How long a finished task, its output and its key are kept.")
          Duration keep,
      @Key(
              unset = "none",
              pattern = "[A-Za-z_][A-Za-z0-9_]{0,63}",
              expected = "a name of up to 64 letters, digits and underscores",
              doc =
                  "The keyword argument that passes the id, attempt and checkpoint to the worker.")
          @Nullable String detailsArg,
      Location at) {

    Tasks {
      retryErrors = Boolean.TRUE.equals(retryErrors) ? retryErrors : null;
      try {
        backoff = backoff == null ? null : RetrySchedule.of(backoff).write();
      } catch (IllegalArgumentException wrong) {
        at.error("backoff", String.valueOf(wrong.getMessage()));
        backoff = null;
      }
    }

    TaskPolicy build() {
      return new TaskPolicy(
          attempts,
          deadline,
          timeout,
          concurrency,
          keep,
          detailsArg,
          backoff == null ? TaskPolicy.DEFAULT_BACKOFF : RetrySchedule.of(backoff).backoff(),
          retryErrors != null);
    }
  }

  record Retries(
      @Key(fallback = "2", min = "0", max = "10", doc = "Maximum number of retries of one call.")
          int attempts,
      @Key(
              fallback = "20",
              min = "0",
              max = "100",
              doc =
                  "Maximum retries, as a percentage of a node's calls in the last 5 to 10 seconds.")
          int budgetPercent,
      @Key(
              fallback = "10",
              min = "0",
              max = "10000",
              doc = "Retries per second that are allowed in addition to that percentage.")
          int minPerSecond) {}

  record Variants(
      @Key(min = "1", max = "64", doc = "The callees' label.") String label,
      @Key(unset = "none", max = "32", doc = "Shares of the calls, by the label's value.")
          @Nullable Map<String, Integer> weights,
      @Key(fallback = "none", doc = "What keeps a caller with one value.")
          Split.@Nullable Sticky sticky,
      @Key(unset = "none", max = "32", doc = "Callers who always get one value.")
          @Nullable List<Route> routes,
      Location at) {
    Variants {
      routes = routes == null || routes.isEmpty() ? null : routes;
      if (weights == null) {
        at.require(routes != null, "weights", "a split needs weights or routes");
        at.require(sticky == Split.Sticky.NONE, "sticky", "has no effect without weights");
        sticky = null;
      } else {
        weights = new TreeMap<>(weights);
        requireLength(at, "weights", weights.keySet(), 64);
        at.require(
            weights.values().stream().anyMatch(weight -> weight > 0),
            "weights",
            "at least one weight must be above 0");
        at.require(
            weights.values().stream().allMatch(weight -> weight >= 0 && weight <= 1_000_000),
            "weights",
            "expected whole numbers from 0 to 1000000");
      }
    }

    Split build() {
      return new Split(
          label,
          weights == null ? Map.of() : weights,
          sticky == null ? Split.Sticky.NONE : sticky,
          routes == null ? List.of() : routes.stream().map(Route::build).toList());
    }
  }

  record Route(
      @Key(fallback = "[]", max = "32", doc = "The callers' authids.") List<String> users,
      @Key(fallback = "[]", max = "32", doc = "The callers' groups.") List<String> groups,
      @Key(min = "1", max = "64", doc = "The label's value.") String to,
      Location at) {
    Route {
      users = names(at, "users", users);
      groups = names(at, "groups", groups);
      at.require(!users.isEmpty() || !groups.isEmpty(), "users", "a route needs users or groups");
    }

    Split.Route build() {
      return new Split.Route(Copies.ofSet(users), Copies.ofSet(groups), to);
    }
  }

  record Eject(
      @Key(
              fallback = "5",
              min = "1",
              max = "10000",
              doc = "Consecutive failures that eject a callee.")
          int failures,
      @Key(
              fallback = "10s",
              min = "10ms",
              max = "1h",
              doc = "Duration of the first ejection. Each further one is twice as long.")
          Duration time,
      @Key(
              fallback = "5m",
              min = "10ms",
              max = "1h",
              doc =
                  "Maximum duration of an ejection. Once a callee has been healthy for this long,"
                      + " the duration resets to `time`.")
          Duration maxTime,
      @Key(
              fallback = "1s",
              min = "10ms",
              max = "1h",
              doc =
                  "A timeout is a failure only if the callee had the call for at least this long.")
          Duration minTimeout,
      @Key(fallback = "[]", max = "32", doc = "Application errors that count as failures.")
          List<String> errors,
      Location at) {
    Eject {
      if (maxTime.compareTo(time) < 0) {
        at.refuse("must be at least as long as time", "max_time");
        maxTime = time;
      }
      errors = names(at, "errors", errors);
      for (String error : errors) {
        if (UriPatterns.mistake(MatchPolicy.EXACT, Uri.of(error)) != null) {
          at.error("errors", "'" + error + "' is not an error URI; list each error in full");
        }
      }
    }

    Ejection build() {
      Set<Uri> uris = Copies.ofSet(errors.stream().map(Uri::of).toList());
      return new Ejection(failures, time, maxTime, minTimeout, uris);
    }
  }

  PolicyDocument {
    if (Stream.of("wait", "idempotent", "retries", "split", "slow_start", "eject", "durable")
        .noneMatch(at::has)) {
      at.error("the policy has no effect; add wait, idempotent, split, eject or durable");
    }
    if (!Boolean.TRUE.equals(durable)) {
      at.refuse("has no effect without durable: true", "tasks");
      durable = null;
      tasks = null;
    }
    if (!at.has("wait")) {
      at.refuse("has no effect without wait", "max_waiting");
      maxWaiting = null;
    }
    String mistake = UriPatterns.mistake(match, Uri.of(uri));
    if (uri.isEmpty()) {
      at.require(match == MatchPolicy.PREFIX, "uri", "is empty, which needs match: prefix");
    } else if (mistake != null) {
      at.error("uri", mistake);
    }
    at.require(
        !uri.startsWith("wamp."), "uri", "a policy has no effect on the router's own procedures");
  }

  private static List<String> names(Location at, String key, List<String> names) {
    requireLength(at, key, names, 512);
    return List.copyOf(new TreeSet<>(names));
  }

  private static void requireLength(Location at, String key, Collection<String> names, int max) {
    if (names.stream().anyMatch(name -> name.isEmpty() || name.length() > max)) {
      at.error(key, "expected names of 1 to " + max + " characters");
    }
  }

  CallPolicy build() {
    return new CallPolicy(
        name,
        match,
        Uri.of(uri),
        waitTime == null || maxWaiting == null
            ? null
            : new Waiting(waitTime, maxWaiting.intValue()),
        idempotent,
        new CallPolicy.Retries(retries.attempts, retries.budgetPercent, retries.minPerSecond),
        split == null ? null : split.build(),
        slowStart == null ? Duration.ZERO : slowStart,
        eject == null ? null : eject.build(),
        tasks == null ? null : tasks.build());
  }
}
