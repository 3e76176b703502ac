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
 * Tells systemd, or who speaks its protocol, that the node is ready, reloads, stops, and is alive:
 * {@code sd_notify(3)}. Without a supervisor that listens, all of this does nothing.
 *
 * <p>Threads: belongs to the thread that starts the node; {@link #trouble} is safe for all.
 */
public final class ServiceNotifier {
  private static final Logger LOG = LoggerFactory.getLogger(ServiceNotifier.class);
  private static final String READY = "READY=1";

  /** Many times as long as it takes until the node says again that it needs time. */
  private static final Duration MORE_TIME = Duration.ofMinutes(1);

  /** What a node takes to close its files when all clients have gone. */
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

  /** Returns the supervisor that the variables of systemd name. */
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

  /** The node needs more time until it is ready, since it waits for others. */
  public void needsTime() {
    needsTime(MORE_TIME);
  }

  private void needsTime(Duration more) {
    tell("EXTEND_TIMEOUT_USEC=" + TimeUnit.NANOSECONDS.toMicros(more.toNanos()));
  }

  /** Clients can connect; from now on the supervisor is told, if it asks, that the loops turn. */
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
   * Sets what the supervisor shows beside the state of the node, such as {@code systemctl status}.
   *
   * @param what what is wrong; empty when nothing is
   */
  public synchronized void trouble(String what) {
    if (!what.equals(trouble)) {
      trouble = what;
      tell("STATUS=" + what.replace('\n', ' '));
    }
  }

  /**
   * The node drains; it is not watched any more, since its loops end.
   *
   * @param most how long clients may make that take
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
