package io.starling.cli.tasks;

import io.starling.cli.GeneratedId;
import java.util.List;
import picocli.CommandLine.Parameters;

/** The task that a command refers to. */
public final class TaskId {
  @Parameters(index = "0", paramLabel = "REALM")
  private String realm = "";

  @Parameters(index = "1", paramLabel = "ID", description = "The id of the task.")
  private String id = "";

  TaskId() {}

  /** Returns the arguments of the administration procedures. */
  public List<Object> args() {
    return List.of(realm, GeneratedId.TASK.of(id));
  }
}
