package io.starling.router.port;

import io.starling.settings.Key;
import io.starling.settings.Schema;
import java.time.Duration;

/**
 * Limits for retained events, history reads, testaments and deduplication.
 *
 * @param retained maximum number of retained events per realm; 0 keeps none
 * @param retainedBytes maximum size of a realm's retained events
 * @param retainedTime maximum lifetime of a retained event; zero for no limit
 * @param replay maximum number of retained events sent for one SUBSCRIBE; the latest are sent
 * @param historyAnswer maximum number of history events that one call returns
 * @param testaments maximum number per session
 * @param testamentBytes maximum size of a session's testaments
 * @param publicationNames maximum number of deduplication ids per realm
 * @param bridgeIdTime how long the deduplication ids of bridges are kept; zero for no limit
 */
public record EventLimits(
    @Key(
            name = "retained-events",
            fallback = "100000",
            min = "1",
            max = "100000000",
            zero = "none are kept",
            doc = "Retained events per realm.")
        int retained,
    @Key(
            name = "retained-size",
            bytes = true,
            fallback = "64MiB",
            min = "1MiB",
            max = "1024GiB",
            doc = "Memory for one realm's retained events.")
        long retainedBytes,
    @Key(
            fallback = "off",
            min = "1s",
            max = "3650d",
            zero = "forever",
            doc =
                "Maximum lifetime of a retained event. A publisher can set a shorter one"
                    + " with `_retained_ttl`.")
        Duration retainedTime,
    @Key(
            name = "retained-replay",
            fallback = "10000",
            min = "1",
            max = "100000000",
            doc =
                "Maximum number of retained events sent for one pattern subscription. The"
                    + " most recent ones are sent.")
        int replay,
    @Key(
            fallback = "10000",
            min = "1",
            max = "1000000",
            doc =
                "Maximum number of events that one call to `wamp.subscription.get_events`"
                    + " returns.")
        int historyAnswer,
    @Key(
            name = "testaments-per-session",
            fallback = "100",
            min = "1",
            max = "1000000",
            zero = "testaments are refused",
            doc = "Testaments per session.")
        int testaments,
    @Key(
            name = "testament-size",
            bytes = true,
            fallback = "1MiB",
            min = "1KiB",
            max = "1GiB",
            doc = "Memory for one session's testaments.")
        long testamentBytes,
    @Key(
            fallback = "1000000",
            min = "1",
            max = "100000000",
            doc =
                "Maximum number of deduplication ids (`x_id`) in one realm. At the limit, the"
                    + " oldest ids of the publishers with the most ids are evicted.")
        int publicationNames,
    @Key(
            fallback = "30d",
            min = "2m",
            max = "3650d",
            zero = "no limit",
            doc =
                "How long a realm keeps the deduplication ids of bridges. After a longer outage,"
                    + " the events that were in flight can arrive twice.")
        Duration bridgeIdTime) {

  public static final EventLimits DEFAULT = Schema.defaults(EventLimits.class);

  private static final int NAMES = 1_000_000;

  private static final int BRIDGE_ID_DAYS = 30;

  /** Creates limits with the default lifetime for the ids of bridges. */
  public EventLimits(
      int retained,
      long retainedBytes,
      Duration retainedTime,
      int replay,
      int historyAnswer,
      int testaments,
      long testamentBytes,
      int publicationNames) {
    this(
        retained,
        retainedBytes,
        retainedTime,
        replay,
        historyAnswer,
        testaments,
        testamentBytes,
        publicationNames,
        Duration.ofDays(BRIDGE_ID_DAYS));
  }

  /** Also uses the default number of deduplication ids. */
  public EventLimits(
      int retained,
      long retainedBytes,
      Duration retainedTime,
      int replay,
      int historyAnswer,
      int testaments,
      long testamentBytes) {
    this(
        retained,
        retainedBytes,
        retainedTime,
        replay,
        historyAnswer,
        testaments,
        testamentBytes,
        NAMES);
  }

  public EventLimits {
    if (retained < 0
        || retainedBytes < 0
        || retainedTime.isNegative()
        || replay < 0
        || historyAnswer < 1
        || testaments < 0
        || testamentBytes < 0
        || publicationNames < 1
        || bridgeIdTime.isNegative()) {
      throw new IllegalArgumentException("an event limit is below its minimum");
    }
  }
}
