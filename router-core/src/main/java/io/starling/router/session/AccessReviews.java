package io.starling.router.session;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Decision;
import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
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
      session
          .realm()
          .authorizer()
          .ask(
              session,
              request,
              (question, outcome) -> () -> then.accept(question.answered(outcome)));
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

  /** Each review that is due, running or failed, with the reauthorizations that wait for it. */
  private final Map<Review, List<Confirmations>> open = new HashMap<>();

  private final LinkedHashSet<Review> due = new LinkedHashSet<>();
  private final Set<Review> failed = new LinkedHashSet<>();
  private final Map<Review, Integer> invalidAnswers = new HashMap<>();
  private final Set<TaskPermission> tasks = new LinkedHashSet<>();
  private int running;
  private boolean isPosted;

  AccessReviews(LocalRealm realm, AuthorizerCalls authorizer) {
    this.realm = realm;
    this.loop = realm.loop();
    this.authorizer = authorizer;
    this.retries = RETRIES.start(loop.random());
  }

  /**
   * Drops the decisions in a scope, and checks this loop's sessions and tasks.
   *
   * @param then is told whether every check got an answer
   */
  void reauthorize(AccessScope scope, Consumer<Boolean> then) {
    authorizer.evict(scope);
    Confirmations checks = new Confirmations(then);
    checkTasks(scope, checks);
    new Sweep(
            realm,
            session ->
                scope.includes(session.principal()) ? 1 + reauthorize(session, scope, checks) : 0,
            () -> checks.arrived(true))
        .begin();
  }

  private int reauthorize(Session session, AccessScope scope, @Nullable Confirmations checks) {
    if (authorizer.covers(session)) {
      session.access().outdate(scope);
    }
    return check(session, scope, checks);
  }

  void watch(TaskPermission task) {
    tasks.add(task);
  }

  void unwatch(TaskPermission task) {
    tasks.remove(task);
  }

  void checkTasks(AccessScope scope, @Nullable Confirmations checks) {
    for (TaskPermission task : tasks) {
      if (task.isIn(scope)) {
        task.outdate();
        addWithoutBackoff(task, checks);
      }
    }
  }

  /** Checks a session that has a new credential. */
  void renewed(Session session) {
    AccessScope scope = new AccessScope(session.principal().authid(), null);
    authorizer.evict(scope);
    reauthorize(session, scope, null);
  }

  /**
   * Revokes what the grants refuse, and queues the questions for the authorizer. Returns the work
   * done.
   */
  int check(Session session, AccessScope scope, @Nullable Confirmations checks) {
    Predicate<AccessRequest> isRevoked =
        held ->
            scope.includes(held)
                && switch (realm.rules().decide(session, held.action(), held.uri(), held.match())) {
                  case ALLOW -> false;
                  case DENY -> true;
                  case ASK -> {
                    addWithoutBackoff(new SessionReview(session, held), checks);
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
    add(new SessionReview(session, held), null);
  }

  private void addWithoutBackoff(Review review, @Nullable Confirmations checks) {
    if (failed.remove(review)) {
      due.add(review);
    }
    add(review, checks);
  }

  /** Queues a review. One that a reauthorization waits for goes first. */
  private void add(Review review, @Nullable Confirmations checks) {
    if (!open.containsKey(review)) {
      due.add(review);
    }
    List<Confirmations> waiting = open.computeIfAbsent(review, _ -> new ArrayList<>(0));
    if (checks != null) {
      checks.expect();
      waiting.add(checks);
      if (due.contains(review)) {
        due.addFirst(review);
      }
    }
    proceedLater();
  }

  /** A review can revoke, which must not happen while its caller iterates or delivers. */
  private void proceedLater() {
    if (!isPosted && !due.isEmpty() && running < AT_ONCE) {
      isPosted = true;
      Loop.postFromOutside(loop, this::proceed, 0);
    }
  }

  private void proceed() {
    isPosted = false;
    for (int room = AT_ONCE - running; room > 0 && !due.isEmpty(); room--) {
      Review next = due.removeFirst();
      Decision known = next.known();
      if (known != null) {
        conclude(next, known);
      } else {
        running++;
        next.ask(decision -> answered(next, decision));
      }
    }
    proceedLater();
  }

  private void answered(Review review, @Nullable Decision decision) {
    running--;
    if (decision == null) {
      due.addFirst(review);
    } else {
      conclude(review, decision);
    }
    proceedLater();
  }

  private void conclude(Review review, Decision decision) {
    List<Confirmations> waiting = Objects.requireNonNull(open.remove(review));
    boolean hasFailed = decision.isFailure();
    boolean isHarmless = hasFailed && review.failsClosed();
    boolean givesUp =
        isHarmless
            && decision.isInvalidAnswer()
            && invalidAnswers.merge(review, 1, Integer::sum) == INVALID_ANSWERS_MAX;
    if (hasFailed && !givesUp) {
      open.put(review, new ArrayList<>(0));
      failed.add(review);
      if (!isScheduled()) {
        loop.timers().schedule(this, loop.now() + retries.next().toNanos());
      }
    } else {
      invalidAnswers.remove(review);
      review.apply(decision);
    }
    if (open.isEmpty()) {
      retries.reset();
      loop.timers().cancel(this);
    }
    waiting.forEach(checks -> checks.arrived(!hasFailed || isHarmless));
  }

  /** Repeats the failed reviews. */
  @Override
  public void expired(long nowNanos) {
    due.addAll(failed);
    failed.clear();
    proceedLater();
  }
}
