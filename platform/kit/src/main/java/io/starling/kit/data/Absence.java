package io.starling.kit.data;

/**
 * How many nodes can hold items, but have not answered.
 *
 * @param together those that have been absent only since the cluster last knew where all items are
 * @param missing those whose replicas have not been rebuilt
 * @param all also those whose replicas have been rebuilt
 * @param mayBeAhead whether they may have been the whole running cluster for some time. They can
 *     then have items of any subject, even of one that all nodes get
 */
public record Absence(int together, int missing, int all, boolean mayBeAhead) {

  /**
   * Returns whether the absent nodes can hold all replicas of some items.
   *
   * @param isSpread see {@link Holding#isSpread}
   * @param unreachable the items that were last seen only on absent nodes
   */
  boolean canHide(int copies, boolean isSpread, long unreachable) {
    if (copies == 1) {
      return isSpread && all > 0;
    }
    return mayBeAhead
        || (isSpread && (together >= copies || (missing >= copies && unreachable > 0)));
  }
}
