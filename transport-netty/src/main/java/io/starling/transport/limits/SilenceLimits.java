package io.starling.transport.limits;

import io.starling.settings.Key;
import io.starling.settings.Schema;
import java.time.Duration;

/**
 * How long a client may be silent.
 *
 * @param handshakeTimeout for TLS, and likewise for the transport's own handshake
 * @param pingInterval zero when no pings are sent
 * @param pingMissed at least 1
 */
public record SilenceLimits(
    @Key(
            name = "tls-handshake-timeout",
            fallback = "10s",
            min = "100ms",
            max = "10m",
            doc = "Timeout for the TLS handshake.")
        Duration handshakeTimeout,
    @Key(
            fallback = "30s",
            min = "1s",
            max = "1h",
            zero = "no pings",
            doc =
                "Idle time after which a WebSocket client is pinged. It does not apply to GraphQL's"
                    + " own pings, which use 30s.")
        Duration pingInterval,
    @Key(
            fallback = "2",
            min = "1",
            max = "100",
            doc = "Number of unanswered pings after which the connection is closed.")
        int pingMissed) {

  public static final SilenceLimits DEFAULT = Schema.defaults(SilenceLimits.class);

  public SilenceLimits withHandshakeTimeout(Duration other) {
    return new SilenceLimits(other, pingInterval, pingMissed);
  }

  public SilenceLimits withPingInterval(Duration other) {
    return new SilenceLimits(handshakeTimeout, other, pingMissed);
  }
}
