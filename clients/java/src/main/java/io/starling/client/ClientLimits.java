package io.starling.client;

/**
 * A client's queue and message size limits.
 *
 * @param messageBytes the largest message accepted from the router, 512 bytes to 16 MiB. The
 *     default is 16 MiB, which routers can send. Raw sockets round it up to a power of two
 * @param outboundBytes the size of the send buffer, above which requests are queued; default 1 MiB
 * @param requestsWaiting the number of queued requests above which new ones fail; default 100,000
 * @param eventsWaiting the number of events queued for one subscription's handler above which
 *     events are dropped. Also the number of progressive results or chunks queued for one call
 *     above which the call fails. Default 65,536
 * @param invocationsOpen the number of unanswered invocations above which new ones fail with {@code
 *     wamp.error.unavailable}; default 100,000
 * @param eventBytesWaiting the bytes queued for one subscription's handler above which events are
 *     dropped. An event counts as its encoded arguments plus 256 bytes. Unlimited by default
 */
public record ClientLimits(
    int messageBytes,
    int outboundBytes,
    int requestsWaiting,
    int eventsWaiting,
    int invocationsOpen,
    long eventBytesWaiting) {

  /** The defaults. */
  public static final ClientLimits DEFAULT =
      new ClientLimits(16 << 20, 1 << 20, 100_000, 65_536, 100_000);

  /** Validates the limits. */
  public ClientLimits {
    if (messageBytes < 512 || messageBytes > 16 << 20) {
      throw new IllegalArgumentException(
          "messageBytes " + messageBytes + ", expected 512 to " + (16 << 20));
    }
    requirePositive("outboundBytes", outboundBytes);
    requirePositive("requestsWaiting", requestsWaiting);
    requirePositive("eventsWaiting", eventsWaiting);
    requirePositive("invocationsOpen", invocationsOpen);
    requirePositive("eventBytesWaiting", eventBytesWaiting);
  }

  /** Creates limits without a bound on the bytes of waiting events. */
  public ClientLimits(
      int messageBytes,
      int outboundBytes,
      int requestsWaiting,
      int eventsWaiting,
      int invocationsOpen) {
    this(
        messageBytes,
        outboundBytes,
        requestsWaiting,
        eventsWaiting,
        invocationsOpen,
        Long.MAX_VALUE);
  }

  /** Returns a copy with another {@code eventBytesWaiting}. */
  public ClientLimits withEventBytesWaiting(long bytes) {
    return new ClientLimits(
        messageBytes, outboundBytes, requestsWaiting, eventsWaiting, invocationsOpen, bytes);
  }

  private static void requirePositive(String name, long limit) {
    if (limit < 1) {
      throw new IllegalArgumentException(name + " " + limit + ", expected 1 or more");
    }
  }
}
