package io.starling.router.memory;

import io.starling.router.memory.NamedPublications.Name;
import io.starling.router.memory.NamedPublications.Named;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The deduplication ids of one publisher, oldest first. An id is stored as a 128-bit hash of its
 * topic and text, so every id takes the same memory. A publisher who crafts a collision only
 * suppresses their own event.
 *
 * <p>Threads: one at a time.
 */
final class PublisherIds {

  /** The memory of one id: its hash, its entry in the table and its publication. */
  static final int ID_BYTES = 160;

  private static final int TABLE_BYTES = 256;

  private record Entry(Named publication, long addedAt) {}

  private final long lifetime;
  private final long overhead;
  private SequencedMap<UUID, Entry> entries = new LinkedHashMap<>();
  private int peak;

  /**
   * Creates an empty table.
   *
   * @param lifetime how long an id is kept, in nanoseconds
   */
  PublisherIds(String publisher, long lifetime) {
    this.lifetime = lifetime;
    this.overhead = (long) TABLE_BYTES + publisher.length();
  }

  static UUID hash(Name name) {
    // A URI contains no space, so different pairs give different strings.
    String both = name.source() + name.topic().text() + ' ' + name.text();
    return UUID.nameUUIDFromBytes(both.getBytes(StandardCharsets.UTF_8));
  }

  @Nullable Named find(UUID hash) {
    Entry entry = entries.get(hash);
    return entry == null ? null : entry.publication;
  }

  void add(UUID hash, Named publication, long now) {
    entries.put(hash, new Entry(publication, now));
    peak = Math.max(peak, entries.size());
  }

  void remove(UUID hash) {
    entries.remove(hash);
  }

  void expire(long now) {
    while (!entries.isEmpty() && now - entries.firstEntry().getValue().addedAt > lifetime) {
      evictOldest();
    }
  }

  void evictOldest() {
    entries.pollFirstEntry();
    if (entries.size() < peak / 4) { // A hash table never shrinks by itself.
      entries = new LinkedHashMap<>(entries);
      peak = entries.size();
    }
  }

  /** Evicts by age, because ids that are read from several logs are not added in order. */
  void keepNewest(int count) {
    entries.entrySet().stream()
        .sorted((one, other) -> Long.signum(one.getValue().addedAt - other.getValue().addedAt))
        .limit(entries.size() - count)
        .map(Map.Entry::getKey)
        .toList()
        .forEach(entries::remove);
  }

  int size() {
    return entries.size();
  }

  /** Returns the memory of the table; an empty table counts as zero because it is discarded. */
  long bytes() {
    return entries.isEmpty() ? 0 : overhead + (long) ID_BYTES * entries.size();
  }
}
