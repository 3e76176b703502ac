package io.starling.router.memory;

import io.starling.router.memory.RetainedEvents.Change;
import io.starling.router.memory.RetainedEvents.Part;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A realm's retained entries by topic, with their searches and views. {@link RetainedEvents}
 * decides which entries to keep.
 *
 * <p>Threads: writers hold the given lock; searches take it only once, to build the index.
 */
final class RetainedTopics {

  /** Maximum size of a page for another node. Its last topic can exceed this. */
  private static final int PART_BYTES = 256 << 10;

  private static final int PART_TOPICS = 5_000;

  /** A pattern whose range has more topics than this uses the index. */
  private static final int RANGE_MAX = 64;

  private final Object writing;
  private final ConcurrentSkipListMap<Uri, List<RetainedEntry>> topics =
      new ConcurrentSkipListMap<>();

  /** Null until a pattern needs it, so that other realms pay nothing for it. */
  private volatile @Nullable TopicIndex index;

  private final List<RetainedView> views = new CopyOnWriteArrayList<>();

  RetainedTopics(Object writing) {
    this.writing = writing;
  }

  List<RetainedEntry> get(Uri topic) {
    return topics.getOrDefault(topic, List.of());
  }

  void replace(Uri topic, List<RetainedEntry> present, List<RetainedEntry> next) {
    for (RetainedView view : views) {
      view.changing(topic, present);
    }
    TopicIndex built = index;
    if (next.isEmpty()) {
      topics.remove(topic);
      if (built != null) {
        built.remove(topic);
      }
    } else if (topics.put(topic, next) == null && built != null) {
      built.add(topic);
    }
  }

  /** See {@link RetainedEvents#find}. */
  List<KeptEvent> find(MatchPolicy match, Uri uri, long upTo, Predicate<KeptEvent> fits, long now) {
    List<RetainedEntry> found = new ArrayList<>();
    for (List<RetainedEntry> entries : matching(match, uri)) {
      for (RetainedEntry entry : entries) {
        KeptEvent event = entry.event();
        if (event != null && entry.position() <= upTo && !entry.isOver(now) && fits.test(event)) {
          found.add(entry);
          break;
        }
      }
    }
    found.sort(Comparator.comparingLong(RetainedEntry::stamp));
    // Unpacking all events at once would take almost as much memory as the realm holds.
    return new AbstractList<>() {
      @Override
      public KeptEvent get(int index) {
        return Objects.requireNonNull(found.get(index).event());
      }

      @Override
      public int size() {
        return found.size();
      }
    };
  }

  List<List<RetainedEntry>> matching(MatchPolicy match, Uri uri) {
    Set<Uri> candidates = candidates(match, uri, Integer.MAX_VALUE);
    if (candidates != null) {
      return candidates.stream()
          .filter(candidate -> TopicMatch.matches(match, uri, candidate))
          .map(topics::get)
          .filter(Objects::nonNull)
          .toList();
    }
    Uri beginning = TopicMatch.beginning(match, uri);
    List<List<RetainedEntry>> matching = new ArrayList<>();
    for (var topic : topics.tailMap(beginning).entrySet()) {
      if (!topic.getKey().text().startsWith(beginning.text())) {
        break;
      }
      if (TopicMatch.matches(match, uri, topic.getKey())) {
        matching.add(topic.getValue());
      }
    }
    return matching;
  }

  /**
   * Returns the topics that may match a pattern, in no order.
   *
   * @return null if there are more than {@code limit}, or if it is faster to read the pattern's
   *     range
   */
  @Nullable Set<Uri> candidates(MatchPolicy match, Uri uri, int limit) {
    if (match == MatchPolicy.EXACT) {
      return Set.of(uri);
    }
    if (match == MatchPolicy.PREFIX) {
      return null;
    }
    Uri beginning = TopicMatch.beginning(match, uri);
    boolean isRangeLarge =
        topics.tailMap(beginning).keySet().stream()
            .skip(RANGE_MAX)
            .findFirst()
            .filter(topic -> topic.text().startsWith(beginning.text()))
            .isPresent();
    return isRangeLarge ? index().candidates(match, uri, limit) : null;
  }

  /** Iterates over the topics in name order, starting at a topic. */
  Iterator<Map.Entry<Uri, List<RetainedEntry>>> from(Uri topic, boolean inclusive) {
    return topics.tailMap(topic, inclusive).entrySet().iterator();
  }

  private TopicIndex index() {
    TopicIndex built = index;
    if (built != null) {
      return built;
    }
    synchronized (writing) {
      built = index;
      if (built == null) {
        built = new TopicIndex();
        topics.keySet().forEach(built::add);
        index = built;
      }
      return built;
    }
  }

  RetainedView view(RetainedView.Listener onChange) {
    RetainedView view = new RetainedView(writing, this, onChange);
    views.add(view);
    return view;
  }

  boolean isWatched(Uri topic) {
    return views.stream().anyMatch(view -> view.listener.follows(topic));
  }

  /** Returns one page of entries for another node. */
  Part part(@Nullable Uri after, Predicate<RetainedEntry> isWanted, long now) {
    List<Change> changes = new ArrayList<>();
    int seen = 0;
    long bytesSeen = 0;
    for (var topic : (after == null ? topics : topics.tailMap(after, false)).entrySet()) {
      for (RetainedEntry entry : topic.getValue()) {
        if (entry.isKnownAt(now) && isWanted.test(entry)) {
          changes.add(entry.toChange(now));
          bytesSeen += entry.bytes();
        }
      }
      if (++seen == PART_TOPICS || bytesSeen >= PART_BYTES) {
        return new Part(changes, topic.getKey());
      }
    }
    return new Part(changes, null);
  }
}
