package io.starling.router.port;

import io.starling.router.routing.PersistentMap;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The histories of a realm. Finding, adding or removing one costs O(log n), and so does finding
 * that change again with {@link #changesSince}. The elements are put in order only when the list is
 * read.
 *
 * <p>The histories of the original list come first, in their order, and the others follow by name.
 * The order is therefore the same on nodes that apply the same changes in different orders.
 *
 * <p>Threads: immutable.
 */
public final class HistoryList extends AbstractList<HistorySettings> implements RandomAccess {

  /** The list without histories. */
  public static final HistoryList EMPTY =
      new HistoryList(PersistentMap.empty(), PersistentMap.empty(), List.of());

  /**
   * The change of one history.
   *
   * @param name see {@link #name}
   * @param before null if the history was added
   * @param after null if it was removed
   */
  public record Change(
      String name, @Nullable HistorySettings before, @Nullable HistorySettings after) {

    /** Returns whether the history was durable, and was removed or is now in memory. */
    public boolean endsDurable() {
      return before != null && before.durable() && (after == null || !after.durable());
    }

    /** Returns whether the history stays durable, and may keep fewer unread events. */
    public boolean lowersLimit() {
      return before != null
          && after != null
          && before.durable()
          && after.durable()
          && !after.keepingAsMuchAs(before).equals(after);
    }

    /** Returns whether the history is durable, and was not before. */
    public boolean beginsDurable() {
      return after != null && after.durable() && (before == null || !before.durable());
    }
  }

  private final PersistentMap<String, HistorySettings> byName;

  /** The index of each history in the original list. */
  private final PersistentMap<String, Integer> ranks;

  private final int size;
  private volatile @Nullable List<HistorySettings> ordered;
  private volatile @Nullable List<HistorySettings> durable;

  private HistoryList(
      PersistentMap<String, HistorySettings> byName,
      PersistentMap<String, Integer> ranks,
      @Nullable List<HistorySettings> ordered) {
    this.byName = byName;
    this.ranks = ranks;
    this.size = ordered == null ? byName.size() : ordered.size();
    this.ordered = ordered;
  }

  /**
   * Returns a list as it is, or an indexed copy. The copy keeps duplicates, so that a check can
   * report them.
   */
  public static HistoryList of(List<HistorySettings> histories) {
    if (histories instanceof HistoryList indexed) {
      return indexed;
    }
    PersistentMap<String, HistorySettings> byName = PersistentMap.empty();
    PersistentMap<String, Integer> ranks = PersistentMap.empty();
    for (HistorySettings history : histories) {
      String name = name(history.match(), history.uri());
      byName = byName.put(name, history);
      ranks = ranks.containsKey(name) ? ranks : ranks.put(name, ranks.size());
    }
    return histories.isEmpty() ? EMPTY : new HistoryList(byName, ranks, List.copyOf(histories));
  }

  /** Returns the name of a history, such as {@code prefix com.shop.}. */
  public static String name(MatchPolicy match, Uri uri) {
    return match.wireName() + " " + uri;
  }

  /** Returns the history of exactly this topic or pattern, or null. */
  public @Nullable HistorySettings find(MatchPolicy match, Uri uri) {
    return find(name(match, uri));
  }

  /** Returns the history with a {@link #name}, or null. */
  public @Nullable HistorySettings find(String name) {
    return byName.get(name);
  }

  /** Returns the list with a history added, or replaced if it has one of that name. */
  public HistoryList with(HistorySettings history) {
    return new HistoryList(byName.put(name(history.match(), history.uri()), history), ranks, null);
  }

  /** Returns the list without the history of a {@link #name}. */
  public HistoryList without(String name) {
    return new HistoryList(byName.remove(name), ranks, null);
  }

  /** Returns the changes that turn an earlier list into this one, in the order of this list. */
  public List<Change> changesSince(HistoryList earlier) {
    return byName.differingKeys(earlier.byName).stream()
        .sorted(order())
        .map(name -> new Change(name, earlier.find(name), find(name)))
        .toList();
  }

  /** Returns the durable histories. */
  public List<HistorySettings> durable() {
    List<HistorySettings> known = durable;
    if (known == null) {
      known = stream().filter(HistorySettings::durable).toList();
      durable = known;
    }
    return known;
  }

  @Override
  public HistorySettings get(int index) {
    List<HistorySettings> known = ordered;
    if (known == null) {
      List<String> names = new ArrayList<>(size);
      byName.forEach((name, _) -> names.add(name));
      known = names.stream().sorted(order()).map(byName::get).toList();
      ordered = known;
    }
    return known.get(index);
  }

  private Comparator<String> order() {
    return Comparator.comparingInt(this::rank).thenComparing(Comparator.naturalOrder());
  }

  private int rank(String name) {
    Integer rank = ranks.get(name);
    return rank == null ? Integer.MAX_VALUE : rank;
  }

  @Override
  public int size() {
    return size;
  }

  /** Lists with the same origin have the same order, so only their changes are compared. */
  @Override
  public boolean equals(@Nullable Object object) {
    if (object instanceof HistoryList other && ranks.equals(other.ranks)) {
      return size == other.size && byName.differingKeys(other.byName).isEmpty();
    }
    return object instanceof List<?> list && size == list.size() && super.equals(list);
  }

  @Override
  @SuppressWarnings("RedundantOverride") // It belongs to equals.
  public int hashCode() {
    return super.hashCode();
  }
}
