package io.starling.kit.session;

import java.util.concurrent.CompletableFuture;

/** The pool's services for one session. */
interface SessionOwner {

  /** Removes the session from the pool. */
  void forget();

  /** Returns the session that replaces this one. */
  CompletableFuture<ActingSession> successor();

  /**
   * Queues a slow key derivation, which is scheduled fairly among logins.
   *
   * @param refuse runs instead if the queue is full
   */
  void derive(Runnable work, Runnable refuse);

  /**
   * Queues slow work, which is scheduled fairly among realms.
   *
   * @param refuse runs instead if the queue is full
   */
  void work(Runnable work, Runnable refuse);
}
