package io.starling.router.port;

import io.starling.wamp.uri.Uri;

/**
 * How short of memory the node is. Each stage includes the measures of the earlier ones.
 *
 * @param spared the administrators' realm, whose sessions are neither refused nor closed
 * @param negligibleBytes a realm whose sessions hold less has not caused the shortage, so its small
 *     sessions are not closed
 */
public record MemoryPressure(Stage stage, Uri spared, long negligibleBytes) {

  /** A shortage that any realm can have caused. */
  public MemoryPressure(Stage stage, Uri spared) {
    this(stage, spared, 0);
  }

  /** The stages of load shedding. */
  public enum Stage {
    /** There is enough memory. */
    NONE(0),
    REFUSE_SESSIONS(1),
    /** Throttles reading from publishers. */
    SLOW_PUBLISHERS(2),
    /** Closes the sessions that use the most memory. */
    CLOSE_HEAVIEST(3);

    private final int level;

    Stage(int level) {
      this.level = level;
    }

    /** Returns the value of the metric. */
    public int level() {
      return level;
    }
  }

  /** There is enough memory. */
  public static final MemoryPressure NONE = new MemoryPressure(Stage.NONE, Uri.of(""));

  /** Returns whether clients may not join a realm. */
  public boolean refuses(Uri realm) {
    return stage != Stage.NONE && !realm.equals(spared);
  }

  public boolean slowsPublishers() {
    return stage.compareTo(Stage.SLOW_PUBLISHERS) >= 0;
  }

  public boolean closesHeaviest() {
    return stage == Stage.CLOSE_HEAVIEST;
  }
}
