package io.starling.client;

/** The state of a {@link Task}. */
public enum TaskState {
  WAITING,
  RUNNING,
  COMPLETED,
  FAILED,
  CANCELED
}
