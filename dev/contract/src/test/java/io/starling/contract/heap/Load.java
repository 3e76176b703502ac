package io.starling.contract.heap;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.contract.node.Tenant;
import io.starling.contract.wire.Wire;
import java.io.IOException;
import java.util.Set;

/**
 * Input that can make a node keep memory. Each repetition adds up to about 100 kB.
 *
 * @param warmUp the repetitions before the measurement, which load classes and fill bounded caches
 * @param subjects the built-in procedures, custom options and HTTP routes that it uses
 */
record Load(String name, int warmUp, Set<String> subjects, Opener opener) {

  Load(String name, int warmUp, Opener opener) {
    this(name, warmUp, Set.of(), opener);
  }

  Load(String name, Opener opener) {
    this(name, 2, opener);
  }

  /** Prepares a realm for the load. */
  @FunctionalInterface
  interface Opener {
    Repetition open(Tenant tenant, LargeFields large) throws IOException;
  }

  /** Sends the input once, and throws if the node refuses it. */
  @FunctionalInterface
  interface Repetition {
    void send(int number) throws IOException;
  }

  /** A repetition that leaves state behind when its clients disconnect. */
  interface Lasting extends Repetition {
    /** Replaces all connections, and waits until interrupted work has resumed. */
    void reconnect() throws IOException;
  }

  static void require(boolean isAccepted, Object response) throws IOException {
    if (!isAccepted) {
      throw new IOException("refused with %.300s".formatted(response));
    }
  }

  /**
   * Checks that an input is waiting in the node. That is slow, so only the first one is checked.
   */
  static void requireWaiting(Tenant tenant, Wire wire, int number) throws IOException {
    if (number == 1) {
      tenant.node().awaitQuiet();
      byte[] response = wire.read(wire.in().available());
      require(response.length == 0, new String(response, US_ASCII).replaceAll("\\P{Print}", "."));
    }
  }
}
