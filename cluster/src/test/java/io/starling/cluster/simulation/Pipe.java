package io.starling.cluster.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One direction of a TCP connection. A lost packet is sent again after a pause that doubles, which
 * delays all later ones.
 */
abstract class Pipe {

  private static final long RETRANSMISSION = Duration.ofMillis(200).toNanos();

  private final Simulation simulation;
  private List<Runnable> stuck = List.of();
  private long lastArrival;

  Pipe(Simulation simulation) {
    this.simulation = simulation;
  }

  /** Returns whether the next packet gets through. */
  abstract boolean passes();

  /** Draws the time that the next packet needs. */
  abstract long latency();

  /** Returns the part of the latency that is due to distance. */
  abstract long distance();

  /** Returns whether the sender still retransmits. */
  abstract boolean isUp();

  /** Sends a packet, and runs an action when it arrives. */
  final void transmit(Runnable arrival) {
    if (isClear()) {
      arrive(arrival);
    } else {
      retransmit(arrival);
    }
  }

  /** Draws whether a packet gets through at the first attempt. */
  final boolean isClear() {
    return stuck.isEmpty() && passes();
  }

  final void arrive(Runnable arrival) {
    lastArrival = Math.max(lastArrival, simulation.now() + latency());
    simulation.after(lastArrival - simulation.now(), arrival);
  }

  final void retransmit(Runnable arrival) {
    if (stuck.isEmpty()) {
      stuck = new ArrayList<>();
      retryAfter(RETRANSMISSION + 2 * distance());
    }
    stuck.add(arrival);
  }

  private void retryAfter(long pause) {
    simulation.after(
        pause,
        () -> {
          if (isUp() && passes()) {
            stuck.forEach(this::arrive);
            stuck = List.of();
          } else if (isUp()) {
            retryAfter(2 * pause);
          }
        });
  }
}
