package io.starling.router.meta;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A page of ids, selected by a call's keyword arguments {@code limit} and {@code after}. Ids are in
 * ascending order, so a client that continues after the last id sees each lasting id exactly once,
 * despite concurrent changes. Without either keyword, all ids are returned unsorted.
 *
 * @param limit the maximum number of ids
 * @param after only greater ids are included
 */
public record Page(long limit, long after) {

  private static final long ALL = Long.MAX_VALUE;

  /**
   * Returns the page that a call asks for.
   *
   * @throws Refusal when an argument is not a positive integer
   */
  public static Page of(MetaCall call) {
    return new Page(call.positiveKeyword("limit", ALL), call.positiveKeyword("after", 0));
  }

  /** Returns the ids on this page. Paging partial lists first gives the same final page. */
  public List<Long> of(List<Long> ids) {
    if (limit == ALL && after == 0) {
      return ids;
    }
    List<Long> page = new ArrayList<>(ids);
    page.removeIf(id -> id <= after);
    Collections.sort(page);
    return page.size() <= limit ? page : new ArrayList<>(page.subList(0, (int) limit));
  }

  /** Returns this page of the combined lists. */
  public List<Long> ofParts(List<List<Long>> parts) {
    List<Long> all = new ArrayList<>();
    parts.forEach(all::addAll);
    return of(all);
  }
}
