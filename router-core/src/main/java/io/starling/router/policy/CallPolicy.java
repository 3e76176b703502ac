package io.starling.router.policy;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How the dealer treats the calls of a procedure or pattern.
 *
 * @param idempotent whether a call may run twice; null leaves that to the description and the call
 * @param slowStart the time in which a new callee reaches its full share of calls; zero for none
 * @param tasks null unless the procedures are durable
 */
public record CallPolicy(
    String name,
    MatchPolicy match,
    Uri uri,
    @Nullable Waiting waiting,
    @Nullable Boolean idempotent,
    Retries retries,
    @Nullable Split split,
    Duration slowStart,
    @Nullable Ejection ejection,
    @Nullable TaskPolicy tasks) {

  /** Creates a policy for procedures that are not durable. */
  public CallPolicy(
      String name,
      MatchPolicy match,
      Uri uri,
      @Nullable Waiting waiting,
      @Nullable Boolean idempotent,
      Retries retries,
      @Nullable Split split,
      Duration slowStart,
      @Nullable Ejection ejection) {
    this(name, match, uri, waiting, idempotent, retries, split, slowStart, ejection, null);
  }

  /**
   * A CALL option. If it is true, CANCEL ends the call only while it waits. A callee that has the
   * call finishes it, and keeps counting it towards its concurrency limit.
   */
  public static final String CANCEL_WAITING_ONLY = "x_cancel_waiting_only";

  /**
   * Lets calls wait for a callee.
   *
   * @param maxCalls the maximum number of waiting calls on one node
   */
  public record Waiting(Duration time, int maxCalls) {}

  /**
   * Limits how often calls move to another callee after an invocation.
   *
   * @param attempts the maximum number of retries of one call
   * @param budgetPercent the maximum number of retries, as a percentage of recent calls
   * @param minPerSecond the retries that are allowed in addition, for procedures with few calls
   */
  public record Retries(int attempts, int budgetPercent, int minPerSecond) {

    /** The limits of a policy that sets none. */
    public static final Retries DEFAULT = new Retries(2, 20, 10);
  }

  /**
   * Stops calls to a callee that keeps failing while another one does not.
   *
   * @param failures the number of consecutive failures that ejects a callee
   * @param time the length of the first ejection; each further one is twice as long
   * @param minTimeout a timeout counts only if the callee had the call for this long
   * @param errors the application errors that count as failures
   */
  public record Ejection(
      int failures, Duration time, Duration maxTime, Duration minTimeout, Set<Uri> errors) {}
}
