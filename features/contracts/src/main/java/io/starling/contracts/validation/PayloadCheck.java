package io.starling.contracts.validation;

import io.starling.contracts.validation.ValidationRule.Mode;
import io.starling.kit.schema.CheckBudget;
import io.starling.kit.schema.Violation;
import io.starling.kit.schema.WampSchema;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.Reservation;
import io.starling.router.port.Validator;
import io.starling.router.port.Validator.Input;
import io.starling.router.port.Validator.Part;
import io.starling.router.port.Validator.Verdict;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.PayloadCursor;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.PayloadView;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Validates one part of a procedure or topic. A {@link CheckBudget} covers parsing and validation.
 * The sender's loop spends a small budget, and hands anything larger to a worker.
 *
 * <p>In the mode {@code warn}, a message never waits for the worker.
 *
 * <p>Threads: safe for all.
 */
record PayloadCheck(Subject subject, Mode mode, PayloadSchema schema, Resources resources)
    implements Validator.Check {

  /** Enough for a typical message of 40 kB. */
  private static final long LOOP_BUDGET = 64 << 10;

  /**
   * Ordinary schemas need a tenth of this, so the size of a message alone never exhausts the work.
   */
  private static final long WORK_PER_BYTE = 64;

  private static final long TESTAMENT_BUDGET = 2 << 20;
  private static final int NESTING_MAX = 256;

  private static final ThreadLocal<PayloadReader> READERS =
      ThreadLocal.withInitial(() -> new PayloadReader(NESTING_MAX));

  private static final Violation OPAQUE =
      Violation.at("", "cannot be validated, because it is in payload passthru mode");
  private static final Violation UNREADABLE =
      Violation.at("", "cannot be validated, because it is malformed or too deeply nested");
  private static final Violation REPEATED_KEY =
      Violation.at("", "has an object that contains a field twice");
  private static final Violation TOO_LARGE =
      Violation.at("", "is too large to validate (contracts.check-size)");
  private static final String BUSY = "too many large messages are being validated; try again";

  /**
   * The contract part being checked.
   *
   * @param uri as the contract writes it
   */
  record Subject(String contract, String uri, Part part) {}

  /**
   * The resources that a realm's checks share.
   *
   * @param workers runs its first argument on another thread, or its second if the queue is full
   * @param budget the bytes that a worker may spend on one message
   */
  record Resources(
      BiConsumer<Runnable, Runnable> workers, long budget, MemoryAccount memory, Violations log) {}

  /** The budget is used up. */
  private static final class Exhausted extends RuntimeException {
    private static final long serialVersionUID = 1;

    Exhausted() {
      super(null, null, false, false);
    }
  }

  @Override
  public @Nullable Verdict validate(Input input, Consumer<Verdict> later) {
    try {
      if (input.payload().size() < LOOP_BUDGET && schema.isPrepared()) {
        return verdict(input, violationOnLoop(input));
      }
    } catch (Exhausted _) {
      // A worker starts again, with the full budget.
    }
    if (mode == Mode.WARN) {
      validateOnWorker(input, _ -> {});
      return Verdict.ACCEPTED;
    }
    validateOnWorker(input, later);
    return null;
  }

  /** The rule gets only the work that the shortcut has left. */
  private @Nullable Violation violationOnLoop(Input input) {
    CheckBudget first = new CheckBudget(LOOP_BUDGET, Exhausted::new);
    return isConfirmed(input, first)
        ? null
        : violation(input, new CheckBudget(LOOP_BUDGET, first.workLeft(), Exhausted::new));
  }

  private boolean isConfirmed(Input input, CheckBudget budget) {
    if (input.isOpaque()) {
      return false;
    }
    Predicate<PayloadCursor> test =
        cursor -> schema.shortcut().confirms(input.uri().text(), cursor);
    try {
      budget.spend(input.payload().size());
      return budget.run(() -> PayloadCursor.test(READERS.get(), input.payload(), test));
    } catch (PayloadView.RepeatedKey | ProtocolViolation | Exhausted _) {
      return false;
    }
  }

  @Override
  public boolean isEnforced() {
    return mode == Mode.ENFORCE;
  }

  @Override
  public Verdict validateNow(Input input) {
    CheckBudget budget = new CheckBudget(TESTAMENT_BUDGET, Exhausted::new);
    return verdict(input, bounded(TESTAMENT_BUDGET, () -> violation(input, budget)));
  }

  private void validateOnWorker(Input borrowed, Consumer<Verdict> then) {
    Reservation memory = resources.memory.open();
    Runnable skip =
        () -> {
          memory.close();
          resources.log.skipped();
          then.accept(new Verdict(WampUris.UNAVAILABLE, BUSY, BUSY));
        };
    int size = borrowed.payload().size();
    if (size > Math.min(resources.budget, resources.memory.itemLimit())) {
      then.accept(verdict(borrowed, TOO_LARGE));
    } else if (memory.tryResize(size)) {
      Input input =
          new Input(
              borrowed.uri(), borrowed.payload().onHeap(), borrowed.isOpaque(), borrowed.sender());
      resources.workers.accept(() -> work(input, memory, then), skip);
    } else {
      skip.run();
    }
  }

  private void work(Input input, Reservation memory, Consumer<Verdict> then) {
    String failure = "the validation failed; see the node's log";
    Verdict verdict = new Verdict(WampUris.INTERNAL_ERROR, failure, failure);
    try (memory) {
      verdict = verdict(input, bounded(4 * resources.budget, () -> violationOnWorker(input)));
    } finally {
      then.accept(verdict); // The sender's session waits for it.
    }
  }

  private @Nullable Violation violationOnWorker(Input input) {
    return isConfirmed(input, workerBudget(input)) ? null : violation(input, workerBudget(input));
  }

  private CheckBudget workerBudget(Input input) {
    long work = resources.budget + WORK_PER_BYTE * input.payload().size();
    return new CheckBudget(resources.budget, work, Exhausted::new);
  }

  /** Compiles the schemas, and then validates. */
  private @Nullable Violation bounded(long toCompile, Supplier<@Nullable Violation> validation) {
    try {
      new CheckBudget(toCompile, Exhausted::new)
          .run(() -> schema.schemas().stream().map(WampSchema::prepare).toList());
      return validation.get();
    } catch (Exhausted _) {
      return TOO_LARGE;
    }
  }

  private @Nullable Violation violation(Input input, CheckBudget budget) {
    if (input.isOpaque()) {
      return OPAQUE;
    }
    PayloadView view = new PayloadView(READERS.get(), budget::take, budget::spend);
    try {
      var args = view.args(input.payload());
      var kwargs = view.kwargs(input.payload());
      return budget.run(() -> schema.rule().violation(input.uri().text(), args, kwargs));
    } catch (PayloadView.RepeatedKey _) {
      return REPEATED_KEY;
    } catch (ProtocolViolation _) {
      return UNREADABLE;
    }
  }

  private Verdict verdict(Input input, @Nullable Violation violation) {
    if (violation == null) {
      resources.log.valid();
      return Verdict.ACCEPTED;
    }
    resources.log.add(subject, input.sender(), violation, mode);
    if (mode == Mode.WARN) {
      return Verdict.ACCEPTED;
    }
    String start =
        switch (subject.part) {
          case ARGUMENTS -> "the call";
          case RESULT -> "the callee's result";
          case PROGRESS -> "the callee's progressive result";
          case ERROR -> "the callee's error";
          case EVENT -> "the event";
        };
    start += " violates the contract " + subject.contract + ": ";
    return new Verdict(
        WampUris.INVALID_ARGUMENT, start + violation.text(), start + violation.redactedText());
  }
}
