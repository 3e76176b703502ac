package io.starling.security.authentication;

import io.starling.router.port.Authenticator.Step;
import io.starling.security.authentication.FairQueue.Room;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A {@link FairPool} that checks proofs of one kind. Users have priority at addresses from which
 * they have logged in before. All others take turns by address, and then by user.
 *
 * <p>After a restart, all clients connect at once, and should wait rather than be refused. The
 * queue is therefore bounded by memory, and a client that has left costs nothing.
 *
 * <p>Threads: safe for all.
 */
final class LoginPool implements AutoCloseable {

  /** The party of background work. */
  private static final Object NOBODY = new Object();

  /** Logins of up to this size are limited only by their number. */
  private static final int ORDINARY_BYTES = 16 << 10;

  private static final long ABANDONED_BYTES_MAX = 1 << 20;

  /**
   * The excess of large logins that are still being judged after their clients have left. No
   * connection pays for them. They are not canceled, because a wrong guess must count towards a
   * lockout.
   */
  private final AtomicLong abandonedBytes = new AtomicLong();

  private final String limit;
  private final FairPool pool;

  private LoginPool(ThreadFactory factory, int atOnce, Room room, String limit) {
    this.limit = limit;
    this.pool = new FairPool(factory, atOnce, room);
  }

  /**
   * Creates a pool for CPU-bound checks.
   *
   * @param name of the threads
   * @param threads the number of concurrent checks, at least 1
   * @param room the capacity of each queue, for known users and for the others
   * @param limit the configuration key that sets the capacity
   */
  static LoginPool computing(String name, int threads, Room room, String limit) {
    return new LoginPool(
        Thread.ofPlatform().name(name + "-", 0).daemon().factory(), threads, room, limit);
  }

  /** Creates a pool for checks that wait for another service, {@code atOnce} at a time. */
  static LoginPool asking(String name, int atOnce, Room room, String limit) {
    return new LoginPool(Thread.ofVirtual().name(name + "-", 0).factory(), atOnce, room, limit);
  }

  /**
   * Queues the check of a claim. The check is skipped if a lock-out begins or the client leaves
   * first. If the queue is full, the client must retry.
   *
   * @param proof what the client has sent
   * @param work passes its result to {@code then}
   */
  void judge(Claim claim, String proof, Consumer<Step> then, Runnable work) {
    if (claim.isLocked()) {
      then.accept(claim.locked());
      return;
    }
    AtomicReference<@Nullable Login> waiting = new AtomicReference<>(new Login(claim, then, work));
    CompletableFuture<Void> _ = claim.attempt().gone().thenRun(() -> waiting.set(null));
    FairQueue.Owner owner = claim.turn(proof);
    pool.run(
        claim.isKnown(),
        owner,
        () -> take(waiting, login -> judgeIfRoom(login, owner.bytes() - ORDINARY_BYTES)),
        () -> take(waiting, login -> login.then.accept(login.claim.busy(limit))));
  }

  private void judgeIfRoom(Login login, int excess) {
    if (excess <= 0) {
      login.judge();
    } else if (abandonedBytes.get() >= ABANDONED_BYTES_MAX) {
      login.then.accept(login.claim.tooLargeNow());
    } else {
      var abandoned = login.claim.attempt().gone().thenRun(() -> abandonedBytes.addAndGet(excess));
      try {
        login.judge();
      } finally {
        var _ = abandoned.thenRun(() -> abandonedBytes.addAndGet(-excess));
      }
    }
  }

  private static void take(AtomicReference<@Nullable Login> waiting, Consumer<Login> next) {
    Login login = waiting.getAndSet(null);
    if (login != null) {
      next.accept(login);
    }
  }

  /** A queued login, which keeps the client's whole connection in memory. */
  private record Login(Claim claim, Consumer<Step> then, Runnable work) {

    void judge() {
      if (claim.isLocked()) { // Others may have failed while this one waited.
        then.accept(claim.locked());
        return;
      }
      try {
        work.run();
      } catch (RuntimeException e) {
        then.accept(claim.failed());
        throw e;
      }
    }
  }

  /** Runs background work, or drops it if the queue is full. */
  void tidy(Runnable work) {
    pool.run(false, NOBODY, work, () -> {});
  }

  /** Returns how many logins wait. */
  int waiting() {
    return pool.waiting();
  }

  /** Returns how many logins wait or are being judged. */
  int present() {
    return pool.present();
  }

  /** Stops the threads, and drops the queued logins. */
  @Override
  public void close() {
    pool.close();
  }
}
