package io.starling.tasks.run;

import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Fields;
import io.starling.tasks.state.Input;
import io.starling.tasks.state.Mandate;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** A client's or operator's request to a realm's runner. An empty string stands for no value. */
public sealed interface Request {

  List<?> toValues();

  /** Returns how long the runner may hold the request. */
  default long waitMillis() {
    return 0;
  }

  default Request withoutWait() {
    return this;
  }

  static Request from(Fields in) {
    return switch (in.text()) {
      case "start" -> Start.from(in);
      case "get" -> new Get(in.id(), Caller.from(in.nested()), Detail.valueOf(in.text()));
      case "follow" -> new Follow(in.id(), Caller.from(in.nested()), in.text(), in.number());
      case "cancel" -> new Cancel(in.id(), Caller.from(in.nested()));
      case "retry" -> new Retry(in.id());
      case "delete" -> new Delete(in.id());
      case "repair" ->
          new Repair(Remedy.valueOf(in.text()), Selection.from(in.nested()), in.text());
      case "read" -> new MarkRead(in.id(), in.number());
      case "list" -> Search.from(in);
      case "status" -> new Summary();
      default -> throw new IllegalArgumentException("the request needs a later version");
    };
  }

  /** How much of a task is shown. */
  enum Detail {
    ERROR_URI,
    OUTCOME,
    INPUT_AND_OUTCOME
  }

  /**
   * Stores a task, unless one has its id.
   *
   * @param plainId the id of the key without its endpoint or source, which a stored task can have
   */
  record Start(
      UUID id, Mandate mandate, long delayMillis, Duration deadline, Input input, UUID plainId)
      implements Request {

    public Start(UUID id, Mandate mandate, long delayMillis, Duration deadline, Input input) {
      this(id, mandate, delayMillis, deadline, input, id);
    }

    private static Start from(Fields in) {
      return new Start(
          in.id(),
          Mandate.from(in.nested()),
          in.number(),
          Duration.ofMillis(in.number()),
          Input.from(in.nested()),
          in.id());
    }

    @Override
    public List<?> toValues() {
      return List.of(
          "start",
          Fields.of(id),
          mandate.toValues(),
          delayMillis,
          deadline.toMillis(),
          input.toValues(),
          Fields.of(plainId));
    }
  }

  /** Reads a task. */
  record Get(UUID id, Caller caller, Detail detail) implements Request {
    @Override
    public List<?> toValues() {
      return List.of("get", Fields.of(id), caller.toValues(), detail.name());
    }
  }

  /** Reads a page of output, and waits if nothing has changed since a position. */
  record Follow(UUID id, Caller caller, String after, long waitMillis) implements Request {

    /** The longest wait. It is below the idle timeouts of common proxies. */
    public static final long WAIT_MAX = 25_000;

    @Override
    public Request withoutWait() {
      return new Follow(id, caller, after, 0);
    }

    @Override
    public List<?> toValues() {
      return List.of("follow", Fields.of(id), caller.toValues(), after, waitMillis);
    }
  }

  /** Ends an unfinished task. */
  record Cancel(UUID id, Caller caller) implements Request {
    @Override
    public List<?> toValues() {
      return List.of("cancel", Fields.of(id), caller.toValues());
    }
  }

  /** Starts a failed or canceled task over, or ends the delay of a waiting task. */
  record Retry(UUID id) implements Request {
    @Override
    public List<?> toValues() {
      return List.of("retry", Fields.of(id));
    }
  }

  /** Deletes a finished task. */
  record Delete(UUID id) implements Request {
    @Override
    public List<?> toValues() {
      return List.of("delete", Fields.of(id));
    }
  }

  /** Applies a remedy to the next page of the selected tasks. */
  record Repair(Remedy remedy, Selection selection, String after) implements Request {
    @Override
    public List<?> toValues() {
      return List.of("repair", remedy.name(), selection.toValues(), after);
    }
  }

  /** Records that a client has received the error with which a task failed at a time. */
  record MarkRead(UUID id, long failedAt) implements Request {
    @Override
    public List<?> toValues() {
      return List.of("read", Fields.of(id), failedAt);
    }
  }

  /** Lists tasks, newest first. The format has three conditions of the selection twice. */
  record Search(Caller caller, Selection selection, int limit, String after) implements Request {

    private static Search from(Fields in) {
      Caller caller = Caller.from(in.nested());
      in.skip(3);
      int limit = in.count();
      String after = in.text();
      return new Search(caller, Selection.from(in.nested()), limit, after);
    }

    @Override
    public List<?> toValues() {
      return List.of(
          "list",
          caller.toValues(),
          selection.procedure(),
          selection.state(),
          selection.owner(),
          limit,
          after,
          selection.toValues());
    }
  }

  /** Counts the tasks of each procedure. */
  record Summary() implements Request {
    @Override
    public List<?> toValues() {
      return List.of("status");
    }
  }
}
