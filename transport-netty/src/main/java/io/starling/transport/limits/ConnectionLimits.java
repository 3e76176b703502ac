package io.starling.transport.limits;

import io.starling.settings.Key;
import io.starling.settings.Schema;

/**
 * How many connections and HTTP transports are taken.
 *
 * @param perAddress zero for no limit
 * @param httpTransportsPerAddress zero for no limit
 * @param total of the node's listeners; zero for as many as the process may open
 * @param acceptRate in a second, zero for no limit; those that come faster wait
 */
public record ConnectionLimits(
    @Key(
            name = "connections-per-address",
            fallback = "10000",
            min = "1",
            max = "10000000",
            zero = "no limit",
            doc = "Open connections per client address.")
        int perAddress,
    @Key(
            fallback = "1000",
            min = "1",
            max = "10000000",
            zero = "no limit",
            doc = "Open long-poll and server-sent events transports per client address.")
        int httpTransportsPerAddress,
    @Key(
            name = "connections",
            fallback = "0",
            min = "1",
            max = "10000000",
            zero = "as many as the process may open",
            doc = "Open connections in total.")
        int total,
    @Key(
            fallback = "10000",
            min = "1",
            max = "10000000",
            zero = "no limit",
            doc = "Connections accepted per second.")
        int acceptRate) {

  /** The defaults. */
  public static final ConnectionLimits DEFAULT = Schema.defaults(ConnectionLimits.class);

  /** No limits but that of the process. */
  public static final ConnectionLimits NONE = new ConnectionLimits(0, 0, 0, 0);

  /** Returns the same limits with another number of connections from one address. */
  public ConnectionLimits withPerAddress(int other) {
    return new ConnectionLimits(other, httpTransportsPerAddress, total, acceptRate);
  }

  /** Returns the same limits with another number of HTTP transports from one address. */
  public ConnectionLimits withHttpTransportsPerAddress(int other) {
    return new ConnectionLimits(perAddress, other, total, acceptRate);
  }

  /** Returns the same limits with another number of all connections. */
  public ConnectionLimits withTotal(int other) {
    return new ConnectionLimits(perAddress, httpTransportsPerAddress, other, acceptRate);
  }

  /** Returns the same limits with another rate. */
  public ConnectionLimits withAcceptRate(int other) {
    return new ConnectionLimits(perAddress, httpTransportsPerAddress, total, other);
  }
}
