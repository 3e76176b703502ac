package io.starling.security.durable;

import io.starling.router.heap.NodeMemory;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.durable.StoreUsage.Size;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.store.Transaction;
import io.starling.store.View;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Refuses changes that would make the store use more memory than {@link StoreLimits} allow, or than
 * the heap can spare.
 *
 * <p>The quota refuses only growth that a client asks for: changes made by a session, and entries
 * that expire, such as refresh tokens. The configuration, the node's own progress records and
 * writes from other nodes are counted, but never refused.
 *
 * <p>Threads: safe for all.
 */
public final class StoreQuota {

  /** Entries that expire can always use this part of a limit, so a full realm can still log in. */
  private static final int EXPIRING_PART = 4;

  /** Changes that take access away can exceed a limit, by more than entries that expire can. */
  private static final int RESTRICTIONS_PERCENT = 150;

  /** While the heap is short, lasting entries can grow by 1/64 of it, to allow small changes. */
  private static final int SHORTAGE_PART = 64;

  private static final String LOW_ON_MEMORY =
      "the node is low on memory, and stores no new object; try again later, delete what you do"
          + " not need, or raise the heap size";

  private static final int WARNING_PERCENT = 90;
  private static final int SMALL_CHANGE_BYTES = 16 << 10;

  /** The heap that an idle realm uses, mostly outside the store. */
  private static final int REALM_BYTES = 20 << 10;

  private final NodeMemory node;
  private final StoreLimits limits;
  private final StoreUsage usage;
  private final NodeMemory.Pool pool;

  /** The bytes that lasting entries can reach during the current shortage of the heap. */
  private volatile long shortageLimit = Long.MAX_VALUE;

  StoreQuota(Store store, StoreLimits limits, NodeMemory node) {
    this.node = node;
    this.limits = limits.ofHeap();
    this.pool = node.addPool("store", this.limits.total());
    this.usage = StoreUsage.of(store, pool);
  }

  /**
   * Checks a change before it is committed.
   *
   * @param transaction what the proposal would write
   * @param isOfSession whether a session makes the change
   * @throws QuotaExceeded if the change must not be committed
   */
  void check(Proposal proposal, Transaction transaction, boolean isOfSession) {
    if (!proposal.isDeletion() && (isOfSession || proposal.hasExpiringEntries())) {
      checkAfter(new HashMap<>(), proposal, transaction);
    }
  }

  /**
   * Checks a change that follows others which are not committed yet.
   *
   * @param earlier the bytes that they add to each realm; this adds the change's own
   */
  void checkAfter(Map<String, Long> earlier, Proposal proposal, Transaction transaction) {
    Map<String, Size> growth = growth(proposal, transaction);
    boolean onlyRestricts = proposal.onlyRestricts();
    if (!onlyRestricts) {
      checkHeap(growth.values().stream().reduce(Size.ZERO, Size::plus));
    }
    int percent = onlyRestricts ? RESTRICTIONS_PERCENT : 100;
    if (refusal(earlier, growth, percent) != null) {
      usage.recountTombstones();
      String refusal = refusal(earlier, growth, percent);
      if (refusal != null) {
        throw new QuotaExceeded(refusal);
      }
    }
    growth.forEach((realm, size) -> earlier.merge(realm, size.bytes(), Long::sum));
  }

  private void checkHeap(Size growth) {
    long used = usage.total().lasting();
    shortageLimit =
        node.isShort()
            ? Math.min(shortageLimit, used + node.heap() / SHORTAGE_PART)
            : Long.MAX_VALUE;
    if (growth.lasting() > 0 && used + growth.lasting() > shortageLimit) {
      throw new QuotaExceeded(LOW_ON_MEMORY);
    }
  }

  /** Checks the numbers of realms and histories after a session's change. */
  void checkCounts(SecurityDirectory before, SecurityDirectory after) {
    if (node.isShort() && after.realms().size() > before.realms().size()) {
      throw new QuotaExceeded(LOW_ON_MEMORY);
    }
    long realmsMax = node.heap() / 2 / REALM_BYTES;
    if (after.realms().size() > Math.max(realmsMax, before.realms().size())) {
      throw new QuotaExceeded(
          "the heap has room for " + realmsMax + " realms; delete a realm, or raise the heap size");
    }
    limits.histories().check(before, after);
  }

  private Map<String, Size> growth(Proposal proposal, Transaction transaction) {
    View seen = proposal.seen();
    Map<String, Size> growth = new HashMap<>();
    proposal.removedRealms().forEach(realm -> growth.put(realm, Size.ZERO.minus(usage.of(realm))));
    transaction
        .outcome(seen)
        .forEach(
            (key, fields) -> {
              Entry before = proposal.removedRealms().contains(key.realm()) ? null : seen.get(key);
              Size after = Size.of(sizeOf(key, fields), proposal.expires(key));
              if (proposal.isMetered(key)) {
                growth.merge(key.realm(), after.minus(sizeOf(before)), Size::plus);
              }
            });
    return growth;
  }

  private static Size sizeOf(@Nullable Entry entry) {
    return entry == null
        ? Size.ZERO
        : Size.of(sizeOf(entry.key(), EntryForms.fields(entry)), StoreUsage.expires(entry));
  }

  /** A deletion must not count as growth, although it can write a marker or the time of an edit. */
  private static long sizeOf(Key key, Map<String, byte[]> fields) {
    Map<String, byte[]> metered = new HashMap<>(fields);
    metered.keySet().removeIf(field -> field.startsWith(CarriedPermissions.MARK));
    metered.replaceAll(
        (field, value) ->
            EditedForm.isUsedFor(key, field)
                ? Dicts.write(SerializerFormat.CBOR, EditedForm.withoutEdits(value))
                : value);
    return StoredHistories.isDeletionMarker(key, fields) ? 0 : EntrySize.of(key, metered);
  }

  private @Nullable String refusal(
      Map<String, Long> earlier, Map<String, Size> growth, int percent) {
    for (Map.Entry<String, Size> realm : growth.entrySet()) {
      Size used =
          usage.of(realm.getKey()).plus(Size.of(earlier.getOrDefault(realm.getKey(), 0L), false));
      if (exceeds(used, realm.getValue(), limits.perRealm(), percent)) {
        return refusal("realm " + realm.getKey(), limits.perRealm(), "store-per-realm");
      }
    }
    Size sum = growth.values().stream().reduce(Size.ZERO, Size::plus);
    // While other pools are full, only large changes are refused, so a realm can still add a user.
    long total = sum.bytes() > SMALL_CHANGE_BYTES ? pool.limit() : limits.total();
    long allEarlier = earlier.values().stream().mapToLong(Long::longValue).sum();
    return exceeds(usage.total().plus(Size.of(allEarlier, false)), sum, total, percent)
        ? refusal("all realms together", total, "store-size")
        : null;
  }

  private static String refusal(String whose, long limit, String key) {
    return "the stored data of "
        + whose
        + " would need more than "
        + limit
        + " bytes of memory; "
        + remedy(key);
  }

  private static String remedy(String key) {
    return "delete grants or documents, or raise limits."
        + key
        + ". A deleted user's name takes space for another "
        + SecurityDirectory.DELETED_USER_KEPT.toDays()
        + " days";
  }

  private static boolean exceeds(Size used, Size growth, long limit, int percent) {
    Size after = used.plus(growth);
    if (growth.bytes() <= 0 || after.bytes() * 100 / percent <= limit) {
      return false;
    }
    boolean onlyExpiring = growth.bytes() <= growth.expiring();
    return !onlyExpiring || after.expiring() > limit / EXPIRING_PART;
  }

  /** Returns a message for each realm that is near or above its limit, and one for the total. */
  public Map<String, String> nearlyFull() {
    if (!warnings().isEmpty()) {
      usage.recountTombstones();
    }
    return warnings();
  }

  private Map<String, String> warnings() {
    Map<String, String> messages = new TreeMap<>();
    usage
        .byRealm()
        .forEach(
            (realm, size) -> warn(messages, realm, size, limits.perRealm(), "store-per-realm"));
    warn(messages, HistoryLimits.ALL_REALMS, usage.total(), limits.total(), "store-size");
    return messages;
  }

  private static void warn(
      Map<String, String> messages, String whose, Size used, long limit, String key) {
    if (100 * used.bytes() >= WARNING_PERCENT * limit) {
      messages.put(
          whose, "stored data uses " + used.bytes() + " of " + limit + " bytes; " + remedy(key));
    }
  }
}
