package io.starling.kit.history;

import io.starling.kit.OtherFeatures;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/**
 * What {@code history erase} has erased, for the features that keep copies of events. Such a
 * feature must not deliver an erased copy, and must either remove it from its disk or name it.
 *
 * <p>Threads: safe for all; never waits.
 */
public interface Erasures {

  /** For a node that stores no events. */
  Erasures NONE = new Erasures() {};

  /** Removes a feature's erased copies from this node's disk. */
  interface Purger {
    /**
     * Waits until the copies are gone, and returns their number. It is called again after a
     * failure, and must be cheap if the {@link Erasures#version} is one that it has finished.
     */
    long purge() throws IOException;

    /**
     * Continues the work that {@link #purge} has deferred because it takes too long. It is called
     * periodically on the same thread, and does not wait for the copies.
     */
    void purgeDeferred();
  }

  /** Names the copies that a feature cannot erase. */
  @FunctionalInterface
  interface Remains {
    /** Returns a phrase for each place that may have some. */
    List<String> in(Uri realm);
  }

  /** Returns the node's erasures, once the features that store events are open. */
  static Erasures of(OtherFeatures features) {
    return features.extensions().get(Erasures.class, NONE);
  }

  /** Returns the phrase for the dead letters of a bridge or a rule, for {@link Remains}. */
  static String deadLetters(String owner, String topic) {
    return "any dead letters of " + owner + " on " + topic + "; find their ids with 'history read'";
  }

  /** Returns whether the event that was published at some time is erased. */
  default boolean covers(Uri realm, long publication, long unixMillis, Supplier<Uri> topic) {
    return false;
  }

  /** Identifies the erasures of all realms, across restarts. */
  default long version() {
    return 0;
  }

  /** Makes each erasure wait for a purger. */
  default void purgeWith(Purger purger) {}

  /** Makes each erasure warn of some copies. */
  default void warnOf(Remains remains) {}
}
