package io.starling.router.port;

import io.starling.wamp.uri.Uri;

/**
 * How short of memory the node is. Each stage does what those before it do, too.
 *
 * @param spared the realm of administrators: they come in, and are not closed
 * @param negligibleBytes a realm whose sessions hold less has not caused the shortage, so its small
 *     sessions are not closed
 */
public record MemoryPressure(Stage stage, Uri spared, long negligibleBytes) {

  /** A shortage that any realm can have caused. */
  public MemoryPressure(Stage stage, Uri spared) {
    this(stage, spared, 0);
  }

  /** What the node does. */
  public enum Stage {
    /** Nothing: there is enough memory. */
    NONE(0),
    /** Refuses new sessions. */
    REFUSE_SESSIONS(1),
    /** Reads less often from those who publish. */
    SLOW_PUBLISHERS(2),
    /** Closes the sessions that take most. */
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

  /** Returns whether those who publish have to wait. */
  public boolean slowsPublishers() {
    return stage.compareTo(Stage.SLOW_PUBLISHERS) >= 0;
  }

  /** Returns whether sessions are closed. */
  public boolean closesHeaviest() {
    return stage == Stage.CLOSE_HEAVIEST;
  }
}
