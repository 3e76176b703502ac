package io.starling.router.history.api;

import io.starling.router.history.api.Place.Mark;
import io.starling.router.history.api.Place.Scope;
import io.starling.router.port.TopicPattern;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The string form of a {@link Place}: {@code @}, then in Base64 a version, the start time and pairs
 * of 64-bit numbers.
 *
 * <pre>
 *   sequence                 number of the last event read
 *   sequence + PUBLICATION   publication id of the mark
 *   sequence + TIME          time of the mark
 *   sequence + LINEAGE       lineage of the mark, if known
 *   SCOPE                    0 | 15 bits: generation | 47 bits: history | 1 bit: complete
 * </pre>
 *
 * <p>A node that knows only the first kind of pair takes the others for sequences of unreachable
 * nodes, and passes them on unchanged. Its marks then lag behind its numbers, which is allowed.
 */
final class PlaceText {

  static final int GENERATION_MAX = (1 << 15) - 1;

  /** No time and no publication id starts with this. */
  private static final String PREFIX = "@";

  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
  private static final byte VERSION = 1;
  private static final int BYTES_OF_HEAD = 1 + Long.BYTES;
  private static final int BYTES_OF_PAIR = 2 * Long.BYTES;

  /** Clients supply positions, and each page that is read sends one to every node. */
  private static final int SEQUENCES_MAX = 2_000;

  private static final int PAIRS_MAX = 4 * SEQUENCES_MAX + 1;

  // Arbitrary constants. Sequences are random 64-bit numbers, so they do not collide with these.
  private static final long PUBLICATION = 0x3C6E_F372_FE94_F82BL;
  private static final long TIME = 0x510E_527F_ADE6_82D1L;
  private static final long LINEAGE = 0x1F83_D9AB_FB41_BD6BL;
  private static final long SCOPE = 0x6A09_E667_F3BC_C908L;

  private static final int HISTORY_BITS = 47;
  private static final long HISTORY_MASK = (1L << HISTORY_BITS) - 1;

  private PlaceText() {}

  /** Returns the number that stands for a history on every node; never 0. */
  static long hash(TopicPattern history) {
    String name = history.match().wireName() + " " + history.uri().text();
    UUID digest = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    return (digest.getLeastSignificantBits() & HISTORY_MASK) | 1;
  }

  /** Returns a scope as a number that is greater for a later generation. */
  static long pack(Scope scope) {
    long named = ((long) scope.generation() << HISTORY_BITS) | scope.history();
    return (named << 1) | (scope.isComplete() ? 1 : 0);
  }

  private static Scope unpack(long packed) {
    long named = packed >>> 1;
    int generation = (int) (named >>> HISTORY_BITS) & GENERATION_MAX;
    return new Scope(named & HISTORY_MASK, generation, (packed & 1) == 1);
  }

  static String write(
      long since, SortedMap<Long, Long> numbers, SortedMap<Long, Mark> marks, Scope scope) {
    long packed = pack(scope);
    int pairs = numbers.size() + (packed == 0 ? 0 : 1);
    for (Mark mark : marks.values()) {
      pairs += mark.lineage() == 0 ? 2 : 3;
    }
    ByteBuffer out = ByteBuffer.allocate(BYTES_OF_HEAD + pairs * BYTES_OF_PAIR);
    out.put(VERSION).putLong(since);
    numbers.forEach((sequence, number) -> out.putLong(sequence).putLong(number));
    marks.forEach(
        (sequence, mark) -> {
          out.putLong(sequence + PUBLICATION).putLong(mark.publication());
          out.putLong(sequence + TIME).putLong(mark.unixMillis());
          if (mark.lineage() != 0) {
            out.putLong(sequence + LINEAGE).putLong(mark.lineage());
          }
        });
    if (packed != 0) {
      out.putLong(SCOPE).putLong(packed);
    }
    return PREFIX + BASE64.encodeToString(out.array());
  }

  /** Returns null if the string is not a position. */
  static @Nullable Place read(String text) {
    if (!text.startsWith(PREFIX)) {
      return null;
    }
    ByteBuffer in;
    try {
      in = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text.substring(PREFIX.length())));
    } catch (IllegalArgumentException notBase64) {
      return null;
    }
    if (in.remaining() % BYTES_OF_PAIR != BYTES_OF_HEAD
        || in.remaining() / BYTES_OF_PAIR > PAIRS_MAX
        || in.get() != VERSION) {
      return null;
    }
    long since = in.getLong();
    SortedMap<Long, Long> pairs = new TreeMap<>();
    while (in.hasRemaining()) {
      pairs.put(in.getLong(), in.getLong());
    }
    Scope scope = unpack(Objects.requireNonNullElse(pairs.remove(SCOPE), 0L));
    SortedMap<Long, Mark> marks = removeMarks(pairs);
    return pairs.size() > SEQUENCES_MAX ? null : new Place(since, pairs, marks, scope);
  }

  private static SortedMap<Long, Mark> removeMarks(SortedMap<Long, Long> pairs) {
    SortedMap<Long, Mark> marks = new TreeMap<>();
    for (long sequence : List.copyOf(pairs.keySet())) {
      Long publication = pairs.get(sequence + PUBLICATION);
      Long time = pairs.get(sequence + TIME);
      if (publication != null && time != null) {
        long lineage = Objects.requireNonNullElse(pairs.remove(sequence + LINEAGE), 0L);
        marks.put(sequence, new Mark(publication, time, lineage));
        pairs.remove(sequence + PUBLICATION);
        pairs.remove(sequence + TIME);
      }
    }
    return marks;
  }
}
