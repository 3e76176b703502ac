package io.starling.router.port;

import io.starling.settings.ByteSize;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.Schema;
import java.time.Duration;

/**
 * The limits of sessions and queues.
 *
 * @param uriLength the maximum length of a URI, in characters
 * @param outboundSoft the bytes queued for a session above which {@code slowReceiver} applies to
 *     events and calls are refused
 * @param outboundHard the bytes queued for a session above which it is closed
 * @param slowReceiver what happens to events above the soft limit
 * @param helloTimeout how long a client may take to send HELLO, and to answer a challenge
 * @param goodbyeTimeout how long a client may take to answer the router's GOODBYE, and how long a
 *     connection without a session stays open after a GOODBYE
 * @param idleTimeout how long a session may send no message; zero for no limit
 * @param mailboxBytes the bytes waiting for a loop above which events for it are dropped
 * @param resume the limits of session resumption; its {@code buffer} is at most {@code
 *     outboundSoft}
 */
public record Limits(
    @Key(fallback = "1024", min = "64", max = "65535", doc = "Maximum URI length, in characters.")
        int uriLength,
    @Key(
            bytes = true,
            fallback = "8MiB",
            min = "64KiB",
            max = "1GiB",
            doc = "Queue size at which a session counts as a slow receiver.")
        long outboundSoft,
    @Key(
            bytes = true,
            fallback = "16MiB",
            min = "64KiB",
            max = "2GiB",
            doc = "Queue size at which a session is closed.")
        long outboundHard,
    @Key(
            fallback = "drop",
            doc =
                "What to do with a slow receiver: drop its events, pause their publisher"
                    + " for up to a second, or close the receiver.")
        SlowReceiverPolicy slowReceiver,
    @Key(
            fallback = "10s",
            min = "100ms",
            max = "10m",
            doc = "Timeout from connecting to a complete HELLO.")
        Duration helloTimeout,
    @Key(
            fallback = "5s",
            min = "100ms",
            max = "10m",
            doc = "Timeout for a client's reply to GOODBYE.")
        Duration goodbyeTimeout,
    @Key(
            fallback = "off",
            min = "1s",
            max = "30d",
            zero = "sessions stay",
            doc = "Time without a WAMP message after which a session is closed.")
        Duration idleTimeout,
    @Key(
            name = "mailbox",
            bytes = true,
            fallback = "64MiB",
            min = "1MiB",
            max = "4GiB",
            doc = "Maximum bytes queued for one event loop by other event loops.")
        long mailboxBytes,
    @Key(inline = true, doc = "Limits for retained events, testaments and deduplication.")
        EventLimits events,
    @Key(inline = true, doc = "Session resumption.") ResumeLimits resume,
    @Key(inline = true, doc = "Quotas for sessions, users, realms and addresses.") Quotas quotas) {

  public static final Limits DEFAULT = Schema.defaults(Limits.class);

  /** Refuses a hard limit below the soft limit, and caps the resume buffer. */
  public Limits {
    if (outboundHard < outboundSoft) {
      throw ConfigException.of(
          "outbound-hard",
          new ByteSize(outboundHard)
              + " is too small; it must be at least outbound-soft, which is "
              + new ByteSize(outboundSoft));
    }
    if (resume.buffer() > outboundSoft) {
      resume =
          new ResumeLimits(
              resume.timeout(), outboundSoft, resume.detachedSessions(), resume.detachedBytes());
    }
  }

  /** Limits without session resumption, with the default quotas. */
  public Limits(
      int uriLength,
      long outboundSoft,
      long outboundHard,
      SlowReceiverPolicy slowReceiver,
      Duration helloTimeout,
      Duration goodbyeTimeout,
      Duration idleTimeout,
      long mailboxBytes,
      EventLimits events) {
    this(
        uriLength,
        outboundSoft,
        outboundHard,
        slowReceiver,
        helloTimeout,
        goodbyeTimeout,
        idleTimeout,
        mailboxBytes,
        events,
        ResumeLimits.OFF,
        Quotas.DEFAULT);
  }

  /**
   * Returns a copy with other limits for a session's outbound queue.
   *
   * @param soft bytes above which the session is a slow receiver
   * @param hard bytes above which it is closed
   */
  public Limits withOutbound(long soft, long hard, SlowReceiverPolicy slow) {
    return new Limits(
        uriLength,
        soft,
        hard,
        slow,
        helloTimeout,
        goodbyeTimeout,
        idleTimeout,
        mailboxBytes,
        events,
        resume,
        quotas);
  }

  public Limits with(ResumeLimits other) {
    return with(other, quotas);
  }

  /** Returns a copy in which the given quotas override the current ones. */
  public Limits with(Quotas others) {
    return with(resume, others.over(quotas));
  }

  private Limits with(ResumeLimits otherResume, Quotas otherQuotas) {
    return new Limits(
        uriLength,
        outboundSoft,
        outboundHard,
        slowReceiver,
        helloTimeout,
        goodbyeTimeout,
        idleTimeout,
        mailboxBytes,
        events,
        otherResume,
        otherQuotas);
  }
}
