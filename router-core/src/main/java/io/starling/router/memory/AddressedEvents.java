package io.starling.router.memory;

import io.starling.wamp.message.Receivers;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Limits a topic's retained events that have receiver lists. */
final class AddressedEvents {

  /** Maximum number of such events that a topic admits. */
  static final int MAX = 8;

  /** Nodes and loops admit events concurrently, so together these can exceed the limit. */
  private static final int KEPT_MAX = 2 * MAX;

  private AddressedEvents() {}

  /**
   * Trims the list to the limit. It first removes events that are no session's latest, then the
   * oldest events for session ids. Those sessions may have ended, and must not fill the topic.
   *
   * @param entries events with receiver lists, newest first
   */
  static void trim(List<RetainedEntry> entries) {
    if (entries.size() <= MAX) {
      return;
    }
    List<Receivers> lists = entries.stream().map(AddressedEvents::receivers).toList();
    for (int i = entries.size() - 1; i > 0 && entries.size() > MAX; i--) {
      if (isSuperseded(lists.get(i), lists.subList(0, i))) {
        entries.remove(i);
      }
    }
    for (int i = entries.size() - 1; i > 0 && entries.size() > MAX; i--) {
      if (receivers(entries.get(i)).eligible() != null) {
        entries.remove(i);
      }
    }
    entries.subList(Math.min(KEPT_MAX, entries.size()), entries.size()).clear();
  }

  private static Receivers receivers(RetainedEntry entry) {
    return Objects.requireNonNull(entry.event()).receivers();
  }

  /**
   * Returns whether each receiver of an event gets a newer one. One newer event can be enough. So
   * can two that exclude different sessions or users, as when each update skips its author.
   */
  private static boolean isSuperseded(Receivers older, List<Receivers> newer) {
    List<Receivers> wider = newer.stream().filter(it -> isWider(it, older)).toList();
    for (Receivers one : wider) {
      for (Receivers other : wider) {
        if (missNoOne(one, other, older)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Ignores the exclusions of sessions and users. */
  private static boolean isWider(Receivers wide, Receivers narrow) {
    return excludesNoMore(wide.excludeAuthrole(), narrow.excludeAuthrole())
        && admitsNoFewer(wide.eligible(), narrow.eligible())
        && admitsNoFewer(wide.eligibleAuthid(), narrow.eligibleAuthid())
        && admitsNoFewer(wide.eligibleAuthrole(), narrow.eligibleAuthrole());
  }

  private static boolean missNoOne(Receivers one, Receivers other, Receivers older) {
    return missNoOne(one, other, older, Receivers::exclude, Receivers::excludeAuthid)
        || missNoOne(one, other, older, Receivers::excludeAuthid, Receivers::exclude);
  }

  /** The two events may complement each other in one exclusion list, but not in both. */
  private static <T, U> boolean missNoOne(
      Receivers one,
      Receivers other,
      Receivers older,
      Function<Receivers, @Nullable Set<T>> shared,
      Function<Receivers, @Nullable Set<U>> separate) {
    Set<T> byBoth = new HashSet<>(Objects.requireNonNullElse(shared.apply(one), Set.of()));
    byBoth.retainAll(Objects.requireNonNullElse(shared.apply(other), Set.of()));
    return excludesNoMore(byBoth, shared.apply(older))
        && excludesNoMore(separate.apply(one), separate.apply(older))
        && excludesNoMore(separate.apply(other), separate.apply(older));
  }

  private static <T> boolean excludesNoMore(@Nullable Set<T> wide, @Nullable Set<T> narrow) {
    return wide == null || wide.isEmpty() || (narrow != null && narrow.containsAll(wide));
  }

  private static <T> boolean admitsNoFewer(@Nullable Set<T> wide, @Nullable Set<T> narrow) {
    return wide == null || (narrow != null && wide.containsAll(narrow));
  }
}
