package io.starling.router.memory;

import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a pattern's values from a {@link RetainedView} in several turns, in the order of their
 * topics. Between turns it keeps only its position. Each turn searches again, and therefore finds
 * the topics that were created ahead of the position.
 *
 * <p>Threads: belongs to the view's loop.
 */
public final class RetainedCursor {

  /** Each turn sorts the index's candidates again, which is only cheap if they are few. */
  private static final int CANDIDATES_MAX = 2048;

  private final RetainedView view;
  private final RetainedTopics topics;
  private final MatchPolicy match;
  private final Uri pattern;
  private final Uri beginning;

  /** The last topic that was read. */
  private @Nullable Uri position;

  private boolean usesIndex = true;

  RetainedCursor(RetainedView view, RetainedTopics topics, MatchPolicy match, Uri pattern) {
    this.view = view;
    this.topics = topics;
    this.match = match;
    this.pattern = pattern;
    this.beginning = TopicMatch.beginning(match, pattern);
  }

  /** Returns whether no later turn will read a topic. */
  public boolean hasPassed(Uri topic) {
    return position != null && topic.compareTo(position) <= 0;
  }

  /** Starts a turn, which is valid until the view advances. */
  public Turn resume() {
    Set<Uri> candidates = usesIndex ? topics.candidates(match, pattern, CANDIDATES_MAX) : null;
    if (candidates == null) {
      usesIndex = false;
      return new Turn(
          position == null ? topics.from(beginning, true) : topics.from(position, false));
    }
    List<Uri> ahead =
        candidates.stream().filter(it -> !hasPassed(it) && isInRange(it)).sorted().toList();
    return new Turn(ahead.stream().map(it -> Map.entry(it, topics.get(it))).iterator());
  }

  private boolean isInRange(Uri topic) {
    return topic.text().startsWith(beginning.text());
  }

  /** The topics after the position that may match. */
  public final class Turn {

    private final Iterator<Map.Entry<Uri, List<RetainedEntry>>> rest;
    private Map.@Nullable Entry<Uri, List<RetainedEntry>> next;

    private Turn(Iterator<Map.Entry<Uri, List<RetainedEntry>>> rest) {
      this.rest = rest;
      lookAhead();
    }

    /** Returns false at the end of the pattern's topics. */
    public boolean hasNext() {
      return next != null;
    }

    /** Passes one topic, and returns its value if the topic matches and has a visible one. */
    public RetainedView.@Nullable Value next(Predicate<KeptEvent> isVisible) {
      Map.Entry<Uri, List<RetainedEntry>> topic = Objects.requireNonNull(next);
      lookAhead();
      position = topic.getKey();
      return TopicMatch.matches(match, pattern, topic.getKey())
          ? view.get(topic.getKey(), topic.getValue(), isVisible)
          : null;
    }

    private void lookAhead() {
      Map.Entry<Uri, List<RetainedEntry>> topic = rest.hasNext() ? rest.next() : null;
      next = topic != null && isInRange(topic.getKey()) ? topic : null;
    }
  }
}
