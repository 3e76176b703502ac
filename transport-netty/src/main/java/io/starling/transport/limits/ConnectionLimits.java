package io.starling.transport.limits;

import io.starling.settings.Key;
import io.starling.settings.Schema;

/**
 * Limits on the number of connections and HTTP transports.
 *
 * @param perAddress zero for no limit
 * @param httpTransportsPerAddress zero for no limit
 * @param total across all listeners; zero for as many as the process may open
 * @param acceptRate per second, or zero for no limit; connections above the rate wait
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

  public static final ConnectionLimits DEFAULT = Schema.defaults(ConnectionLimits.class);

  /** No limits except the process's open file limit. */
  public static final ConnectionLimits NONE = new ConnectionLimits(0, 0, 0, 0);

  public ConnectionLimits withPerAddress(int other) {
    return new ConnectionLimits(other, httpTransportsPerAddress, total, acceptRate);
  }

  public ConnectionLimits withHttpTransportsPerAddress(int other) {
    return new ConnectionLimits(perAddress, other, total, acceptRate);
  }

  public ConnectionLimits withTotal(int other) {
    return new ConnectionLimits(perAddress, httpTransportsPerAddress, other, acceptRate);
  }

  public ConnectionLimits withAcceptRate(int other) {
    return new ConnectionLimits(perAddress, httpTransportsPerAddress, total, other);
  }
}
