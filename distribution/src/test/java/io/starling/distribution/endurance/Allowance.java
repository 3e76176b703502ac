package io.starling.distribution.endurance;

import static io.starling.distribution.endurance.NodeLayout.LOOPS;
import static io.starling.distribution.endurance.NodeLayout.NODES;
import static io.starling.distribution.endurance.Quantity.Kind.FILES;
import static io.starling.distribution.endurance.Quantity.Kind.HEAP_BYTES;
import static io.starling.distribution.endurance.Quantity.Kind.OBJECTS;
import static io.starling.distribution.endurance.Quantity.Kind.STORED_BYTES;
import static io.starling.distribution.endurance.Quantity.Kind.STORE_ENTRIES;

import io.starling.distribution.endurance.Quantity.Kind;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Growth that is no leak, with its reason. A table must stay within its capacity. A record that
 * outlasts the test must not grow faster than the rounds delete names. The figures are for one
 * node.
 *
 * @param subjects is searched for in a quantity's subject
 * @param perRound the highest growth
 * @param capacity the highest value
 */
record Allowance(Kind kind, Pattern subjects, long perRound, long capacity, String reason) {

  /**
   * The store entries that a round leaves in each node: the deleted user (for 30 days), two for the
   * deleted history (until its realm is deleted), the lost message of the device (up to 100 names),
   * and one for each of the deleted realm's two broker rules, which keeps it from a new realm of
   * its name. See "Store quota" in docs/limits.md.
   */
  private static final int RECORDS = 6;

  private static final String OF_RECORDS = "records of deleted names";
  private static final String OF_ALL = "parts of the tables and records that are listed here";
  private static final String OF_AUDIT = "the audit log keeps its lines for at least a day";

  /** The first one that matches applies. */
  static final List<Allowance> ALL =
      List.of(
          table("traffic\\.Traffic", LOOPS * (8_192 + 2 * 1_024), "the tables of RecentTraffic"),
          table("loop\\.Losses\\$", LOOPS * 256, "Losses.KEPT_MAX"),
          table("Passage\\$Party", LOOPS * (1_024 + 2 * 256), "RecentTraffic and Losses"),
          table("Lockouts\\$Key", 50_000, "security.lockout.entries"),
          table("caffeine.*(PWMS|WeakValue)", 10_000, "TokenVerifier.REMEMBERED_MAX"),
          table(
              "caffeine.*PSMW|Caller\\$Grantee|Principal\\$Rights",
              2_048,
              "RealmApplication.RIGHTS_BYTES_MAX"),
          table("loop\\.LogLimiter", 1_000 + 64, "Repetitions.KNOWN_MAX, and the fixed limiters"),
          table("kit\\.data\\.Holding", NODES * 12, "one answer from each node in DataSurvey"),
          table("netty\\.buffer\\.PoolSubpage", 512, "the size classes of Netty's arenas"),
          table("message\\.Revocation", 64, "the client's DictCache"),
          table("report\\.(Losses\\$|LossCause|Subject)", 1_000, "QueueLosses.NAMES_MAX"),
          new Allowance(
              STORED_BYTES,
              Pattern.compile("^mqtt-sessions$"),
              8 << 10,
              64 << 20,
              "StoreThread.JOURNAL_SLACK_BYTES"),
          rate(STORE_ENTRIES, "", RECORDS, OF_RECORDS),
          rate(OBJECTS, "starling\\.store\\.", 2 * RECORDS, OF_RECORDS),
          rate(OBJECTS, "RealmBindings\\$Binding", 2, OF_RECORDS),
          rate(OBJECTS, "kit\\.data\\.Span", 2, "a deleted realm stays in the store's clock"),
          rate(OBJECTS, "DeletedSequences\\$Key", 4, OF_RECORDS),
          rate(
              OBJECTS,
              "EventStorage\\$Name|history\\.api\\.(DeletedEvents|Place)"
                  + "|durable\\.History(Generation|Removals)",
              1,
              OF_RECORDS),
          rate(STORED_BYTES, "^(store|backups)$", 4 << 10, OF_RECORDS),
          rate(STORED_BYTES, "^audit$", 192 << 10, OF_AUDIT),
          rate(FILES, "^audit$", 1, OF_AUDIT),
          rate(
              OBJECTS,
              "^(\\[B|java\\.lang\\.String|io\\.starling\\.wamp\\.uri\\.Uri)$",
              150,
              "names, most of them in the 4,096 slots of each UriCache and SentNames"),
          rate(OBJECTS, "^(\\[.$|(\\[L)?(java|jdk|sun)\\.)", 16, OF_ALL),
          rate(HEAP_BYTES, "", 16 << 10, OF_ALL));

  private static Allowance table(String classes, long capacity, String bound) {
    return new Allowance(
        OBJECTS, Pattern.compile(classes), capacity, capacity, "bounded by " + bound);
  }

  private static Allowance rate(Kind kind, String subjects, long perRound, String reason) {
    return new Allowance(kind, Pattern.compile(subjects), perRound, Long.MAX_VALUE, reason);
  }

  boolean isFor(Quantity quantity) {
    return quantity.kind() == kind && subjects.matcher(quantity.subject()).find();
  }

  /** A further object in each node and round exceeds the tolerance of half an object. */
  boolean covers(Trend trend) {
    return trend.growthPerRound() / NODES <= perRound + 0.5 && trend.peak() / NODES <= capacity;
  }
}
