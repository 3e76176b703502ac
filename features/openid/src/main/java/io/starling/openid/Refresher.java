package io.starling.openid;

import io.starling.kit.job.Job;
import io.starling.openid.provider.Grant;
import io.starling.openid.provider.LoginRefused;
import io.starling.openid.provider.ProviderClient;
import io.starling.openid.provider.ProviderHealth.Outcome;
import io.starling.openid.provider.ProviderHealth.Refusal;
import io.starling.openid.provider.RunningProvider;
import io.starling.openid.provider.Tokens;
import io.starling.settings.Secret;
import io.starling.wamp.retry.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Refreshes the logins of one provider. Only the node that owns the provider runs it, because many
 * providers end a login whose refresh token is used twice.
 *
 * <p>It works in rounds. A login that fails moves to the end of the next round, so it delays no
 * other. A round ends early after several failures, and a round without a success backs off.
 *
 * <p>Threads: safe for all. Rounds run on virtual threads.
 */
final class Refresher implements Job {

  private static final int WORKERS = 8;
  private static final int FAILURES_PER_ROUND = 8;
  private static final Backoff BACKOFF =
      Backoff.doubling(Duration.ofSeconds(2), Duration.ofSeconds(30));
  private static final Duration STOP_MAX = Duration.ofSeconds(8);

  /** A login that has failed, and when it is tried again. */
  private record Retry(int failures, Instant at) {}

  private final RunningProvider provider;
  private final LoginValidity validity;
  private final LoginTable table;
  private final InstantSource clock;
  private final BooleanSupplier isFenced;
  private final Map<String, Retry> retries = new ConcurrentHashMap<>();
  private final Backoff.Retries outage = BACKOFF.start(new Random());
  private volatile Instant pausedUntil = Instant.MIN;
  private volatile boolean isStopped;
  private volatile @Nullable Thread round;

  Refresher(RunningProvider provider, LoginValidity validity, BooleanSupplier isFenced) {
    this.isFenced = isFenced;
    this.provider = provider;
    this.validity = validity;
    this.table = validity.table();
    this.clock = validity.clock();
  }

  @Override
  public void tick() {
    Thread running = round;
    if (!isStopped
        && (running == null || !running.isAlive())
        && clock.instant().isAfter(pausedUntil)) {
      round = Thread.ofVirtual().name("openid-refresh").start(this::runRound);
    }
  }

  /** Lets the requests in progress finish, because their responses have the new refresh tokens. */
  @Override
  public void stop() {
    isStopped = true;
  }

  @Override
  public void awaitEnd() {
    Thread running = round;
    try {
      if (running != null) {
        running.join(STOP_MAX);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void runRound() {
    retries.keySet().removeIf(id -> table.find(provider.realm(), id) == null);
    Instant now = clock.instant();
    Queue<BrowserLogin> due =
        table
            .in(provider.realm())
            .filter(login -> login.isAt(provider.settings().name()))
            .map(login -> Map.entry(dueAt(login), login))
            .filter(entry -> !entry.getKey().isAfter(now) && validity.isValid(entry.getValue()))
            .sorted(Map.Entry.comparingByKey())
            .map(Map.Entry::getValue)
            .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
    AtomicInteger failures = new AtomicInteger();
    AtomicInteger successes = new AtomicInteger();
    try (ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = Math.min(WORKERS, due.size()); i > 0; i--) {
        workers.execute(
            () -> {
              BrowserLogin login;
              while (!isStopped
                  && !isFenced.getAsBoolean()
                  && failures.get() < FAILURES_PER_ROUND
                  && (login = due.poll()) != null) {
                (tryRefresh(login) ? successes : failures).incrementAndGet();
              }
            });
      }
    }
    if (successes.get() > 0) {
      outage.reset();
    } else if (failures.get() >= FAILURES_PER_ROUND) {
      pausedUntil = clock.instant().plus(outage.next());
    }
  }

  private Instant dueAt(BrowserLogin login) {
    Grant.Terms grant = table.terms(login);
    if (grant == null || !grant.isRefreshable()) {
      return Instant.MAX;
    }
    Retry retry = retries.get(login.id());
    return retry == null ? grant.dueAt(provider.settings().refreshInterval()) : retry.at;
  }

  /** Returns false if the login must be tried again. */
  private boolean tryRefresh(BrowserLogin login) {
    try {
      provider.health().countRefresh(refresh(login));
      provider.health().succeeded();
      retries.remove(login.id());
      return true;
    } catch (IOException | RuntimeException failure) {
      provider.health().failed(failure);
      retries.compute(
          login.id(),
          (_, last) -> {
            int failures = last == null ? 1 : last.failures + 1;
            return new Retry(
                failures,
                clock.instant().plus(BACKOFF.delay(failures, ThreadLocalRandom.current())));
          });
      provider.health().countRefresh(Outcome.FAILED);
      return false;
    }
  }

  private Outcome refresh(BrowserLogin login) throws IOException {
    Grant grant = table.grant(login);
    Secret token = grant == null ? null : grant.refreshToken();
    if (grant == null || token == null || !(login.basis() instanceof BrowserLogin.OpenId user)) {
      return Outcome.REFUSED; // The user has logged out since the round began.
    }
    ProviderClient client = provider.client().get();
    try {
      Tokens tokens = client.refresh(token);
      Secret rotated = tokens.refresh();
      if (rotated != null && !rotated.equals(token)) {
        // The old token is spent, so the new one must survive a failure of the next step.
        table.saveGrant(login, grant.withRefreshToken(rotated));
      }
      table.saveGrant(login, client.renew(grant, tokens, user.tenant(), user.subject()));
      if (validity.isOrphaned(login)) {
        throw new LoginRefused("role_mapping no longer gives the user any of the realm's groups");
      }
      return Outcome.ACCEPTED;
    } catch (LoginRefused refused) {
      provider.health().refused(Refusal.REFRESH, user.name() + ": " + refused.forOperator());
      table.end(List.of(login));
      return Outcome.REFUSED;
    }
  }
}
