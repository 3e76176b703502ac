package io.starling.kit.session;

import java.util.concurrent.CompletableFuture;

/** Who keeps a session for the requests that need it. */
interface SessionOwner {

  /** The session is of no use any more. */
  void forget();

  /** Opens the session that follows one that is of no use any more. */
  CompletableFuture<ActingSession> successor();

  /**
   * Derives a key from a password, which takes long, in the order in which logins have their turn.
   *
   * @param refuse is run instead when too many wait
   */
  void derive(Runnable work, Runnable refuse);

  /**
   * Runs something that takes long, on threads where realms take turns.
   *
   * @param refuse is run instead when too many wait
   */
  void work(Runnable work, Runnable refuse);
}
