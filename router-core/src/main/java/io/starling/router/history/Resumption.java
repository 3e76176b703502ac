package io.starling.router.history;

import io.starling.router.history.api.DeletedEvents;
import io.starling.router.history.api.Place;
import io.starling.router.meta.Refusal;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Continues a client's position whose history may have been deleted since. Consumers do not need
 * this, because the deletion itself counts their unread events.
 *
 * <p>Threads: belongs to one loop.
 *
 * @param pages the history in which the client continues
 */
public record Resumption(HistoryPages pages, Place position, DeletedEvents deleted) {

  public static Resumption of(Histories histories, HistoryPages pages, Place position) {
    return new Resumption(
        pages, position, histories.storage().deletedSince(histories.realm(), position));
  }

  /** Returns whether {@link #resolve} reads a page, for which the caller must reserve memory. */
  public boolean readsPage() {
    return !deleted.isNone()
        && !deleted.wereIn(pages.history())
        && deleted.countAfter(position) > 0;
  }

  /**
   * Finds the position to read from, and the gap before it. Positions that follow from that one do
   * not report the gap again.
   */
  public void resolve(BiConsumer<Place, Gap> then, Consumer<Refusal> otherwise) {
    if (deleted.isNone()) {
      then.accept(position, Gap.NONE);
      return;
    }
    // A handover to another history needs the marks, and drops the old sequences itself.
    boolean isHandedOver = position.hasHistory() && !position.belongsTo(pages.history());
    Place next = isHandedOver ? position : deleted.removeFrom(position);
    Gap gap = Gap.ofDeletion(deleted.countAfter(position));
    if (!readsPage()) {
      then.accept(next, deleted.wereIn(pages.history()) ? gap : Gap.NONE);
      return;
    }
    long unreadSince = position.unreadSince(position.marks().values());
    pages.next(
        Place.START,
        oldest -> {
          boolean hasAll =
              !oldest.events().isEmpty() && oldest.events().getFirst().unixMillis() <= unreadSince;
          then.accept(next, hasAll ? Gap.NONE : gap);
        },
        otherwise);
  }
}
