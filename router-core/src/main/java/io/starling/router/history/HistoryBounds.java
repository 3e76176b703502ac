package io.starling.router.history;

import io.starling.router.meta.MetaCall;
import io.starling.router.meta.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The exclusive position bounds of a history query. Clients give them as publication ids, and the
 * node that stores a publication knows its position.
 */
public record HistoryBounds(long after, long before) {

  private static final List<String> KEYWORDS =
      List.of("from_publication", "after_publication", "before_publication", "until_publication");

  /** Returns the publication ids in a call's keyword arguments. */
  public static List<Long> publications(MetaCall call) {
    List<Long> publications = new ArrayList<>();
    for (String name : KEYWORDS) {
      long publication = call.positiveKeyword(name, 0);
      if (publication != 0) {
        publications.add(publication);
      }
    }
    return publications;
  }

  /**
   * Returns the bounds of a call.
   *
   * @param positions the positions by publication id
   * @throws Refusal if a publication has no position
   */
  public static HistoryBounds of(MetaCall call, Map<Long, Long> positions) {
    long from = position(call, "from_publication", 1, positions);
    long after = position(call, "after_publication", 0, positions);
    long before = position(call, "before_publication", Long.MAX_VALUE, positions);
    long until = position(call, "until_publication", Long.MAX_VALUE - 1, positions);
    return new HistoryBounds(Math.max(from - 1, after), Math.min(before, until + 1));
  }

  private static long position(
      MetaCall call, String name, long otherwise, Map<Long, Long> positions) {
    long publication = call.positiveKeyword(name, 0);
    if (publication == 0) {
      return otherwise;
    }
    Long position = positions.get(publication);
    if (position == null) {
      throw Refusal.invalidArgument(
          name + ": the publication " + publication + " is not in this history, or has expired");
    }
    return position;
  }
}
