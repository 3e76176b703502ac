package io.starling.router.diagnostics.traffic;

import io.starling.router.diagnostics.traffic.Traffic.Measure;
import io.starling.router.diagnostics.traffic.Traffic.Subject;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a loop's traffic by subject for about the last minute. It has a few thousand slots. When
 * they are full, busy subjects displace quiet ones.
 *
 * <p>Threads: belongs to one loop.
 */
public final class RecentTraffic {

  /** Maximum number of subjects in one minute. */
  static final int SUBJECTS_MAX = 1 << 13;

  /** Limits the extra bytes of long URIs in one minute, because no account is charged for them. */
  static final int EXCESS_BYTES_MAX = 256 << 10;

  private static final int ORDINARY_URI_BYTES = 128;

  /** Topics have no objects of their own, so they compete for this many hash slots. */
  static final int TOPICS_MAX = 1 << 10;

  /**
   * When all slots are taken, only one in this many messages competes for a slot, with the weight
   * of them all, because competing costs more than counting. It is prime, so that subjects that
   * alternate all get a chance.
   */
  private static final int ASKING = 17;

  /** Slots for pairs of a user and a procedure. A pair can use any of a few neighboring slots. */
  static final int CALLERS_MAX = 1 << 10;

  private static final int CALLER_PROBES = 4;

  static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

  private final @Nullable Traffic[] topics = new Traffic[TOPICS_MAX];
  private final @Nullable Traffic[] callers = new Traffic[CALLERS_MAX];
  private List<Traffic> present = new ArrayList<>();
  private List<Traffic> before = new ArrayList<>();
  private long begun;
  private int minute = 2;
  private int excessBytes;
  private int asked;
  private int challenged;

  public RecentTraffic(long now) {
    this.begun = now;
  }

  /** Returns the number of the current minute. */
  int minute(long now) {
    if (now - begun >= MINUTE) {
      begin((now - begun) / MINUTE);
    }
    return minute;
  }

  private void begin(long minutes) {
    minute += (int) minutes;
    begun += minutes * MINUTE;
    for (Traffic traffic : before) {
      if (traffic.minute() < minute - 1) {
        traffic.forget();
      }
    }
    before = present;
    excessBytes = 0;
    present = new ArrayList<>();
  }

  /** Gives a subject a slot for its first traffic in this minute. False if there is no room. */
  boolean takes(Traffic traffic) {
    if (present.size() < SUBJECTS_MAX && tryGrow(excessOf(traffic))) {
      present.add(traffic);
      return true;
    }
    asked = (asked + 1) % ASKING;
    if (asked != 0) {
      return false;
    }
    challenged = (challenged + 1) % present.size();
    Traffic other = present.get(challenged);
    if (!other.yields(ASKING) || !tryGrow(excessOf(traffic) - excessOf(other))) {
      return false;
    }
    other.forget();
    present.set(challenged, traffic);
    return true;
  }

  private static int excessOf(Traffic traffic) {
    Uri uri = traffic.subject().uri();
    return uri == null ? 0 : Math.max(0, uri.byteLength() - ORDINARY_URI_BYTES);
  }

  private boolean tryGrow(int bytes) {
    boolean fits = bytes <= 0 || excessBytes < EXCESS_BYTES_MAX;
    excessBytes += fits ? bytes : 0;
    return fits;
  }

  /** Adds an event to a topic, published or missed. */
  public void addEvent(Uri realm, Uri topic, Measure one, int bytes, long now) {
    int place = (topic.hashCode() ^ realm.hashCode()) & (TOPICS_MAX - 1);
    Traffic traffic = topics[place];
    if (traffic == null || !traffic.subject().isTopic(realm, topic)) {
      if (traffic != null && traffic.minute() == minute(now) && !traffic.yields(1)) {
        return;
      }
      traffic = new Traffic(this, Subject.ofTopic(realm, topic));
      topics[place] = traffic;
    }
    traffic.addMessage(one, bytes, now);
  }

  /** Returns the counters of a user's calls of a procedure; null if busier pairs have its slots. */
  public @Nullable Traffic ofCaller(Uri realm, String user, Uri procedure, long now) {
    int hash = (procedure.hashCode() * 31 + user.hashCode()) * 31 + realm.hashCode();
    int first = (hash * 0x9E3779B9) >>> 16; // Similar names must not get neighboring slots.
    int free = -1;
    for (int i = 0; i < CALLER_PROBES; i++) {
      int slot = (first + i) & (CALLERS_MAX - 1);
      Traffic traffic = callers[slot];
      if (traffic != null && traffic.subject().isCaller(realm, user, procedure)) {
        return traffic;
      }
      if (free < 0 && (traffic == null || traffic.minute() != minute(now))) {
        free = slot;
      }
    }
    int slot = free >= 0 ? free : first & (CALLERS_MAX - 1);
    Traffic other = callers[slot];
    if (free < 0 && other != null && !other.yields(1)) {
      return null;
    }
    Traffic traffic = new Traffic(this, Subject.ofCaller(realm, user, procedure));
    callers[slot] = traffic;
    return traffic;
  }

  /** Deletes the traffic of a deleted realm. */
  public void removeRealm(Uri realm) {
    Predicate<Traffic> isOfRealm = traffic -> traffic.subject().realm().equals(realm);
    present.removeIf(isOfRealm);
    excessBytes = present.stream().mapToInt(RecentTraffic::excessOf).sum();
    before.removeIf(isOfRealm);
    clear(topics, isOfRealm);
    clear(callers, isOfRealm);
  }

  private static void clear(@Nullable Traffic[] slots, Predicate<Traffic> which) {
    for (int i = 0; i < slots.length; i++) {
      Traffic traffic = slots[i];
      if (traffic != null && which.test(traffic)) {
        slots[i] = null;
      }
    }
  }

  /** Visits each subject with its sums for the last minute, indexed by measure ordinal. */
  public void forEach(long now, BiConsumer<Subject, long[]> consumer) {
    int running = minute(now);
    double rest = 1 - (double) (now - begun) / MINUTE;
    for (Traffic traffic : present) {
      consumer.accept(traffic.subject(), traffic.sums(running, rest));
    }
    for (Traffic traffic : before) {
      if (traffic.minute() == running - 1) {
        consumer.accept(traffic.subject(), traffic.sums(running, rest));
      }
    }
  }
}
