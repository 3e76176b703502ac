package io.starling.security.durable;

import io.starling.settings.Key;

/**
 * Limits what administrators and users can store.
 *
 * @param perRealm bytes of memory for one realm's entries
 * @param total bytes of memory for the entries of all realms
 */
public record StoreLimits(
    @Key(
            name = "store-per-realm",
            bytes = true,
            fallback = "0",
            min = "64KiB",
            max = "1024GiB",
            zero = "a quarter of the heap",
            doc = "Memory for one realm's users, groups, grants, sources, tickets and documents.")
        long perRealm,
    @Key(
            name = "store-size",
            bytes = true,
            fallback = "0",
            min = "64KiB",
            max = "1024GiB",
            zero = "three eighths of the heap",
            doc =
                "Memory for the users, groups, grants, sources, tickets and documents of all"
                    + " realms together.")
        long total,
    @Key(inline = true, doc = "The number of event histories.") HistoryLimits histories) {

  /** Returns these limits with each zero replaced by its share of the heap. */
  StoreLimits ofHeap() {
    long heap = Runtime.getRuntime().maxMemory();
    long realm = perRealm == 0 ? heap / 4 : perRealm;
    // The default for the node never undercuts a larger limit per realm.
    return new StoreLimits(realm, total == 0 ? Math.max(heap / 8 * 3, realm) : total, histories);
  }
}
