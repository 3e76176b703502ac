package io.starling.router.dealer;

import io.starling.router.port.CircuitBreakerSettings;
import io.starling.router.port.Descriptions;
import io.starling.router.port.Passage.Party;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.retry.CircuitBreaker;
import io.starling.wamp.uri.Uri;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One session's part in a registration, as all loops see it.
 *
 * <p>Threads: may be read anywhere; all loops update the load.
 */
abstract sealed class Callee permits LocalCallee, RemoteCallee {

  private static final VarHandle LOAD;

  static {
    try {
      LOAD = MethodHandles.lookup().findVarHandle(Callee.class, "load", int.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  /** The registration id in the callee's REGISTERED. */
  final long registration;

  /** Orders the callees of all nodes by registration time, lowest first. */
  final long order;

  final Uri uri;
  final RegisterOptions options;

  /** The callee's description of its procedure, or null. */
  volatile @Nullable Map<String, Object> description;

  /**
   * Whether its session waits to be resumed. Other callees then take the calls, if there are any.
   */
  volatile boolean isDetached;

  /** Whether the end of its session is expected, and so is no crash. Only its own node knows. */
  volatile boolean isRetiring;

  /** The memory charged for a description that was set after REGISTER. */
  long descriptionBytes;

  /** Offered calls that have not ended; counted only for the least-loaded policies. */
  @SuppressWarnings("UnusedVariable") // Accessed through LOAD.
  private int load;

  /** Copied on write. A callee has more than one only if its pattern spans several rules. */
  private volatile Map<CircuitBreakerSettings, CircuitBreaker> breakers = Map.of();

  private volatile @Nullable CalleeHealth health;

  Callee(long registration, long order, Uri uri, RegisterOptions options) {
    this.registration = registration;
    this.order = order;
    this.uri = uri;
    this.options = options;
    this.description = described(options);
  }

  /** Returns the description in the options, or null. */
  @SuppressWarnings("unchecked") // Only values read from a message get here: keys are strings.
  static @Nullable Map<String, Object> described(RegisterOptions options) {
    return options.attributes().get(Descriptions.OPTION) instanceof Map<?, ?> description
        ? (Map<String, Object>) description
        : null;
  }

  /** Returns the session id. */
  abstract long session();

  /** Returns the callee's identity for observers. */
  abstract Party party();

  /** Returns whether the session announced a feature for the callee role. */
  abstract boolean has(Feature feature);

  /** Returns this callee's circuit breaker for the calls that a rule covers. */
  final CircuitBreaker breaker(CircuitBreakerSettings rule) {
    CircuitBreaker breaker = breakers.get(rule);
    return breaker != null ? breaker : addBreaker(rule);
  }

  private synchronized CircuitBreaker addBreaker(CircuitBreakerSettings rule) {
    Map<CircuitBreakerSettings, CircuitBreaker> more = new HashMap<>(breakers);
    CircuitBreaker breaker =
        more.computeIfAbsent(rule, _ -> new CircuitBreaker(rule.failures(), rule.openTime()));
    breakers = more;
    return breaker;
  }

  /** Returns what call policies know about this callee. */
  final CalleeHealth health(long now) {
    CalleeHealth known = health;
    return known != null ? known : addHealth(now);
  }

  private synchronized CalleeHealth addHealth(long now) {
    CalleeHealth known = health;
    if (known == null) {
      known = new CalleeHealth(now);
      health = known;
    }
    return known;
  }

  /** Returns the number of calls that were offered to it and have not ended. */
  final int load() {
    return (int) LOAD.getOpaque(this);
  }

  /** Called when a call is offered to it. */
  final void burdened() {
    if (isChosenByLoad()) {
      LOAD.getAndAdd(this, 1);
    }
  }

  /** Called when an offered call is rejected or ends. */
  final void unburdened() {
    if (isChosenByLoad()) {
      LOAD.getAndAdd(this, -1);
    }
  }

  private boolean isChosenByLoad() {
    return options.invoke() == InvocationPolicy.QUEUE_LEAST_LOADED
        || options.invoke() == InvocationPolicy.QUEUE_LEAST_LOADED_SAMPLE;
  }
}
