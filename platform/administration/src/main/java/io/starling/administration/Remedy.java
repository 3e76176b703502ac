package io.starling.administration;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * How a caller gets past a refusal. The error's message names a flag or a command for people at a
 * shell; this is the same advice for programs, such as the console.
 *
 * @param reason why the call was refused, without advice
 * @param first what to call before repeating the call; null to repeat it with {@code force}
 */
public record Remedy(String reason, @Nullable Step first) {

  /** The error's keyword, and the key in an HTTP error's body. */
  public static final String KEY = "remedy";

  /**
   * A call that removes the reason.
   *
   * @param action what it does, in the imperative
   * @param procedure its name without a prefix
   */
  public record Step(String action, String procedure, List<?> args) {}

  /** Returns the remedy of a refusal that the keyword {@code force} overrides. */
  public static Remedy force(String reason) {
    return new Remedy(reason, null);
  }

  boolean isForce() {
    return first == null;
  }

  Remedy reworded(UnaryOperator<String> wording) {
    return new Remedy(wording.apply(reason), first);
  }

  Map<String, Object> view() {
    return first == null
        ? Map.of("reason", reason, "force", true)
        : Map.of(
            "reason", reason,
            "action", first.action,
            "procedure", first.procedure,
            "args", first.args);
  }
}
