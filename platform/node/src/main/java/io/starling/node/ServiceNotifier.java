package io.starling.node;

import io.starling.kit.Periodic;
import io.starling.node.host.NodeException;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports readiness, reloads, stops and liveness to systemd or another supervisor that supports
 * {@code sd_notify(3)}. Does nothing without such a supervisor.
 *
 * <p>Threads: belongs to the thread that starts the node; {@link #trouble} is safe for all.
 */
public final class ServiceNotifier {
  private static final Logger LOG = LoggerFactory.getLogger(ServiceNotifier.class);
  private static final String READY = "READY=1";

  /** Much longer than the interval at which the node requests more time. */
  private static final Duration MORE_TIME = Duration.ofMinutes(1);

  /** The time to close the node's files after all clients have left. */
  private static final Duration CLOSING = Duration.ofSeconds(10);

  private final @Nullable NotifySocket socket;
  private final @Nullable Duration watchdog;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("watchdog").factory());
  private String trouble = "";

  private ServiceNotifier(@Nullable NotifySocket socket, @Nullable Duration watchdog) {
    this.socket = socket;
    this.watchdog = watchdog;
  }

  /** Creates a notifier from systemd's environment variables. */
  public static ServiceNotifier of(Map<String, String> environment) {
    String address = environment.get("NOTIFY_SOCKET");
    if (address == null || address.isEmpty()) {
      return new ServiceNotifier(null, null);
    }
    try {
      String micros = environment.get("WATCHDOG_USEC");
      return new ServiceNotifier(
          new NotifySocket(address),
          micros == null
              ? null
              : Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(Long.parseLong(micros))));
    } catch (IOException | NumberFormatException e) {
      throw new NodeException(
          "the supervisor cannot be notified that the node is ready: " + FailureText.of(e), e);
    }
  }

  /** Extends the supervisor's timeout while the node waits for other nodes. */
  public void needsTime() {
    needsTime(MORE_TIME);
  }

  private void needsTime(Duration more) {
    tell("EXTEND_TIMEOUT_USEC=" + TimeUnit.NANOSECONDS.toMicros(more.toNanos()));
  }

  /** Reports readiness. With a watchdog, also starts to report that the event loops respond. */
  public void ready(Node node) {
    tell(READY);
    if (watchdog != null) {
      Duration pause = watchdog.dividedBy(3);
      Future<?> _ = Periodic.on(thread, "watchdog", pause, pause, () -> watch(node, pause));
    }
  }

  /** Runs a reload; the supervisor waits until it has ended. */
  public void reloading(Runnable reload) {
    tell("RELOADING=1\nMONOTONIC_USEC=" + TimeUnit.NANOSECONDS.toMicros(System.nanoTime()));
    try {
      reload.run();
    } finally {
      tell(READY);
    }
  }

  /**
   * Sets the status text that {@code systemctl status} shows.
   *
   * @param what the problem; empty if there is none
   */
  public synchronized void trouble(String what) {
    if (!what.equals(trouble)) {
      trouble = what;
      tell("STATUS=" + what.replace('\n', ' '));
    }
  }

  /**
   * Reports the stop. The watchdog ends, because the event loops will.
   *
   * @param most how long clients can delay the drain
   */
  public void stopping(Duration most) {
    thread.shutdown();
    tell("STOPPING=1");
    needsTime(most.plus(CLOSING));
  }

  private void tell(String state) {
    if (socket != null && !socket.send(state)) {
      LOG.atWarn()
          .addKeyValue("state", state)
          .log(
              "the supervisor is not listening on NOTIFY_SOCKET, so a notification was not"
                  + " delivered");
    }
  }

  private void watch(Node node, Duration pause) {
    try {

      if (node.isResponsive(pause)) {
        tell("WATCHDOG=1");
      } else {
        LOG.atError().log("an event loop is stalled; the supervisor may restart this node");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
