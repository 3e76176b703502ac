package io.starling.router.session;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.port.Principal;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Decision;
import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks again the permissions of subscriptions, registrations, presence, testaments and tasks.
 *
 * <p>A refusal revokes. A failed check is repeated until the authorizer answers, and revokes
 * nothing, because a restart of the authorizer would otherwise end every subscription. A testament
 * without consent gives no access, so its failed check delays no reauthorization, and ends after a
 * few invalid answers.
 *
 * <p>Threads: belongs to one loop.
 */
final class AccessReviews extends Timer {

  private static final int AT_ONCE = 32;
  private static final int INVALID_ANSWERS_MAX = 10;
  private static final Backoff RETRIES =
      Backoff.doubling(Duration.ofMillis(250), Duration.ofSeconds(5));

  /** A permission that is in use. */
  interface Review {

    /** Returns the decision, or null if the authorizer has to be asked. */
    @Nullable Decision known();

    /** Asks the authorizer. A later turn passes the decision, or null if it is outdated. */
    void ask(Consumer<@Nullable Decision> then);

    /** Returns whether a failed check leaves the holder without access. */
    default boolean failsClosed() {
      return false;
    }

    void apply(Decision decision);
  }

  private record SessionReview(Session session, AccessRequest request) implements Review {

    @Override
    public @Nullable Decision known() {
      return session.isOpen()
          ? session.realm().authorizer().known(session, request)
          : Decision.REFUSED;
    }

    @Override
    public void ask(Consumer<@Nullable Decision> then) {
      session.realm().authorizer().review(session, request, then);
    }

    @Override
    public boolean failsClosed() {
      return session.lacksConsent(request);
    }

    @Override
    public void apply(Decision decision) {
      if (session.isOpen()) {
        session.reviewed(request, decision);
      }
    }
  }

  private final LocalRealm realm;
  private final Loop loop;
  private final AuthorizerCalls authorizer;
  private final Backoff.Retries retries;

  /**
   * Each review that has to start, with the rounds that wait for it. A running review is here if it
   * must be repeated.
   */
  private final Map<Review, List<AccessRound>> open = new HashMap<>();

  /** The reviews for one user or some URIs. They take turns with the other due reviews. */
  private final LinkedHashSet<Review> urgent = new LinkedHashSet<>();

  private final LinkedHashSet<Review> due = new LinkedHashSet<>();
  private final Set<Review> running = new HashSet<>();
  private final Set<Review> failed = new LinkedHashSet<>();
  private final Map<Review, Integer> invalidAnswers = new HashMap<>();
  private final Set<TaskPermission> tasks = new LinkedHashSet<>();
  private boolean wasUrgent;
  private boolean isPosted;

  AccessReviews(LocalRealm realm, AuthorizerCalls authorizer) {
    this.realm = realm;
    this.loop = realm.loop();
    this.authorizer = authorizer;
    this.retries = RETRIES.start(loop.random());
  }

  void watch(TaskPermission task) {
    tasks.add(task);
  }

  void unwatch(TaskPermission task) {
    tasks.remove(task);
  }

  void checkTasks() {
    tasks.forEach(task -> addWithoutBackoff(task, null));
  }

  void checkTasks(Function<Principal, List<AccessRound>> rounds) {
    for (TaskPermission task : tasks) {
      for (AccessRound round : rounds.apply(task.principal())) {
        if (round.includes(task.request())) {
          addWithoutBackoff(task, round);
        }
      }
    }
  }

  /** Checks a session that has a new credential. */
  void renewed(Session session) {
    authorizer.evict((who, _) -> who.authid().equals(session.principal().authid()));
    if (authorizer.covers(session)) {
      session.access().renewed();
    }
    check(session, null);
  }

  /**
   * Revokes what the grants refuse, and queues the checks that need the authorizer. Returns the
   * number of items checked.
   *
   * @param round null to check everything
   */
  int check(Session session, @Nullable AccessRound round) {
    if (session.updateAuthrole()) { // A reauthorization can overtake the sweep after a demotion.
      realm.changed(session);
    }
    session.quotasChanged();
    Predicate<AccessRequest> isRevoked =
        held ->
            (round == null || round.includes(held))
                && switch (realm.rules().decide(session, held.action(), held.uri(), held.match())) {
                  case ALLOW -> false;
                  case DENY -> true;
                  case ASK -> {
                    addWithoutBackoff(new SessionReview(session, held), round);
                    yield false;
                  }
                };
    session.link().rightsChanged();
    if (authorizer.covers(session)) {
      session.forEachTestament(
          testament -> {
            // The grants apply when a testament is published, so only the question matters here.
            boolean _ = isRevoked.test(AccessRequest.of(testament.topic(), testament.options()));
          });
    }
    return session.revoke(isRevoked);
  }

  void add(Session session, AccessRequest held) {
    Review review = new SessionReview(session, held);
    if (!open.containsKey(review) && !running.contains(review)) {
      addWithoutBackoff(review, null);
    }
  }

  /** A queued review keeps its position, so that later rounds cannot starve it. */
  private void addWithoutBackoff(Review review, @Nullable AccessRound round) {
    List<AccessRound> waiting = open.computeIfAbsent(review, _ -> new ArrayList<>(0));
    if (round != null) {
      round.checks.expect();
      waiting.add(round);
    }
    failed.remove(review);
    queueIfOpen(review);
    proceedLater();
  }

  private void queueIfOpen(Review review) {
    List<AccessRound> waiting = open.get(review);
    if (waiting == null || running.contains(review)) {
      return;
    }
    if (waiting.stream().allMatch(round -> round.lane.isBulk())) {
      due.add(review);
    } else {
      due.remove(review);
      urgent.add(review);
    }
  }

  private boolean hasQueued() {
    return !urgent.isEmpty() || !due.isEmpty();
  }

  /** A review can revoke, which must not happen while its caller iterates or delivers. */
  private void proceedLater() {
    if (!isPosted && hasQueued() && running.size() < AT_ONCE) {
      isPosted = true;
      loop.defer(this::proceed);
    }
  }

  private void proceed() {
    isPosted = false;
    for (int room = AT_ONCE - running.size(); room > 0 && hasQueued(); room--) {
      wasUrgent = due.isEmpty() || (!wasUrgent && !urgent.isEmpty());
      Review next = (wasUrgent ? urgent : due).removeFirst();
      List<AccessRound> waiting = Objects.requireNonNull(open.remove(next));
      Decision known = next.known();
      if (known != null) {
        conclude(next, waiting, known);
      } else {
        running.add(next);
        next.ask(decision -> answered(next, waiting, decision));
      }
    }
    proceedLater();
  }

  /** An answer confirms only the rounds that were waiting when the authorizer was asked. */
  private void answered(Review review, List<AccessRound> waiting, @Nullable Decision decision) {
    running.remove(review);
    if (decision == null) {
      open.computeIfAbsent(review, _ -> new ArrayList<>()).addAll(waiting);
    }
    queueIfOpen(review);
    proceedLater();
    if (decision != null) {
      conclude(review, waiting, decision);
    }
  }

  private void conclude(Review review, List<AccessRound> waiting, Decision decision) {
    boolean hasFailed = decision.isFailure();
    boolean isHarmless = hasFailed && review.failsClosed();
    boolean givesUp =
        isHarmless
            && decision.isInvalidAnswer()
            && invalidAnswers.merge(review, 1, Integer::sum) == INVALID_ANSWERS_MAX;
    if (!hasFailed || givesUp) {
      invalidAnswers.remove(review);
      review.apply(decision);
    } else if (open.putIfAbsent(review, new ArrayList<>(0)) == null) {
      failed.add(review);
      if (!isScheduled()) {
        loop.timers().schedule(this, loop.now() + retries.next().toNanos());
      }
    }
    if (open.isEmpty() && running.isEmpty()) {
      retries.reset();
      loop.timers().cancel(this);
    }
    waiting.forEach(round -> round.checks.arrived(!hasFailed || isHarmless));
  }

  /** Repeats the failed reviews. */
  @Override
  public void expired(long nowNanos) {
    due.addAll(failed);
    failed.clear();
    proceedLater();
  }
}
