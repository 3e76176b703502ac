package io.starling.node.config;

import io.starling.administration.TraceSettings;
import io.starling.router.port.DisconnectMode;
import io.starling.router.port.Limits;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.router.port.ValueLimits;
import io.starling.security.durable.StoreLimits;
import io.starling.settings.Applies;
import io.starling.settings.ByteSize;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.transport.limits.ConnectionLimits;
import io.starling.transport.limits.MessageLimits;
import io.starling.transport.limits.ReceiveLimits;
import io.starling.transport.limits.SendLimits;
import io.starling.transport.limits.SilenceLimits;
import java.time.Duration;
import java.util.Map;

/**
 * The section {@code limits}: resource limits per client and per node. A metric counts each time
 * that a limit is reached.
 *
 * @param uploadSize zero for a sixteenth of the heap
 * @param memoryShort in percent of the heap, zero for never
 * @param drainTimeout zero to not wait for calls in flight
 */
public record LimitSettings(
    @Key(inline = true, doc = "Limits for one message.") MessageLimits messages,
    @Key(inline = true, doc = "Limits for partly received messages.") ReceiveLimits receiving,
    @Key(inline = true, doc = "Limits for routing.") Limits routing,
    @Key(inline = true, doc = "Limits for the data that the node parses.") ValueLimits values,
    @Key(inline = true, doc = "Limits for messages queued for clients.") SendLimits sending,
    @Key(
            fallback = "0",
            min = "1MiB",
            max = "1024GiB",
            zero = "a sixteenth of the heap",
            doc = "Memory for documents that have been uploaded in parts and not yet" + " applied.")
        ByteSize uploadSize,
    @Key(
            fallback = "80",
            min = "10",
            max = "99",
            zero = "never",
            doc =
                "Heap usage after garbage collection, in percent, at which the node"
                    + " refuses new sessions. At higher usage, it throttles publishers, and"
                    + " then closes the sessions that use the most memory.")
        int memoryShort,
    @Key(inline = true, doc = "Limits for message traces.") TraceSettings traces,
    @Key(inline = true, doc = "Limits for stored data.") StoreLimits store,
    @Key(inline = true, doc = "Timeouts for silent clients.") SilenceLimits silence,
    @Key(
            fallback = "11m",
            min = "1s",
            max = "1d",
            doc =
                "How long an HTTP connection stays open between requests. It must exceed"
                    + " your load balancer's idle timeout, or the load balancer will answer"
                    + " some requests with 502.")
        Duration httpIdleTimeout,
    @Key(inline = true, applies = Applies.AT_RELOAD, doc = "Limits for connections.")
        ConnectionLimits connections,
    @Key(
            fallback = DRAIN_SECONDS + "s",
            min = "100ms",
            max = "1h",
            zero = "do not wait",
            doc =
                "How long clients and open calls have when the node stops. The package, the chart"
                    + " and the Compose files have [a longer default](operations.md#time-limits).")
        Duration drainTimeout,
    @Key(
            fallback = "0",
            min = "1",
            max = "1000000",
            zero = "no limit",
            doc =
                "Clients per second that a stopping node sends to other nodes, during the first"
                    + " half of `drain-timeout`.")
        int drainRate,
    @Key(
            fallback = "false",
            doc =
                "Sends GOODBYE to clients when the node stops. Several client libraries"
                    + " never reconnect after GOODBYE.")
        boolean drainGoodbye) {

  static final int DRAIN_SECONDS = 4;

  /** Refuses contradictory limits. */
  public LimitSettings {
    if (routing.outboundHard() < messages.messageSize().bytes()) {
      throw ConfigException.of(
          "outbound-hard",
          new ByteSize(routing.outboundHard())
              + " is too small; it must be at least message-size, which is "
              + messages.messageSize());
    }
  }

  /** Returns the router's limits. The routing memory defaults to a quarter of the heap. */
  public Limits ofRouter() {
    return routing.quotas().of(Quota.ROUTING_SIZE) > 0
        ? routing
        : routing.with(Quotas.of(Map.of(Quota.ROUTING_SIZE, Runtime.getRuntime().maxMemory() / 4)));
  }

  /** Returns how a stopping node disconnects its clients. */
  public DisconnectMode parting() {
    return drainGoodbye ? DisconnectMode.GOODBYE : DisconnectMode.HANG_UP;
  }
}
