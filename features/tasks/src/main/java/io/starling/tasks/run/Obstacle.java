package io.starling.tasks.run;

import java.util.Locale;

/** Why a task waits. */
enum Obstacle {
  DELAYED("the task was started with a delay"),
  RETRY("the last attempt ended without a result, and the next attempt is not due yet"),
  ISOLATION("workers have crashed, and the suspected tasks take turns to find the cause"),
  NO_WORKER("no worker that can take the task has registered the procedure; start a worker"),
  WORKERS_BUSY("every worker is at its concurrency limit; add workers"),
  CONCURRENCY("the policy's tasks.concurrency is reached; raise it if the workers have capacity"),
  NOT_AUTHORIZED(
      "the owner may no longer call the procedure; restore the permission, or cancel the task"),
  NO_POLICY("no active call policy makes the procedure durable; load or resume one"),
  HELD("an operator has held the tasks; 'starling task release' lets them run"),
  NO_ROOM(
      "there is no room for more output; free disk space, or raise tasks.realm-size or"
          + " limits.memory-budget"),
  QUEUED("the task is waiting for its turn");

  final String message;

  Obstacle(String message) {
    this.message = message;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns whether the wait can continue until a person acts. */
  boolean isBlocking() {
    return this == NO_WORKER
        || this == NOT_AUTHORIZED
        || this == NO_POLICY
        || this == HELD
        || this == NO_ROOM;
  }
}
